import EngineAPI

/// The comment blocks that follow an exercise.
extension LessonParser {
  /// The words that may follow the name of each block.
  static let exerciseBlocks: [String: [String]] = [
    "check": ["", "isolated"], "query": ["", "ordered"], "survives": ["crash", "rival"],
    "observe": [""], "forbid": [""], "right": [""], "wrong": [""],
  ]

  mutating func readBlock(
    _ kind: String, option: String, _ body: Range<Int>, into exercise: inout Exercise
  ) {
    let options = Self.exerciseBlocks[kind] ?? []
    guard options.contains(option) else {
      let forms = options.map { "'\("<!-- \(kind) \($0)".trimmed)'" }.joined(separator: " or ")
      return recordMistake("expected \(forms)", at: body.lowerBound - 1)
    }
    switch kind {
    case "check" where option.isEmpty: exercise.checks += checks(body)
    case "check": exercise.isolatedChecks.append(checks(body))
    case "query": exercise.queries.append(query(body, isOrdered: !option.isEmpty))
    case "survives":
      exercise.survivals.append(survival(.init(rawValue: option) ?? .crash, body))
    case "observe": exercise.observations.append(observation(body))
    case "forbid":
      let (head, reply) = splitAtReply(body, of: kind)
      if head.count != 1 {
        recordMistake("'forbid' takes one regular expression", at: body.lowerBound - 1)
      }
      guard let index = head.first,
        let pattern = pattern(lines[index], at: index, ignoresCase: true)
      else { return }
      if case .input = PromptLine(lines[index]) {
        recordMistake("the pattern is matched against a statement without its prompt", at: index)
      }
      exercise.prohibitions.append(.init(statement: pattern, reply: reply))
    case "right":
      exercise.rightAnswers.append(.init(inputs: consoleBlock(body).inputs, line: body.lowerBound))
    default:
      let (head, reply) = splitAtReply(body, of: kind)
      exercise.wrongAnswers.append(
        .init(inputs: consoleBlock(head).inputs, reply: reply, line: body.lowerBound))
    }
  }

  private mutating func splitAtReply(_ body: Range<Int>, of kind: String) -> (Range<Int>, String) {
    guard let say = body.first(where: { lines[$0].hasPrefix("say: ") }) else {
      recordMistake("a '\(kind)' block must end with 'say: FEEDBACK'", at: body.lowerBound - 1)
      return (body, "")
    }
    let reply = lines[say..<body.upperBound].joined(separator: " ").dropFirst("say: ".count)
    return (body.lowerBound..<say, reply.collapsingWhitespace)
  }

  /// Removes a leading `key: value` line, with its indented continuation lines, from a range.
  func take(_ key: String, from range: inout Range<Int>) -> String? {
    guard let first = range.first, lines[first].hasPrefix("\(key): ") else { return nil }
    let end = range.dropFirst().first { !lines[$0].hasPrefix(" ") } ?? range.upperBound
    range = end..<range.upperBound
    return lines[first..<end].map(\.trimmed).joined(separator: " ").dropFirst(key.count + 2).trimmed
  }

  private mutating func pattern(_ source: String, at index: Int, ignoresCase: Bool = false)
    -> TextPattern?
  {
    let pattern = TextPattern(source, ignoresCase: ignoresCase)
    if pattern == nil { recordMistake("invalid regular expression '\(source)'", at: index) }
    return pattern
  }

  /// Adds the test on a line to the earlier tests of the same statement.
  /// - Returns: false if the line is not a test.
  private mutating func readTest(at index: Int, into tests: inout [OutputTest]) -> Bool {
    let line = lines[index]
    let rest = line.dropFirst(2).collapsingWhitespace
    if line.hasPrefix("==") {
      let rows = rest.isEmpty ? [] : [rest]
      if case .rows(let earlier)? = tests.last {
        tests[tests.count - 1] = .rows(earlier + rows)
      } else {
        tests.append(.rows(rows))
      }
    } else if line.hasPrefix("=~ ") || line.hasPrefix("!~ ") {
      guard let pattern = pattern(line.dropFirst(3).trimmed, at: index) else { return true }
      tests.append(.match(pattern, isPresent: line.hasPrefix("=")))
    } else if line.hasPrefix("!= ") {
      tests.append(.line(rest, isPresent: false))
    } else if line.hasPrefix("=") {
      tests.append(.line(line.dropFirst().collapsingWhitespace, isPresent: true))
    } else if line == "unchanged" {
      tests.append(.unchanged)
    } else if line.hasPrefix("holds: ") {
      tests.append(.holds(line.dropFirst("holds: ".count).collapsingWhitespace))
    } else {
      return false
    }
    return true
  }

