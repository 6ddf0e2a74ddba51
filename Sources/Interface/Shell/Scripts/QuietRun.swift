import EngineAPI
import Rendering

/// The state of a long script run from the prompt, whose results are replaced by a final summary.
///
///     shop.sql: 1,204 statements in 0.8 s (\run --echo shows all)
///
/// Errors, notices and `\echo` output are still shown.
struct QuietRun {
  /// About two screens of text. A shorter file has its results printed.
  static let fileSizeBytesMin = 4 << 10

  private let path: String
  private let startNanoseconds: UInt64
  private var statementCount = 0

  init(_ path: String, startNanoseconds: UInt64) {
    self.path = path
    self.startNanoseconds = startNanoseconds
  }

  /// Reads a result to its end, because the statement may still fail.
  mutating func drain(_ outcome: Outcome, interrupt: InterruptFlag) throws(EngineError) {
    statementCount += 1
    guard case .rows(let source) = outcome else { return }
    while !interrupt.isSet, try source.nextBatch() != nil {}
  }

  /// - Parameter remarks: such as `2 errors`.
  func summary(_ remarks: [String], nowNanoseconds: UInt64) -> String {
    let tenths = (nowNanoseconds - startNanoseconds) / 100_000_000
    let count = ProgressLine.grouped(statementCount)
    let statements = statementCount == 1 ? "1 statement" : "\(count) statements"
    let end = remarks.map { ", \($0)" }.joined()
    let advice = statementCount == 0 ? "" : " (\\run --echo shows all)"
    return "\(path): \(statements) in \(tenths / 10).\(tenths % 10) s\(end)\(advice)"
  }
}
