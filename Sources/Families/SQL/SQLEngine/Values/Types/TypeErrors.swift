import EngineAPI
import SQLSyntax

extension EngineError {
  /// An error with a SQLSTATE, whose class determines the error's category.
  static func sql(
    _ state: SQLState, _ message: String, hint: String? = nil, detail: String? = nil
  ) -> EngineError {
    sql(code: state.rawValue, message, hint: hint, detail: detail)
  }

  /// An error with any code, such as one that `RAISE` specifies.
  static func sql(
    code: String, _ message: String, hint: String? = nil, detail: String? = nil
  ) -> EngineError {
    EngineError(code, category(ofState: code), message, hint: hint, detail: detail)
  }

  private static func category(ofState code: String) -> Category {
    switch code.prefix(2) {
    case "23": .constraint
    case "40": .conflict
    case "42": code == SQLState.syntaxError.rawValue ? .syntax : .reference
    case "0A": .unsupported
    // Operator intervention comes from outside the statement, so a rerun would not fail the same
    // way.
    case "57": .interrupted
    case "53": code == SQLState.outOfMemory.rawValue ? .interrupted : .limit
    case "54": .limit
    case "58", "XX": .corruption
    default: .usage
    }
  }

  /// The error for a statement that was canceled, timed out or ran out of memory.
  static func stopped(_ stop: StatementBudget.Stop) -> EngineError {
    switch stop {
    case .interrupted(.request): .sql(.queryCanceled, "canceling statement due to user request")
    case .interrupted:
      sql(.queryCanceled, "canceling statement due to statement timeout").because(.statementTimeout)
    case .memory(let wantedBytes, let freeBytes):
      .sql(
        .outOfMemory, "out of memory",
        hint: "Let the statement handle less at once, or start with a larger --memory.",
        detail: "Failed on request of size \(wantedBytes), with \(freeBytes) bytes left.")
    }
  }

  static func undefinedRelation(id: UInt32) -> EngineError {
    .sql(.undefinedTable, "relation with OID \(id) does not exist")
  }

  /// 22P02: the text is not valid input for the type.
  static func invalidText(_ text: [UInt8], for typeName: String) -> EngineError {
    let shown = String(decoding: text, as: UTF8.self)
    return .sql(
      .invalidTextRepresentation, "invalid input syntax for type \(typeName): \"\(shown)\"")
  }

  /// 22003, as in `integer out of range`.
  static func outOfRange(_ typeName: String) -> EngineError {
    .sql(.numericValueOutOfRange, "\(typeName) out of range")
  }

  static let divisionByZero = EngineError.sql(.divisionByZero, "division by zero")

  /// 22021: the text is not valid UTF-8.
  /// - Parameter bytes: the first invalid byte sequence.
  static func invalidUTF8(_ bytes: [UInt8]) -> EngineError {
    let shown = bytes.map { "0x" + Hexadecimal.text(of: $0) }
    return .sql(
      .characterNotInRepertoire,
      "invalid byte sequence for encoding \"UTF8\": \(shown.joined(separator: " "))")
  }

  static func invalidParameter(_ message: String, hint: String? = nil) -> EngineError {
    .sql(.invalidParameterValue, message, hint: hint)
  }
}

extension StatementBudget {
  /// Checks for cancellation and the memory limit. Call it once per batch and before any large
  /// allocation.
  /// - Parameter sizeBytes: the size of the upcoming allocation.
  /// - Throws: 57014, 53200.
  func check(taking sizeBytes: Int = batchSizeBytes) throws(EngineError) {
    if let stop = poll(taking: sizeBytes) { throw .stopped(stop) }
  }
}

extension EngineError {
  /// Types have no locks, so another session can drop one while a statement waits.
  static func droppedType(_ id: TypeID) -> EngineError {
    .sql(
      .internalError, "cache lookup failed for type \(id.rawValue)",
      detail: "The type was dropped while the statement was running.")
  }
}
