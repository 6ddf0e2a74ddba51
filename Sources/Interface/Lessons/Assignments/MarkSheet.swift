import DataFormats
import EngineAPI
import Shell
import Workbench

/// The points of a class, as CSV: a row for each hand-in, and a column for each exercise.
struct MarkSheet {
  private let points: [Int]
  private var rows: [[String]]

  /// - Parameter unit: `exercise` or `stage`.
  init(for lesson: Lesson, unit: String) {
    points = lesson.exercises.map(\.points)
    let headings = lesson.exercises.map { "\(unit) \($0.number) (\($0.points))" }
    rows = [["student"] + headings + ["total (\(points.reduce(0, +)))", "problem"]]
  }

  /// Refuses to replace any other kind of file.
  static func checkTarget(_ path: String, in files: any FileStore) throws(EngineError) {
    guard files.hasContent(path) else { return }
    guard (try? files.text(of: path))?.hasPrefix("student,") != true else { return }
    throw .usage("\(path) exists and is not a file of marks; choose another name")
  }

  /// Such as `7 of 10 points`; nil if every exercise has one.
  func summary(of verdicts: [Verdict]) -> String? {
    guard points.contains(where: { $0 != 1 }) else { return nil }
    return "\(earned(by: verdicts).reduce(0, +)) of \(counted(points.reduce(0, +), "point"))"
  }

  /// - Parameter problem: why the file could not be graded. It then has no marks, rather than 0.
  mutating func add(_ student: String, _ verdicts: [Verdict], problem: String?) {
    let marks = earned(by: verdicts)
    let cells = (marks + [marks.reduce(0, +)]).map { problem == nil ? "\($0)" : "" }
    rows.append([Self.asText(student)] + cells + [Self.asText(problem ?? "")])
  }

  func write(to path: String, in files: any FileStore) throws(EngineError) {
    let dialect = CSVDialect()
    var bytes: [UInt8] = []
    for row in rows {
      for (index, cell) in row.enumerated() {
        if index > 0 { bytes.append(UInt8(ascii: ",")) }
        // Some spreadsheets split at semicolons, where a formula could then begin.
        dialect.append(ArraySlice(cell.utf8), forcesQuotes: cell.contains(";"), to: &bytes)
      }
      bytes.append(UInt8(ascii: "\n"))
    }
    let file = try files.replace(path)
    file.write(String(decoding: bytes, as: UTF8.self))
    try file.finish()
  }

  private func earned(by verdicts: [Verdict]) -> [Int] {
    zip(points, verdicts).map { $1 == .passed ? $0 : 0 }
  }

  /// A spreadsheet takes a cell that begins with an apostrophe for text.
  private static func asText(_ cell: String) -> String {
    guard let first = cell.first, !first.isLetter, !first.isNumber else { return cell }
    return "'" + cell
  }
}
