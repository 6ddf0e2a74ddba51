import EngineAPI
import Labs
import Shell

/// Plays a lesson and verifies it.
///
/// | Element | Requirement |
/// | --- | --- |
/// | A transcript | Gives the output on the page, and fails where it is marked with `! ` |
/// | An exercise | Is unsolved when the learner reaches it |
/// | A wrong answer | Does not pass after any of its statements |
/// | A right answer, the solution | Passes |
///
/// It also plays a careless learner, whose trouble is only a warning.
struct LessonTest {
  struct Mismatch {
    /// The step number, where 0 is the introduction.
    var step: Int
    /// The 1-based line number in the lesson file.
    var line: Int
    var message: String
    var diff: [String] = []
    /// The correction that `--update` makes. Output with wildcards is left to its author.
    var rewrite: Rewrite?
  }

  /// Output that replaces lines of the file.
  struct Rewrite {
    /// The zero-based range of the lines to replace.
    var range: Range<Int>
    var lines: [String]
  }

  /// How many exercises and answers were tested, and how many were judged as intended.
  struct Proofs {
    var exercises = 0
    var unsolvedAtStart = 0
    var rightAnswers = 0
    var accepted = 0
    var wrongAnswers = 0
    var rejected = 0

    mutating func add(_ other: Proofs) {
      exercises += other.exercises
      unsolvedAtStart += other.unsolvedAtStart
      rightAnswers += other.rightAnswers
      accepted += other.accepted
      wrongAnswers += other.wrongAnswers
      rejected += other.rejected
    }
  }

  let lesson: Lesson
  private(set) var proofs = Proofs()
  private(set) var mismatches: [Mismatch] = []
  var warnings: [(line: Int, message: String)] = []
  /// The judge's explanation of each wrong answer.
  private(set) var feedback: [(line: Int, lines: [String])] = []
  private(set) var statementCount = 0
  private var stepNumber = 0
  /// The current panes whose views could not be drawn so far.
  private var missingPanes: [(view: String, line: Int, problem: String)] = []
  private var captures = ExpectedOutput.Captures()
  /// Whether an exercise is judged only twice: after its first wrong answer, and its solution.
  let isBrief: Bool
  /// Whether the failures of a lab's wrong programs are shrunk, which takes longer.
  var explainsMistakes = false
  /// The stages whose solutions have passed. Variants often share them.
  var acceptedStages: [LabStage] = []

  init(_ lesson: Lesson, isBrief: Bool = false) {
    self.lesson = lesson
    self.isBrief = isBrief
  }

  mutating func run(with configuration: SandboxConfiguration) throws(EngineError) {
    let stage = LessonSandbox(for: lesson, with: configuration)
    for name in lesson.families where configuration.families.index(named: name) == nil {
      recordMismatch("unknown family '\(name)' in the front matter", at: 1)
    }
    for (number, step) in lesson.steps.enumerated() {
      stepNumber = number
      for part in step.parts {
        try run(part, on: stage)
        missingPanes = missingPanes.compactMap { view, line, _ in
          Narration.problem(withPane: view, families: lesson.families, in: stage.console.workbench)
            .map { (view, line, $0) }
        }
      }
      reportMissingPanes()
    }
    for probe in lesson.probes { test(probe, with: configuration) }
    try testStrayWrite(with: configuration)
  }

  private mutating func reportMissingPanes() {
    for (view, line, problem) in missingPanes {
      recordMismatch("the pane '\(view)' is never shown: \(problem)", at: line)
    }
    missingPanes = []
  }

  private mutating func test(_ probe: Probe, with configuration: SandboxConfiguration) {
    let path = probe.path.map { lesson.path.trimmingSuffix { $0 != "/" } + $0 } ?? lesson.path
    let page = (try? configuration.files.text(of: path)) ?? ""
    var isInProbe = false
    let text = LessonParser.lines(of: page).filter { line in
      isInProbe = line.hasPrefix("<!-- probe") || isInProbe && !line.hasPrefix("-->")
      return !isInProbe
    }
    if !text.joined(separator: " ").collapsingWhitespace.contains(probe.quotation) {
      recordMismatch(
        "\(probe.path ?? "the lesson") does not say '\(probe.quotation)'", at: probe.line)
    }
    let stage = LessonSandbox(for: lesson, with: configuration)
    stage.resetDisplay()
    for check in probe.checks {
      statementCount += 1
      let answer = stage.run(check.input)
      guard !check.accepts(answer, initial: nil) else { continue }
      return recordMismatch(
        "the probe no longer confirms '\(probe.quotation)'", at: check.input.line,
        diff: check.input.lines + answer.lines)
    }
  }

