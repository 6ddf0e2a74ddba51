/// Character classes. PCRE2 has no nesting or intersection, so these become lookaheads.
extension PatternTranslator {
  /// A union of code points.
  struct CharacterSet {
    /// The contents of a PCRE2 class.
    var members = ""
    /// Patterns that each match one character.
    var nested: [String] = []

    var pattern: String {
      let parts = (members.isEmpty ? [] : ["[\(members)]"]) + nested
      // As in `[\s\S]`, which must not need a backtracking frame per character.
      if nested.contains("[^\(members)]") { return PatternTranslator.anyCharacter }
      return parts.count > 1 ? "(?>\(parts.joined(separator: "|")))" : parts.first ?? #"\P{Any}"#
    }

    var inverted: CharacterSet {
      let isPlain = nested.isEmpty && !members.isEmpty
      let any = PatternTranslator.anyCharacter
      if members.isEmpty, nested.isEmpty { return CharacterSet(nested: [any]) }
      return CharacterSet(nested: [isPlain ? "[^\(members)]" : "(?:(?!\(pattern))\(any))"])
    }
  }

  /// Reads a class after its opening bracket.
  mutating func characterClass() throws(RegularExpressionError) -> String {
    try descend()
    defer { ascend() }
    let isNegated = reader.skip("^")
    let hasOperators = !isScript || flags.contains("v")
    var set = CharacterSet()
    // The lookaheads for `&&` and `--`.
    var (conditions, isSubtracting) = ("", false)
    var first: CharacterSet?
    var isAtStart = !isScript
    while true {
      // ECMAScript has no `x` flag. The shell passes it on to PCRE2, where classes keep spaces.
      if dialect == .java { skipIgnored() }
      let isEnd = !isQuoting && !isAtStart && reader.skip("]")
      let isMinus = !isEnd && isScript && hasOperators && reader.skip("--")
      isAtStart = false
      guard isEnd || isMinus || !isQuoting && hasOperators && reader.skip("&&") else {
        try addItem(to: &set, allowsNesting: hasOperators)
        continue
      }
      if !isScript, set.members.isEmpty, set.nested.isEmpty {
        // Java ignores a missing operand.
      } else if first == nil {
        first = set
      } else {
        conditions += "(?\(isSubtracting ? "!" : "=")\(set.pattern))"
      }
      if isEnd { break }
      (set, isSubtracting) = (CharacterSet(), isMinus)
    }
    if let first {
      set = conditions.isEmpty ? first : CharacterSet(nested: ["(?:\(conditions)\(first.pattern))"])
    }
    return (isNegated ? set.inverted : set).pattern
  }

  private mutating func addItem(to set: inout CharacterSet, allowsNesting: Bool)
    throws(RegularExpressionError)
  {
    if dialect == .oniguruma, reader.skip("[:") {
      let isNegated = reader.skip("^")
      let named = CharacterSet(members: try property(try reader.text(until: ":")))
      guard reader.skip("]") else { throw .invalid("Unterminated character class") }
      return set.nested.append((isNegated ? named.inverted : named).pattern)
    }
    if allowsNesting, !isQuoting, reader.skip("[") {
      return set.nested.append(try characterClass())
    }
    let low = try classCharacter(orAddTo: &set)
    let isRange =
      !isQuoting && !reader.isAt("-]") && !(allowsNesting && reader.isAt(isScript ? "--" : "-["))
    guard let low else {
      if isStrict, isRange, reader.isAt("-") { throw .invalid("Invalid character class") }
      return
    }
    guard isRange, reader.skip("-") else { return set.members += try members(checking: low...low) }
    if let high = try classCharacter(orAddTo: &set) {
      guard low <= high else { throw .invalid("Range out of order in character class") }
      return set.members += try members(checking: low...high)
    }
    guard isScript, !isStrict else { throw .invalid("Invalid character class") }
    set.members += try members(checking: low...low) + #"\-"#
  }

