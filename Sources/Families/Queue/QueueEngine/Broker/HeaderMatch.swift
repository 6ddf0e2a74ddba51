import EngineAPI
import UnicodeText

/// The match rule of a headers exchange binding.
///
/// **Source:** RabbitMQ 3.10, rabbit_exchange_type_headers. An argument without a value only
/// requires the header to exist. With no arguments, `all` matches and `any` does not.
struct HeaderMatch {
  private let requiresAll: Bool
  private let expectedHeaders: FieldTable

  init(_ arguments: FieldTable) {
    let mode = arguments[field: "x-match"]?.string ?? "all"
    requiresAll = mode.hasPrefix("all")
    expectedHeaders = arguments.filter { field in
      field.name != "x-match" && (mode.hasSuffix("with-x") || !field.name.hasPrefix("x-"))
    }
  }

  func matches(_ headers: FieldTable) -> Bool {
    let isMet = { (field: TableField) -> Bool in
      let name = ExactText(field.name)
      guard let value = headers.first(where: { ExactText($0.name) == name })?.value else {
        return false
      }
      return field.value == .void || Self.areEqual(field.value, value)
    }
    return requiresAll ? expectedHeaders.allSatisfy(isMet) : expectedHeaders.contains(where: isMet)
  }

  /// Erlang's `==`, under which an integer equals a float of the same value.
  private static func areEqual(_ a: FieldValue, _ b: FieldValue) -> Bool {
    switch (a.untyped, b.untyped) {
    case (.integer(let whole, _), .double(let real)), (.double(let real), .integer(let whole, _)):
      Int64(exactly: real) == whole
    case (let first, let second): first == second
    }
  }

  /// - Throws: 406 if `x-match` is not one of its four valid values.
  static func check(_ arguments: FieldTable) throws(EngineError) {
    guard let value = arguments[field: "x-match"] else { return }
    guard let mode = value.string else {
      throw .precondition(
        "Invalid x-match field type \(value.typeName) (value \(ErlangText.term(value))); "
          + "expected longstr")
    }
    guard !["all", "any", "all-with-x", "any-with-x"].contains(mode) else { return }
    throw .precondition(
      "Invalid x-match field value \(ErlangText.binary(mode)); expected all, any, all-with-x, "
        + "or any-with-x")
  }
}
