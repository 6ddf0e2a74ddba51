/// Parses a regular expression in one of PostgreSQL's flavors.
///
/// **Source:** PostgreSQL 15, manual 9.7.3; regcomp.c and regc_lex.c for the error conditions.
struct RegularExpressionParser {
  typealias Node = RegularExpressionNode

  /// The maximum nesting depth of groups.
  static let depthMax = 100
  /// The largest number in `{m,n}`.
  static let repetitionCountMax = 255

  let pattern: [Unicode.Scalar]
  var options: RegularExpression.Options
  var offset = 0
  /// The number of capture groups opened so far.
  private(set) var groupCount = 0
  private var closedGroups: Set<Int> = []
  private var depth = 0
  /// The lookaround nesting depth. Inside one, groups do not capture and back references are
  /// errors.
  private var lookaroundDepth = 0

  init(_ pattern: [Unicode.Scalar], _ options: RegularExpression.Options) {
    self.pattern = pattern
    self.options = options
  }

  static let badQuantifier = RegularExpressionError.invalid("quantifier operand invalid")
  static let unbalanced = RegularExpressionError.invalid("parentheses () not balanced")

  mutating func parse() throws(RegularExpressionError) -> Node {
    if options.flavor == .advanced { try parsePrefix() }
    switch options.flavor {
    case .literal:
      return .sequence(pattern[offset...].map { .set(set(of: $0)) })
    case .basic: throw .unsupported("basic regular expressions are not supported yet")
    case .advanced, .extended:
      let node = try parseChoice()
      if offset < pattern.count { throw Self.unbalanced }
      return node
    }
  }

  var peek: Unicode.Scalar? { offset < pattern.count ? pattern[offset] : nil }

  mutating func skip(_ scalar: Unicode.Scalar) -> Bool {
    guard peek == scalar else { return false }
    offset += 1
    return true
  }

  mutating func skip(until end: Unicode.Scalar) {
    while offset < pattern.count, pattern[offset] != end { offset += 1 }
  }

  private func isNext(_ text: String) -> Bool {
    pattern[offset...].starts(with: text.unicodeScalars)
  }

  /// The set that matches a literal character, in both cases if case is ignored.
  func set(of scalar: Unicode.Scalar) -> ScalarSet {
    let set = ScalarSet(scalar.value)
    return options.ignoresCase ? set.ignoringCase(isUnicode: options.isUnicode) : set
  }

  /// Parses a leading `***=` or `***:` director and `(?xyz)` embedded options.
  private mutating func parsePrefix() throws(RegularExpressionError) {
    if isNext("***") {
      offset += 3
      switch peek {
      case "=":
        offset += 1
        options.flavor = .literal
        return
      case ":": offset += 1
      case "?": throw .invalid("invalid regexp (reg version 0.8)")
      default: throw Self.badQuantifier
      }
    }
    guard isNext("(?"), offset + 2 < pattern.count,
      pattern[offset + 2].properties.isAlphabetic
    else { return }
    offset += 2
    while let letter = peek, letter != ")" {
      offset += 1
      guard letter.isASCII, letter.properties.isAlphabetic, options.apply(letter) else {
        throw .invalid("invalid embedded option")
      }
    }
    guard skip(")") else { throw .invalid("invalid embedded option") }
  }

  /// Skips `(?#…)` comments and, in expanded syntax, white space and `#` comments.
  mutating func skipIgnored() {
    while true {
      if options.isExpanded, let scalar = peek {
        if ScalarSet.classes["space"]?.contains(scalar.value) == true {
          offset += 1
          continue
        }
        if scalar == "#" {
          skip(until: "\n")
          continue
        }
      }
      guard options.flavor == .advanced, isNext("(?#") else { return }
      skip(until: ")")
      if offset < pattern.count { offset += 1 }
    }
  }

  private mutating func parseChoice() throws(RegularExpressionError) -> Node {
    depth += 1
    defer { depth -= 1 }
    if depth > Self.depthMax { throw .invalid("regular expression is too complex") }
    var branches = [try parseBranch()]
    while skip("|") { branches.append(try parseBranch()) }
    return branches.count == 1 ? branches[0] : .choice(branches)
  }

  private mutating func parseBranch() throws(RegularExpressionError) -> Node {
    var nodes: [Node] = []
    skipIgnored()
    while let scalar = peek, scalar != "|", scalar != ")" {
      let atom = try parseAtom()
      skipIgnored()
      nodes.append(try parseQuantifier(atom))
      skipIgnored()
    }
    if nodes.isEmpty { return .empty }
    return nodes.count == 1 ? nodes[0] : .sequence(nodes)
  }

