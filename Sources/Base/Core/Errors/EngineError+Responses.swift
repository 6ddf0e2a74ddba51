extension EngineError {
  /// The number of node responses required and received.
  public struct Responses: Equatable, Sendable {
    public var received: Int
    public var required: Int

    public init(received: Int, required: Int) {
      (self.received, self.required) = (received, required)
    }

    /// The counts as they appear in an error's hint.
    public var text: String { "only \(received) of \(required) required nodes responded" }
  }

  /// The response counts if too few nodes responded, and nil for other errors. Parsed from `hint`.
  public var responses: Responses? {
    let numbers = (hint ?? "").split(separator: " ").prefix(4).compactMap { Int($0) }
    guard numbers.count == 2 else { return nil }
    let responses = Responses(received: numbers[0], required: numbers[1])
    return hint?.hasPrefix(responses.text) == true ? responses : nil
  }
}
