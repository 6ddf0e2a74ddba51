import EngineAPI
import SQLSyntax

/// A utility statement: any SQL statement that has no dedicated step.
final class UtilityStep: PLpgSQLStep {
  private let statement: Statement
  private let into: IntoCode?

  init(_ statement: Statement, into: IntoCode?) {
    self.statement = statement
    self.into = into
  }

  func run(_ frame: PLpgSQLFrame) throws(EngineError) -> PLpgSQLFlow {
    try frame.performUtility(statement, into: into)
    return .next
  }
}

extension PLpgSQLFrame {
  func performUtility(_ statement: Statement, into: IntoCode?) throws(EngineError) {
    if sharedVisibility != nil {
      throw .sql(
        .featureNotSupported, "\(statement.commandName) is not allowed in a non-volatile function")
    }
    let outcome: Outcome
    do throws(EngineError) {
      outcome = try session.nested(nil) { (_) throws(EngineError) in
        try session.perform(statement, [])
      }
    } catch {
      throw error.withoutPosition
    }
    guard case .rows(let source) = outcome else {
      rowCount = outcome.affectedCount
      return
    }
    guard let into else { throw .noDestination() }
    let columns = source.columns.map { PlanColumn(id: 0, name: $0.name, type: .text) }
    var row: [SQLValue]?
    if let batch = try source.nextBatch(), batch.rowCount > 0 {
      row = columns.indices.map { index in
        batch.cell(row: 0, column: index).map { .text(Array($0)) } ?? .null
      }
    }
    rowCount = row == nil ? 0 : 1
    try assign(row, columns, to: into.targets)
  }
}

extension Outcome {
  /// The row count at the end of a command tag, as in `SELECT 3`.
  fileprivate var affectedCount: Int {
    guard case .tag(let tag, _) = self else { return 0 }
    return tag.split(separator: " ").last.flatMap { Int($0) } ?? 0
  }
}
