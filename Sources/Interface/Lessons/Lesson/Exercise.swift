/// A task for the learner, and the tests that judge an answer. `docs/reference/writing-lessons.md`
/// describes the blocks that it is read from.
struct Exercise: Equatable, Sendable {
  /// A statement, and the tests of its output.
  struct Check: Equatable, Sendable {
    var input: Input
    /// A sentence that describes the expected result to the learner.
    var want: String?
    var tests: [OutputTest] = []
  }

  /// Compares the rows of the learner's last statement with those of the solution.
  struct Query: Equatable, Sendable {
    var isOrdered: Bool
    var hasOrderedColumns = false
    var hasUnorderedLists = false
    var want: String?
    /// Selects the output lines that are compared.
    var only: TextPattern?
    var hiddenData: [Input] = []
  }

  /// Replays the learner's statements with a disturbance at each point between them.
  struct Survival: Equatable, Sendable {
    enum Kind: String { case crash, rival }

    var kind: Kind
    /// The statements that disturb the attempt. If empty, a competing client sends the learner's
    /// own.
    var disturbance: [Input]
    var invariant: [Check]
  }

  /// Requires that one of the learner's own statements had a certain output.
  struct Observation: Equatable, Sendable {
    var want: String?
    var statement: TextPattern?
    var tests: [OutputTest] = []
  }

  struct Prohibition: Equatable, Sendable {
    var statement: TextPattern
    var reply: String
  }

  /// The statements of a `right` or `wrong` block.
  struct Answer: Equatable, Sendable {
    var inputs: [Input]
    /// The feedback for a wrong answer.
    var reply = ""
    var line: Int
  }

  var text: String
  /// The exercise's position in its lesson, from 1.
  var number: Int
  var line: Int
  /// Its weight in the marks of an assignment.
  var points = 1
  /// In a handout, the prompt at which the solution begins.
  var prompt: Input.Address?
  /// The learner is expected to investigate first, so an unchanged verdict is not repeated.
  var isQuiet = false
  /// Checks that run in order on one copy of the learner's state.
  var checks: [Check] = []
  /// Groups of checks that each run on a separate copy.
  var isolatedChecks: [[Check]] = []
  var queries: [Query] = []
  var survivals: [Survival] = []
  var observations: [Observation] = []
  var prohibitions: [Prohibition] = []
  var rightAnswers: [Answer] = []
  var wrongAnswers: [Answer] = []
  var hints: [String] = []
  var solution = ConsoleBlock()
  /// The text that follows the solution's transcript.
  var remark = ""
  /// In a lab, this replaces the checks and the solution.
  var stage: LabStage?

  var checkGroups: [[Check]] { ([checks] + isolatedChecks).filter { !$0.isEmpty } }

  /// Whether the results of the learner's statements count, and not only their effect.
  var judgesOutput: Bool { !queries.isEmpty || !observations.isEmpty }

  /// In an investigation, the solution's session or node would point at the cause.
  func startingPrompt(in family: String?) -> Input.Address? {
    guard let first = solution.inputs.first else { return prompt }
    return isQuiet ? (first.address?.family ?? family).map(Input.Address.init) : first.address
  }

  var canBeJudged: Bool {
    !(checkGroups.isEmpty && queries.isEmpty && survivals.isEmpty && observations.isEmpty)
  }
}
