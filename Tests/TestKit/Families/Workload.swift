import EngineAPI

/// What a family is driven with, whatever the test: statements that mix its features, and questions
/// whose answers tell all that it holds.
public struct Workload: Sendable {
  /// As routes and `--family` name it.
  public var family: String
  /// Run once, on an empty family.
  public var setup: [String]
  /// Run in each new session.
  public var preamble: [String]
  /// Draws a statement whose outcome follows from those before it.
  public var statement: @Sendable (inout SeededRandom) -> String
  /// Draws a statement whose outcome also depends on time or on the family's own randomness.
  public var chance: @Sendable (inout SeededRandom) -> String
  /// Tells statements that commit several times, so that a kill may leave a part of one.
  public var isDoneInParts: @Sendable (String) -> Bool
  /// Asked in one session, in this order; they change nothing.
  public var questions: [String]
  /// What a view may be asked for, place by place, where the engine has nothing to offer.
  public var arguments: [String: [[String]]]

  public init(
    family: String, setup: [String] = [], preamble: [String] = [], questions: [String],
    arguments: [String: [[String]]] = [:],
    isDoneInParts: @escaping @Sendable (String) -> Bool = { _ in false },
    chance: @escaping @Sendable (inout SeededRandom) -> String,
    statement: @escaping @Sendable (inout SeededRandom) -> String
  ) {
    self.family = family
    self.setup = setup
    self.preamble = preamble
    self.statement = statement
    self.chance = chance
    self.isDoneInParts = isDoneInParts
    self.questions = questions
    self.arguments = arguments
  }
}
