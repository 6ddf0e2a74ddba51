extension EngineError {
  /// What a message broker closes because of an error.
  public enum Scope: String, CaseIterable, Sendable {
    case channel, connection

    /// How the error's context tells it.
    var words: String { "the \(rawValue) was closed" }
  }

  /// What the error has closed besides ending its statement; nil for most. The context tells it.
  public var scope: Scope? {
    get { context.flatMap { context in Scope.allCases.first { $0.words == context } } }
    set { context = newValue?.words }
  }
}
