import EngineAPI
import RegularExpressions
import TextAnalysis

/// Selects the terms of a query such as `prefix`, `wildcard` or `regexp`.
struct TermPattern {
  typealias Test = ([UInt8]) throws(SearchError) -> Bool

  /// Every matching term starts with these bytes, so only a range of the dictionary is read.
  private let prefix: [UInt8]
  private let test: Test?
  /// The part of the query's boost that a matching term gets, which ranks highlighted fragments.
  var share: ([UInt8]) -> Float = { _ in 1 }

  /// The class of Lucene's query, and its text without the field.
  private(set) var label = (type: "MultiTermQuery", text: "")

  func labeled(_ type: String, _ text: String) -> TermPattern {
    var pattern = self
    pattern.label = (type, text)
    return pattern
  }

  init(startingWith prefix: [UInt8] = [], _ test: Test?) {
    (self.prefix, self.test) = (prefix, test)
  }

  static func prefix(_ text: String, ignoresCase: Bool = false) -> TermPattern {
    guard ignoresCase else { return TermPattern(startingWith: Array(text.utf8), nil) }
    let wanted = lowercased(text.utf8)
    return TermPattern { lowercased($0).starts(with: wanted) }
  }

  static func wildcard(_ text: String, ignoresCase: Bool = false) -> TermPattern {
    let glob = Glob(
      ignoresCase ? String(decoding: lowercased(text.utf8), as: UTF8.self) : text, .lucene)
    guard !ignoresCase else { return TermPattern { glob.matches(lowercased($0)) } }
    let literal = text.utf8.prefix { !"*?\\".utf8.contains($0) }
    return TermPattern(startingWith: Array(literal)) { glob.matches($0) }
  }

  /// `case_insensitive` applies to ASCII letters only.
  static func lowercased(_ bytes: some Sequence<UInt8>) -> [UInt8] { bytes.map(ASCII.lowercased) }

  static func regexp(_ pattern: Pattern, _ budget: StatementBudget) -> TermPattern {
    TermPattern { (term) throws(SearchError) in try pattern.hasMatch(in: term, budget) }
  }

  func matches(_ term: [UInt8]) throws(SearchError) -> Bool {
    guard term.starts(with: prefix) else { return false }
    return try test?(term) ?? true
  }

  /// The numbers of the matching terms, in order.
  func numbers(in terms: TermIndex, _ budget: StatementBudget) throws(SearchError) -> [Int] {
    let range = terms.terms(withPrefix: prefix)
    guard let test else { return Array(range) }
    return try range.typedFilter { (term) throws(SearchError) in
      if term % 4096 == 0 { try PlanRunner.poll(budget) }
      return try test(Array(terms[term]))
    }
  }
}

/// How a query that expands to many terms is scored: its `rewrite` option.
enum TermRewrite {
  case constant
  /// The sum of the scores of all terms.
  case scoring
  /// The sum of the scores of the first terms.
  case top(Int)
  /// The sum of the boosts of the first terms.
  case topBoosts(Int)
  /// The sum of the scores of the first terms, all using the highest document frequency among them.
  case topBlended(Int)

  init?(_ options: Options, _ name: String = "rewrite") throws(SearchError) {
    guard let text = try options.text(name) else { return nil }
    let stem = text.prefix { !$0.isNumber }
    switch (stem, Int32(text.dropFirst(stem.count)).map(Int.init)) {
    case ("constant_score", nil), ("constant_score_boolean", nil), ("constant_score_blended", nil):
      self = .constant
    case ("scoring_boolean", nil): self = .scoring
    case ("top_terms_", let count?): self = .top(count)
    case ("top_terms_boost_", let count?): self = .topBoosts(count)
    case ("top_terms_blended_freqs_", let count?): self = .topBlended(count)
    default:
      try Options.reject(.illegalArgument("Failed to parse rewrite_method [\(text)]"))
      return nil
    }
  }

  /// The maximum number of terms; nil for no limit.
  var termCountMax: Int? {
    switch self {
    case .constant, .scoring: nil
    case .top(let count), .topBoosts(let count), .topBlended(let count):
      min(count, QueryCompiler.clauseCountMax)
    }
  }
}

/// How many edits a term may differ by: `AUTO`, `AUTO:3,6`, `1`.
struct Fuzziness {
  var fixed: Int?
  private var bounds = (3, 6)
  var prefixLength = 0
  var expansionCountMax = 50
  var allowsTranspositions = true
  var rewrite: TermRewrite?

  /// - Parameter text: the value of `fuzziness`; nil for `AUTO`.
  init(_ text: String? = nil) throws(SearchError) { try setDistance(text ?? "AUTO") }

  mutating func setDistance(_ text: String) throws(SearchError) {
    let parts = text.dropFirst(5).split(separator: ",").compactMap { Int($0) }
    if text.uppercased() == "AUTO" {
      fixed = nil
    } else if text.uppercased().hasPrefix("AUTO:"), parts.count == 2, parts[0] <= parts[1] {
      (fixed, bounds) = (nil, (parts[0], parts[1]))
    } else if let number = Double(text), number >= 0 {
      fixed = Int(min(number, 2))
    } else {
      try Options.reject(.illegalArgument("Valid edit distances are [0, 1, 2] but was [\(text)]"))
    }
  }

  func distance(forLength length: Int) -> Int {
    fixed ?? (length < bounds.0 ? 0 : length < bounds.1 ? 1 : 2)
  }

  func automaton(for word: [UInt8]) -> LevenshteinAutomaton {
    let length = String(decoding: word, as: UTF8.self).unicodeScalars.count
    return LevenshteinAutomaton(
      word, within: distance(forLength: length),
      prefixLength: prefixLength, allowsTranspositions: allowsTranspositions)
  }

  func pattern(for word: [UInt8]) -> TermPattern {
    let automaton = automaton(for: word)
    var pattern = TermPattern { automaton.distance(to: $0) != nil }
    pattern.share = { max(0, automaton.similarity(to: $0, at: automaton.distance(to: $0) ?? 0)) }
    let edits = distance(forLength: QueryCompiler.text(word).unicodeScalars.count)
    return pattern.labeled("FuzzyQuery", "\(QueryCompiler.text(word))~\(edits)")
  }
}