  private mutating func checks(_ body: Range<Int>) -> [Exercise.Check] {
    var (checks, rest, want) = ([Exercise.Check](), body, String?.none)
    while let index = rest.first {
      if let sentence = take("want", from: &rest) {
        want = sentence
        continue
      }
      rest.removeFirst()
      if case .input = PromptLine(lines[index]) {
        rest = rest.drop { if case .continuation = PromptLine(lines[$0]) { true } else { false } }
        checks += inputs(index..<rest.lowerBound).map { .init(input: $0, want: want) }
      } else if !lines[index].isEmpty,
        checks.isEmpty || !readTest(at: index, into: &checks[checks.count - 1].tests)
      {
        recordMistake(
          "expected 'want: …', a statement at its prompt, or a test of its output", at: index)
      }
    }
    for index in checks.indices {
      checks[index].input.hasExpectedOutput = checks[index].tests.contains(where: \.requiresText)
    }
    if checks.isEmpty { recordMistake("a check needs a statement", at: body.lowerBound - 1) }
    return checks
  }

  mutating func probe(_ body: Range<Int>) -> Probe {
    var rest = body
    let quotation = take("says", from: &rest) ?? ""
    if quotation.isEmpty {
      recordMistake("a probe must start with 'says: WORDS'", at: body.lowerBound - 1)
    }
    let path = take("in", from: &rest)
    allowsAnyFamily = true
    defer { allowsAnyFamily = false }
    return Probe(
      quotation: quotation.collapsingWhitespace, path: path, checks: checks(rest),
      line: body.lowerBound)
  }

  private mutating func query(_ body: Range<Int>, isOrdered: Bool) -> Exercise.Query {
    var (query, rest, statements) = (Exercise.Query(isOrdered: isOrdered), body, [Int]())
    while let index = rest.first {
      if let want = take("want", from: &rest) {
        query.want = [query.want, want].compactMap(\.self).joined(separator: " ")
      } else if let columns = take("columns", from: &rest) {
        if columns != "ordered" { recordMistake("expected 'columns: ordered'", at: index) }
        query.hasOrderedColumns = true
      } else if let lists = take("lists", from: &rest) {
        if lists != "unordered" { recordMistake("expected 'lists: unordered'", at: index) }
        query.hasUnorderedLists = true
      } else if let only = take("only", from: &rest) {
        query.only = pattern(only, at: index)
      } else {
        statements.append(rest.removeFirst())
      }
    }
    query.hiddenData = inputs(statements)
    return query
  }

  private mutating func survival(_ kind: Exercise.Survival.Kind, _ body: Range<Int>)
    -> Exercise.Survival
  {
    guard let then = body.first(where: { lines[$0] == "then:" }) else {
      recordMistake("'survives' needs a line 'then:' before its checks", at: body.lowerBound - 1)
      return .init(kind: kind, disturbance: [], invariant: [])
    }
    return .init(
      kind: kind, disturbance: inputs(body.lowerBound..<then),
      invariant: checks(then + 1..<body.upperBound))
  }

  private mutating func observation(_ body: Range<Int>) -> Exercise.Observation {
    var (observation, rest) = (Exercise.Observation(), body)
    while let index = rest.first {
      if let want = take("want", from: &rest) {
        observation.want = want
      } else if let source = take("statement", from: &rest) {
        observation.statement = pattern(source, at: index, ignoresCase: true)
      } else if !readTest(at: rest.removeFirst(), into: &observation.tests)
        || observation.tests.contains(.unchanged)
      {
        recordMistake(
          "expected 'want: …', 'statement: …', or a test other than 'unchanged'", at: index)
      }
    }
    if observation.statement == nil, observation.tests.isEmpty {
      recordMistake("'observe' needs 'statement: …' or a test", at: body.lowerBound - 1)
    }
    return observation
  }
}
