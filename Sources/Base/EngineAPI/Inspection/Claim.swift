/// A conclusion drawn from an engine's state, with a way to verify it.
///
///     so: if the power fails now, the newest 2 records are lost      words
///     power cut ─► kv.wal, endLSN: 35                                experiment, run by `\prove`
///
/// An engine derives it solely from the values in a view. If several claims hold, it reports the
/// most important one: a wait takes priority over a rule, and data loss over a size.
public struct Claim: Equatable, Sendable {
  /// The text of the claim, without the leading `so: `.
  public var words: String
  public var basis: Basis

  /// The evidence that supports a claim.
  public enum Basis: Equatable, Sendable {
    case experiment(Experiment)
    /// A general rule of the system that holds in any state, so there is no experiment. `source`
    /// cites its documentation.
    case rule(source: String)
    /// A one-time observation that cannot be reproduced, such as a recovery result or a duration.
    case observation
  }

  public init(_ words: String, _ basis: Basis) {
    self.words = words
    self.basis = basis
  }

  /// Creates a claim that is verified by running `steps` on a copy of the engine.
  public init(_ words: String, shownBy steps: [Experiment.Step]) {
    self.init(words, .experiment(Experiment(start: .copy, steps: steps)))
  }

  /// Creates a claim that is verified by running `steps` after a simulated power failure.
  public init(_ words: String, afterPowerCut steps: [Experiment.Step]) {
    self.init(words, .experiment(Experiment(start: .powerCut, steps: steps)))
  }
}

/// A sequence of steps whose results would differ if the claim were false.
public struct Experiment: Equatable, Sendable {
  /// The state in which an experiment starts.
  public enum Start: Sendable {
    /// A copy of the current state, including open sessions and their transactions.
    case copy
    /// A copy of the state before the last statement, so that the statement can be repeated or
    /// varied.
    case beforeLast
    /// The state recovered after a power failure at this point.
    case powerCut
  }

  public var start: Start
  public var steps: [Step]

  public init(start: Start, steps: [Step]) {
    self.start = start
    self.steps = steps
  }

  /// An action and its expected result.
  public struct Step: Equatable, Sendable {
    /// An action performed in a session or on the whole engine.
    public enum Action: Equatable, Sendable {
      /// Runs a statement in the named session, opening the session if needed.
      case run(String, session: String)
      /// Reads a value from a view by its path, such as `table.keyCount` or `rows.0.name`.
      /// `rows.count` gives the number of elements.
      case look(topic: String, arguments: [String], value: String)
      /// Reads a value by path from the `\why` view of a session's last statement.
      case why(session: String, value: String)
      case pass(milliseconds: Int64)
      case housekeeping(MaintenanceTask)
      case close(session: String)
    }

    public var action: Action
    /// The expected result on one line, with cells separated by ` | ` and rows by `; `. A failure
    /// is `error` followed by its code, and a blocked statement is `waits`. Side effects are
    /// appended, as in `COMMIT; B goes on`. Nil accepts any result.
    public var due: String?

    public init(_ action: Action, due: String? = nil) {
      self.action = action
      self.due = due
    }

    /// A step that runs a statement, by default in a dedicated session.
    public static func run(_ statement: String, in session: String = "proof", due: String? = nil)
      -> Step
    {
      Step(.run(statement, session: session), due: due)
    }

    /// A step that checks one value of a view.
    public static func inspect(
      _ value: String, of topic: String, _ arguments: [String] = [],
      due: some CustomStringConvertible
    ) -> Step {
      Step(.look(topic: topic, arguments: arguments, value: value), due: due.description)
    }
  }
}
