import EngineAPI
import Rendering
import Shell

/// Decides whether a line is for the player or for a database, and runs the learner's statements.
extension LessonPlayer {
  /// Takes a line: a player command, a choice, a statement, or just Enter.
  func receive(_ text: String) throws(EngineError) {
    if screen?.controlsPlayback(text) == true {
      let answer = sandbox.run(text)
      return page.show(answer.hasFailed ? answer.lines : [])
    }
    (hasUnseenPanes, isGoalOnPage) = (false, false)
    let hadMore = page.hasMore
    page.resume(isTyped: !text.trimmed.isEmpty)
    if case .prediction(let prediction) = stop, isGuess(text) {
      return try answer(prediction, with: text)
    }
    let word = playerWord(in: text).flatMap { isStatement($0, text) ? nil : $0 }
    if let word, !word.unfinished.isEmpty, try !finish(before: word) { return }
    let line = word?.line ?? text
    do throws(EngineError) {
      if lesson.isLab, try runLabCommand(line.trimmed) { return }
    } catch  where error.category == .interrupted {
      return page.show(["", "Judging was interrupted.", ""])
    }
    if word != nil, let command = LearnerCommand(line) { return try run(command) }
    guard line.trimmed.isEmpty else {
      try runLearnerInput(text)
      return explainLookalike(text)
    }
    if !hadMore { try handleEnter() }
  }

  /// Takes Ctrl-C. An `observe` test sees the cancellation in the output of the statement.
  func cancelWait() {
    let (label, lines) = sandbox.cancelWait()
    let output = (label == nil ? [] : ["(canceled)"]) + lines
    page.showAtOnce(output)
    guard case .exercise(var attempt) = stop, let label else { return }
    attempt.addLateOutput(output.map(\.withoutColors), in: label)
    stop = .exercise(attempt)
  }

  /// Whether a text is for the player and not for a database.
  func isCommand(_ text: String) -> Bool {
    playerWord(in: text) != nil || isGuess(text) || lesson.isLab && isLabCommand(text.trimmed)
  }

  private func playerWord(in text: String) -> PlayerWord? { PlayerWord(text, isLab: lesson.isLab) }

  /// Whether the database has a statement that is spelled like the word, such as Redis's `RESET`.
  private func isStatement(_ word: PlayerWord, _ text: String) -> Bool {
    word.mayBeStatement && !lesson.families.isEmpty
      && (try? sandbox.copied())?.run(text).hasFailed == false
  }

  /// After `\reset`, `\back` or `RESET`, which the learner may have meant for the player.
  private func explainLookalike(_ text: String) {
    let name = text.trimming { !$0.isLetter }.lowercased()
    guard let effect = ["reset": "start again", "back": "go to the previous step"][name] else {
      return
    }
    showParagraph("`\(text.trimmed)` acts on the database. To \(effect), type `\(name)`.")
  }

  /// Whether a text is a choice, or a letter or a number that was meant as one.
  private func isGuess(_ text: String) -> Bool {
    guard case .prediction(let prediction) = stop else { return false }
    let bare = Prediction.bare(text)
    return prediction.choice(for: text) != nil || Int(bare) != nil
      || bare.count == 1 && bare.allSatisfy(\.isLetter)
  }

  /// Deals with the statement that lacked its end when the learner typed a word. `check` and
  /// `submit` are about that statement, so it runs.
  /// - Returns: whether the word is still needed.
  private func finish(before word: PlayerWord) throws(EngineError) -> Bool {
    guard case .exercise(let before) = stop, ["check", "submit"].contains(word.line) else {
      page.show([painted("The unfinished statement was discarded.", .dim)])
      return true
    }
    try runLearnerInput(word.unfinished)
    guard case .exercise(let after) = stop, after.judge === before.judge else { return false }
    return !isGoalOnPage && after.entries.last?.output.hasFailed == false
  }

  /// Runs the learner's own statements, which are allowed at any point.
  private func runLearnerInput(_ text: String) throws(EngineError) {
    var inputs = copiedInputs(in: text) ?? [Input(text: text)]
    for index in inputs.indices { inputs[index].isRestricted = lesson.kind == .handout }
    guard try !undoesSetup(inputs) else {
      return showParagraph(
        "That would undo the exercise's own data, so it has not run. `reset` starts again.")
    }
    let entry = enter(inputs)
    warnedCommand = nil
    guard case .exercise(var attempt) = stop, stage == nil else { return show(entry) }
    attempt.append(entry)
    stop = .exercise(attempt)
    guard lesson.kind != .handout, !configuration.budget.interrupt.isSet else { return show(entry) }
    try review(showing: entry)
  }

  /// Whether inputs would go back beyond the start of the exercise, which does not ask for that.
  private func undoesSetup(_ inputs: [Input]) throws(EngineError) -> Bool {
    guard case .exercise(let attempt) = stop,
      inputs.contains(where: \.goesBack),
      !attempt.exercise.solution.inputs.contains(where: \.goesBack)
    else { return false }
    let trial = try sandbox.copied().enter(inputs).statements
    return (attempt.statements + trial).withoutUndone.contains { typed in
      trial.contains(typed) && typed.restoresEarlierState
        && (attempt.exercise.isQuiet || typed.output.contains { $0.hasPrefix("undone: ") })
    }
  }

  func copiedInputs(in text: String) -> [Input]? {
    CopiedText(sandbox.console).parts(of: text)?.map {
      Input(address: $0.label.map(Input.Address.init), text: $0.text)
    }
  }

  func enter(_ inputs: [Input]) -> TypedEntry {
    sandbox.console.suggestsEquivalents = true
    defer { sandbox.console.suggestsEquivalents = false }
    _ = sandbox.takeWrittenFile()
    if case .exercise(let attempt) = stop, !attempt.exercise.observations.isEmpty, screen != nil {
      // The tests read this output, and were written for a page's width.
      let width = max(page.width, SandboxConfiguration.page.width)
      sandbox.console.printer.presentation.width = width
      sandbox.console.printer.presentation.tableWidthMax = nil
    }
    var entry = sandbox.enter(inputs)
    page.refit()
    if entry.statements.isEmpty || !entry.isInspection {
      exploration = max(exploration, entry.isChange ? .changes : .reads)
    }
    if let name = sandbox.takeWrittenFile() {
      entry.output.lines.append(
        "\(name) is in the lesson's scratch folder in memory, not on your disk.")
    }
    return entry
  }

  func show(_ entry: TypedEntry) {
    let (text, output) = (entry.inputs.map(\.text).joined(separator: "\n"), entry.output)
    let lines = repeatsPicture(text, output.lines) ? [] : output.lines
    page.show((output.hasFailed || entry.inputs.count > 1 ? nil : paneNote(for: text)) ?? lines)
  }
}
