import EngineAPI

/// Recognizes the mistakes for which the author wrote feedback.
extension Judge {
  private var rightInputs: [[Input]] {
    [exercise.solution.inputs] + exercise.rightAnswers.map(\.inputs)
  }

  private static func isSame(_ input: Input, _ other: Input) -> Bool {
    input.canonicalText == other.canonicalText
      && (input.isCommand || input.address == other.address)
  }

  /// How many of the inputs the statements follow, apart from those that have changed nothing.
  /// - Returns: nil if a statement that matters is not the next input.
  private static func progress(
    of typed: [TypedStatement], in inputs: [Input], by isSame: (Input, Input) -> Bool
  ) -> Int? {
    var count = 0
    for statement in typed {
      if count < inputs.count, isSame(statement.input, inputs[count]) {
        count += 1
      } else if !statement.isIdle {
        return nil
      }
    }
    return count
  }

  /// Whether the attempt is the beginning of a known right answer.
  func startsRightAnswer(_ attempt: [TypedStatement]) -> Bool {
    var typed = attempt.withoutUndone.filter { !$0.input.isInspection }
    // Where output is judged, the last read is an answer.
    if exercise.judgesOutput, !typed.isEmpty { typed[typed.count - 1].isIdle = false }
    return rightInputs.contains { inputs in
      let beginning = Array(inputs.filter { !$0.isInspection }.dropLast())
      return Self.progress(of: typed, in: beginning, by: Self.isSame) ?? 0 > 0
    }
  }

  /// The feedback of the `wrong` block that has the same statements as the attempt.
  /// - Parameter isPending: whether a transaction is open. A statement such as `COMMIT` then means
  ///   something else in another session.
  func reply(toStatementsOf attempt: [TypedStatement], isPending: Bool = false) -> String? {
    wrongAnswer(withStatementsOf: attempt, isPending: isPending)?.reply
  }

  func wrongAnswer(withStatementsOf attempt: [TypedStatement], isPending: Bool = false)
    -> Exercise.Answer?
  {
    let typed = attempt.withoutUndone
    guard let last = typed.last, last == attempt.last else { return nil }
    func isTyped(_ inputs: [Input], by isSame: (Input, Input) -> Bool) -> Bool {
      guard let end = inputs.last, isSame(last.input, end) else { return false }
      // Earlier statements, such as BEGIN, can make a wrong answer correct, but not a wrong query.
      let earlier = typed.dropLast().suffix(exercise.queries.isEmpty ? .max : inputs.count - 1)
      return Self.progress(of: Array(earlier), in: inputs.dropLast(), by: isSame) == inputs.count
        - 1
    }
    // In other sessions, the same statements can be a right answer, or a different mistake.
    guard !rightInputs.contains(where: { isTyped($0, by: Self.isSame) }) else { return nil }
    let matches = exercise.wrongAnswers.filter {
      isTyped($0.inputs) { $0.canonicalText == $1.canonicalText }
    }.sorted { $0.inputs.count > $1.inputs.count }
    let exact = matches.first { $0.inputs.last?.address == last.input.address }
    return exact ?? (isPending ? nil : matches.first)
  }

  /// The feedback of the `wrong` block that has the same effect as the attempt.
  /// - Returns: also whether each statement has had the same result, and not only all together.
  func reply(toEffectOf attempt: [TypedStatement], leaving stage: LessonSandbox)
    throws(EngineError) -> (text: String, hasSameSteps: Bool)?
  {
    let wrong = exercise.wrongAnswers
    guard !wrong.isEmpty, attempt.last?.hasFailed == false else { return nil }
    let found = try AnswerEffect(of: attempt, leaving: stage, self)
    for answer in wrong.dropFirst(wrongEffects.count) {
      let copy = try start.copied()
      let typed = answer.inputs.flatMap { copy.type($0).statements }
      wrongEffects.append(try AnswerEffect(of: typed, leaving: copy, self))
    }
    let matches = wrong.indices.filter { wrongEffects[$0].hasState(of: found, in: exercise) }
    guard !matches.isEmpty else { return nil }
    let promising = try effectsOnTheRightTrack().filter { $0.hasState(of: found, in: exercise) }
    // Different mistakes with the same effect have no common explanation.
    let same = matches.filter { wrongEffects[$0].hasSteps(of: found) }
    if same.count == 1, !promising.contains(where: found.hasSteps) {
      return (wrong[same[0]].reply, true)
    }
    // A replayed schedule or a missing observation explains itself better than a similar state.
    guard matches.count == 1, promising.isEmpty, exercise.survivals.isEmpty,
      exercise.observations.isEmpty
    else { return nil }
    // Its feedback may speak of a statement that the learner has not typed yet.
    guard wrongEffects[matches[0]].stepCount <= found.stepCount else { return nil }
    return (wrong[matches[0]].reply, false)
  }

  private func effectsOnTheRightTrack() throws(EngineError) -> [AnswerEffect] {
    if let promisingEffects { return promisingEffects }
    var all = [try AnswerEffect(of: [], leaving: start, self)]
    for inputs in rightInputs {
      let copy = try start.copied()
      var typed: [TypedStatement] = []
      for input in inputs.dropLast() {
        typed += copy.type(input).statements
        all.append(try AnswerEffect(of: typed, leaving: copy, self))
      }
    }
    promisingEffects = all
    return all
  }
}

extension Input {
  /// The kind of statement, such as `select` or `db.orders.find`.
  var verb: String { text.prefix { !$0.isWhitespace && !"(;".contains($0) }.lowercased() }

  /// The text without differences of case, spacing or semicolons outside of quotes.
  var canonicalText: String {
    var quote: Character?
    return text.reduce(into: "") { result, character in
      if quote != nil {
        result.append(character)
        if character == quote { quote = nil }
      } else if !character.isWhitespace, character != ";" {
        result += character.lowercased()
        if character == "'" || character == "\"" { quote = character }
      }
    }
  }
}
