import EngineAPI
import SQLSyntax

extension StatementBudget {
  static var pollRowCount: Int { 64 }

  /// Checks for cancellation periodically in a per-row loop, where each row may be slow.
  @inline(__always)
  func check(atRow row: Int) throws(EngineError) {
    if (row + 1) % Self.pollRowCount == 0 { try check(taking: 0) }
  }
}
