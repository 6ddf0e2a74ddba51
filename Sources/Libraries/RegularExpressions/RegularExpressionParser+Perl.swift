/// What Perl, Java and PCRE write otherwise than PostgreSQL.
///
/// **Source:** the manual page pcre2pattern; java.util.regex.Pattern.
extension RegularExpressionParser {
  /// What follows `(?`, if the dialects differ there.
  mutating func parsePerlGroup() throws(RegularExpressionFault) -> Node? {
    guard let scalar = peek else { return nil }
    let next = offset + 1 < pattern.count ? pattern[offset + 1] : nil
    switch scalar {
    case "<" where next != "=" && next != "!", "'":
      offset += 1
      return try parseCounted(name: try name(until: scalar == "'" ? "'" : ">"))
    case "P" where next == "<":
      offset += 2
      return try parseCounted(name: try name(until: ">"))
    case ">": throw .unsupported("atomic groups are not supported")
    case "a"..."z", "-": return try parseOptions()
    default: return nil
    }
  }

  private mutating func name(until end: Unicode.Scalar) throws(RegularExpressionFault) -> String {
    let start = offset
    skip(until: end)
    guard offset < pattern.count, offset > start else { throw .invalid("invalid group name") }
    offset += 1
    return pattern[start..<offset - 1].reduce(into: "") { $0.unicodeScalars.append($1) }
  }

  /// `(?i)` for the rest of the group, `(?i-s:…)` for what is inside.
  private mutating func parseOptions() throws(RegularExpressionFault) -> Node {
    let outer = options
    var isSetting = true
    while let letter = peek, letter != ")", letter != ":" {
      offset += 1
      if letter == "-" {
        isSetting = false
      } else if !options.apply(perl: letter, isSetting) {
        throw .invalid("invalid embedded option")
      }
    }
    if skip(")") { return .empty }
    guard skip(":") else { throw Self.unbalanced }
    let inner = try parseInside()
    options = outer
    return inner
  }

  /// What follows a backslash.
  mutating func parsePerlEscape() throws(RegularExpressionFault) -> Node {
    guard let scalar = peek else { throw .invalid("invalid escape \\ sequence") }
    offset += 1
    if let condition = Self.perlConditions[scalar] { return .condition(condition) }
    let lower = Unicode.Scalar(UInt8(truncatingIfNeeded: scalar.value | 32))
    if scalar.isASCII, let name = Self.shorthands[lower] ?? (lower == "h" ? "blank" : nil),
      let members = ScalarSet.classes[name]
    {
      return .set(scalar == lower ? members : members.inverted)
    }
    switch scalar {
    case "N": return .set(ScalarSet.all.removing(ScalarSet.newline))
    case "R", "v": return .set(ScalarSet([10...13, 0x85...0x85, 0x2028...0x2029]))
    case "k":
      let close: Unicode.Scalar = skip("{") ? "}" : skip("'") ? "'" : ">"
      if close == ">", !skip("<") { throw .invalid("invalid backreference number") }
      return try reference(groupNames[try name(until: close)] ?? 0)
    case "x" where skip("{"):
      let code = try code(radix: 16, 1...6)
      guard skip("}") else { throw .invalid("invalid escape \\ sequence") }
      return .set(set(of: code))
    case "x": return .set(set(of: try code(radix: 16, 1...2)))
    case "u": return .set(set(of: try code(radix: 16, 4...4)))
    case "c":
      guard let letter = peek else { throw .invalid("invalid escape \\ sequence") }
      offset += 1
      return .set(ScalarSet(letter.value & 0x1F))
    case "0"..."9":
      offset -= 1
      return try parseNumberEscape()
    case "p", "P": throw .unsupported("Unicode properties are not supported")
    default:
      if let value = Self.controls[scalar] { return .set(ScalarSet(value)) }
      guard ScalarSet.classes["alnum"]?.contains(scalar.value) != true else {
        throw .invalid("invalid escape \\ sequence")
      }
      return .set(set(of: scalar))
    }
  }

  private static let perlConditions: [Unicode.Scalar: RegularExpressionNode.Condition] = [
    "A": .textStart, "z": .textEnd, "Z": .lastLineEnd, "b": .wordBoundary, "B": .notWordBoundary,
  ]

  /// A pattern whose characters between `\Q` and `\E` are escaped one by one.
  static func unquoted(_ pattern: [Unicode.Scalar]) -> [Unicode.Scalar] {
    var result: [Unicode.Scalar] = []
    var isQuoted = false
    var index = 0
    while index < pattern.count {
      let next = index + 1 < pattern.count ? pattern[index + 1] : nil
      if pattern[index] == "\\", next == "Q" && !isQuoted || next == "E" {
        isQuoted = next == "Q"
        index += 2
        continue
      }
      let isSign = ScalarSet.classes["alnum"]?.contains(pattern[index].value) == false
      if isQuoted, pattern[index].isASCII, isSign {
        result.append("\\")
      } else if !isQuoted, pattern[index] == "\\", let next {
        result += ["\\", next]
        index += 2
        continue
      }
      result.append(pattern[index])
      index += 1
    }
    return result
  }
}

extension RegularExpression.Options {
  /// The options of a pattern of Perl, Java or PCRE; nil if a letter means nothing.
  /// - Parameter letters: `i`, `m`, `s`, `x`, `u`.
  public init?(perl letters: String) {
    self.init()
    flavor = .perl
    dotExcludesNewline = true
    for letter in letters.unicodeScalars where !apply(perl: letter, true) { return nil }
  }

  mutating func apply(perl letter: Unicode.Scalar, _ isSetting: Bool) -> Bool {
    switch letter {
    case "i": ignoresCase = isSetting
    case "m": anchorsAtNewlines = isSetting
    case "s": dotExcludesNewline = !isSetting
    case "x": isExpanded = isSetting
    // Texts are Unicode anyway.
    case "u": break
    default: return false
    }
    return true
  }
}
