import EngineAPI
import RegularExpressions

/// A regular expression of an analyzer, an ingest processor, a script or a query.
struct Pattern {
  /// Lucene's optional operators, by the names in a `regexp` query's `flags`.
  private static let operators = [
    "INTERSECTION": "&", "COMPLEMENT": "~", "EMPTY": "#", "ANYSTRING": "@", "INTERVAL": "<",
    "ALL": "&#@<", "NONE": "",
  ]
  private static let javaFlags = [
    "CASE_INSENSITIVE": "i", "MULTILINE": "m", "DOTALL": "s", "UNICODE_CASE": "u", "COMMENTS": "x",
    "UNIX_LINES": "d", "LITERAL": "l", "UNICODE_CHAR_CLASS": "U", "UNICODE_CHARACTER_CLASS": "U",
  ]
  static let lucene = PCREPattern.Dialect.lucene(operators: "&#@<")

  let source: String
  let compiled: PCREPattern

  init(
    _ source: String, _ dialect: PCREPattern.Dialect = .java, flags: String = "",
    matchesWhole: Bool = false
  ) throws(SearchError) {
    self.source = source
    do throws(RegularExpressionError) {
      compiled = try PCREPattern(source, dialect, flags: flags, matchesWhole: matchesWhole)
    } catch { throw .illegalArgument("invalid regular expression [\(source)]: \(error.message)") }
  }

  init(_ source: String, compiled: PCREPattern) {
    (self.source, self.compiled) = (source, compiled)
  }

  /// Reads `pattern` and `flags` from the definition of a tokenizer or filter.
  init(
    _ options: Options, _ dialect: PCREPattern.Dialect = .java, default standard: String = "",
    isRequired: Bool = false
  ) throws(SearchError) {
    let given = try options.text("pattern")
    if given == nil, isRequired {
      try Options.reject(.illegalArgument("pattern is missing for \(options.owner.description)"))
    }
    let source = given ?? standard
    do throws(SearchError) {
      let names = dialect == .java ? try options.text("flags") : nil
      let flags = try Self.letters(names ?? "", Self.javaFlags, "regex")
      self = try Pattern(source, dialect, flags: flags)
    } catch {
      // Earlier releases accepted PCRE syntax, and their indexes must still open.
      try Options.reject(error)
      self = try Pattern(source, .pcre)
    }
  }

  /// A pattern for whole terms in Lucene's syntax, with the options of a `regexp` query.
  init(term source: String, _ options: JSON = .object([])) throws(SearchError) {
    let names = options["flags"]?.text ?? ""
    var enabled = try Self.letters(names.isEmpty ? "ALL" : names, Self.operators, "regexp")
    if let bits = options["flags_value"]?.int {
      enabled = String("&~#@<<".enumerated().filter { bits >> $0.offset & 1 == 1 }.map(\.element))
    }
    try self.init(
      source, .lucene(operators: enabled),
      flags: options["case_insensitive"]?.bool == true ? "i" : "", matchesWhole: true)
  }

  /// Translates flags such as `MULTILINE|DOTALL`.
  private static func letters(_ names: String, _ table: [String: String], _ kind: String)
    throws(SearchError) -> String
  {
    try names.uppercased().split(separator: "|").map { (name) throws(SearchError) in
      guard let letters = table[String(name)] else {
        throw .illegalArgument("Unknown \(kind) flag [\(name)]")
      }
      return letters
    }.joined()
  }

  func matches(in text: [UInt8], limit: Int = .max, _ budget: StatementBudget?) throws(SearchError)
    -> [PCREPattern.Match]
  {
    do throws(RegularExpressionError) {
      return try compiled.matches(in: text, limit: limit, budget: budget)
    } catch {
      if case .stopped(let stop) = error { throw PlanRunner.searchError(for: stop) }
      throw .illegalArgument("regular expression [\(source)] failed: \(error.message)")
    }
  }

  /// Finds matches for an analyzer, and reports failures through its meter.
  func matches(in text: [UInt8], limit: Int = .max, _ meter: AnalysisMeter) -> [PCREPattern.Match] {
    do throws(SearchError) {
      let found = try matches(in: text, limit: limit, meter.budget)
      return meter.reserve(found.count * (128 + 48 * compiled.groupCount)) ? found : []
    } catch {
      meter.fail(error)
      return []
    }
  }

  func hasMatch(in text: [UInt8], _ budget: StatementBudget?) throws(SearchError) -> Bool {
    try !matches(in: text, limit: 1, budget).isEmpty
  }

  /// The parts of a text between the matches, as Java's `split` with a limit gives them.
  func split(_ text: String, _ budget: StatementBudget, countMax: Int = .max) throws(SearchError)
    -> [String]
  {
    let bytes = Array(text.utf8)
    var parts: [String] = []
    var end = 0
    for match in try matches(in: bytes, budget) where parts.count + 1 < countMax {
      guard let range = match[0], range.upperBound > 0 else { continue }
      parts.append(String(decoding: bytes[end..<range.lowerBound], as: UTF8.self))
      end = range.upperBound
    }
    return parts + [String(decoding: bytes[end...], as: UTF8.self)]
  }
}
