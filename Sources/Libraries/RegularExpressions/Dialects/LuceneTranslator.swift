/// Translates a Lucene regular expression to PCRE2 syntax, for PCRE2's DFA matcher.
///
/// Lucene has no anchors, lazy quantifiers, backreferences or properties. It has optional operators
/// instead: `a&b` (intersection), `~a` (complement), `@` (any string), `#` (no string) and `<1-9>`.
///
/// **Source:** Lucene 10, `org.apache.lucene.util.automaton.RegExp`. **Differs:** `&` and `~`
/// become lookaheads up to the end of the term, so they are refused if anything follows them.
struct LuceneTranslator {
  private var reader: PatternReader
  private let operators: String
  private let ignoresCase: Bool
  private var depth = 0
  /// How many `&` and `~` have been read.
  private var lookaheadCount = 0

  private static let misplacedOperator = RegularExpressionError.unsupported(
    "the operators & and ~ are supported only on parts that extend to the end of the term")

  init(_ source: String, _ operators: String, ignoresCase: Bool) {
    (reader, self.operators, self.ignoresCase) = (PatternReader(source), operators, ignoresCase)
  }

  mutating func translate(matchesWhole: Bool) throws(RegularExpressionError) -> String {
    let text = reader.peek == nil ? "" : try union()
    guard reader.peek == nil else {
      throw .invalid("end-of-string expected at position \(reader.offset)")
    }
    guard matchesWhole || lookaheadCount == 0 else { throw Self.misplacedOperator }
    return text
  }

  private func isAt(operator sign: Character) -> Bool {
    operators.contains(sign) && reader.isAt(String(sign))
  }

  private mutating func union() throws(RegularExpressionError) -> String {
    var branches: [String] = []
    repeat {
      var (conditions, last) = ("", try concatenation())
      while isAt(operator: "&"), reader.skip("&") {
        conditions += #"(?=\#(last)\z)"#
        last = try concatenation()
        lookaheadCount += 1
      }
      branches.append(conditions + last)
    } while reader.skip("|")
    return branches.joined(separator: "|")
  }

  private mutating func concatenation() throws(RegularExpressionError) -> String {
    let before = lookaheadCount
    var text = ""
    repeat {
      guard lookaheadCount == before else { throw Self.misplacedOperator }
      var part = try atom()
      while let (lower, upper) = try quantifier() {
        guard lookaheadCount == before else { throw Self.misplacedOperator }
        // The DFA matcher keeps one state per count of `x{n,}`, but only one for `x*`.
        part =
          upper == nil && !part.hasPrefix("(")
          ? "(?:\(part){\(lower)}\(part)*)"
          : "(?:\(part){\(lower),\(upper.map(String.init) ?? "")})"
      }
      text += part
    } while reader.peek != nil && !reader.isAt(")") && !reader.isAt("|") && !isAt(operator: "&")
    return text
  }

  private mutating func quantifier() throws(RegularExpressionError) -> (UInt32, UInt32?)? {
    if reader.skip("?") { return (0, 1) }
    if reader.skip("*") { return (0, nil) }
    if reader.skip("+") { return (1, nil) }
    guard reader.skip("{") else { return nil }
    guard let lower = reader.number() else {
      throw .invalid("integer expected at position \(reader.offset)")
    }
    let upper = reader.skip(",") ? reader.number() : lower
    guard reader.skip("}") else { throw .invalid("expected '}' at position \(reader.offset)") }
    return (lower, upper)
  }

  private mutating func atom() throws(RegularExpressionError) -> String {
    depth += 1
    defer { depth -= 1 }
    guard depth <= 100 else { throw .invalid("the pattern is nested too deeply") }
    if let shorthand = try shorthand() { return shorthand }
    let scalar = try reader.next(or: "unexpected end-of-string")
    let isEnabled = operators.unicodeScalars.contains(scalar)
    switch scalar {
    case ".": return "."
    case "[": return try characterClass()
    case "@" where isEnabled: return "(?:.*)"
    case "#" where isEnabled: return #"\P{Any}"#
    case "<" where isEnabled: return try interval(try reader.text(until: ">"))
    case "~" where isEnabled:
      lookaheadCount += 1
      return #"(?:(?!\#(try atom())\z).*)"#
    case "\"": return "(?:\(try reader.text(until: "\"").unicodeScalars.map(literal).joined()))"
    case "(":
      let text = reader.isAt(")") ? "" : try union()
      guard reader.skip(")") else { throw .invalid("expected ')' at position \(reader.offset)") }
      return "(?:\(text))"
    default:
      reader.offset -= 1
      return literal(try character())
    }
  }

  /// Reads `\d` and similar. No other letter may be escaped, so `\p{L}` is an error.
  private mutating func shorthand() throws(RegularExpressionError) -> String? {
    for letter in "dDsSwW" where reader.skip("\\\(letter)") { return "\\\(letter)" }
    let next = reader.scalars[reader.offset...].dropFirst().first
    guard reader.isAt("\\"), let next, next.isASCII, Character(next).isLetter else { return nil }
    throw .invalid("invalid character class \\\(next)")
  }

  private mutating func character() throws(RegularExpressionError) -> Unicode.Scalar {
    _ = reader.skip("\\")
    return try reader.next(or: "unexpected end-of-string")
  }

  private func literal(_ scalar: Unicode.Scalar) -> String {
    ignoresCase ? "[\(cases(of: scalar))]" : PatternReader.escaped(scalar.value)
  }

  private func cases(of scalar: Unicode.Scalar) -> String {
    let others = [scalar.properties.lowercaseMapping, scalar.properties.uppercaseMapping]
      .map(\.unicodeScalars).filter { ignoresCase && $0.count == 1 }.flatMap(\.self)
    return ([scalar] + others).map { PatternReader.escaped($0.value) }.joined()
  }

  /// As in Lucene, ignoring case does not extend a range.
  private mutating func characterClass() throws(RegularExpressionError) -> String {
    var text = reader.skip("^") ? "[^" : "["
    repeat {
      if let shorthand = try shorthand() {
        text += shorthand
        continue
      }
      let low = try character()
      text +=
        reader.skip("-")
        ? PatternReader.escaped(low.value) + "-" + PatternReader.escaped(try character().value)
        : cases(of: low)
    } while !reader.skip("]")
    return text + "]"
  }

  /// If both bounds have the same length, so must the number. Otherwise it may have leading zeros.
  private func interval(_ text: String) throws(RegularExpressionError) -> String {
    let sides = text.split(separator: "-", omittingEmptySubsequences: false)
    let bounds = sides.compactMap { Int32($0).map(Int.init) }.sorted()
    guard sides.count == 2, bounds.count == 2 else { throw .invalid("invalid interval <\(text)>") }
    let width = sides[0].count == sides[1].count ? sides[0].count : 0
    var branches: [String] = []
    var low = bounds[0]
    while low <= bounds[1] {
      // The largest aligned block of 10^n numbers that begins at `low` and fits.
      var (size, freeDigits) = (1, 0)
      while low > 0, low % (size * 10) == 0, low + size * 10 - 1 <= bounds[1] {
        (size, freeDigits) = (size * 10, freeDigits + 1)
      }
      let zeros = String(repeating: "0", count: max(0, width - String(low).count))
      branches.append(zeros + String(low / size) + #"\d{\#(freeDigits)}"#)
      low += size
    }
    return "(?:\(width == 0 ? "0*" : "")(?:\(branches.joined(separator: "|"))))"
  }
}
