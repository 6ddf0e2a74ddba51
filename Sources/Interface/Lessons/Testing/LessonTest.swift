import EngineAPI

/// Plays a lesson and compares everything that it promises.
///
/// | what | must |
/// | --- | --- |
/// | a session | answer as the page has it, and fail where it is marked with `! ` |
/// | a goal, when the learner comes to it | not be reached yet |
/// | a wrong attempt | leave it unreached, and be told apart from nothing done |
/// | the solution | reach it |
struct LessonTest {
  struct Mismatch {
    /// From 0, the introduction.
    var step: Int
    /// From 1.
    var line: Int
    var message: String
    var diff: [String] = []
    /// What `--update` does about it. Answers with elisions are left to their author.
    var rewrite: Rewrite?
  }

  /// An answer to be written in the place of the one on the page.
  struct Rewrite {
    /// Lines of the file, from 0.
    var range: Range<Int>
    var lines: [String]
  }

  /// How often a goal did what goals must.
  struct Proofs {
    var goals = 0
    /// Not reached before the learner does anything.
    var open = 0
    var reached = 0
    var wrongAttempts = 0
    /// Leave the goal unreached.
    var refused = 0

    mutating func add(_ other: Proofs) {
      goals += other.goals
      open += other.open
      reached += other.reached
      wrongAttempts += other.wrongAttempts
      refused += other.refused
    }
  }

  let lesson: Lesson
  private(set) var proofs = Proofs()
  private var stepNumber = 0
  private(set) var mismatches: [Mismatch] = []
  private(set) var statementCount = 0
  private var captures = ExpectedAnswer.Captures()

  init(_ lesson: Lesson) { self.lesson = lesson }

  mutating func run(with recipe: SandboxConfiguration) throws(EngineError) {
    let stage = LessonSandbox(for: lesson, with: recipe)
    for (number, step) in lesson.steps.enumerated() {
      stepNumber = number
      for part in step.parts { try run(part, on: stage) }
    }
  }

  private mutating func run(_ part: Step.Part, on stage: LessonSandbox) throws(EngineError) {
    switch part {
    case .prose, .prediction: break
    case .dialogue(let dialogue): compare(dialogue, on: stage)
    case .setup(let dialogue): runUnseen(dialogue, on: stage)
    case .view(let view, let line):
      let answer = try stage.copied().run("\\view \(view)")
      if answer.hasFailed { note(answer.lines.joined(separator: " "), at: line) }
    case .goal(let goal): try test(goal, on: stage)
    }
  }

  private mutating func note(_ message: String, at line: Int, diff: [String] = []) {
    mismatches.append(Mismatch(step: stepNumber, line: line, message: message, diff: diff))
  }

  // Sessions.

  private mutating func compare(_ dialogue: ConsoleBlock, on stage: LessonSandbox) {
    for exchange in dialogue.exchanges {
      statementCount += 1
      compare(exchange, stage.run(exchange.input))
    }
  }

  private mutating func compare(_ exchange: Exchange, _ answer: LessonSandbox.Answer) {
    let input = exchange.input
    let expected = ExpectedAnswer(exchange.expected)
    let given = answer.lines.map(PromptLine.escaped)
    let isAsExpected =
      input.hasAnyOrder
      ? expected.matchesInAnyOrder(given, &captures) : expected.matches(given, &captures)
    let isMarkedRightly = answer.hasFailed == input.mustFail
    guard !isAsExpected || !isMarkedRightly else { return }
    let message =
      if !isMarkedRightly {
        input.mustFail
          ? "this is to fail, and does not" : "this fails, and has no mark '! '"
      } else if expected.hasElisions {
        "another answer, with elisions: mend it by hand"
      } else { "another answer" }
    let canRewrite = isMarkedRightly && !expected.hasElisions
    mismatches.append(
      Mismatch(
        step: stepNumber, line: input.line, message: "\(message): \(input.lines[0])",
        diff: UnifiedDiff.lines(
          from: exchange.expected, to: given, path: lesson.path,
          line: exchange.expectedRange.lowerBound + 1),
        rewrite: canRewrite ? Rewrite(range: exchange.expectedRange, lines: given) : nil))
  }

  private mutating func runUnseen(_ dialogue: ConsoleBlock, on stage: LessonSandbox) {
    statementCount += dialogue.exchanges.count
    guard let (input, answer) = stage.run(dialogue) else { return }
    note(
      input.mustFail ? "this is to fail, and does not" : answer.lines.joined(separator: " "),
      at: input.line)
  }

  // Goals.

  private mutating func test(_ goal: Goal, on stage: LessonSandbox) throws(EngineError) {
    let start = try goal.look(at: stage)
    proofs.goals += 1
    if start.isReached {
      note("this goal is reached before anything is done", at: goal.line)
    } else {
      proofs.open += 1
    }
    for attempt in goal.wrongAttempts {
      proofs.wrongAttempts += 1
      let copy = try stage.copied()
      runUnseen(attempt.dialogue, on: copy)
      let sight = try goal.look(at: copy)
      if !sight.isReached { proofs.refused += 1 }
      if sight.isReached {
        note("this attempt reaches the goal", at: attempt.line)
      } else if sight == start {
        note("the checks see no difference between this attempt and nothing done", at: attempt.line)
      }
    }
    compare(goal.solution, on: stage)
    let end = try goal.look(at: stage)
    guard !end.isReached else {
      proofs.reached += 1
      return
    }
    let seen = zip(goal.checks, end.answers).flatMap { $0.input.lines + $1 }
    note("the solution does not reach this goal", at: goal.line, diff: seen)
  }
}
