import EngineAPI
import Rendering
import Shell

extension LessonRunner {
  /// Plays a whole lesson and prints the transcript of a learner who solves every exercise on the
  /// first try.
  /// - Parameters:
  ///   - castPath: the file in which to record the timed session, in asciicast format.
  ///   - sleep: if given, paces the output at typing speed.
  public func transcribe(
    _ path: String, castPath: String? = nil, sleep: ((_ milliseconds: Int) -> Void)? = nil
  ) -> ExitStatus {
    let lesson: Lesson
    do throws(EngineError) { lesson = try Lesson.open(path, from: recipe.files).lesson } catch {
      report(error, of: path)
      return .cannotOpen
    }
    let recording = castPath.map { _ in
      Recording(title: lesson.title, width: recipe.presentation.width, height: 24)
    }
    let recital = TranscriptPlayer(to: output, recording: recording, sleep: sleep)
    let status = perform(lesson, recital)
    guard let castPath, let text = recital.recordedText else { return status }
    do throws(EngineError) {
      let file = try recipe.files.create(castPath)
      file.write(text)
      try file.finish()
    } catch {
      report(error, of: castPath)
      return .cannotOpen
    }
    return status
  }

  private func perform(_ lesson: Lesson, _ recital: TranscriptPlayer) -> ExitStatus {
    let stage = LessonSandbox(for: lesson, with: recipe)
    var isAsMarked = true
    for (number, step) in lesson.steps.enumerated() {
      if number > 0 { recital.write("\n") }
      recital.begin((number == 0 ? "# " : "## ") + step.title)
      for part in step.parts {
        switch part {
        case .setup(let dialogue): _ = stage.run(dialogue)
        case .dialogue(let dialogue):
          isAsMarked = perform(dialogue, on: stage, recital) && isAsMarked
        case .exercise(let exercise):
          isAsMarked = perform(exercise.solution, on: stage, recital) && isAsMarked
        case .prose, .view, .prediction: break
        }
        if recipe.budget.interrupt.isSet { return .interrupted }
      }
    }
    return isAsMarked ? .ok : .statementFailed
  }

  /// - Returns: whether exactly the statements that are marked to fail did so.
  private func perform(
    _ dialogue: ConsoleBlock, on stage: LessonSandbox, _ recital: TranscriptPlayer
  )
    -> Bool
  {
    recital.write("\n")
    var isAsMarked = true
    for exchange in dialogue.exchanges {
      recital.type(exchange.input.lines)
      let answer = stage.run(exchange.input)
      recital.answer(answer.lines)
      if !exchange.input.isAsMarked(hasFailed: answer.hasFailed) { isAsMarked = false }
    }
    return isAsMarked
  }
}
