import Core

/// Reads patterns as JavaScript writes them.
struct OrderedParser {
  private static let depthMax = 250
  private static let repetitionCountMax = 1000

  let pattern: [Unicode.Scalar]
  let options: OrderedExpression.Options
  var offset = 0
  private(set) var groupCount = 0
  private(set) var groupNames: [(name: String, index: Int)] = []
  private var depth = 0

  init(_ pattern: [Unicode.Scalar], _ options: OrderedExpression.Options) {
    self.pattern = pattern
    self.options = options
  }

  var peek: Unicode.Scalar? { offset < pattern.count ? pattern[offset] : nil }

  mutating func skip(_ scalar: Unicode.Scalar) -> Bool {
    guard peek == scalar else { return false }
    offset += 1
    return true
  }

  private mutating func skip(text: String) -> Bool {
    guard pattern[offset...].starts(with: text.unicodeScalars) else { return false }
    offset += text.unicodeScalars.count
    return true
  }

  mutating func parse() throws(RegularExpressionFault) -> OrderedNode {
    let node = try parseChoice()
    if offset < pattern.count { throw .invalid("Unmatched ')'") }
    return node
  }

  private mutating func parseChoice() throws(RegularExpressionFault) -> OrderedNode {
    depth += 1
    defer { depth -= 1 }
    if depth > Self.depthMax { throw .invalid("Regular expression too large") }
    var branches = [try parseSequence()]
    while skip("|") { branches.append(try parseSequence()) }
    return branches.count == 1 ? branches[0] : .choice(branches)
  }

  private mutating func parseSequence() throws(RegularExpressionFault) -> OrderedNode {
    var nodes: [OrderedNode] = []
    while let scalar = peek, scalar != "|", scalar != ")" {
      if options.ignoresBlanks, skipIgnored(scalar) { continue }
      let groupsBefore = groupCount
      let atom = try parseAtom()
      nodes.append(try parseQuantifier(atom, groupsBefore + 1..<groupCount + 1))
    }
    return nodes.count == 1 ? nodes[0] : nodes.isEmpty ? .empty : .sequence(nodes)
  }

  private mutating func skipIgnored(_ scalar: Unicode.Scalar) -> Bool {
    guard scalar == "#" || scalar.properties.isWhitespace else { return false }
    offset += 1
    while scalar == "#", let next = peek, next != "\n" { offset += 1 }
    return true
  }

  private mutating func parseQuantifier(_ atom: OrderedNode, _ groups: Range<Int>)
    throws(RegularExpressionFault) -> OrderedNode
  {
    var (min, max) = (0, Int.max)
    if skip("*") {
    } else if skip("+") {
      min = 1
    } else if skip("?") {
      max = 1
    } else if peek == "{", let bounds = parseBounds() {
      (min, max) = bounds
      guard min <= max else { throw .invalid("numbers out of order in {} quantifier") }
      guard min <= Self.repetitionCountMax, max == .max || max <= Self.repetitionCountMax else {
        throw .invalid("Regular expression too large")
      }
    } else {
      return atom
    }
    if case .condition = atom { throw .invalid("Nothing to repeat") }
    return .repetition(atom, min: min, max: max, isLazy: skip("?"), groups: groups)
  }

  /// `{2}`, `{2,}`, `{2,5}`; nil where the brace stands for itself.
  private mutating func parseBounds() -> (Int, Int)? {
    let start = offset
    offset += 1
    if let min = number() {
      if skip("}") { return (min, min) }
      if skip(",") {
        let max = number()
        if skip("}") { return (min, max ?? .max) }
      }
    }
    offset = start
    return nil
  }

  private mutating func number() -> Int? {
    var value: Int?
    while let digit = peek, ("0"..."9").contains(digit) {
      value = Swift.min((value ?? 0) * 10 + Int(digit.value - 48), 1_000_000)
      offset += 1
    }
    return value
  }

  private mutating func parseAtom() throws(RegularExpressionFault) -> OrderedNode {
    guard let scalar = peek else { return .empty }
    offset += 1
    switch scalar {
    case ".":
      return .set(options.dotMatchesNewline ? .all : Self.lineEnds.inverted)
    case "^": return .condition(options.anchorsAtNewlines ? .lineStart : .textStart)
    case "$": return .condition(options.anchorsAtNewlines ? .lineEnd : .textEnd)
    case "(": return try parseGroup()
    case "[": return .set(try parseClass())
    case "\\": return try parseEscape()
    case "*", "+", "?": throw .invalid("Nothing to repeat")
    case "{":
      offset -= 1
      if parseBounds() != nil { throw .invalid("Nothing to repeat") }
      offset += 1
      return .set(set(of: scalar.value))
    default: return .set(set(of: scalar.value))
    }
  }

  static let lineEnds = ScalarSet([10...10, 13...13, 0x2028...0x2029])

  private mutating func parseGroup() throws(RegularExpressionFault) -> OrderedNode {
    if skip(text: "?:") { return try parseInside() }
    for (mark, isBehind, isNegated) in [
      ("?=", false, false), ("?!", false, true), ("?<=", true, false), ("?<!", true, true),
    ] where skip(text: mark) {
      return .look(try parseInside(), isBehind: isBehind, isNegated: isNegated)
    }
    groupCount += 1
    let index = groupCount
    if skip(text: "?<") {
      let name = try parseName()
      if groupNames.contains(where: { $0.name == name }) {
        throw .invalid("Duplicate capture group name")
      }
      groupNames.append((name, index))
    } else if peek == "?" {
      throw .invalid("Invalid group")
    }
    return .group(try parseInside(), index: index)
  }

  mutating func parseName() throws(RegularExpressionFault) -> String {
    var name = ""
    while let scalar = peek, scalar != ">" {
      name.unicodeScalars.append(scalar)
      offset += 1
    }
    guard skip(">"), !name.isEmpty else { throw .invalid("Invalid capture group name") }
    return name
  }

  private mutating func parseInside() throws(RegularExpressionFault) -> OrderedNode {
    let node = try parseChoice()
    guard skip(")") else { throw .invalid("Unterminated group") }
    return node
  }

  /// A character as it stands for itself.
  func set(of value: UInt32) -> ScalarSet {
    guard options.ignoresCase, let scalar = Unicode.Scalar(value) else { return ScalarSet(value) }
    var ranges = [value...value]
    for text in [scalar.properties.lowercaseMapping, scalar.properties.uppercaseMapping] {
      if let other = text.unicodeScalars.first, text.unicodeScalars.count == 1 {
        ranges.append(other.value...other.value)
      }
    }
    return ScalarSet(ranges)
  }
}
