import EngineAPI

extension Goal {
  /// What the checks of a goal see of a state.
  struct Sight: Equatable {
    var answers: [[String]] = []
    var isReached = true
  }

  /// Runs the checks in a copy: looking changes nothing.
  func look(at stage: LessonSandbox) throws(EngineError) -> Sight {
    let copy = try stage.copied()
    var sight = Sight()
    for check in checks {
      let answer = copy.run(check.input)
      sight.answers.append(answer.lines)
      let isAsDue = check.due.allSatisfy { due in
        var captures = ExpectedAnswer.Captures()
        let expected = ExpectedAnswer([due])
        return answer.lines.contains { expected.matches([$0.trimmed], &captures) }
      }
      if !isAsDue || answer.hasFailed != check.input.mustFail { sight.isReached = false }
    }
    return sight
  }

  /// What the checks see after each of the wrong attempts: by that they are known.
  func sightsOfWrongAttempts(from stage: LessonSandbox) throws(EngineError) -> [Sight] {
    try wrongAttempts.map { (attempt) throws(EngineError) in
      let copy = try stage.copied()
      _ = copy.run(attempt.dialogue)
      return try look(at: copy)
    }
  }
}
