/// A lesson: one Markdown file that is a page on a code host, a tutorial at the terminal and a
/// test.
///
///     Lesson ─┬─ step 0, the introduction ── prose, setup
///             ├─ step 1 ── prose, prediction, dialogue, prose, dialogue
///             └─ step 2 ── prose, goal ── checks, wrong attempts, hints, solution
///
/// Invariants:
/// 1. `steps[0]` is what stands above the first `## `, so a step's number is its index.
/// 2. A step has at most one goal, and after it there is nothing to run.
public struct Lesson: Equatable, Sendable {
  /// What `loupe learn NAME` finds it by.
  public var name = ""
  public var title = ""
  /// The families that its statements are for.
  var families: [String] = []
  /// How long it takes, about.
  var minutes = 0
  /// What all randomness in it is derived from.
  var seed: UInt64 = 0
  /// The names of lessons that come before it.
  var needs: [String] = []
  var steps: [Step] = []
  /// Where it was read.
  public var path: String
}

/// What fits on one screen and states one idea.
struct Step: Equatable, Sendable {
  var title: String
  var parts: [Part] = []

  enum Part: Equatable, Sendable {
    /// Lines of Markdown.
    case prose([String])
    case dialogue(ConsoleBlock)
    /// Statements that run unseen.
    case setup(ConsoleBlock)
    /// A view that is drawn after each statement from here on.
    case view(String, line: Int)
    case prediction(Prediction)
    case goal(Goal)
  }

  var goal: Goal? {
    for case .goal(let goal) in parts { return goal }
    return nil
  }
}

/// A question that is asked before something runs.
struct Prediction: Equatable, Sendable {
  struct Answer: Equatable, Sendable {
    var text: String
    /// What is said to a learner who chose it.
    var reply: String
  }

  /// What learners type to choose an answer: numbers are answers themselves too often.
  static let letters = "abcdefgh"

  var question: String
  var answers: [Answer] = []
}

/// What the learner is to bring about, by any route.
struct Goal: Equatable, Sendable {
  /// A statement whose answer tells whether the goal is reached.
  struct Check: Equatable, Sendable {
    var input: Input
    /// Each must be a line of the answer.
    var due: [String] = []
  }

  /// What looks like a solution and is none.
  struct WrongAttempt: Equatable, Sendable {
    var dialogue: ConsoleBlock
    /// What is said to a learner whose statements had the same effect.
    var reply: String
    /// From 1.
    var line: Int
  }

  var text: String
  /// From 1.
  var line: Int
  var checks: [Check] = []
  var wrongAttempts: [WrongAttempt] = []
  var hints: [String] = []
  var solution = ConsoleBlock()
}