  /// Also reports where the lesson departs from the form of the built-in course.
  mutating func checkForm() {
    mismatches += lesson.formProblems.map { Mismatch(step: 0, line: $0.line, message: $0.message) }
  }

  private mutating func run(_ part: Step.Part, on stage: LessonSandbox) throws(EngineError) {
    switch part {
    case .prose, .prediction: break
    case .transcript(let block): _ = compare(block, on: stage)
    case .setup(let block):
      statementCount += block.exchanges.count
      if let (input, answer) = stage.run(block) { recordUnexpectedResult(input, answer) }
    case .panes(let views, let line):
      reportMissingPanes()
      missingPanes = views.map { ($0, line, "") }
    case .view(let view, let line):
      let answer = try stage.copied().run("\\view \(view)")
      if answer.hasFailed { recordMismatch(answer.lines.joined(separator: " "), at: line) }
    case .exercise(let exercise):
      if let lab = exercise.stage { return try test(lab, at: exercise.line, on: stage) }
      try test(exercise, on: lesson.hasIndependentExercises ? stage.copiedWithDisplay() : stage)
    }
  }

  private mutating func recordMismatch(_ message: String, at line: Int, diff: [String] = []) {
    mismatches.append(Mismatch(step: stepNumber, line: line, message: message, diff: diff))
  }

  private mutating func recordUnexpectedResult(
    _ input: Input, _ answer: LessonSandbox.StatementOutput
  ) {
    recordMismatch(
      Self.unexpectedResultMessage(at: input, answer), at: input.line, diff: answer.lines)
  }

  private static func unexpectedResultMessage(
    at input: Input, _ answer: LessonSandbox.StatementOutput
  ) -> String {
    guard let mark = input.failureMark?.text else {
      return "fails, but is not marked with '! ': \(input.lines[0])"
    }
    let code = answer.failure?.codes.first
    let result =
      code.map { "fails with \($0), which needs '!(\($0)) '" }
      ?? (answer.hasFailed ? "does not run" : "succeeds")
    return "marked with '\(mark)', but \(result): \(input.lines[0])"
  }

  // MARK: - Transcripts

  private mutating func compare(_ block: ConsoleBlock, on stage: LessonSandbox)
    -> [TypedStatement]
  {
    block.exchanges.flatMap { exchange in
      statementCount += 1
      let (answer, statements) = stage.type(exchange.input)
      compare(exchange, answer)
      return statements
    }
  }

  private mutating func compare(_ exchange: Exchange, _ answer: LessonSandbox.StatementOutput) {
    let input = exchange.input
    let expected = ExpectedOutput(exchange.expected)
    let given = answer.lines.map(PromptLine.escaped)
    let isAsExpected =
      input.hasAnyOrder
      ? expected.matchesInAnyOrder(given, &captures) : expected.matches(given, &captures)
    let isAsMarked = input.isAsMarked(answer)
    guard !isAsExpected || !isAsMarked else { return }
    let advice = expected.hasWildcards ? " (it has wildcards, so edit it by hand)" : ""
    let canRewrite = isAsMarked && !expected.hasWildcards
    mismatches.append(
      Mismatch(
        step: stepNumber, line: input.line,
        message: isAsMarked
          ? "the output differs\(advice): \(input.lines[0])"
          : Self.unexpectedResultMessage(at: input, answer),
        diff: UnifiedDiff.lines(
          from: exchange.expected, to: given, path: lesson.path,
          line: exchange.expectedRange.lowerBound + 1),
        rewrite: canRewrite ? Rewrite(range: exchange.expectedRange, lines: given) : nil))
  }

  // MARK: - Exercises

