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

  /// How far the learner's own statements have moved the sandbox from the lesson's state.
  enum Exploration: Comparable {
    case none
    /// Reads can still move the clock, fill a cache, or be the statement that `\why` explains.
    case reads
    case changes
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
  var exploration = Exploration.none
  /// Whether the unmet goal was the last thing shown, so that the footer need not repeat it.
  var isGoalOnPage = false
  /// The command that has just been answered with a warning. Typing it again confirms it.
  var warnedCommand: LearnerCommand?
  /// The contents of a lab's file when it was last judged.
  var judgedBytes: [UInt8]?
  var hasPassedJudge = false
  /// Whether the screen is open only for a lab's replay.
  var hasOpenedScreen = false
  let showsNextLink: Bool
  /// A paragraph for the first page only.
  private var notice: String?
  /// The parts of the step that were finished before the learner left, and are passed over.
  private var finishedParts: Set<Int> = []
  /// Whether the learner has finished the last step.
  private(set) var isOver = false

  var stepNumber: Int { progress.step }
  var variant: Int { min(progress.variant, lesson.variantCount) }
  var step: Step { lesson.steps[stepNumber] }

  init(
    _ lesson: Lesson, with configuration: SandboxConfiguration, on page: Page,
    progress: LearnerProgress.Entry, notice: String? = nil, showsNextLink: Bool = true
  ) throws(EngineError) {
    self.lesson = lesson.variant(min(progress.variant, lesson.variantCount))
    self.page = page
    self.progress = progress
    self.configuration = configuration
    sandbox = LessonSandbox(for: lesson, with: configuration)
    self.notice = notice
    self.showsNextLink = showsNextLink
    page.attach(sandbox.console)
    page.usePanes(lesson.namesPanes)
    try begin(progress.step, isResuming: true)
  }

  /// Goes to the start of a step or, when resuming, to its first unfinished task.
  func begin(_ number: Int, isResuming: Bool = false) throws(EngineError) {
    progress.step = min(max(0, number), lesson.steps.count - 1)
    let resumption = Resumption(of: lesson, isResuming ? progress : .init())
    finishedParts = resumption.finishedParts
    restore(beforePart: resumption.firstPart)
    page.begin()
    let suffix = lesson.variantCount > 1 ? " (variant \(variant) of \(lesson.variantCount))" : ""
    page.show(Prose(["# " + step.title + suffix], in: presentation).lines + [""])
    if let notice = notice.take() { showParagraph(notice) }
    if let notice = resumption.notice { showParagraph(notice) }
    try proceed()
  }

  /// Replaces the learner's state with the lesson's own, as it is before a part of the step.
  func restore(beforePart index: Int) {
    let size = sandbox.console.printer.presentation
    sandbox = LessonSandbox(for: lesson, before: stepNumber, part: index, with: configuration)
    sandbox.console.printer.presentation.width = size.width
    sandbox.console.printer.presentation.height = size.height
    partIndex = index
    exploration = .none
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

  /// Restores the lesson's state without moving to another part.
  /// - Parameter offset: -1 for the state before the part at which the player is waiting.
  func restoreAndStay(offset: Int) {
    let index = partIndex
    restore(beforePart: index + offset)
    partIndex = index
  }

  /// Gives a part the data that its text describes, whatever the learner has typed.
  private func undoExploration(offset: Int) {
    guard exploration != .none else { return }
    if exploration == .changes {
      page.show([painted("Your changes are undone: the lesson needs its own data here.", .dim)])
    }
    restoreAndStay(offset: offset)
  }

  /// Shows and runs the next parts, until one needs the learner.
  func proceed() throws(EngineError) {
    while partIndex < step.parts.count {
      let part = step.parts[partIndex]
      if finishedParts.contains(partIndex) {
        passOver(part)
        continue
      }
      if hidesUnseenPanes(part) { return stop = .pause }
      switch part {
      case .setup, .view, .exercise: undoExploration(offset: 0)
      case .prose, .panes, .transcript, .prediction: break
      }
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
    if step.parts.allSatisfy({ progress.hasFinished($0, of: lesson) != false }) {
      progress.doneSteps.insert(stepNumber)
    }
    stop = .endOfStep
  }

  /// Moves past an exercise that is already solved, or a question that is already answered.
  private func passOver(_ part: Step.Part) {
    partIndex += 1
    if let exercise = part.exercise {
      showParagraph("[x] \(exercise.text)")
      restore(beforePart: partIndex)
    } else if part == lesson.predictions.last.map(Step.Part.prediction) {
      showScore()
    }
  }

  /// Switches to the prompt at which the lesson continues.
  private func goToPrompt(of block: ConsoleBlock) throws(EngineError) {
    if let first = block.exchanges.first { try sandbox.go(to: first.input) }
  }

  func goToPrompt(of exercise: Exercise) throws(EngineError) {
    let first = lesson.kind == .handout ? lesson.families.first.map(Input.Address.init) : nil
    let address = exercise.startingPrompt(in: sandbox.familyName) ?? first
    try sandbox.go(to: Input(address: address, text: ""))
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

  // MARK: - Stops

  func handleEnter() throws(EngineError) {
    switch stop {
    case .pause: try proceed()
    case .solved: try leaveExercise()
    case .prediction(let prediction):
      if lesson.kind != .quiz, !runsMore, let right = prediction.choices.first(where: \.isRight) {
        showParagraph("The answer: \(right.text). \(right.reply)")
      } else {
        page.show([painted("Question skipped.", .dim), ""])
      }
      score(prediction, isRight: nil)
      try proceed()
    case .transcript(let block):
      undoExploration(offset: -1)
      try goToPrompt(of: block)
      play(block)
      try proceed()
    case .exercise(var attempt):
      guard !attempt.isReminded else { return }
      attempt.isReminded = true
      stop = .exercise(attempt)
      if lesson.kind == .handout, stage != nil {
        return showParagraph("Type `check` to judge your file, and `submit` to hand it in.")
      }
      guard attempt.statements.isEmpty, lesson.kind != .handout else { return try check() }
      showParagraph("This exercise is not solved yet. Type `hint` for help, or `skip`.")
    case .endOfStep: try leaveStep()
    }
  }

  func leaveStep() throws(EngineError) {
    if stepNumber + 1 < lesson.steps.count { try begin(stepNumber + 1) } else { isOver = true }
  }

  func answer(_ prediction: Prediction, with text: String) throws(EngineError) {
    guard let choice = prediction.choice(for: text) else {
      let isPosition = Int(Prediction.bare(text)).map((1...prediction.choices.count).contains)
      let problem =
        isPosition == true ? "That number could mean several choices." : "There is no such choice."
      return showParagraph("\(problem) \(enterActionText).")
    }
    // A number could also have been meant as a value, so the learner must see how it was read.
    if Int(Prediction.bare(text)) != nil, let index = prediction.choices.firstIndex(of: choice) {
      showParagraph("\(Array(Prediction.letters)[index])) \(choice.text)")
    }
    let isGraded = prediction.choices.contains(where: \.isRight)
    showParagraph(
      (!isGraded ? "" : choice.isRight ? "**Correct.** " : "**Not quite.** ") + choice.reply)
    score(prediction, isRight: choice.isRight || !isGraded)
    try proceed()
  }

  /// Records the answer to a question of a quiz, and shows the score after the last one.
  /// - Parameter isRight: nil if the question was skipped.
  private func score(_ prediction: Prediction, isRight: Bool?) {
    let questions = lesson.predictions
    guard lesson.kind == .quiz, let index = questions.firstIndex(of: prediction) else { return }
    progress.correct.remove(index + 1)
    progress.missed.remove(index + 1)
    if isRight != nil { progress.answered.insert(index + 1) }
    if isRight == true {
      progress.correct.insert(index + 1)
    } else {
      progress.missed.insert(index + 1)
    }
    if index == questions.count - 1 { showScore() }
  }

  private func showScore() {
    let questions = lesson.predictions
    let advice =
      progress.missed.isEmpty
      ? "" : " Type `review` in the list of lessons to try the others again."
    showParagraph("**Score: \(progress.score(in: lesson)) of \(questions.count).**\(advice)")
  }

  /// Whether a fault has printed only the table of nodes, which the cluster pane shows too.
  func repeatsPicture(_ text: String, _ lines: [String]) -> Bool {
    screen != nil && panes.contains { $0.hasSuffix("cluster") }
      && LessonUse(of: text) == .nodeChange
      && lines.first?.contains("nodes") == true && lines.count > 2
      && !lines.contains { $0.contains("> ") || $0.contains("ERROR") }
  }

  /// Runs a transcript and shows it.
  private func play(_ block: ConsoleBlock) {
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
    }
    let isPlaying = block.isPlayed && screen?.playLastStatement() == true
    hasUnseenPanes = isPlaying || !panes.isEmpty
    page.refit()
    if isPlaying { page.show([painted("(playing in the pane; Space pauses, Esc skips)", .dim)]) }
    page.show([""])
  }
}
