import EngineAPI

/// The errors of the cypher family. Codes are openCypher's error types, and messages follow
/// Neo4j's.
extension EngineError {
  static func syntax(_ message: String, at span: CypherSpan? = nil, hint: String? = nil)
    -> EngineError
  {
    EngineError("SyntaxError", .syntax, message, at: span?.sourceSpan, hint: hint)
  }

  static func undefined(_ variable: String, at span: CypherSpan, nearest: String? = nil)
    -> EngineError
  {
    syntax(
      "Variable `\(variable)` not defined", at: span,
      hint: nearest.map { "Did you mean `\($0)`?" })
  }

  /// A type error: an operation received a value of the wrong type.
  static func type(_ message: String, at span: CypherSpan? = nil) -> EngineError {
    EngineError("TypeError", .usage, message, at: span?.sourceSpan)
  }

  static func argument(_ message: String, at span: CypherSpan? = nil) -> EngineError {
    EngineError("ArgumentError", .usage, message, at: span?.sourceSpan)
  }

  static func arithmetic(_ message: String) -> EngineError {
    EngineError("ArithmeticError", .usage, message)
  }

  static func deleted(_ what: String) -> EngineError {
    EngineError(
      "EntityNotFound", .reference, "\(what) has been deleted in this transaction",
      hint: "Read what you need before the DELETE.")
  }

  static func virtualEntity() -> EngineError {
    EngineError(
      "VirtualEntity", .usage, "A virtual node or relationship exists only in a query result",
      hint: "Use CREATE or apoc.create.node to store one.")
  }

  static func stillConnected(_ id: NodeID) -> EngineError {
    EngineError(
      "ConstraintVerificationFailed", .constraint,
      "Cannot delete node<\(id.number)>, because it still has relationships. "
        + "To delete this node, you must first delete its relationships.",
      hint: "DETACH DELETE deletes both.")
  }

  static func constraint(_ message: String) -> EngineError {
    EngineError("ConstraintValidationFailed", .constraint, message)
  }

  static func missingParameter(_ name: String) -> EngineError {
    EngineError(
      "ParameterMissing", .usage, "Expected parameter(s): \(name)",
      hint: ":param \(name) => 1 sets one")
  }

  static func procedure(_ message: String, at span: CypherSpan? = nil, hint: String? = nil)
    -> EngineError
  {
    EngineError("ProcedureError", .reference, message, at: span?.sourceSpan, hint: hint)
  }

  static func unsupported(_ what: String, at span: CypherSpan? = nil) -> EngineError {
    EngineError("unsupported", .unsupported, "\(what) is not supported", at: span?.sourceSpan)
  }

  static func writeInReadMode() -> EngineError {
    EngineError(
      "AccessMode", .usage, "Writing in read access mode not allowed. Attempted write to neo4j")
  }

  static func timedOut() -> EngineError {
    EngineError(
      "TransactionTimedOut", .interrupted,
      "The transaction has been terminated. It has not completed within the specified timeout.")
  }

  static func terminated() -> EngineError {
    EngineError(
      "Terminated", .conflict,
      "The transaction has been terminated. Retry your operation in a new transaction.")
  }

  static func mixedTransaction() -> EngineError {
    EngineError(
      "ForbiddenDueToTransactionType", .usage,
      "Schema changes and writes can't be in one transaction", hint: ":commit first")
  }

  static func needsUserDatabase() -> EngineError {
    EngineError(
      "SemanticError", .usage,
      "This Cypher command can only be executed in a user database, not in the system database.",
      hint: "The graph is in the database neo4j. At the prompt, :use neo4j selects it.")
  }

  static func databaseNotFound(_ name: String) -> EngineError {
    EngineError(
      "DatabaseNotFound", .reference,
      "Unable to get a routing table for database '\(name)' because this database does not exist")
  }

  static func commonEndNodes() -> EngineError {
    EngineError(
      "ExecutionFailed", .usage,
      "The shortest path algorithm does not work when the start and end nodes are the same.",
      hint: "dbms.cypher.forbid_shortestpath_common_nodes forbids this search. Exclude such rows "
        + "with WHERE a <> b, or find a cycle with SHORTEST 1 (a)-->+(a).")
  }

  static func tooLargeToIndex(_ sizeBytes: Int, in index: String) -> EngineError {
    EngineError(
      "ExecutionFailed", .limit,
      "Property value is too large to index, please see index documentation for limitations. "
        + "Index: \(index), property size: \(sizeBytes)",
      hint: "A range index holds strings of up to \(PropertyIndex.keySizeBytesMax) bytes. Use a "
        + "full-text index, or index a hash of the value.")
  }

  static func tooDeep() -> EngineError {
    EngineError("StackOverflow", .limit, "the statement is nested too deeply")
  }
}

/// The byte range of a syntax element. All ranges compare equal, so that expressions are compared
/// by structure only.
struct CypherSpan: Equatable, Sendable {
  var start: Int
  var end: Int

  var sourceSpan: SourceSpan { SourceSpan(start..<max(start, end)) }

  static func == (a: CypherSpan, b: CypherSpan) -> Bool { true }
}
