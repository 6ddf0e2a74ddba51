import EngineAPI

/// Adds equivalent words (`tv, television`), or replaces words by others (`i pod => ipod`).
///
/// `synonym_graph` gives each alternative its own path, so that a phrase query can follow it:
///
///     new ─► york ─┐
///     ny ──────────┴─► city          (length 2)
///
/// `synonym` stacks the words of an alternative on the positions of the following tokens.
struct SynonymFilter {
  private typealias Phrase = [[UInt8]]

  private struct Rule {
    var outputs: [Phrase] = []
    var keepsOriginal = false
  }

  private var rules: [Phrase: Rule] = [:]
  /// The lengths of the phrases that start with a word.
  private var lengths: [[UInt8]: Set<Int>] = [:]
  private let isGraph: Bool

  /// - Parameter analyzer: the stages before this filter, which the rules are analyzed with.
  init(_ options: Options, isGraph: Bool, after analyzer: Analyzer) throws(SearchError) {
    self.isGraph = isGraph
    try options.unsupported("synonyms_path", "synonyms_set")
    try options.hint(.flag, "updateable")
    let given = try options.texts("synonyms")
    if given == nil {
      try Options.reject(
        .illegalArgument("synonym requires either `synonyms` or `synonyms_path` to be configured"))
    }
    let expands = try options.flag("expand") ?? true
    let isLenient = try options.flag("lenient") ?? false
    let isWordNet = try options.text("format")?.lowercased() == "wordnet"
    let lines = (given ?? []).filter { !$0.hasPrefix("#") && !$0.isEmpty }
    // Rules are parsed again when the database opens, so their limit cannot depend on free memory.
    let meter = AnalysisMeter(
      nil, sizeBytesMax: lines.reduce(64 << 20) { $0 + 4096 * $1.utf8.count })
    func phrases(_ texts: [String]) throws(SearchError) -> [Phrase] {
      try texts.typedCompactMap { (text) throws(SearchError) -> Phrase? in
        let tokens = try analyzer.tokens(in: text.trimmed, meter)
        let isPhrase = tokens.enumerated().allSatisfy { $0 == $1.position && !$1.bytes.isEmpty }
        if tokens.isEmpty || !isPhrase {
          if isLenient { return nil }
          let problem =
            tokens.isEmpty
            ? "was completely eliminated by analyzer"
            : "analyzed to a token with position increment != 1"
          try Options.reject(Self.failure("term: \(text.trimmed) \(problem)"))
        }
        return tokens.isEmpty ? nil : tokens.map(\.bytes)
      }
    }
    let parsed = isWordNet ? Self.synsets(lines).map { [$0] } : lines.map(Self.sides)
    for sides in parsed {
      if sides.count > 2 {
        try Options.reject(
          Self.failure("more than one explicit mapping specified on the same line"))
      }
      let inputs = try phrases(sides[0])
      let isEquivalence = sides.count == 1 && expands
      let outputs =
        sides.count > 1 ? try phrases(sides[1]) : expands ? inputs : Array(inputs.prefix(1))
      _ = meter.reserve(16 * inputs.count * outputs.count)
      try meter.check()
      for input in inputs {
        add(input, isEquivalence ? outputs.filter { $0 != input } : outputs, isEquivalence)
      }
    }
  }

  private static func failure(_ reason: String) -> SearchError {
    .illegalArgument("failed to build synonyms", cause: .illegalArgument(reason))
  }

  /// The phrases on each side of `=>`. A backslash escapes the next character.
  private static func sides(_ line: String) -> [[String]] {
    var (sides, phrases, phrase, rest) = ([[String]](), [String](), "", line[...])
    while true {
      let character = rest.popFirst()
      let isArrow = character == "=" && rest.first == ">"
      if let character, character != ",", !isArrow {
        phrase.append(character == "\\" ? rest.popFirst() ?? character : character)
        continue
      }
      if !phrase.isEmpty { phrases.append(phrase) }
      phrase = ""
      if character == "," { continue }
      sides.append(phrases)
      guard isArrow else { return sides }
      (phrases, rest) = ([], rest.dropFirst())
    }
  }

  /// Groups lines such as `s(100000001,1,'abstain',v,1,0).` by their first number.
  private static func synsets(_ lines: [String]) -> [[String]] {
    var (sets, last) = ([[String]](), Substring?.none)
    for line in lines {
      guard let start = line.firstIndex(of: "'"), let end = line.lastIndex(of: "'"), start < end
      else { continue }
      let id = line.prefix { $0 != "," }
      if id != last { sets.append([]) }
      last = id
      let word = String(line[start..<end].dropFirst())
      sets[sets.count - 1].append(word.components(separatedBy: "''").joined(separator: "'"))
    }
    return sets
  }

