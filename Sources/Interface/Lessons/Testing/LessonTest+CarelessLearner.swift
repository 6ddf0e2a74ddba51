import EngineAPI
import Rendering
import Shell

/// Checks that a learner's mistakes do not get in the way of a lesson.
extension LessonTest {
  /// A wrong answer that has been typed, and the state that it left.
  struct Mistake {
    var attempt: Attempt
    var stage: LessonSandbox
    var line: Int
  }

  /// Types the solution after a wrong answer, without `reset`.
  mutating func testSolution(after mistake: Mistake) throws(EngineError) {
    var attempt = mistake.attempt
    // The player takes the beginning of a right answer for just that.
    if !attempt.judge.startsRightAnswer(attempt.statements) { attempt.markMistake() }
    for input in attempt.exercise.solution.inputs { attempt.append(mistake.stage.enter([input])) }
    // The solution's verdict is known, so this order saves running the checks again.
    if case .accepted? = try attempt.correction(isRequested: false) { return }
    guard
      let reason = try attempt.judge.verdict(on: attempt.statements, leaving: mistake.stage).reason
    else { return }
    warnings.append((mistake.line, "the solution does not pass after this wrong answer. \(reason)"))
  }

  /// Erases the data just before the first example, which must not change.
  mutating func testStrayWrite(with configuration: SandboxConfiguration) throws(EngineError) {
    let number = lesson.steps.firstIndex { step in
      let first = step.parts.first { $0.transcript != nil || $0.exercise != nil }
      return first?.transcript != nil
    }
    guard let number, !lesson.isLab, mismatches.isEmpty else { return }
    let output = TextBuffer()
    let page = Page(output, width: configuration.presentation.width, rowsMax: nil)
    // The player would otherwise choose the first variant.
    var played = lesson
    played.variantSteps = []
    let player = try LessonPlayer(
      played, with: configuration, on: page, progress: .init(step: number))
    while case .prediction = player.stop { try player.receive("") }
    guard case .transcript(let block) = player.stop, let line = block.inputs.first?.line else {
      return
    }
    let clean = LessonSandbox(
      for: lesson, before: number, part: player.partIndex - 1, with: configuration)
    let expected = block.inputs.flatMap { clean.run($0).lines }.map(\.collapsingWhitespace)
    try player.receive("\\reset")
    _ = output.take()
    try player.receive("")
    let shown = output.take().collapsingWhitespace
    guard let missing = expected.first(where: { !shown.contains($0) && !$0.isEmpty }) else {
      return
    }
    warnings.append((line, "after a learner's own change, this example lacks: \(missing)"))
  }
}
