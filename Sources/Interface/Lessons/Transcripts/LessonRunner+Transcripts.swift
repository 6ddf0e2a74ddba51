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
    do throws(EngineError) {
      lesson = try Lesson.open(path, from: configuration.files).lesson
    } catch {
      report(error, of: path)
      return .cannotOpen
    }
    let recording = castPath.map { _ in
      Recording(title: lesson.title, width: configuration.presentation.width, height: 24)
    }
    let player = TranscriptPlayer(to: output, recording: recording, sleep: sleep)
    let status = perform(lesson, player)
    guard let castPath, let text = player.recordedText else { return status }
    do throws(EngineError) {
      let file = try configuration.files.create(castPath)
      file.write(text)
      try file.finish()
    } catch {
      report(error, of: castPath)
      return .cannotOpen
    }
    return status
  }

  private func perform(_ lesson: Lesson, _ player: TranscriptPlayer) -> ExitStatus {
    let stage = LessonSandbox(for: lesson, with: configuration)
    var isAsMarked = true
    for (number, step) in lesson.steps.enumerated() {
      if number > 0 { player.write("\n") }
      player.begin((number == 0 ? "# " : "## ") + step.title)
      for part in step.parts {
        switch part {
        case .setup(let block): _ = stage.run(block)
        case .transcript(let block):
          isAsMarked = perform(block, on: stage, player) && isAsMarked
        case .exercise where lesson.hasIndependentExercises: break
        case .exercise(let exercise):
          isAsMarked = perform(exercise.solution, on: stage, player) && isAsMarked
        case .prose, .view, .panes, .prediction: break
        }
        if configuration.budget.interrupt.isSet { return .interrupted }
      }
    }
    return isAsMarked ? .ok : .statementFailed
  }

  /// - Returns: whether exactly the statements that are marked to fail did so.
  private func perform(
    _ block: ConsoleBlock, on stage: LessonSandbox, _ player: TranscriptPlayer
  )
    -> Bool
  {
    player.write("\n")
    var isAsMarked = true
    for exchange in block.exchanges {
      player.type(exchange.input.lines)
      let answer = stage.run(exchange.input)
      player.showOutput(answer.lines)
      if !exchange.input.isAsMarked(answer) { isAsMarked = false }
    }
    return isAsMarked
  }
}
