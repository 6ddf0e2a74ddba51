import CPCRE2

/// Translates a Java, Oniguruma or ECMAScript pattern to PCRE2 syntax.
///
/// The translator parses the whole pattern and applies its flags itself, so no construct reaches
/// PCRE2 with another meaning. Group `N` is emitted with the name `gN`.
///
/// **Source:** `java.util.regex.Pattern` of Java 21; ECMAScript 2024, 22.2 and annex B.1.2.
/// **Differs:** ECMAScript patterns match code points even without the `u` flag, and a `+` loop may
/// end with an empty iteration.
struct PatternTranslator {
  /// A translated part of a pattern.
  struct Fragment {
    var forward: String
    /// Matches the same text when the subject is reversed; nil if there is no such pattern.
    var backward: String?

    static func symmetric(_ text: String) -> Fragment { Fragment(forward: text, backward: text) }

    func wrapped(_ prefix: String, _ suffix: String) -> Fragment {
      Fragment(forward: prefix + forward + suffix, backward: backward.map { prefix + $0 + suffix })
    }
  }

  var reader: PatternReader
  let dialect: PCREPattern.Dialect
  /// The active flags, as Java's flag letters. `u` selects Unicode case folding.
  var flags: Set<Unicode.Scalar>
  /// ECMAScript's `u` or `v` flag, which selects the strict syntax.
  let isStrict: Bool
  var result = Translation()
  var groupCount = 0
  /// The groups of the whole pattern, from the first pass. A reference may precede its group.
  var allGroups: (count: Int, names: [(name: String, index: Int)])?
  var hasReferences = false
  /// Between `\Q` and `\E`.
  var isQuoting = false
  private var depth = 0

  var isScript: Bool { dialect == .ecmaScript }
  var foldsUnicodeCase: Bool { flags.contains("i") && flags.contains("u") }

  private init(_ source: String, _ dialect: PCREPattern.Dialect, _ letters: String) {
    reader = PatternReader(source)
    self.dialect = dialect
    flags = Set(letters.unicodeScalars)
    isStrict = dialect == .ecmaScript && !flags.isDisjoint(with: ["u", "v"])
    if dialect != .java || flags.contains("U") { flags.insert("u") }
    if dialect == .oniguruma { flags.formUnion(["d", "m"]) }
    if foldsUnicodeCase { result.options = PCRE2_CASELESS }
    isQuoting = flags.contains("l")
  }

  static func translate(_ source: String, _ dialect: PCREPattern.Dialect, flags: String)
    throws(RegularExpressionError) -> Translation
  {
    var first = PatternTranslator(source, dialect, flags)
    try first.parse()
    guard first.hasReferences else { return first.result }
    var second = PatternTranslator(source, dialect, flags)
    second.allGroups = (first.groupCount, first.result.groupNames)
    try second.parse()
    return second.result
  }

  private mutating func parse() throws(RegularExpressionError) {
    result.text = try alternatives().forward
    result.groupCount = groupCount
    guard reader.peek == nil else { throw .invalid("Unmatched ')'") }
  }

  mutating func descend() throws(RegularExpressionError) {
    depth += 1
    guard depth <= 100 else { throw .invalid("Regular expression too large") }
  }

  mutating func ascend() { depth -= 1 }

  /// Skips `\Q` and `\E` and, with the `x` flag, white space and comments.
  mutating func skipIgnored() {
    while let scalar = reader.peek, !flags.contains("l") {
      if dialect == .java, reader.skip(isQuoting ? #"\E"# : #"\Q"#) {
        isQuoting.toggle()
      } else if isQuoting || !flags.contains("x") {
        return
      } else if scalar == "#" {
        while let next = reader.peek, next != "\n" { reader.offset += 1 }
      } else if scalar == " " || 9...13 ~= scalar.value {
        reader.offset += 1
      } else {
        return
      }
    }
  }

