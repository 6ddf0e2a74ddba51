/// The form that `loupe test --strict` requires, which every built-in lesson has.
extension Lesson {
  private static let wordCounts = 600...1200
  private static let closingHeadings = ["## In the real system", "## Further reading"]

  var formProblems: [LessonMistakes.Mistake] {
    var problems: [LessonMistakes.Mistake] = []
    func require(_ condition: Bool, _ message: String, at line: Int = 1) {
      if !condition { problems.append(.init(line: line, message: message)) }
    }
    var (prose, predictions, hasView) = ([String](), [Prediction](), false)
    for part in steps.flatMap(\.parts) {
      switch part {
      case .prose(let lines): prose += lines
      case .exercise(let exercise): prose.append(exercise.text)
      case .prediction(let prediction): predictions.append(prediction)
      case .view: hasView = true
      case .transcript(let block):
        hasView = hasView || block.exchanges.contains(where: \.showsView)
      case .setup: break
      }
    }
    let wordCount = (prose + predictions.map(\.question)).joined(separator: " ")
      .split(separator: " ").count { $0.contains(where: { $0.isLetter || $0.isNumber }) }
    require(!topics.isEmpty && !part.isEmpty, "the front matter needs 'topics' and 'part'")
    require(Self.wordCounts.contains(wordCount), "expected 600 to 1,200 words, not \(wordCount)")
    require(hasView, "the lesson shows no view")
    require(!predictions.isEmpty, "the lesson has no prediction")
    require(exercises.count >= 3, "the lesson needs three exercises")
    require(
      steps.last?.title == LessonParser.closingTitle
        && Self.closingHeadings.allSatisfy(prose.contains),
      "the lesson must end with Recap, In the real system, and Further reading")
    for prediction in predictions {
      require(
        prediction.choices.count(where: \.isRight) == 1, "mark exactly one choice with ' *'",
        at: prediction.line)
    }
    for exercise in exercises {
      let line = exercise.line
      let checks = exercise.checkGroups.joined() + exercise.survivals.flatMap(\.invariant)
      let wants =
        checks.filter { !$0.tests.isEmpty }.map(\.want) + exercise.observations.map(\.want)
      require(!exercise.hints.isEmpty, "the exercise needs a hint", at: line)
      require(!exercise.rightAnswers.isEmpty, "the exercise needs a 'right' answer", at: line)
      require(exercise.wrongAnswers.count >= 2, "the exercise needs two 'wrong' answers", at: line)
      require(!wants.contains(nil), "each check of the exercise needs a 'want:'", at: line)
    }
    return problems
  }
}

extension Exchange {
  /// Views start with a rule, whichever command draws them.
  fileprivate var showsView: Bool {
    input.text.hasPrefix("\\view ") || input.text == "\\why"
      || expected.first?.hasPrefix("─") == true
  }
}