  private mutating func test(_ exercise: Exercise, on stage: LessonSandbox) throws(EngineError) {
    if let first = exercise.solution.inputs.first { try stage.go(to: first) }
    let judge = try Judge(exercise, startingAt: stage)
    proofs.exercises += 1
    if !isBrief {
      try testStart(of: judge, on: stage)
      try testHiddenData(of: judge)
    }
    let mistakes = try exercise.wrongAnswers.prefix(isBrief ? 1 : .max).map {
      answer throws(EngineError) in try test(wrong: answer, judge)
    }
    for answer in exercise.rightAnswers where !isBrief {
      let copy = try judge.start.copied()
      let attempt = answer.inputs.flatMap { enter($0, on: copy).statements }
      expectPass(try judge.verdict(on: attempt, leaving: copy), "this answer", at: answer.line)
    }
    let attempt = compare(exercise.solution, on: stage)
    expectPass(try judge.verdict(on: attempt, leaving: stage), "the solution", at: exercise.line)
    for mistake in mistakes.compactMap(\.self) { try testSolution(after: mistake) }
  }

  /// A brief test tries few schedules on the solution, and only the first mistake.
  private mutating func test(_ lab: LabStage, at line: Int, on sandbox: LessonSandbox)
    throws(EngineError)
  {
    func isRejected(_ source: LabStage.Source, at line: Int, or problem: String) throws(EngineError)
      -> Bool
    {
      let report = try lab.report(on: source, shrinks: explainsMistakes, in: sandbox)
      guard !report.hasPassed, !report.hasInvalidCode else {
        recordMismatch(report.hasPassed ? problem : report.summary, at: line)
        return false
      }
      feedback.append(
        (line, [source.name, report.summary, report.effortText].filter { !$0.isEmpty }))
      return true
    }
    proofs.exercises += 1
    if !isBrief, try isRejected(lab.previous, at: line, or: "this stage passes without a change") {
      proofs.unsolvedAtStart += 1
    }
    for mistake in lab.mistakes.prefix(isBrief ? 1 : .max) {
      proofs.wrongAnswers += 1
      if try isRejected(mistake, at: mistake.line, or: "this mistake passes") {
        proofs.rejected += 1
      }
    }
    guard let solution = lab.solution,
      !acceptedStages.contains(where: { $0.solution == solution && $0.settings == lab.settings })
    else { return }
    let report = try lab.report(on: solution, adding: isBrief ? ["schedules=8"] : [], in: sandbox)
    expectPass(
      report.hasPassed ? .passed : .failed(report.summary), "the solution", at: solution.line)
    if report.hasPassed { acceptedStages.append(lab) }
  }

  private mutating func testStart(of judge: Judge, on stage: LessonSandbox) throws(EngineError) {
    guard try judge.verdict(on: [], leaving: stage) == .passed else {
      return proofs.unsolvedAtStart += 1
    }
    recordMismatch(
      "this exercise is solved before the learner does anything", at: judge.exercise.line)
  }

  /// Hidden data that fails to load would make a query exercise test nothing.
  private mutating func testHiddenData(of judge: Judge) throws(EngineError) {
    for query in judge.exercise.queries where !query.hiddenData.isEmpty {
      let copy = try judge.solvedState().copied()
      for input in query.hiddenData { _ = enter(input, on: copy) }
    }
  }

  private mutating func enter(_ input: Input, on stage: LessonSandbox) -> TypedEntry {
    statementCount += 1
    let entry = stage.enter([input])
    if !input.isAsMarked(entry.output) {
      recordUnexpectedResult(input, entry.output)
    }
    return entry
  }

  private mutating func expectPass(_ verdict: Verdict, _ subject: String, at line: Int) {
    proofs.rightAnswers += 1
    guard verdict != .passed else { return proofs.accepted += 1 }
    recordMismatch("\(subject) does not pass", at: line, diff: verdict.lines)
  }

  /// - Returns: nil if the answer passes.
  private mutating func test(wrong answer: Exercise.Answer, _ judge: Judge) throws(EngineError)
    -> Mistake?
  {
    proofs.wrongAnswers += 1
    let copy = try judge.start.copied()
    var (attempt, verdict) = (Attempt(judge: judge), Verdict.failed("It has no statements."))
    for (index, input) in answer.inputs.enumerated() {
      attempt.append(enter(input, on: copy))
      if isBrief, index < answer.inputs.count - 1 { continue }
      verdict = try judge.verdict(on: attempt.statements, leaving: copy)
      guard verdict != .passed else {
        recordMismatch("this wrong answer passes after \(input.lines[0])", at: answer.line)
        return nil
      }
    }
    proofs.rejected += 1
    feedback.append((answer.line, [answer.reply] + verdict.lines))
    return Mistake(attempt: attempt, stage: copy, line: answer.line)
  }
}
