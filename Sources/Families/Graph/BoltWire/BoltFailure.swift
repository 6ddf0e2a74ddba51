import EngineAPI

/// Maps engine errors to Neo4j status codes, such as `Neo.ClientError.Statement.SyntaxError`.
///
/// **Source:** Neo4j documentation, "Status codes".
package enum BoltFailure {
  package static let classes: [(prefix: String, names: Set<String>)] = [
    (
      "Neo.ClientError.Statement",
      [
        "AccessMode", "ArgumentError", "ArithmeticError", "EntityNotFound",
        "ExternalResourceFailed",
        "ParameterMissing", "SemanticError", "SyntaxError", "TypeError",
      ]
    ),
    (
      "Neo.ClientError.Schema",
      [
        "ConstraintAlreadyExists", "ConstraintValidationFailed", "ConstraintWithNameAlreadyExists",
        "EquivalentSchemaRuleAlreadyExists", "IndexAlreadyExists", "IndexWithNameAlreadyExists",
      ]
    ),
    (
      "Neo.ClientError.Transaction",
      [
        "ForbiddenDueToTransactionType", "Terminated", "TransactionNotFound",
        "TransactionStartFailed",
        "TransactionTimedOut",
      ]
    ), ("Neo.ClientError.Database", ["DatabaseNotFound"]),
    ("Neo.TransientError.Transaction", ["LockAcquisitionTimeout"]),
  ]

  /// Engine error codes whose Neo4j status code has a different name.
  private static let renamedCodes = [
    "ConstraintVerificationFailed": "Neo.ClientError.Schema.ConstraintValidationFailed",
    "IndexBelongsToConstraint": "Neo.ClientError.Schema.ForbiddenOnConstraintIndex",
    "InvalidRequest": "Neo.ClientError.Request.Invalid",
    "MemoryLimit": "Neo.TransientError.General.MemoryPoolOutOfMemoryError",
    "ProcedureError": "Neo.ClientError.Procedure.ProcedureCallFailed",
    "interrupted": "Neo.ClientError.Transaction.TransactionTerminated",
    "unsupported": "Neo.ClientError.Statement.UnsupportedOperationError",
    "VirtualEntity": "Neo.ClientError.Statement.TypeError",
  ]

  static func code(of error: EngineError) -> String {
    if error.code.hasPrefix("Neo.") { return error.code }
    // Libraries recognize this code and message, and retry outside a transaction.
    if error.reason == .needsImplicitTransaction {
      return "Neo.DatabaseError.Transaction.TransactionStartFailed"
    }
    if let found = classes.first(where: { $0.names.contains(error.code) }) {
      return "\(found.prefix).\(error.code)"
    }
    if error.reason == .unknownProcedure {
      return "Neo.ClientError.Procedure.ProcedureNotFound"
    }
    if let other = renamedCodes[error.code] { return other }
    switch (error.code, error.category) {
    case ("SchemaRuleNotFound", _):
      return "Neo.ClientError.Schema."
        + (error.reason == .unknownConstraint ? "ConstraintNotFound" : "IndexNotFound")
    case (_, .device), (_, .corruption): return "Neo.DatabaseError.General.UnknownError"
    default: return "Neo.DatabaseError.Statement.ExecutionFailed"
    }
  }

  /// The error message, with its position in the query (if any) in Neo4j's format:
  ///
  ///     Variable `m` not defined (line 1, column 18 (offset: 17))
  ///     "MATCH (n) RETURN m"
  ///                       ^
  static func message(of error: EngineError, in query: [UInt8]) -> String {
    var message = error.message
    if let offset = error.span?.start, offset <= query.count {
      let start = (query[..<offset].lastIndex(of: 0x0A) ?? -1) + 1
      let line = query[start...].prefix { $0 != 0x0A }
      let number = query[..<offset].count { $0 == 0x0A } + 1
      let column = String(decoding: query[start..<offset], as: UTF8.self).count
      message += " (line \(number), column \(column + 1) (offset: \(offset)))\n"
      message += "\"\(String(decoding: line, as: UTF8.self))\"\n"
      message += String(repeating: " ", count: column + 1) + "^"
    }
    if let hint = error.hint { message += "\n\(hint)" }
    return message
  }
}
