import Core

/// An operation's argument or result, or an object's state.
enum HistoryValue: Hashable, Sendable {
  case nothing
  case flag(Bool)
  case number(Int)
  case text(String)
  case list([Int])

  /// - Throws: if the JSON value matches none of the cases.
  init(_ json: JSON) throws(EngineError) {
    switch json {
    case .null: self = .nothing
    case .bool(let flag): self = .flag(flag)
    case .string(let text): self = .text(text)
    case .number(let digits):
      guard let number = Int(digits) else { throw .history("\(digits) is not an integer") }
      self = .number(number)
    case .array(let elements):
      var list: [Int] = []
      for element in elements { list.append(try HistoryValue(element).asNumber()) }
      self = .list(list)
    case .object: throw .history("a value cannot be an object")
    }
  }

  private var displayText: String {
    switch self {
    case .nothing: "null"
    case .flag(let flag): "\(flag)"
    case .number(let number): "\(number)"
    case .text(let text): JSON.string(text).serialized()
    case .list: "a list"
    }
  }

  func asNumber() throws(EngineError) -> Int {
    guard case .number(let number) = self else {
      throw .history("expected a number, found \(displayText)")
    }
    return number
  }
}

/// The checkers rely on each call preceding its completion.
func requireOrdered(start: Int, end: Int?) throws(EngineError) {
  guard let end, end < start else { return }
  throw .history("an operation ends at \(end), before it starts at \(start)")
}

extension EngineError {
  static func history(_ message: String) -> EngineError { EngineError("history", .usage, message) }

  static var malformedOperation: EngineError {
    .history("an operation must be [client, name, key, argument, answer, call, end]")
  }
}
