import Core
import Shell

/// Transcripts and predictions.
extension LessonParser {
  mutating func consoleBlock(_ range: some Sequence<Int>) -> ConsoleBlock {
    var block = ConsoleBlock()
    for index in range {
      switch PromptLine(lines[index]) {
      case .input(let marks, let address, let text):
        guard let input = input(marks: marks, address: address, text: text, at: index) else {
          break
        }
        block.exchanges.append(Exchange(input: input, expectedRange: index + 1..<index + 1))
      case .continuation(let text):
        guard let last = block.exchanges.indices.last,
          block.exchanges[last].expected.isEmpty
        else {
          recordMistake("a continuation line must follow a statement", at: index)
          break
        }
        block.exchanges[last].input.text += "\n" + text
        block.exchanges[last].expectedRange = index + 1..<index + 1
      case .output:
        guard let last = block.exchanges.indices.last else {
          recordMistake("expected a prompt, such as 'kv> '", at: index)
          break
        }
        block.exchanges[last].expected.append(lines[index])
        if lines[index].contains(where: \.isLetter) {
          block.exchanges[last].input.hasExpectedOutput = true
        }
        let start = block.exchanges[last].expectedRange.lowerBound
        block.exchanges[last].expectedRange = start..<index + 1
      }
    }
    return block
  }

  /// The statements of a block that shows no output.
  mutating func inputs(_ range: some Sequence<Int>) -> [Input] {
    let exchanges = consoleBlock(range.filter { !lines[$0].isEmpty }).exchanges
    for exchange in exchanges where !exchange.expected.isEmpty {
      recordMistake(
        "unexpected line '\(exchange.expected[0])'", at: exchange.expectedRange.lowerBound)
    }
    return exchanges.map(\.input)
  }

  /// - Returns: nil, after noting a mistake, if the prompt names a family that the lesson lacks.
  private mutating func input(marks: String, address: String, text: String, at index: Int) -> Input?
  {
    var input = Input(text: text, line: index + 1)
    input.failureMark = FailureMark(startOf: marks.utf8)
    input.mayFail = marks.hasPrefix("?")
    input.hasAnyOrder = marks.hasPrefix("~")
    if address.isEmpty { return input }
    let parsed = Input.Address(label: address)
    guard allowsAnyFamily || lesson.families.contains(parsed.family), parsed.session != "",
      parsed.session?.contains("/") != true
    else {
      let known = lesson.families.joined(separator: ", ")
      recordMistake("unknown prompt '\(address)>': the lesson's families are \(known)", at: index)
      return nil
    }
    input.address = parsed
    return input
  }

  /// A question, then lines of the form `- CHOICE | FEEDBACK`.
  mutating func prediction(_ range: Range<Int>) -> Prediction {
    var question: [String] = []
    var prediction = Prediction(question: "", line: range.lowerBound)
    for index in range {
      let line = lines[index]
      if line.hasPrefix("- ") {
        var isInCode = false
        let parts = line.dropFirst(2).split(maxSplits: 1) { character in
          if character == "`" { isInCode.toggle() }
          return character == "|" && !isInCode
        }.map(\.trimmed)
        if parts.count < 2 { recordMistake("a choice needs its feedback after a '|'", at: index) }
        let text = parts.first ?? ""
        let isRight = text.hasSuffix(" *")
        prediction.choices.append(
          .init(
            text: isRight ? text.dropLast(2).trimmed : text, reply: parts.last ?? "",
            isRight: isRight))
      } else if let last = prediction.choices.indices.last {
        prediction.choices[last].reply += " " + line.trimmed
      } else {
        question.append(line)
      }
    }
    prediction.question = question.joined(separator: " ")
    if !(2...Prediction.letters.count).contains(prediction.choices.count) {
      recordMistake("a prediction needs two to eight choices", at: range.lowerBound)
    }
    return prediction
  }
}
