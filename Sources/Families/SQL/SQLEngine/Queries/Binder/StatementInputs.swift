import EngineAPI
import SQLSyntax

/// The parameters and literals of the statement that is being bound.
struct StatementInputs {
  /// The type of each `$n` parameter; nil until it is known.
  var parameterTypes: [SQLType?]
  /// Literals replaced by parameters, so that similar statements can share a cached plan. They
  /// are found by their offsets, so this must be nil while any other text is bound.
  var literals: LiteralSlots?
  /// The string literals bound so far, used to locate the error if one fails to parse.
  var stringLiterals: [(text: String, span: SyntaxSpan)] = []
  /// The settings and time for reading literals, if they are not the session's current ones.
  var literalInput: (settings: SQLSettings, time: Int64)?
  /// See ``BoundStatement/literalTime``.
  var literalTime: Int64?
  /// The output columns that are only an untyped `$n`. The query's consumer decides their types.
  var parameterColumns: [ColumnID: Int] = [:]
  /// Whether `$n` may exceed the declared parameters, as in PREPARE.
  var infersParameters = false

}
