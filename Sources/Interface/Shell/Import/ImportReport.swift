import EngineAPI
import Rendering

/// The result of `\import` and the settings that it inferred.
struct ImportReport: ViewModel {
  struct Column: Equatable {
    var name: String
    var type: String
  }

  var file: String
  var target: String
  var rowCount: Int
  /// The imported columns; empty if whole documents were imported.
  var columns: [Column]
  var assumptions: [InferredSetting]

  func figure() -> Figure {
    let rows = counted(rowCount, columns.isEmpty && rowCount > 0 ? "document" : "row")
    let names = columns.map { "\($0.name) \($0.type)" }.joined(separator: ", ")
    let lines = columns.isEmpty ? [] : HelpColumns.wrap(names, to: HelpColumns.width - 2)
    let table = FigureTable(
      [.init("inferred"), .init("to override")],
      rows: assumptions.map { .init([$0.text, $0.otherwise]) })
    return .stack(
      [.text("\(target): \(rows) from \(file)")]
        + lines.map { .text("  \($0)") }
        + (assumptions.isEmpty ? [] : [.table(table)]))
  }
}
