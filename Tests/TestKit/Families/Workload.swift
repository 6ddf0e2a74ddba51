import EngineAPI

/// A family's workload for all generic tests: statements that mix its features, and queries that
/// together read all of its data.
public struct Workload: Sendable {
  /// The family's name, as used in routes and `--family`.
  public var family: String
  /// Statements that run once, on an empty database.
  public var setup: [String]
  /// Statements that run in each new session.
  public var sessionSetup: [String]
  /// Generates a statement whose outcome depends only on earlier statements.
  public var statement: @Sendable (inout SeededRandom) -> String
  /// Generates a statement whose outcome also depends on time or on the engine's randomness.
  public var nondeterministic: @Sendable (inout SeededRandom) -> String
  /// Whether a statement commits several times, so that a kill may leave it partially applied.
  public var isNonAtomic: @Sendable (String) -> Bool
  /// Read-only queries that run in order in one session.
  public var queries: [String]
  /// Candidate arguments for each view, by position. They replace the engine's own suggestions.
  public var arguments: [String: [[String]]]

  public init(
    family: String, setup: [String] = [], sessionSetup: [String] = [], queries: [String],
    arguments: [String: [[String]]] = [:],
    isNonAtomic: @escaping @Sendable (String) -> Bool = { _ in false },
    nondeterministic: @escaping @Sendable (inout SeededRandom) -> String,
    statement: @escaping @Sendable (inout SeededRandom) -> String
  ) {
    self.family = family
    self.setup = setup
    self.sessionSetup = sessionSetup
    self.statement = statement
    self.nondeterministic = nondeterministic
    self.isNonAtomic = isNonAtomic
    self.queries = queries
    self.arguments = arguments
  }
}