  private mutating func alternatives() throws(RegularExpressionError) -> Fragment {
    try descend()
    defer { ascend() }
    var branches: [Fragment] = []
    repeat {
      var terms: [Fragment] = []
      skipIgnored()
      while let scalar = reader.peek, isQuoting || scalar != "|" && scalar != ")" {
        terms.append(try term())
        skipIgnored()
      }
      branches.append(Self.joined(terms, by: ""))
    } while reader.skip("|")
    return Self.joined(branches, by: "|")
  }

  private static func joined(_ parts: [Fragment], by separator: String) -> Fragment {
    let backward = parts.reversed().compactMap(\.backward)
    return Fragment(
      forward: parts.map(\.forward).joined(separator: separator),
      backward: backward.count == parts.count ? backward.joined(separator: separator) : nil)
  }

  private mutating func term() throws(RegularExpressionError) -> Fragment {
    let firstGroup = groupCount + 1
    let isGroup = !isQuoting && reader.isAt("(")
    let isAssertion =
      ["^", "$", #"\b"#, #"\B"#, "(?<=", "(?<!"].contains(where: reader.isAt)
      || isStrict && (reader.isAt("(?=") || reader.isAt("(?!"))
      || !isScript && [#"\A"#, #"\z"#, #"\Z"#, #"\G"#].contains(where: reader.isAt)
    var fragment = try atom()
    // Inline flags cannot be repeated.
    if fragment.forward.isEmpty { return fragment }
    skipIgnored()
    var isRepeated = false
    while !isQuoting, let quantifier = try quantifier() {
      if isScript, isAssertion || isRepeated { throw .invalid("Nothing to repeat") }
      if isScript, groupCount >= firstGroup {
        fragment = fragment.wrapped("(?<loop\(result.loops.count)>", ")")
        result.loops.append(firstGroup..<groupCount + 1)
        if ["*", "?", "{0,"].contains(where: quantifier.hasPrefix) {
          fragment = fragment.wrapped("(?:", "(?=(?C\(Translation.emptyIterationCallout))))")
        }
      }
      if isRepeated || isAssertion { fragment = fragment.wrapped("(?:", ")") }
      if isRepeated, dialect == .java, !quantifier.hasPrefix("{") {
        throw .invalid("Nothing to repeat")
      }
      // Java parses a count after a quantifier, but applies it to nothing.
      if !isRepeated || dialect != .java { fragment = fragment.wrapped("", quantifier) }
      // A possessive quantifier would keep other characters when matched backward.
      if quantifier.count > 1, quantifier.hasSuffix("+") { fragment.backward = nil }
      isRepeated = true
      skipIgnored()
    }
    if isGroup || foldsUnicodeCase == (result.options == PCRE2_CASELESS) { return fragment }
    return fragment.wrapped(foldsUnicodeCase ? "(?i:" : "(?-i:", ")")
  }

  private mutating func quantifier() throws(RegularExpressionError) -> String? {
    var text = ["*", "+", "?"].first { reader.skip($0) }
    if text == nil { text = try bounds() }
    guard let text else { return nil }
    if reader.skip("?") { return text + "?" }
    return !isScript && reader.skip("+") ? text + "+" : text
  }

  private mutating func bounds() throws(RegularExpressionError) -> String? {
    let start = reader.offset
    guard reader.skip("{") else { return nil }
    let lower = reader.number() ?? (dialect == .oniguruma && reader.isAt(",") ? 0 : nil)
    let upper = reader.skip(",") ? reader.number() : lower
    if let lower, reader.skip("}") { return "{\(lower),\(upper.map(String.init) ?? "")}" }
    guard dialect != .java, !isStrict else { throw .invalid("Incomplete quantifier") }
    reader.offset = start
    return nil
  }

  private mutating func atom() throws(RegularExpressionError) -> Fragment {
    if isQuoting { return literal(try reader.next().value) }
    guard try quantifier() == nil else { throw .invalid("Nothing to repeat") }
    let scalar = try reader.next()
    switch scalar {
    case "(": return try group()
    case "[": return .symmetric(try characterClass())
    case "\\": return try escape()
    case ".": return .symmetric(flags.contains("s") ? Self.anyCharacter : "[^\(newlines)]")
    case "^": return flags.contains("m") ? lineStart : Self.textStart
    case "$": return flags.contains("m") ? lineEnd : isScript ? Self.textEnd : lastLineEnd
    case "]" where isStrict, "}" where isStrict: throw .invalid("Lone quantifier brackets")
    default: return literal(scalar.value)
    }
  }

  private mutating func group() throws(RegularExpressionError) -> Fragment {
    guard reader.skip("?") else { return try capture(name: nil) }
    if reader.skip(":") { return try groupBody().wrapped("(?:", ")") }
    for sign in ["=", "!"] {
      if reader.skip("<" + sign) { return try lookbehind(sign) }
      guard reader.skip(sign) else { continue }
      let body = try groupBody()
      return Fragment(
        forward: "(?\(sign)\(body.forward))", backward: body.backward.map { "(?<\(sign)\($0))" })
    }
    if reader.skip("<") { return try capture(name: try reader.text(until: ">")) }
    guard !isScript else { throw .invalid("Invalid group") }
    if reader.skip(">") { return Fragment(forward: "(?>\(try groupBody().forward))") }
    let outer = flags
    readFlags()
    if reader.skip(")") { return .symmetric("") }
    guard reader.skip(":") else { throw .invalid("Unknown inline modifier") }
    defer { flags = outer }
    return try groupBody().wrapped("(?:", ")")
  }

  private mutating func readFlags() {
    let letters = dialect == .java ? "-idmsuxU" : "-imx"
    var isSetting = true
    while let letter = reader.peek, letters.unicodeScalars.contains(letter) {
      reader.offset += 1
      if letter == "-" { isSetting = false }
      // Ruby's `m` is Java's `s`.
      let changed = letter == "U" ? ["U", "u"] : [letter == "m" && dialect != .java ? "s" : letter]
      if isSetting { flags.formUnion(changed) } else { flags.subtract(changed) }
    }
  }

  private mutating func groupBody() throws(RegularExpressionError) -> Fragment {
    let outer = flags
    defer { flags = outer }
    let body = try alternatives()
    guard reader.skip(")") else { throw .invalid("Unterminated group") }
    return body
  }

  private mutating func capture(name: String?) throws(RegularExpressionError) -> Fragment {
    groupCount += 1
    guard groupCount < 5000 else { throw .invalid("Too many captures") }
    let index = groupCount
    if let name {
      // Grok's names are field paths, and may repeat.
      let isValid = name.first?.isNumber == false && name.allSatisfy(Self.isNameCharacter)
      guard isValid || dialect == .oniguruma else { throw .invalid("Invalid capture group name") }
      guard dialect == .oniguruma || !result.groupNames.contains(where: { $0.name == name }) else {
        throw .invalid("Duplicate capture group name")
      }
      result.groupNames.append((name, index))
    }
    return try groupBody().wrapped("(?<g\(index)>", ")")
  }

  private static func isNameCharacter(_ character: Character) -> Bool {
    character.isLetter || character.isNumber || character == "_" || character == "$"
  }

  /// A lookbehind of variable length runs in a callout, on the reversed subject. PCRE2 would refuse
  /// it, or match it forward and so capture other groups.
  private mutating func lookbehind(_ sign: String) throws(RegularExpressionError) -> Fragment {
    let body = try groupBody()
    let native = "(?<\(sign)\(body.forward))"
    let mirrored = body.backward.map { "(?\(sign)\($0))" }
    guard loupe_has_variable_lookbehind(native, native.utf8.count) else {
      return Fragment(forward: native, backward: mirrored)
    }
    guard let backward = body.backward, result.lookbehinds.count < 250 else {
      throw .unsupported("a lookbehind of variable length is not supported with this content")
    }
    result.lookbehinds.append(try PCRECode(backward, result.options))
    let number = result.lookbehinds.count
    return Fragment(forward: "(?\(sign)(?C\(number))(?<behind\(number)>))", backward: mirrored)
  }
}
