import EngineAPI

/// Follows a learner to a goal: looks after every statement what the checks see by now.
struct GoalWatch {
  let goal: Goal
  private let sightsOfWrongAttempts: [Goal.Sight]
  private var lastView: Goal.Sight
  private(set) var isReached = false
  private var hintCount = 0

  /// - Parameter stage: as the learner finds it.
  init(_ goal: Goal, on stage: LessonSandbox) throws(EngineError) {
    self.goal = goal
    lastView = try goal.look(at: stage)
    sightsOfWrongAttempts = try goal.sightsOfWrongAttempts(from: stage)
  }

  /// Looks at what a statement has done.
  /// - Returns: what is said to the learner, if it was a step into a known wrong direction.
  mutating func look(at stage: LessonSandbox) throws(EngineError) -> String? {
    let sight = try goal.look(at: stage)
    defer { lastView = sight }
    isReached = sight.isReached
    guard !isReached, sight != lastView, let index = sightsOfWrongAttempts.firstIndex(of: sight)
    else { return nil }
    return goal.wrongAttempts[index].reply
  }

  mutating func nextHint() -> String {
    guard hintCount < goal.hints.count else {
      return goal.hints.isEmpty
        ? "There is no hint here: `solution` shows a way."
        : "That was the last: `solution` shows a way."
    }
    hintCount += 1
    return "Hint \(hintCount) of \(goal.hints.count): \(goal.hints[hintCount - 1])"
  }
}
