import CPCRE2
import EngineAPI

/// A regular expression matched by the PCRE2 library, in any dialect except PostgreSQL's.
///
///     PCRE ─────────────────────────────────────────────┐
///     Java, Oniguruma, ECMAScript ─► PatternTranslator ─┼─► PCRECode ─► PCRESearch
///     Lucene ──────────────────────► LuceneTranslator ──┘
///
/// Invariants:
/// 1. A search that reaches a limit throws. It never reports "no match".
/// 2. Offsets count the bytes of the subject, even if the subject is not valid UTF-8.
/// 3. A construct that PCRE2 would read differently is translated or refused.
///
/// **Source:** the manual pages pcre2api, pcre2pattern and pcre2callout of PCRE2 10.42.
public struct PCREPattern: Sendable {
  /// The syntax of a pattern, which also defines its flag letters.
  public enum Dialect: Sendable, Equatable {
    /// Flags: `imsxu`.
    case pcre
    /// `java.util.regex`. Flags: `idmsuxU`, and `l` for a literal pattern.
    case java
    /// Ruby's syntax, which grok uses.
    case oniguruma
    /// Flags: `imsuvx`.
    case ecmaScript
    /// With the optional operators (`&~#@<`) that are enabled. The longest match wins. Flag: `i`.
    case lucene(operators: String)
  }

  /// The byte ranges of the whole match and of each group.
  public typealias Match = [Range<Int>?]

  let code: PCRECode
  /// Lookbehinds of variable length, compiled to match the reversed subject.
  let lookbehinds: [PCRECode]
  let findsLongest: Bool
  /// PCRE2's number for each group, starting with the whole match; 0 inside ``lookbehinds``.
  private let groupNumbers: [Int]
  private let loops: [(number: Int, groups: Range<Int>)]
  /// The named groups of a translated pattern, in order.
  public let groupNames: [(name: String, index: Int)]

  public var groupCount: Int { groupNumbers.count - 1 }

  /// - Parameter matchesWhole: a match must span the whole subject. Not for the PCRE dialect.
  public init(
    _ source: String, _ dialect: Dialect, flags: String = "", matchesWhole: Bool = false
  ) throws(RegularExpressionError) {
    guard source.utf8.count <= 1 << 20 else { throw .invalid("regular expression is too large") }
    var translation = Translation(text: source)
    switch dialect {
    case .pcre:
      let options = [
        "i": PCRE2_CASELESS, "m": PCRE2_MULTILINE, "s": PCRE2_DOTALL, "x": PCRE2_EXTENDED,
      ]
      for flag in flags { translation.options |= options[String(flag)] ?? 0 }
    case .lucene(let operators):
      var translator = LuceneTranslator(source, operators, ignoresCase: flags.contains("i"))
      translation.text = try translator.translate(matchesWhole: matchesWhole)
      translation.options = PCRE2_DOTALL
    case .java, .oniguruma, .ecmaScript:
      translation = try PatternTranslator.translate(source, dialect, flags: flags)
    }
    let text = matchesWhole ? #"\A(?:\#(translation.text))\z"# : translation.text
    let code = try PCRECode(text, translation.options)
    self.code = code
    lookbehinds = translation.lookbehinds
    findsLongest = if case .lucene = dialect { true } else { false }
    groupNames = translation.groupNames
    groupNumbers = (0...(dialect == .pcre ? code.groupCount : translation.groupCount)).map {
      $0 == 0 || dialect == .pcre ? $0 : code.number(ofGroup: "g\($0)")
    }
    loops = translation.loops.enumerated().map { (code.number(ofGroup: "loop\($0)"), $1) }
      .filter { $0.0 > 0 }
  }

  /// The matches that do not overlap, from left to right.
  /// - Parameter isSticky: each match must begin where the search for it begins.
  public func matches(
    in subject: String, from start: Int = 0, limit: Int = .max, isSticky: Bool = false,
    budget: StatementBudget?
  ) throws(RegularExpressionError) -> [Match] {
    var subject = subject
    return try subject.withUTF8 { bytes in
      Result { () throws(RegularExpressionError) in
        try PCRESearch(self, bytes, budget).matches(from: start, limit: limit, isSticky: isSticky)
      }
    }.get()
  }

  /// Finds non-overlapping matches in bytes. Invalid UTF-8 matches as U+001A (substitute).
  public func matches(in subject: [UInt8], limit: Int = .max, budget: StatementBudget?)
    throws(RegularExpressionError) -> [Match]
  {
    try subject.withUnsafeBufferPointer { (bytes) throws(RegularExpressionError) in
      try matches(in: UnsafeRawBufferPointer(bytes), limit: limit, budget: budget)
    }
  }

  public func matches(in subject: UnsafeRawBufferPointer, limit: Int, budget: StatementBudget?)
    throws(RegularExpressionError) -> [Match]
  {
    let bytes = subject.assumingMemoryBound(to: UInt8.self)
    guard (try? UTF8Span(validating: bytes.span)) != nil else {
      return try matches(in: Self.repaired(bytes), limit: limit, budget: budget)
    }
    return try PCRESearch(self, bytes, budget).matches(from: 0, limit: limit, isSticky: false)
  }

  /// Whether the pattern matches anywhere in the subject.
  public func hasMatch(in subject: String, budget: StatementBudget?)
    throws(RegularExpressionError) -> Bool
  { try !matches(in: subject, limit: 1, budget: budget).isEmpty }

  private static func repaired(_ bytes: UnsafeBufferPointer<UInt8>) -> [UInt8] {
    var result: [UInt8] = []
    var (parser, input) = (UTF8.ForwardParser(), bytes.makeIterator())
    while true {
      switch parser.parseScalar(from: &input) {
      case .valid(let scalar): result += scalar
      case .error(let length): result += repeatElement(0x1A, count: length)
      case .emptyInput: return result
      }
    }
  }

  /// Reads PCRE2's vector of offsets, in which an unset group has -1.
  func match(from offsets: UnsafeMutablePointer<Int>) -> Match {
    var match = groupNumbers.enumerated().map { index, number -> Range<Int>? in
      let (start, end) = (offsets[2 * number], offsets[2 * number + 1])
      return start < 0 || index > 0 && number == 0 ? nil : min(start, end)..<end
    }
    for (number, groups) in loops {
      for group in groups where match[group]?.lowerBound ?? 0 < offsets[2 * number] {
        match[group] = nil
      }
    }
    return match
  }
}

/// A pattern translated to PCRE2 syntax, with the data needed to report the original's groups.
struct Translation {
  /// Fails if the last captured group is empty: ECMAScript rejects an empty optional iteration.
  static let emptyIterationCallout = 254

  var text = ""
  var groupCount = 0
  var options: UInt32 = 0
  var groupNames: [(name: String, index: Int)] = []
  /// Callout `(?C1)` runs the first lookbehind, and the hidden group `behind1` records its offset.
  var lookbehinds: [PCRECode] = []
  /// ECMAScript clears a loop's groups on each iteration, and PCRE2 does not. So the hidden group
  /// `loopN` captures the last iteration, and groups that begin before it are cleared afterward.
  var loops: [Range<Int>] = []
}
