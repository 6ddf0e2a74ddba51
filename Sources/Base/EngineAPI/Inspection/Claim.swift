/// What follows from a state, with what would show it.
///
///     so: if the power fails now, the newest 2 records are lost      words
///     power cut ─► kv.wal, endLSN: 35                                experiment, run by `\prove`
///
/// An engine makes it from the figures of a snapshot and from nothing beside them. Where several
/// hold, the one that matters most is said: a wait before a rule, a loss before a size.
public struct Claim: Equatable, Sendable {
  /// Without the leading `so: `.
  public var words: String
  public var basis: Basis

  /// Why it can be believed.
  public enum Basis: Equatable, Sendable {
    case experiment(Experiment)
    /// It says how the system works, whatever the state, so there is nothing to try. The source
    /// tells where that is written.
    case rule(source: String)
    /// It tells what has been seen once and can't be brought about again: what opening found on a
    /// disk, how long something took.
    case observation
  }

  public init(_ words: String, _ basis: Basis) {
    self.words = words
    self.basis = basis
  }

  /// A claim that its experiment shows in a copy of the family.
  public init(_ words: String, shownBy steps: [Experiment.Step]) {
    self.init(words, .experiment(Experiment(start: .copy, steps: steps)))
  }

  /// A claim about what a power cut leaves.
  public init(_ words: String, afterPowerCut steps: [Experiment.Step]) {
    self.init(words, .experiment(Experiment(start: .powerCut, steps: steps)))
  }
}

/// Steps that would come out otherwise if a claim were false.
public struct Experiment: Equatable, Sendable {
  /// Where the steps begin.
  public enum Start: Sendable {
    /// A copy of all that is there, open sessions with their transactions too.
    case copy
    /// The same as it was before the last statement, so that this can be done again, or otherwise.
    case beforeLast
    /// What is left when the power fails now, opened again.
    case powerCut
  }

  public var start: Start
  public var steps: [Step]

  public init(start: Start, steps: [Step]) {
    self.start = start
    self.steps = steps
  }

  /// Something done, and what must come out.
  public struct Step: Equatable, Sendable {
    /// What is done: by a session, or to the family.
    public enum Action: Equatable, Sendable {
      /// A statement as typed. The session is opened if there is none of the name.
      case run(String, session: String)
      /// A value of a view's snapshot, by its path: `table.keyCount`, `rows.0.name`; `rows.count`
      /// is how many there are.
      case look(topic: String, arguments: [String], value: String)
      /// The same of what `\why` says of a session's last statement.
      case why(session: String, value: String)
      case pass(milliseconds: Int64)
      case housekeeping(MaintenanceTask)
      case close(session: String)
    }

    public var action: Action
    /// The answer on one line: cells apart by ` | `, rows by `; `. A refusal is `error` with its
    /// code, a statement that has to wait `waits`. What else happened stands behind it:
    /// `COMMIT; B goes on`. Nil where anything will do.
    public var due: String?

    public init(_ action: Action, due: String? = nil) {
      self.action = action
      self.due = due
    }

    /// A statement, in a session of its own unless another is named.
    public static func run(_ statement: String, in session: String = "proof", due: String? = nil)
      -> Step
    {
      Step(.run(statement, session: session), due: due)
    }

    /// Looks at one value of a view.
    public static func look(
      _ value: String, of topic: String, _ arguments: [String] = [],
      due: some CustomStringConvertible
    ) -> Step {
      Step(.look(topic: topic, arguments: arguments, value: value), due: due.description)
    }
  }
}