  private mutating func parseQuantifier(_ atom: Node) throws(RegularExpressionError) -> Node {
    guard let scalar = peek else { return atom }
    var (min, max) = (0, Node.unlimited)
    var isExact = false
    switch scalar {
    case "*": offset += 1
    case "+":
      min = 1
      offset += 1
    case "?":
      max = 1
      offset += 1
    case "{":
      guard offset + 1 < pattern.count, Self.isDigit(pattern[offset + 1]) else { return atom }
      offset += 1
      (min, max, isExact) = try parseBounds()
    default: return atom
    }
    // Zero-width assertions cannot be quantified.
    switch atom {
    case .condition, .lookaround: throw Self.badQuantifier
    default: break
    }
    let isLazy = options.flavor == .advanced && skip("?")
    let prefers: Node.Preference? = isExact ? nil : isLazy ? .shortest : .longest
    skipIgnored()
    if let next = peek {
      let isBound =
        next == "{" && offset + 1 < pattern.count && Self.isDigit(pattern[offset + 1])
      if "*+?".unicodeScalars.contains(next) || isBound { throw Self.badQuantifier }
    }
    if max == 0 { return .empty }
    if min == 1, max == 1, prefers == nil || prefers == atom.preference { return atom }
    return .repetition(atom, min: min, max: max, prefers: prefers)
  }

  static func isDigit(_ scalar: Unicode.Scalar) -> Bool { (48...57).contains(scalar.value) }

  private mutating func parseBounds() throws(RegularExpressionError) -> (Int, Int, isExact: Bool) {
    let min = number()
    var max = min
    let isExact = !skip(",")
    if !isExact { max = peek.map(Self.isDigit) == true ? number() : Node.unlimited }
    guard let end = peek else { throw .invalid("braces {} not balanced") }
    let isBounded = max != Node.unlimited
    guard end == "}", min <= Self.repetitionCountMax,
      !isBounded || min <= max && max <= Self.repetitionCountMax
    else { throw .invalid("invalid repetition count(s)") }
    offset += 1
    return (min, max, isExact)
  }

  private mutating func number() -> Int {
    var value = 0
    while let scalar = peek, Self.isDigit(scalar) {
      value = min(value * 10 + Int(scalar.value - 48), 100_000)
      offset += 1
    }
    return value
  }

  private mutating func parseAtom() throws(RegularExpressionError) -> Node {
    guard let scalar = peek else { throw Self.badQuantifier }
    offset += 1
    switch scalar {
    case ".":
      return .set(
        options.dotExcludesNewline ? ScalarSet.all.removing(ScalarSet.newline) : .all)
    case "^": return .condition(options.anchorsAtNewlines ? .lineStart : .textStart)
    case "$": return .condition(options.anchorsAtNewlines ? .lineEnd : .textEnd)
    case "(": return try parseGroup()
    case "[":
      if isNext("[:<:]]") || isNext("[:>:]]") {
        let isStart = isNext("[:<:]]")
        offset += 6
        return .condition(isStart ? .wordStart : .wordEnd)
      }
      return .set(try parseBrackets())
    case "\\": return try parseEscape()
    case "*", "+", "?": throw Self.badQuantifier
    case "{":
      if let next = peek, Self.isDigit(next) { throw Self.badQuantifier }
      return .set(set(of: scalar))
    default: return .set(set(of: scalar))
    }
  }

  private mutating func parseGroup() throws(RegularExpressionError) -> Node {
    guard options.flavor == .advanced, skip("?") else { return try parseCaptureGroup() }
    let isBehind = skip("<")
    switch peek {
    case ":" where !isBehind:
      offset += 1
      return try parseGroupBody()
    case "=", "!":
      let isNegated = peek == "!"
      offset += 1
      lookaroundDepth += 1
      defer { lookaroundDepth -= 1 }
      return .lookaround(try parseGroupBody(), isLookbehind: isBehind, isNegated: isNegated)
    default: throw Self.badQuantifier
    }
  }

  /// Parses a capture group after its opening parenthesis.
  mutating func parseCaptureGroup() throws(RegularExpressionError) -> Node {
    if lookaroundDepth > 0 { return try parseGroupBody() }
    groupCount += 1
    let index = groupCount
    let inner = try parseGroupBody()
    closedGroups.insert(index)
    return .group(inner, index: index)
  }

  mutating func parseGroupBody() throws(RegularExpressionError) -> Node {
    let inner = try parseChoice()
    guard skip(")") else { throw Self.unbalanced }
    return inner
  }

  func reference(_ index: Int) throws(RegularExpressionError) -> Node {
    guard lookaroundDepth == 0, closedGroups.contains(index) else {
      throw .invalid("invalid backreference number")
    }
    return .reference(index)
  }
}

extension RegularExpression.Options {
  /// Applies one of PostgreSQL's option letters. Returns false if the letter is unknown.
  public mutating func apply(_ letter: Unicode.Scalar) -> Bool {
    switch letter {
    case "b": flavor = .basic
    case "c": ignoresCase = false
    case "e": flavor = .extended
    case "i": ignoresCase = true
    case "m", "n": (dotExcludesNewline, anchorsAtNewlines) = (true, true)
    case "p": (dotExcludesNewline, anchorsAtNewlines) = (true, false)
    case "q": flavor = .literal
    case "s": (dotExcludesNewline, anchorsAtNewlines) = (false, false)
    case "t": isExpanded = false
    case "w": (dotExcludesNewline, anchorsAtNewlines) = (false, true)
    case "x": isExpanded = true
    default: return false
    }
    return true
  }
}
