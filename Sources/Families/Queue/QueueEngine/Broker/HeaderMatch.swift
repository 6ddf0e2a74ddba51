import Core

/// What the headers of a message must have to match a binding of a headers exchange.
///
/// **Source:** RabbitMQ 3.10, rabbit_exchange_type_headers: without a value a header must only be
/// there; `all` holds where nothing is asked for, `any` does not.
struct HeaderMatch {
  private let wantsAll: Bool
  private let wanted: FieldTable

  init(_ arguments: FieldTable) {
    let mode = arguments[field: "x-match"]?.string ?? "all"
    wantsAll = mode.hasPrefix("all")
    wanted = arguments.filter { field in
      field.name != "x-match" && (mode.hasSuffix("with-x") || !field.name.hasPrefix("x-"))
    }
  }

  func matches(_ headers: FieldTable) -> Bool {
    let isMet = { (field: Value.Field) -> Bool in
      guard let value = headers[field: field.name] else { return false }
      return field.value == .null || Self.areEqual(field.value, value)
    }
    return wantsAll ? wanted.allSatisfy(isMet) : wanted.contains(where: isMet)
  }

  /// Numbers of different types are equal where they say the same.
  private static func areEqual(_ a: Value, _ b: Value) -> Bool {
    if a == b { return true }
    if let first = a.integer, let second = b.integer { return first == second }
    guard let first = number(a), let second = number(b) else { return false }
    return first == second
  }

  private static func number(_ value: Value) -> Double? {
    if case .double(let number) = value { return number }
    return value.integer.map(Double.init)
  }

  /// - Throws: 406 where `x-match` is none of the four words.
  static func check(_ arguments: FieldTable) throws(EngineError) {
    switch arguments[field: "x-match"] {
    case nil, .text("all"), .text("any"), .text("all-with-x"), .text("any-with-x"): return
    case .text(let other):
      throw .precondition(
        "Invalid x-match field value \(ErlangText.binary(other)); expected all, any, all-with-x, "
          + "or any-with-x")
    case .some(let value):
      throw .precondition(
        "Invalid x-match field type \(value.typeName) (value \(ErlangText.term(value))); "
          + "expected longstr")
    }
  }
}
