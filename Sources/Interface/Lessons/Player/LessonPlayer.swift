import EngineAPI
import Rendering
import Shell

/// Plays a lesson for one learner: it takes typed lines and writes to a page.
///
///     begin(step) ─► parts in order ─► stop ◄──── receive: a statement, `hint`, …
///                        ▲               │
///                        └──── Enter ────┘
///
/// It does not use the terminal, so a pipe or a test can also play a lesson.
final class LessonPlayer {
  /// The point at which the player is waiting for the learner.
  enum Stop {
    case transcript(ConsoleBlock)
    case prediction(Prediction)
    case exercise(Attempt)
    /// The panes are about to change, and the learner may still be reading them.
    case pause
    /// The panes show the learner's answer, which the solution's data is about to replace.
    case solved
    case endOfStep
  }

  /// The learner's work on one exercise.
  struct Attempt {
    let judge: Judge
    var statements: [TypedStatement] = []
    var hintCount = 0
    var lastVerdict: Verdict?
    var lastReply: String?
    /// Whether the learner has pressed Enter and was reminded that the exercise is unsolved.
    var isReminded = false

    var exercise: Exercise { judge.exercise }
  }

  var lesson: Lesson
  let page: Page
  let configuration: SandboxConfiguration
  private(set) var sandbox: LessonSandbox
  /// The index of the next part of the step.
  private(set) var partIndex = 0
  var stop = Stop.endOfStep
  var progress: LearnerProgress.Entry
  /// The views that the lesson has named last.
  var panes: [String] = []
  /// Whether the panes show a result that appeared after the learner's last key press.
  var hasUnseenPanes = false
  /// Changes and saves a student's hand-in, and returns the file's name.
  var submit: (((inout HandIn) -> Void) throws(EngineError) -> String)?
  /// Whether the learner has run statements since the lesson's own state was restored.
  private var hasExplored = false
  /// The contents of a lab's file when it was last judged.
  var judgedBytes: [UInt8]?
  var hasPassedJudge = false
  /// Whether the screen is open only for a lab's replay.
  var hasOpenedScreen = false
  var showsNextLink = true
  /// A paragraph for the first page only.
  private var notice: String?
  /// Whether the learner has finished the last step.
  private(set) var isOver = false

  var stepNumber: Int { progress.step }
  var variant: Int { min(progress.variant, lesson.variantCount) }
  var step: Step { lesson.steps[stepNumber] }

  init(
    _ lesson: Lesson, with configuration: SandboxConfiguration, on page: Page,
    progress: LearnerProgress.Entry, notice: String? = nil
  ) throws(EngineError) {
    self.lesson = lesson.variant(min(progress.variant, lesson.variantCount))
    self.page = page
    self.progress = progress
    self.configuration = configuration
    sandbox = LessonSandbox(for: lesson, with: configuration)
    self.notice = notice
    page.attach(sandbox.console)
    page.usePanes(lesson.namesPanes)
    try begin(progress.step)
  }

  /// Goes to the start of a step.
  func begin(_ number: Int) throws(EngineError) {
    progress.step = min(max(0, number), lesson.steps.count - 1)
    restore(beforePart: 0)
    page.begin()
    let suffix = lesson.variantCount > 1 ? " (variant \(variant) of \(lesson.variantCount))" : ""
    page.show(Prose(["# " + step.title + suffix], in: presentation).lines + [""])
    if let notice = notice.take() { showParagraph(notice) }
    try proceed()
  }

  /// Replaces the learner's state with the lesson's own, as it is before a part of the step.
  func restore(beforePart index: Int) {
    let size = sandbox.console.printer.presentation
    sandbox = LessonSandbox(for: lesson, before: stepNumber, part: index, with: configuration)
    sandbox.console.printer.presentation.width = size.width
    sandbox.console.printer.presentation.height = size.height
    (partIndex, hasExplored) = (index, false)
    page.attach(sandbox.console)
    if lesson.namesPanes || lesson.kind == .quiz || lesson.isLab {
      let isClosing = step.title == LessonParser.closingTitle
      let earlier =
        isClosing ? Array(step.parts[..<index]) : lesson.parts(before: stepNumber, part: index)
      showPanes(earlier.compactMap(\.panes).last ?? [])
    }
    let views = lesson.parts(before: stepNumber, part: index).compactMap { part in
      if case .view(let view, _) = part { view } else { nil }
    }
    if let view = views.last { _ = sandbox.run("\\watch \(view)") }
  }

