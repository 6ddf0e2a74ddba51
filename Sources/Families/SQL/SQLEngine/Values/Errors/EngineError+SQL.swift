import EngineAPI
import SQLSyntax

/// The engine's errors with PostgreSQL's messages, grouped by SQLSTATE class.
extension EngineError {
  static func sql(
    _ state: SQLState, _ message: String, at span: SyntaxSpan, hint: String? = nil,
    detail: String? = nil
  ) -> EngineError {
    var error = EngineError.sql(state, message, hint: hint, detail: detail)
    error.span = span.source
    return error
  }

  static func unsupported(_ what: String, at span: SyntaxSpan = .none) -> EngineError {
    .sql(.featureNotSupported, "\(what) is not supported yet", at: span)
  }

  /// A violated engine invariant. It aborts the statement, but not the process.
  static func internalError(_ what: String) -> EngineError { .sql(.internalError, what) }

  // MARK: - Class 42: names

  static func undefinedTable(_ name: String, at span: SyntaxSpan, hint: String? = nil)
    -> EngineError
  {
    sql(.undefinedTable, "relation \"\(name)\" does not exist", at: span, hint: hint)
      .because(.unknownTable)
  }

  static func missingFromEntry(_ name: String, at span: SyntaxSpan, hint: String? = nil)
    -> EngineError
  {
    .sql(.undefinedTable, "missing FROM-clause entry for table \"\(name)\"", at: span, hint: hint)
  }

  static func undefinedColumn(_ name: String, at span: SyntaxSpan, hint: String? = nil)
    -> EngineError
  {
    .sql(.undefinedColumn, "column \"\(name)\" does not exist", at: span, hint: hint)
  }

  static func undefinedColumn(
    _ column: String, of table: String, at span: SyntaxSpan = .none
  ) -> EngineError {
    .sql(.undefinedColumn, "column \"\(column)\" of relation \"\(table)\" does not exist", at: span)
  }

  static func ambiguousColumn(_ name: String, at span: SyntaxSpan) -> EngineError {
    .sql(.ambiguousColumn, "column reference \"\(name)\" is ambiguous", at: span)
  }

  static func duplicateAlias(_ name: String, at span: SyntaxSpan) -> EngineError {
    .sql(.duplicateAlias, "table name \"\(name)\" specified more than once", at: span)
  }

  static func duplicateRelation(_ name: String) -> EngineError {
    .sql(.duplicateTable, "relation \"\(name)\" already exists")
  }

  static func undefinedSchema(_ name: String, at span: SyntaxSpan = .none) -> EngineError {
    .sql(.invalidSchemaName, "schema \"\(name)\" does not exist", at: span)
  }

  static func undefinedType(_ name: String, at span: SyntaxSpan = .none) -> EngineError {
    .sql(.undefinedObject, "type \"\(name)\" does not exist", at: span)
  }

  static func wrongObject(_ name: String, isNot kind: String, at span: SyntaxSpan = .none)
    -> EngineError
  {
    .sql(.wrongObjectType, "\"\(name)\" is not a \(kind)", at: span)
  }

  // MARK: - Class 42: grouping and types

  static func mustBeGrouped(_ column: String, at span: SyntaxSpan) -> EngineError {
    .sql(
      .groupingError,
      "column \"\(column)\" must appear in the GROUP BY clause or be used in an aggregate function",
      at: span)
  }

  static func mismatch(_ message: String, at span: SyntaxSpan = .none, hint: String? = nil)
    -> EngineError
  {
    .sql(.datatypeMismatch, message, at: span, hint: hint)
  }

  static func syntax(_ message: String, at span: SyntaxSpan = .none) -> EngineError {
    .sql(.syntaxError, message, at: span)
  }

  static func stackExhausted() -> EngineError {
    .sql(
      .statementTooComplex, "stack depth limit exceeded",
      hint: "Increase the configuration parameter \"max_stack_depth\" (currently 2048kB), "
        + "after ensuring the platform's stack depth limit is adequate.")
  }

  // Prepared statements. Drivers recognize these two by their routine, and prepare again.

  package static func missingPreparedStatement(_ name: String) -> EngineError {
    let subject = name.isEmpty ? "unnamed prepared statement" : "prepared statement \"\(name)\""
    return sql(.invalidSQLStatementName, "\(subject) does not exist").with([
      .routine: "FetchPreparedStatement"
    ])
  }

  package static func changedResultType() -> EngineError {
    sql(.featureNotSupported, "cached plan must not change result type")
      .with([.routine: "RevalidateCachedQuery"])
  }

  // MARK: - Transactions

  package static func failedTransaction() -> EngineError {
    .sql(
      .inFailedSQLTransaction,
      "current transaction is aborted, commands ignored until end of transaction block")
  }

  static func serialization(_ message: String) -> EngineError {
    .sql(.serializationFailure, message)
  }

  static func movedRow() -> EngineError {
    .serialization(
      "tuple to be locked was already moved to another partition due to concurrent update")
  }

  static func deadlock(detail: String) -> EngineError {
    .sql(
      .deadlockDetected, "deadlock detected", hint: "See server log for query details.",
      detail: detail)
  }

  /// The error without its source position, which refers to a text other than the caller's.
  var withoutPosition: EngineError {
    var error = self
    error.span = nil
    return error
  }

  func withHint(_ hint: String) -> EngineError {
    var error = self
    error.hint = hint
    return error
  }

  func withDetail(_ detail: String) -> EngineError {
    var error = self
    error.detail = detail
    return error
  }
}
