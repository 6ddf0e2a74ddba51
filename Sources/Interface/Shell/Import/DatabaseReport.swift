import EngineAPI
import Rendering

/// The result of importing a dump or a database file.
struct DatabaseReport: ViewModel {
  struct Table: Equatable {
    var name: String
    var rowCount: Int
  }

  /// The things that were left out for one reason.
  struct Skipped: Equatable {
    var reason: String
    /// The first ones.
    var items: [String]
    var count: Int
  }

  private static let itemCountMax = 3

  var file: String
  var tableCount = 0
  var rowCount = 0
  /// Empty for a dump.
  var tables: [Table] = []
  var notes: [String] = []
  private(set) var skipped: [Skipped] = []
  /// Whether an error has ended the load early.
  var hasStopped = false

  init(file: String) { self.file = file }

  mutating func skip(
    _ item: @autoclosure () -> String, because reason: String, listsAll: Bool = false
  ) {
    guard let index = skipped.lastIndex(where: { $0.reason == reason }) else {
      return skipped.append(Skipped(reason: reason, items: [item()], count: 1))
    }
    skipped[index].count += 1
    if listsAll || skipped[index].items.count < Self.itemCountMax {
      skipped[index].items.append(item())
    }
  }

  func figure() -> Figure {
    func indented(_ text: String, by count: Int) -> [Figure] {
      HelpColumns.wrap(text, to: HelpColumns.width - count).map {
        .text(String(repeating: " ", count: count) + $0)
      }
    }
    let counts = "\(counted(tableCount, "table")) and \(counted(rowCount, "row"))"
    var lines: [Figure] = [.text("\(counts) from \(file)\(hasStopped ? ", then stopped" : "")")]
    let sizes = tables.map { "\($0.name) (\($0.rowCount))" }.joined(separator: ", ")
    lines += (tables.isEmpty ? [] : indented(sizes, by: 2)) + notes.flatMap { indented($0, by: 0) }
    for group in skipped {
      lines += indented(
        "skipped \(counted(group.count, tables.isEmpty ? "statement" : "item")): \(group.reason)",
        by: 0)
      let more = group.count > group.items.count ? ["…"] : []
      lines += (group.items + more).flatMap { indented($0, by: 2) }
    }
    return .stack(lines)
  }
}