  /// Reads one character, or adds an escape such as `\d` to the set and returns nil.
  private mutating func classCharacter(orAddTo set: inout CharacterSet)
    throws(RegularExpressionError) -> UInt32?
  {
    let scalar = try reader.next(or: "Unterminated character class")
    guard scalar == "\\", !isQuoting else { return scalar.value }
    guard let escape = try classEscape() else {
      return try escapedCharacter(try reader.next(or: #"\ at end of pattern"#), isInClass: true)
    }
    set.members += escape.members
    set.nested += escape.nested
    return nil
  }

  /// Reads a class escape such as `\d`, after its backslash; nil for any other escape.
  mutating func classEscape() throws(RegularExpressionError) -> CharacterSet? {
    guard let letter = reader.peek, letter.isASCII, Character(letter).isLetter else { return nil }
    let isUnicode = flags.contains("U")
    var set = CharacterSet()
    reader.offset += 1
    switch Character(letter).lowercased() {
    case "d": set.members = isUnicode ? #"\p{Nd}"# : #"\d"#
    case "w": set.members = isUnicode ? UnicodeProperties.word : #"\w"#
    case "s" where isScript: set.members = #"\s\p{Z}\x{feff}"#
    case "s": set.members = isUnicode ? #"\p{White_Space}"# : #"\s"#
    case "h" where !isScript: set.members = dialect == .java ? #"\h"# : "0-9a-fA-F"
    case "v" where dialect == .java: set.members = #"\v"#
    case "p" where !isScript || isStrict:
      guard reader.isAt("{") || dialect == .java else { throw .invalid("Invalid property name") }
      let name = reader.skip("{") ? try reader.text(until: "}") : String(try reader.next())
      set.members = try property(name)
    default:
      reader.offset -= 1
      return nil
    }
    return letter.properties.isUppercase ? set.inverted : set
  }

  /// A range as members of a class. Java's `i` flag without `u` folds only ASCII letters.
  func members(_ range: ClosedRange<UInt32>) -> String {
    var ranges = [range]
    if flags.contains("i"), !flags.contains("u") {
      for letters: ClosedRange<UInt32> in [0x41...0x5A, 0x61...0x7A] where range.overlaps(letters) {
        let part = range.clamped(to: letters)
        ranges.append(part.lowerBound ^ 0x20...part.upperBound ^ 0x20)
      }
    }
    return ranges.map {
      PatternReader.escaped($0.lowerBound) + "-" + PatternReader.escaped($0.upperBound)
    }.joined()
  }

  /// Like `members(_:)`, for a range that may include surrogates, which UTF-8 never contains.
  func members(checking range: ClosedRange<UInt32>) throws(RegularExpressionError) -> String {
    guard range.overlaps(0xD800...0xDFFF) else { return members(range) }
    var text = range.lowerBound < 0xD800 ? members(range.lowerBound...0xD7FF) : ""
    if range.upperBound > 0xDFFF { text += members(0xE000...range.upperBound) }
    guard isScript, !isStrict else { return text }
    // In UTF-16, a range with all surrogates matches both halves of every pair.
    guard range.lowerBound <= 0xD800, range.upperBound >= 0xDFFF else {
      throw .unsupported(#"half of a surrogate pair is not supported; use \u{…} and the u flag"#)
    }
    return text + members(0x10000...0x10FFFF)
  }

  private func property(_ name: String) throws(RegularExpressionError) -> String {
    var members =
      dialect == .java
      ? try UnicodeProperties.java(name, isUnicode: flags.contains("U"))
      : (isScript ? nil : UnicodeProperties.posix(name, isUnicode: true))
        ?? UnicodeProperties.standard(name, allowsBareScript: !isScript)
    if flags.contains("i") { members = members.map(UnicodeProperties.ignoringCase) }
    guard let members else { throw .invalid("Invalid property name {\(name)}") }
    return members
  }
}
