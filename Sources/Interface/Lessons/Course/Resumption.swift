import EngineAPI

/// Where a learner continues in the step at which they left a lesson.
struct Resumption {
  /// The indexes of the step's solved exercises and answered quiz questions.
  private(set) var finishedParts: Set<Int> = []
  /// The part after the solved exercises that precede the first unsolved one. It is 0 if only text
  /// precedes them, which the others may need, like the tables of a drill.
  private(set) var firstPart = 0
  /// Says what is left out; nil if nothing is.
  private(set) var notice: String?

  init(of lesson: Lesson, _ progress: LearnerProgress.Entry) {
    // A completed lesson is being repeated, and a hand-in or a lab's program can still be revised.
    guard !progress.isDone(lesson), lesson.kind != .handout, !lesson.isLab else { return }
    let parts = lesson.steps[progress.step].parts
    let states = parts.map { progress.hasFinished($0, of: lesson) }
    finishedParts = Set(parts.indices.filter { states[$0] == true })
    guard !finishedParts.isEmpty else { return }
    let end = states.firstIndex(of: false) ?? parts.count
    let solvedEnd = parts[..<end].lastIndex { $0.exercise != nil } ?? 0
    let lastStop = parts[..<solvedEnd].lastIndex { part in
      if case .prediction = part { true } else { part.transcript != nil }
    }
    firstPart = lastStop == nil ? 0 : solvedEnd + 1
    let (verb, noun) = lesson.kind == .quiz ? ("answered", "question") : ("solved", "exercise")
    notice =
      "You have already \(verb) \(counted(finishedParts.count, noun)) of this step. "
      + "Type `steps \(progress.step)` to repeat the whole step."
  }
}

extension LearnerProgress.Entry {
  /// Whether an exercise is solved, or a question of a quiz answered; nil for any other part.
  func hasFinished(_ part: Step.Part, of lesson: Lesson) -> Bool? {
    switch part {
    case .exercise(let exercise): passed.contains(exercise.number)
    case .prediction(let question) where lesson.kind == .quiz:
      lesson.predictions.firstIndex(of: question).map { answered.contains($0 + 1) }
    default: nil
    }
  }
}
