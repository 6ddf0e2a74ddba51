import EngineAPI
import Storage

/// `\view cql.partition`: the cells of one partition as stored in the LSM tree.
struct PartitionViewModel: ViewModel {
  /// The maximum number of lines in the figure.
  static let linesShownMax = 12

  struct CellState: Equatable, Sendable {
    /// The row's clustering values, or `static` for the static row.
    var row: String
    /// The column name with its collection element, or `·` for the row marker.
    var column: String
    /// The cell's value; nil for a tombstone.
    var value: String?
    /// The write timestamp, in microseconds.
    var timestamp: Int64
    /// The remaining TTL; negative if the cell has expired.
    var millisecondsLeft: Int64?
    /// The time until compaction may purge a tombstone or expired cell; nil for a live cell.
    var graceMilliseconds: Int64?
    var source: String
  }

  var table: String
  var key: String
  var token: Int64
  /// Partition, row and range tombstones.
  var deletions: [CellState] = []
  var cells: [CellState] = []
  var cellCount = 0
  var rowCount = 0
  var liveCount = 0
  /// The number of tombstones of all kinds and expired cells.
  var deadCount = 0
  /// The number of cells shadowed by row or range tombstones. They are not shown.
  var coveredCount = 0
  var timestampMin = Int64.max
  /// The time until all tombstones and expired cells may be purged.
  var graceMilliseconds: Int64 = 0
  /// The time until the next expiry. `nextExpiryCount` cells expire at that time.
  var nextExpiryMilliseconds = Int64.max
  var nextExpiryCount = 0
  var target: ViewTarget
  /// A DELETE with a timestamp older than every cell, which therefore removes nothing.
  var lateDelete: String?

  func figure() -> Figure {
    let states = deletions + cells
    let rows = states.prefix(Self.linesShownMax).map { cell in
      FigureTable.Row(
        [
          cell.row, cell.column, cell.value ?? "✝", String(cell.timestamp), Self.time(of: cell),
          cell.source,
        ],
        role: cell.graceMilliseconds != nil
          ? .dim : cell.millisecondsLeft == nil ? .plain : .warning)
    }
    return .panel(
      Figure.Panel(
        title: "partition", subject: "\(table) \(key)",
        facts: ["token \(token)", counted(rowCount, "row"), counted(cellCount, "cell")],
        body: .table(
          FigureTable(
            [
              .init("row"), .init("column"), .init("value"),
              .init("timestamp µs", alignsRight: true), .init("left", alignsRight: true),
              .init("in"),
            ], rows: rows, omittedCount: deletions.count + cellCount - rows.count,
            omittedWhat: "more cells")),
        claim: claim))
  }

  /// The remaining TTL of a live cell, or the remaining grace period of a dead one.
  private static func time(of cell: CellState) -> String {
    if let grace = cell.graceMilliseconds { return "✝ \(duration(max(0, grace)))" }
    return cell.millisecondsLeft.map(duration) ?? ""
  }

  static func duration(_ milliseconds: Int64) -> String {
    let seconds = (milliseconds + 999) / 1000
    return switch seconds {
    case ..<600: "\(seconds) s"
    case ..<36_000: "\(seconds / 60) min"
    case ..<864_000: "\(seconds / 3600) h"
    default: "\(seconds / 86_400) days"
    }
  }
}
