import Core

/// What stands in fences and comments.
extension LessonParser {
  mutating func dialogue(_ range: Range<Int>) -> ConsoleBlock {
    var dialogue = ConsoleBlock()
    for index in range {
      switch PromptLine(lines[index]) {
      case .input(let marks, let address, let text):
        guard let input = input(marks: marks, address: address, text: text, at: index) else {
          break
        }
        dialogue.exchanges.append(Exchange(input: input, expectedRange: index + 1..<index + 1))
      case .continuation(let text):
        guard let last = dialogue.exchanges.indices.last,
          dialogue.exchanges[last].expected.isEmpty
        else {
          note("this line continues nothing", at: index)
          break
        }
        dialogue.exchanges[last].input.text += "\n" + text
        dialogue.exchanges[last].expectedRange = index + 1..<index + 1
      case .answer:
        guard let last = dialogue.exchanges.indices.last else {
          note("a session begins with a prompt, such as 'kv> '", at: index)
          break
        }
        dialogue.exchanges[last].expected.append(lines[index])
        let start = dialogue.exchanges[last].expectedRange.lowerBound
        dialogue.exchanges[last].expectedRange = start..<index + 1
      }
    }
    return dialogue
  }

  /// - Returns: nil, and a mistake noted, if the prompt names something that is not there.
  private mutating func input(marks: String, address: String, text: String, at index: Int) -> Input?
  {
    var input = Input(text: text, line: index + 1)
    input.mustFail = marks.hasPrefix("!")
    input.hasAnyOrder = marks.hasPrefix("~")
    if address.isEmpty { return input }
    // A node of a cluster is asked by a session of its own: `@n2`, `B@n2`.
    let withSession = address.contains("/") ? address : address.replacing("@", with: "/@")
    let parts = withSession.split(separator: "/", omittingEmptySubsequences: false).map(String.init)
    guard lesson.families.contains(parts[0]), parts.count <= 2, parts.last != "" else {
      let known = lesson.families.joined(separator: ", ")
      note("'\(address)>' is no prompt here: front matter has the families \(known)", at: index)
      return nil
    }
    input.address = .init(family: parts[0], session: parts.count > 1 ? parts[1] : nil)
    return input
  }

  /// Inputs, each with the lines `= …` behind it.
  mutating func checks(_ range: Range<Int>) -> [Goal.Check] {
    var inputs = range
    var checks: [Goal.Check] = []
    while let first = inputs.first {
      let end = inputs.dropFirst().first {
        if case .input = PromptLine(lines[$0]) { true } else { false }
      }
      let due = (first..<(end ?? range.upperBound)).filter { lines[$0].hasPrefix("=") }
      let exchanges = dialogue(first..<(due.first ?? end ?? range.upperBound)).exchanges
      if exchanges.isEmpty { note("a check begins with a statement at its prompt", at: first) }
      if let exchange = exchanges.first {
        checks.append(
          .init(input: exchange.input, due: due.map { lines[$0].dropFirst().trimmed }))
      }
      inputs = (end ?? range.upperBound)..<range.upperBound
    }
    return checks
  }

  /// Inputs, then `say: …` up to the end.
  mutating func wrongAttempt(_ range: Range<Int>) -> Goal.WrongAttempt {
    let say = range.first { lines[$0].hasPrefix("say: ") }
    if say == nil {
      note("a wrong attempt ends with 'say: …'", at: range.lowerBound)
    }
    let reply = lines[(say ?? range.upperBound)..<range.upperBound].map(\.trimmed)
    return Goal.WrongAttempt(
      dialogue: dialogue(range.lowerBound..<(say ?? range.upperBound)),
      reply: String(reply.joined(separator: " ").dropFirst(5)), line: range.lowerBound)
  }

  /// A question, then answers `- answer | reply`.
  mutating func prediction(_ range: Range<Int>) -> Prediction {
    var question: [String] = []
    var prediction = Prediction(question: "")
    for index in range {
      let line = lines[index]
      if line.hasPrefix("- ") {
        let parts = line.dropFirst(2).split(separator: "|", maxSplits: 1).map(\.trimmed)
        if parts.count < 2 { note("an answer has what is said to it behind '|'", at: index) }
        prediction.answers.append(.init(text: parts.first ?? "", reply: parts.last ?? ""))
      } else if let last = prediction.answers.indices.last {
        prediction.answers[last].reply += " " + line.trimmed
      } else {
        question.append(line)
      }
    }
    prediction.question = question.joined(separator: " ")
    if prediction.answers.count < 2 { note("a prediction needs two answers", at: range.lowerBound) }
    return prediction
  }
}
