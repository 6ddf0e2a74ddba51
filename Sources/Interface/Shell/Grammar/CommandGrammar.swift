import EngineAPI

/// The arguments that a command takes, read from the syntax line that its help page shows.
///
///     NODE (full | size SIZE | ok)      a placeholder in capitals, keywords, and alternatives
///     [FAMILY] KIND [SETTING …]         an optional part, and a repeated one
///     [--json] [rows=N]                 options, which may stand anywhere
///
/// Checking, errors and completion all follow from it. Of several readings, one that takes a word
/// as a keyword counts, and otherwise the first.
struct CommandGrammar {
  enum Term: Equatable {
    case keyword(String)
    case placeholder(String)

    var text: String {
      switch self {
      case .keyword(let text), .placeholder(let text): text.filter { $0 != "\"" }
      }
    }

    var type: ParameterType? {
      if case .placeholder(let name) = self { ParameterType(placeholder: name) } else { nil }
    }
  }

  private indirect enum Node {
    case term(Term)
    case sequence([Node])
    case choice([Node])
    case repeated(Node)
  }

  /// Where the words stop fitting.
  struct Mismatch: Error {
    /// The word that fits nowhere; nil if one is missing.
    var word: String?
    /// What could stand there; empty if the command has all its arguments.
    var expected: [Term]
  }

  /// A word in the spelling that commands receive, and what it stands for; nil for an option.
  typealias Binding = (word: String, term: Term?)

  /// One way to read the words so far.
  private struct Reading {
    var words: [Binding] = []
    /// The parts that must follow, the next one last.
    var rest: [Node]
  }

  /// Such as `--json` and `rows=N`.
  private(set) var options: [String] = []
  /// All keywords and placeholders.
  private(set) var names: Set<String> = []
  private var root = Node.sequence([])
  /// Whether `on` and `off` can be any of psql's Booleans.
  private var takesBoolean = false

  init(_ syntax: String) {
    var spaced = ""
    for character in syntax {
      spaced += "[]()…".contains(character) ? " \(character) " : "\(character)"
    }
    var tokens = spaced.split(separator: " ")[...]
    takesBoolean = tokens.contains("on") && tokens.contains("off")
    root = choice(&tokens)
    assert(tokens.isEmpty, "unbalanced brackets in \(syntax)")
  }

  private mutating func choice(_ tokens: inout ArraySlice<Substring>) -> Node {
    var alternatives: [[Node]] = [[]]
    while let token = tokens.first, token != "]", token != ")" {
      tokens.removeFirst()
      var parts = alternatives.removeLast()
      switch token {
      case "|":
        alternatives.append(exchange(&parts, with: []))
      case "[", "(":
        let inner = choice(&tokens)
        tokens = tokens.dropFirst()
        parts.append(token == "(" ? inner : .choice([inner, .sequence([])]))
      case "…": parts += parts.last.map { [.repeated($0)] } ?? []
      case _ where token.hasPrefix("--") || token.contains("=") && token.first?.isLowercase == true:
        options.append(String(token))
      default:
        // `'|'` is a keyword, and `"SETTING"` a placeholder that is usually quoted.
        let text = token.filter { $0 != "'" }
        names.insert(text)
        parts.append(
          .term(text.contains(where: \.isUppercase) ? .placeholder(text) : .keyword(text)))
      }
      alternatives.append(parts)
    }
    return .choice(alternatives.map(Node.sequence))
  }

  // MARK: - Matching

  func read(_ words: [String]) throws(Mismatch) -> [Binding] {
    let positions = words.indices.filter { !isOption(words[$0]) }
    var readings = expanded([Reading(rest: [root])])
    for position in positions {
      let next = advanced(readings, by: words[position])
      guard !next.isEmpty else {
        throw Mismatch(word: words[position], expected: terms(of: readings))
      }
      readings = next
    }
    guard let complete = readings.first(where: \.rest.isEmpty) else {
      throw Mismatch(word: nil, expected: terms(of: readings))
    }
    var result: [Binding] = words.map { ($0, nil) }
    for (position, word) in zip(positions, complete.words) { result[position] = word }
    return result
  }

  /// What can follow these words.
  func terms(after words: [String]) -> [Term] {
    let start = expanded([Reading(rest: [root])])
    return terms(of: words.filter { !isOption($0) }.reduce(start, advanced))
  }

  /// The words that `name=value` stands for: `size 2MB` for `size=2MB`, and `3` for `seed=3`.
  func spellingOut(_ word: String) -> [String] {
    let typed = NamedValue(word)
    guard typed.hasValue, !isOption(word) else { return [word] }
    if names.contains(typed.name) { return [typed.name, typed.value] }
    return names.contains(typed.name.uppercased()) ? [typed.value] : [word]
  }

  private func isOption(_ word: String) -> Bool {
    let typed = NamedValue(word)
    return options.map(NamedValue.init).contains {
      $0.name == typed.name && $0.hasValue == typed.hasValue
    }
  }

  private func terms(of readings: [Reading]) -> [Term] {
    readings.reduce(into: []) { terms, reading in
      if case .term(let term)? = reading.rest.last, !terms.contains(term) { terms.append(term) }
    }
  }

  private func advanced(_ readings: [Reading], by word: String) -> [Reading] {
    var (keywords, others) = ([Reading](), [Reading]())
    for var reading in readings {
      guard case .term(let term)? = reading.rest.popLast(), let own = spelling(of: word, as: term)
      else { continue }
      reading.words.append((own, term))
      if term.type == .text { reading.rest.append(.choice([.term(term), .sequence([])])) }
      if term == .keyword(word) { keywords.append(reading) } else { others.append(reading) }
    }
    return expanded(keywords + others)
  }

  private func spelling(of word: String, as term: Term) -> String? {
    guard case .keyword(let keyword) = term else { return term.type?.normalized(word) }
    if takesBoolean, let isOn = Conditions.boolean(of: word), keyword == (isOn ? "on" : "off") {
      return keyword
    }
    return word.lowercased() == keyword ? keyword : nil
  }

  /// Unfolds each reading until a term or nothing comes next. Their number stays bounded, because
  /// of two with the same future only the first is kept.
  private func expanded(_ readings: [Reading]) -> [Reading] {
    var (result, seen) = ([Reading](), Set<String>())
    var stack = Array(readings.reversed())
    while var reading = stack.popLast() {
      guard seen.insert(reading.rest.map(Self.key).joined(separator: "\n")).inserted else {
        continue
      }
      func push(_ nodes: [Node]) {
        stack.append(Reading(words: reading.words, rest: reading.rest + nodes.reversed()))
      }
      if case .term? = reading.rest.last {
        result.append(reading)
        continue
      }
      switch reading.rest.popLast() {
      case .sequence(let parts)?: push(parts)
      case .choice(let alternatives)?: for node in alternatives.reversed() { push([node]) }
      case .repeated(let node)?:
        push([])
        push([node, .repeated(node)])
      default: result.append(reading)
      }
    }
    return result
  }

  private static func key(of node: Node) -> String {
    switch node {
    case .term(let term): term.text
    case .sequence(let parts): "(\(parts.map(key).joined(separator: " ")))"
    case .choice(let parts): "[\(parts.map(key).joined(separator: "|"))]"
    case .repeated(let node): key(of: node) + "…"
    }
  }
}