  /// Shows and runs the next parts, until one needs the learner.
  func proceed() throws(EngineError) {
    while partIndex < step.parts.count {
      let part = step.parts[partIndex]
      if hidesUnseenPanes(part) { return stop = .pause }
      partIndex += 1
      switch part {
      case .prose(let text):
        let shown = text.filter { showsNextLink || !$0.hasPrefix("Next: [") }
        page.show(Prose(shown, in: presentation).lines)
      case .panes(let views, _): if views != panes { showPanes(views) }
      case .setup(let block): _ = sandbox.run(block)
      case .view(let view, _): page.show(sandbox.run("\\watch \(view)").lines)
      case .transcript(let block):
        try goToPrompt(of: block)
        stop = .transcript(block)
        return
      case .prediction(let prediction):
        ask(prediction)
        return
      case .exercise(let exercise):
        // On a terminal, the footer shows the task.
        if page.rowsMax == nil { showParagraph("[ ] \(exercise.text)") }
        try goToPrompt(of: exercise)
        stop = .exercise(Attempt(judge: try Judge(exercise, startingAt: sandbox)))
        if let stage = exercise.stage { try begin(stage) }
        return page.reserve(rows: taskLines(of: exercise).count - 1)
      }
    }
    if step.exercises.allSatisfy({ progress.passed.contains($0.number) }) {
      progress.doneSteps.insert(stepNumber)
    }
    stop = .endOfStep
  }

  /// Switches to the prompt at which the lesson continues.
  private func goToPrompt(of block: ConsoleBlock) throws(EngineError) {
    if let first = block.exchanges.first { try sandbox.go(to: first.input) }
  }

  /// In an investigation, the solution's session or node would point at the cause.
  private func goToPrompt(of exercise: Exercise) throws(EngineError) {
    guard var first = exercise.solution.inputs.first else { return }
    if exercise.isQuiet {
      first.address = .init(label: first.address?.family ?? sandbox.familyName)
    }
    try sandbox.go(to: first)
  }

  /// Shows a paragraph of Markdown.
  func showParagraph(_ text: String) { page.show(Prose([text], in: presentation).lines + [""]) }

  func painted(_ text: String, _ role: Figure.Role) -> String {
    presentation.palette.painted(text, as: role)
  }

  private func ask(_ prediction: Prediction) {
    let number = (lesson.predictions.firstIndex(of: prediction) ?? 0) + 1
    let label =
      lesson.kind == .quiz ? "**Question \(number) of \(lesson.predictions.count).** " : ""
    let choices = zip(Prediction.letters, prediction.choices).flatMap {
      Prose(item: $1.text, marker: "\($0)) ", in: presentation).lines
    }
    page.show(
      Prose([label + prediction.question], in: presentation).lines + [""] + choices,
      isUnbroken: true)
    page.show([""])
    stop = .prediction(prediction)
  }

  // MARK: - Input

  /// Takes a line: a player command, a choice, a statement, or just Enter.
  func receive(_ text: String) throws(EngineError) {
    if screen?.controlsPlayback(text) == true {
      let answer = sandbox.run(text)
      return page.show(answer.hasFailed ? answer.lines : [])
    }
    hasUnseenPanes = false
    let hadMore = page.hasMore
    page.resume(isTyped: !text.trimmed.isEmpty)
    if case .prediction(let prediction) = stop, isGuess(text) {
      return try answer(prediction, with: text)
    }
    do throws(EngineError) {
      if lesson.isLab, try runLabCommand(text.trimmed) { return }
    } catch  where error.category == .interrupted {
      return page.show(["", "Judging was interrupted.", ""])
    }
    if let command = LearnerCommand(text) { return try run(command) }
    guard text.trimmed.isEmpty else { return try runLearnerInput(text) }
    if !hadMore { try handleEnter() }
  }

  private func handleEnter() throws(EngineError) {
    switch stop {
    case .pause: try proceed()
    case .solved: try leaveExercise()
    case .prediction(let prediction):
      if lesson.kind != .quiz, !runsMore, let right = prediction.choices.first(where: \.isRight) {
        showParagraph("The answer: \(right.text). \(right.reply)")
      }
      score(prediction, isRight: false)
      try proceed()
    case .transcript(let block):
      // The text describes the played event, which must not have happened already.
      if block.isPlayed, hasExplored {
        restore(beforePart: partIndex - 1)
        partIndex += 1
        page.show([painted("The lesson continues with its own data.", .dim)])
      }
      play(block)
      try proceed()
    case .exercise(var attempt):
      guard !attempt.isReminded else { return }
      attempt.isReminded = true
      stop = .exercise(attempt)
      if lesson.kind == .handout, stage != nil {
        return showParagraph("Type `check` to judge your file, and `submit` to hand it in.")
      }
      guard attempt.statements.isEmpty, lesson.kind != .handout else { return try judge([]) }
      showParagraph("This exercise is not solved yet. Type `hint` for help, or `skip`.")
    case .endOfStep: try leaveStep()
    }
  }

  func leaveStep() throws(EngineError) {
    if stepNumber + 1 < lesson.steps.count { try begin(stepNumber + 1) } else { isOver = true }
  }

