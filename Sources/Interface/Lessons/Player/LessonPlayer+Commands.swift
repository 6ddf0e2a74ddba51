import EngineAPI
import Rendering

extension LessonPlayer {
  private static let help = [
    "- `hint` shows the next hint for an exercise, and `solution` shows an answer.",
    "- `check` tests your answer now, and `variant` starts another variant of an incident.",
    "- `reset` restarts the exercise, or the step if there is no exercise.",
    "- `skip` skips the exercise or the step, and `back` returns to the previous step.",
    "- `steps` lists the steps, and `quit` leaves the lesson.",
    "- To change the prompt, type its name, such as `sql` or `sql/B`. Put the name in front of a "
      + "statement to run only that statement there.",
    "- `\\help NAME` explains a statement, a command or a term.",
  ]

  private static let restartNote = "The data is back to its state at the start of this exercise."

  func run(_ command: LearnerCommand) throws(EngineError) {
    switch command {
    case .skip, .back, .steps(.some): guard mayLeave(with: command) else { return }
    default: break
    }
    switch (command, stop) {
    case (.hint, _): showHint()
    case (.submit(let numbers), .exercise(let attempt)) where lesson.kind == .handout:
      try handIn(attempt, choosing: numbers)
    case (.solution, _) where lesson.kind == .handout:
      showParagraph("An assignment has no solutions.")
    case (.variant, _) where lesson.kind == .handout:
      showParagraph("Your seed selects the variant.")
    case (.check, .exercise), (.submit, .exercise): try check()
    case (.check, _), (.submit, _):
      showParagraph("There is no exercise to check. \(enterActionText).")
    case (.variant(let number), _): try startVariant(number ?? variant % lesson.variantCount + 1)
    case (.solution, .exercise(let attempt)):
      let number = attempt.exercise.number
      if !progress.passed.contains(number) { progress.revealed.insert(number) }
      let hasChanges = exploration == .changes
      if exploration != .none { try restart(attempt) }
      if hasChanges { showParagraph(Self.restartNote) }
      showSolution(of: attempt.exercise)
    case (.solution, _):
      showParagraph("A solution is available during an exercise. \(enterActionText).")
    case (.reset, .exercise):
      restore(beforePart: partIndex - 1)
      showParagraph(Self.restartNote)
      try proceed()
    case (.reset, _): try begin(stepNumber)
    case (.back, _): try begin(stepNumber - 1)
    case (.skip, .exercise) where partIndex < step.parts.count: try leaveExercise()
    case (.skip, _):
      guard stepNumber + 1 < lesson.steps.count else {
        return showParagraph("This is the last step.")
      }
      try leaveStep()
    case (.steps(let number?), _): try begin(number)
    case (.steps(nil), _): showSteps()
    case (.help, _): page.show(Prose(Self.help, in: presentation).lines + [""])
    // The tutor handles this.
    case (.quit, _): break
    }
  }

  private func startVariant(_ number: Int) throws(EngineError) {
    guard lesson.variantCount > 1 else { return showParagraph("This lesson has only one variant.") }
    guard (1...lesson.variantCount).contains(number) else {
      return showParagraph("The variants are numbered from 1 to \(lesson.variantCount).")
    }
    progress.variant = number
    lesson = lesson.variant(number)
    try begin(0)
  }

  private func showSteps() {
    let lines = lesson.steps.enumerated().map { number, step in
      let mark = number == stepNumber ? ">" : progress.doneSteps.contains(number) ? "x" : " "
      return " \(mark) \(step.title.hasPrefix("\(number). ") ? "" : "\(number). ")\(step.title)"
    }
    page.show(lines + [""])
    showParagraph("Type `steps N` to go to a step.")
  }

  // MARK: - The footer

  var enterActionText: String {
    if page.hasMore { return "Enter shows more" }
    switch stop {
    case .prediction(let prediction):
      let letters = Prediction.letters.prefix(prediction.choices.count).map(String.init)
      let choices = letters.dropLast().joined(separator: ", ") + " or " + (letters.last ?? "")
      return "Type \(choices), or press Enter to skip"
    case .transcript(let block):
      let count = block.exchanges.count
      let first = block.exchanges.first?.input.lines.first ?? ""
      return "Enter runs \(count == 1 ? "" : "\(count) statements: ")\(first)"
    case .exercise(let attempt): return "[ ] \(attempt.exercise.text)"
    case .pause, .solved: return "Enter continues"
    case .endOfStep:
      guard stepNumber + 1 < lesson.steps.count else { return "Enter ends the lesson" }
      return "Enter continues to \(lesson.steps[stepNumber + 1].title)"
    }
  }

  /// The lines that stay visible: the task or what Enter does, and the player's commands.
  var footer: [String] {
    let position = "\(stepNumber)/\(lesson.steps.count - 1)"
    var names = LearnerCommand.names
    if case .exercise = stop {
      names.insert("check", at: 0)
    } else {
      names.removeFirst(2)
    }
    if judgedStage != nil {
      names =
        ["check"] + (stage == nil ? [] : ["replay", "trace", "hint"]) + [
          "solution", "help", "quit",
        ]
    }
    if lesson.variantCount > 1 { names.insert("variant", at: names.count - 1) }
    if lesson.kind == .handout {
      names = ["submit", "check"] + LearnerCommand.names.filter { $0 != "solution" }
    }
    if names.joined(separator: " ").count + 5 > page.width { names.removeAll { $0 == "steps" } }
    let words = "\(position)  " + names.joined(separator: " ")
    guard case .exercise(let attempt) = stop, !page.hasMore else {
      return [enterActionText, words]
    }
    return taskLines(of: attempt.exercise) + (status(of: attempt).map(plainLines) ?? []) + [words]
  }

  /// What the attempt still lacks.
  private func status(of attempt: Attempt) -> String? {
    if lesson.kind == .handout { return submissionStatus(of: attempt) }
    guard !isGoalOnPage, let reason = attempt.goal?.reason else { return nil }
    return "Not yet. " + reason.replacing(Judge.scheduleHeading, with: "")
  }

  func taskLines(of exercise: Exercise) -> [String] { plainLines("[ ] \(exercise.text)") }

  private func plainLines(_ text: String) -> [String] {
    // The caller colors the whole footer.
    var plain = presentation
    plain.palette = .none
    return Prose([text], in: plain).lines
  }
}