  private mutating func add(_ input: Phrase, _ outputs: [Phrase], _ keepsOriginal: Bool) {
    guard !outputs.isEmpty else { return }
    var rule = rules[input] ?? Rule()
    var seen = Set(rule.outputs)
    rule.outputs += outputs.filter { seen.insert($0).inserted }
    rule.keepsOriginal = rule.keepsOriginal || keepsOriginal
    rules[input] = rule
    lengths[input[0], default: []].insert(input.count)
  }

  var filter: TokenFilter {
    TokenFilter(synonymRole: .skipped) { stream, meter in
      if isGraph { graph(&stream, meter) } else { overlay(&stream, meter) }
    }
  }

  /// The longest rule that matches at a token.
  private func match(_ tokens: [AnalyzedToken], at index: Int) -> (rule: Rule, count: Int)? {
    for count in lengths[tokens[index].bytes]?.sorted(by: >) ?? []
    where index + count <= tokens.count {
      if let rule = rules[tokens[index..<index + count].map(\.bytes)] { return (rule, count) }
    }
    return nil
  }

  private func overlay(_ stream: inout TokenStream, _ meter: AnalysisMeter) {
    let tokens = stream.tokens
    var pending: [Int: [(word: [UInt8], end: Int?, length: Int)]] = [:]
    var (result, index, matchEnd, keepsOriginal) = ([AnalyzedToken](), 0, 0, true)
    while index < tokens.count || !pending.isEmpty, meter.reserve(0) {
      if index >= matchEnd, index < tokens.count {
        keepsOriginal = true
        if let (rule, count) = match(tokens, at: index) {
          (matchEnd, keepsOriginal) = (index + count, rule.keepsOriginal)
          for output in rule.outputs where meter.reserve(96 * output.count) {
            let isSingle = output.count == 1
            for (number, word) in output.enumerated() {
              pending[index + number, default: []].append(
                (
                  word, isSingle ? tokens[matchEnd - 1].end : nil,
                  isSingle && keepsOriginal ? count : 1
                ))
            }
          }
        }
      }
      let token = tokens[min(index, tokens.count - 1)]
      var increment = index < tokens.count ? stream.increment(at: index) : 1
      if index < tokens.count, keepsOriginal {
        meter.add(token, increment: increment, to: &result)
        increment = 0
      }
      for (word, end, length) in pending.removeValue(forKey: index) ?? [] {
        let synonym = AnalyzedToken(
          bytes: word, start: token.start, end: end ?? token.end, position: 0, length: length,
          type: "SYNONYM")
        meter.add(synonym, increment: increment, to: &result)
        increment = 0
      }
      index += 1
    }
    stream.tokens = result
  }

  private func graph(_ stream: inout TokenStream, _ meter: AnalysisMeter) {
    var (result, index, shift) = ([AnalyzedToken](), 0, 0)
    while index < stream.tokens.count, meter.reserve(0) {
      var first = stream.tokens[index]
      first.position += shift
      guard let (rule, count) = match(stream.tokens, at: index) else {
        meter.add(first, to: &result)
        index += 1
        continue
      }
      // As in Lucene, a match closes the gap before it.
      first.position -= max(0, stream.increment(at: index) - 1)
      let matched = Array(stream.tokens[index..<index + count])
      var paths: [[AnalyzedToken]] = []
      for output in rule.outputs where meter.reserve(256 * output.count) {
        paths.append(
          output.map {
            AnalyzedToken(
              bytes: $0, start: first.start, end: matched[count - 1].end, position: 0,
              type: "SYNONYM")
          })
      }
      if rule.keepsOriginal { paths.append(matched) }
      // Each path has its own nodes between the shared first and last one.
      let end = first.position + 1 + paths.reduce(0) { $0 + $1.count - 1 }
      var (next, added) = (first.position + 1, [AnalyzedToken]())
      for path in paths {
        var node = first.position
        for (number, var token) in path.enumerated() {
          let target = number == path.count - 1 ? end : next
          (token.position, token.length, node) = (node, target - node, target)
          if target != end { next += 1 }
          added.append(token)
        }
      }
      for token in added.sorted(by: { $0.position < $1.position }) { meter.add(token, to: &result) }
      shift = end - 1 - matched[count - 1].position
      index += count
    }
    stream.tokens = result
  }
}