  /// Whether a text is a choice, or a single letter that was meant as one.
  private func isGuess(_ text: String) -> Bool {
    guard case .prediction(let prediction) = stop else { return false }
    let bare = text.trimmed.filter { !"().".contains($0) }
    return prediction.choice(for: text) != nil || bare.count == 1 && bare.allSatisfy(\.isLetter)
  }

  private func answer(_ prediction: Prediction, with text: String) throws(EngineError) {
    guard let choice = prediction.choice(for: text) else {
      return showParagraph("There is no such choice. \(enterActionText).")
    }
    let isGraded = prediction.choices.contains(where: \.isRight)
    showParagraph(
      (!isGraded ? "" : choice.isRight ? "**Correct.** " : "**Not quite.** ") + choice.reply)
    score(prediction, isRight: choice.isRight || !isGraded)
    try proceed()
  }

  /// Records the answer to a question of a quiz, and shows the score after the last one.
  private func score(_ prediction: Prediction, isRight: Bool) {
    let questions = lesson.predictions
    guard lesson.kind == .quiz, let index = questions.firstIndex(of: prediction) else { return }
    progress.correct.remove(index + 1)
    progress.missed.remove(index + 1)
    if isRight { progress.correct.insert(index + 1) } else { progress.missed.insert(index + 1) }
    guard index == questions.count - 1 else { return }
    let advice =
      progress.missed.isEmpty
      ? "" : " Type `review` in the list of lessons to try the others again."
    showParagraph("**Score: \(progress.score(in: lesson)) of \(questions.count).**\(advice)")
  }

  /// Whether a text is for the player and not for a database.
  func isCommand(_ text: String) -> Bool {
    LearnerCommand(text) != nil || isGuess(text)
      || lesson.isLab && isLabCommand(text.trimmed)
  }

  /// Whether a fault has printed only the table of nodes, which the cluster pane shows too.
  private func repeatsPicture(_ text: String, _ lines: [String]) -> Bool {
    screen != nil && panes.contains { $0.hasSuffix("cluster") }
      && ["\\stop", "\\start", "\\partition", "\\heal", "\\pause"].contains(where: text.hasPrefix)
      && lines.first?.contains("nodes") == true && lines.count > 2
      && !lines.contains { $0.contains("> ") || $0.contains("ERROR") }
  }

  /// Runs a transcript and shows it.
  private func play(_ block: ConsoleBlock) {
    var isAsMarked = true
    screen?.beginStep()
    for (index, input) in block.inputs.enumerated() {
      // Announce the error, or learners may take it for a bug in the lesson.
      if input.mustFail { page.show([painted("The next statement is expected to fail.", .dim)]) }
      page.show(input.lines.map { painted($0, .accent) })
      screen?.closePlayback()
      let answer = sandbox.run(input)
      if lesson.namesPanes, !block.isPlayed { screen?.closePlayback() }
      page.refit()
      // A pane shows the state after the whole block.
      let isCurrent = block.inputs[index...].allSatisfy(\.isInspection)
      let lines = repeatsPicture(input.text, answer.lines) ? [] : answer.lines
      page.show((isCurrent && !answer.hasFailed ? paneNote(for: input.text) : nil) ?? lines)
      if !input.isAsMarked(hasFailed: answer.hasFailed) { isAsMarked = false }
    }
    let isPlaying = block.isPlayed && screen?.playLastStatement() == true
    hasUnseenPanes = isPlaying || !panes.isEmpty
    page.refit()
    if isPlaying { page.show([painted("(playing in the pane; Space pauses, Esc skips)", .dim)]) }
    page.show([""])
    if !isAsMarked {
      showParagraph(
        "Your earlier statements changed this result. Type `reset` to restart the step.")
    }
  }

  /// Runs the learner's own statements, which are allowed at any point.
  private func runLearnerInput(_ text: String) throws(EngineError) {
    sandbox.console.suggestsEquivalents = true
    _ = sandbox.takeWrittenFile()
    if case .exercise(let attempt) = stop, !attempt.exercise.observations.isEmpty, screen != nil {
      // The tests read this output, and were written for a page's width.
      let width = max(page.width, SandboxConfiguration.page.width)
      sandbox.console.printer.presentation.width = width
      sandbox.console.printer.presentation.tableWidthMax = nil
    }
    let (answer, statements) = sandbox.type(
      Input(text: text, isRestricted: lesson.kind == .handout))
    page.refit()
    let lines = repeatsPicture(text, answer.lines) ? [] : answer.lines
    page.show((answer.hasFailed ? nil : paneNote(for: text)) ?? lines)
    sandbox.console.suggestsEquivalents = false
    if !statements.allSatisfy(\.input.isInspection) { hasExplored = true }
    if let name = sandbox.takeWrittenFile() {
      page.show(["\(name) is in the lesson's scratch folder in memory, not on your disk."])
    }
    if !configuration.budget.interrupt.isSet, !statements.isEmpty { try judge(statements) }
  }
}
