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

  /// Whether the attempt is the beginning of a known right answer.
  func startsRightAnswer(_ attempt: [TypedStatement]) -> Bool {
    let typed = attempt.map(\.input).filter { !$0.isInspection }
    return !typed.isEmpty
      && rightInputs.contains { inputs in
        inputs.filter { !$0.isInspection }.dropLast().starts(with: typed, by: Self.isSame)
      }
  }

  /// The feedback of the `wrong` block that has the same statements as the attempt.
  /// - Parameter isPending: whether a transaction is open. A statement such as `COMMIT` then means
  ///   something else in another session.
  func reply(toStatementsOf attempt: [TypedStatement], isPending: Bool = false) -> String? {
    let earlier = attempt.dropLast().filter { !$0.input.isInspection }
    let typed = (earlier + attempt.suffix(1)).map(\.input)
    func isTyped(_ inputs: [Input], by isSame: (Input, Input) -> Bool) -> Bool {
      // Earlier statements, such as BEGIN, can make a wrong answer correct, but earlier queries
      // cannot.
      let compared = exercise.queries.isEmpty ? typed[...] : typed.suffix(inputs.count)
      return compared.elementsEqual(inputs, by: isSame)
    }
    // In other sessions, the same statements can be a right answer, or a different mistake.
    guard !rightInputs.contains(where: { isTyped($0, by: Self.isSame) }) else { return nil }
    let matches = exercise.wrongAnswers.filter {
      isTyped($0.inputs) { $0.canonicalText == $1.canonicalText }
    }
    let address = attempt.last?.input.address
    let exact = matches.first { $0.inputs.last?.address == address }
    return (exact ?? (isPending ? nil : matches.first))?.reply
  }

  /// The feedback of the `wrong` block that has the same effect as the attempt.
  func reply(toEffectOf attempt: [TypedStatement], leaving stage: LessonSandbox)
    throws(EngineError) -> String?
  {
    let wrong = exercise.wrongAnswers
    // A replayed schedule or a missing observation explains itself better than a similar state.
    guard !wrong.isEmpty, exercise.survivals.isEmpty, exercise.observations.isEmpty else {
      return nil
    }
    let found = try findings(on: stage, last: attempt.lastStatement)
    for answer in wrong.dropFirst(wrongFindings.count) {
      let copy = try start.copied()
      let last = answer.inputs.flatMap { copy.type($0).statements }.lastStatement
      wrongFindings.append(try findings(on: copy, last: last))
    }
    // Different mistakes with the same effect have no common explanation.
    let matches = wrong.indices.filter { wrongFindings[$0] == found }
    guard matches.count == 1, try !findingsOnTheRightTrack().contains(found) else { return nil }
    // Its feedback may speak of a statement that the learner has not typed yet.
    let answer = wrong[matches[0]]
    let count = attempt.count { !$0.input.hasNoEffect && !$0.hasFailed }
    return answer.inputs.count { !$0.hasNoEffect && !$0.mustFail } <= count ? answer.reply : nil
  }

  private func findingsOnTheRightTrack() throws(EngineError) -> [Findings] {
    if let promisingFindings { return promisingFindings }
    var all = [try findings(on: start, last: nil)]
    for inputs in rightInputs {
      let copy = try start.copied()
      for input in inputs.dropLast() {
        all.append(try findings(on: copy, last: copy.type(input).statements.lastStatement))
      }
    }
    promisingFindings = all
    return all
  }

  /// The output of the first group of checks and of the queries. Running every group would be too
  /// slow.
  private func findings(on stage: LessonSandbox, last: Input?) throws(EngineError) -> Findings {
    var findings: Findings = []
    if let group = exercise.checkGroups.first {
      let copy = try stage.copied()
      findings.append(group.map { copy.run($0.input.substituting(last: last)) })
    }
    guard let last else { return findings }
    for query in exercise.queries {
      let copy = try stage.copied()
      findings.append((query.hiddenData + [last]).map(copy.run))
    }
    return findings
  }
}

extension Input {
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
