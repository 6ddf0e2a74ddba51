extension EngineError {
  /// The resource that a message broker closes because of an error.
  public enum Scope: String, CaseIterable, Sendable {
    case channel, connection

    /// The scope as it appears in an error's `context`.
    var text: String { "the \(rawValue) was closed" }
  }

  /// Whether the error also closed the channel or the connection; nil for most errors. Stored in
  /// `context`.
  public var scope: Scope? {
    get { context.flatMap { context in Scope.allCases.first { $0.text == context } } }
    set { context = newValue?.text }
  }
}
