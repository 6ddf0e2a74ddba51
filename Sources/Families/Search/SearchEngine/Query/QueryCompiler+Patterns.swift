import EngineAPI
import RegularExpressions
import TextAnalysis

/// Queries for terms that look like something.
extension QueryCompiler {
  private func pattern(_ json: JSON, _ kind: String, _ key: String) throws(SearchFault) -> (
    name: String, text: String, options: JSON
  ) {
    let (name, value) = try field(of: json, kind)
    guard let text = (value.isObject ? value["value"] ?? value[key] : value)?.text else {
      throw .illegalArgument("value cannot be null")
    }
    return (name, text, value.isObject ? value : .object([]))
  }

  private func ownBoost(_ options: JSON, _ boost: Float) -> Float {
    boost * Float(options["boost"]?.double ?? 1)
  }

  /// Documents with a term that something is true of, all with the same score.
  func multiple(_ field: Field, _ boost: Float, _ isWanted: @escaping TermTest) -> Plan {
    want(.matching(isWanted), in: field.name)
    let budget = context.budget
    return filter(boost) { (reader) throws(SearchFault) in
      guard let terms = reader.segment.fields[field.name]?.terms else { return [] }
      var found: [Int] = []
      for term in 0..<terms.count {
        if term % 4096 == 0 { try PlanRunner.poll(budget) }
        if try isWanted(Array(terms[term])) { found.append(term) }
      }
      return terms.documents(of: found, documentCount: reader.segment.count)
    }
  }

  /// A word of a request as the field's terms are written, but not cut into words.
  func normalized(_ text: String, _ field: Field) throws(SearchFault) -> String {
    guard let analyzer = try index.analysis.searchAnalyzer(for: field) else { return text }
    if field.type.isKeyword {
      return try analyzer.tokens(in: text, context.budget).first?.text ?? text
    }
    let isLowercase = analyzer.filters.contains { $0.name == "lowercase" }
    return isLowercase || analyzer.tokenizer.name == "lowercase" ? text.lowercased() : text
  }

  private func textField(_ name: String, _ kind: String) throws(SearchFault) -> Field? {
    guard let field = mapping.field(name) else { return nil }
    guard !field.type.isNumeric, !field.type.isRange else {
      throw queryFault(
        .illegalArgument(
          "Can only use \(kind) queries on keyword, text and wildcard fields - not on "
            + "[\(name)] which is of type [\(field.type.rawValue)]"))
    }
    try checkIndexed(field)
    return field
  }

  func prefix(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    try checkExpensive(
      "[prefix] queries",
      " For optimised prefix queries on text fields please enable [index_prefixes].")
    let (name, text, options) = try pattern(json, "prefix", "prefix")
    return try prefix(
      text, in: name, boost: ownBoost(options, boost),
      ignoresCase: options["case_insensitive"]?.bool ?? false)
  }

  func prefix(_ text: String, in name: String, boost: Float, ignoresCase: Bool = false)
    throws(SearchFault) -> Plan
  {
    guard let field = try textField(name, "prefix") else { return .nothing }
    // Its subfields of several words, `title._2gram`, share one of beginnings.
    let base =
      field.shingleSize == 1
      ? name : String(name.prefix(upTo: name.lastIndex(of: ".") ?? name.endIndex))
    if field.type == .searchAsYouType, !field.isPrefixField, 1...20 ~= text.count,
      let prefixes = mapping.field(base + "._index_prefix")
    {
      return .constant(try term(.string(text), in: prefixes.name, boost: boost), score: boost)
    }
    if ignoresCase {
      let wanted = Folding.lowercased(Array(text.utf8))
      return multiple(field, boost) { Folding.lowercased($0).starts(with: wanted) }
    }
    let bytes = Array((field.type.isKeyword ? try normalized(text, field) : text).utf8)
    want(.prefix(bytes), in: field.name)
    return filter(boost) { reader in
      guard let terms = reader.segment.fields[field.name]?.terms else { return [] }
      return terms.documents(
        of: terms.terms(withPrefix: bytes), documentCount: reader.segment.count)
    }
  }

  func wildcard(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    try checkExpensive("[wildcard] queries")
    let (name, text, options) = try pattern(json, "wildcard", "wildcard")
    return try wildcard(
      text, in: name, boost: ownBoost(options, boost),
      ignoresCase: options["case_insensitive"]?.bool ?? false)
  }

  func wildcard(_ text: String, in name: String, boost: Float, ignoresCase: Bool = false)
    throws(SearchFault) -> Plan
  {
    guard let field = try textField(name, "wildcard") else { return .nothing }
    let pattern = field.type.isKeyword ? try normalized(text, field) : text
    let wildcard = Glob(ignoresCase ? pattern.lowercased() : pattern, .lucene)
    return multiple(field, boost) {
      wildcard.matches(ignoresCase ? Folding.lowercased($0) : $0)
    }
  }

  func regexp(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    try checkExpensive("[regexp] queries")
    let (name, text, options) = try pattern(json, "regexp", "regexp")
    return try regexp(text, in: name, boost: ownBoost(options, boost), options: options)
  }

  func regexp(_ text: String, in name: String, boost: Float, options: JSON = .object([]))
    throws(SearchFault) -> Plan
  {
    guard let field = try textField(name, "regexp") else { return .nothing }
    guard text.count <= 1000 else {
      throw .illegalArgument(
        "The length of regex [\(text.count)] used in the Regexp Query request has exceeded the "
          + "allowed maximum of [1000].")
    }
    return multiple(field, boost, try termTest(regexp: text, options))
  }

  func termTest(regexp text: String, _ options: JSON) throws(SearchFault) -> TermTest {
    let (pattern, budget) = (try Pattern(term: text, options), context.budget)
    return { (term) throws(SearchFault) in try pattern.hasMatch(in: term, budget) }
  }

  // Words with mistakes in them.

  func fuzzy(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    try checkExpensive("[fuzzy] queries")
    let (name, text, options) = try pattern(json, "fuzzy", "fuzzy")
    guard let field = try textField(name, "fuzzy") else { return .nothing }
    return try fuzzy(
      Array(text.utf8), in: field, Fuzziness(options), boost: ownBoost(options, boost))
  }

  func fuzzy(_ word: [UInt8], in field: Field, _ fuzziness: Fuzziness, boost: Float)
    throws(SearchFault) -> Plan
  {
    let distance = fuzziness.distance(for: word)
    guard distance > 0 else {
      want(.exactly(word), in: field.name)
      return scored(word, in: field, boost: boost)
    }
    let automaton = LevenshteinAutomaton(
      word, within: distance, prefixLength: fuzziness.prefixLength)
    // The nearest ones count, and a rare mistake is no better than the word that was meant.
    let nearest = terms(near: automaton, in: field.name).prefix(fuzziness.expansionCountMax)
    let most = nearest.map { frequency(of: $0.term, in: field.name) }.max() ?? 0
    let plans = nearest.map { term, distance in
      want(.exactly(term), in: field.name)
      let length = min(automaton.count, String(decoding: term, as: UTF8.self).unicodeScalars.count)
      let nearness = 1 - Float(distance) / Float(max(1, length))
      return scored(term, in: field, boost: boost * nearness, frequency: most)
    }
    return plans.isEmpty ? .nothing : .bool(.init(should: plans, minimum: 1))
  }
}

/// How many mistakes a word may have: `AUTO`, `AUTO:3,6`, `1`.
struct Fuzziness {
  private var fixed: Int?
  private var bounds = (3, 6)
  var prefixLength = 0
  var expansionCountMax = 50

  init(_ options: JSON) throws(SearchFault) {
    let text = options["fuzziness"]?.text ?? "AUTO"
    prefixLength = try options.count("prefix_length", 0)
    expansionCountMax = try options.count("max_expansions", 50, from: 1)
    if text.uppercased().hasPrefix("AUTO") {
      let parts = text.dropFirst(5).split(separator: ",").compactMap { Int($0) }
      if parts.count == 2 { bounds = (parts[0], parts[1]) }
    } else if let number = Double(text), 0...2 ~= number {
      fixed = Int(number)
    } else {
      throw .illegalArgument("Valid edit distances are [0, 1, 2] but was [\(text)]")
    }
  }

  func distance(for word: [UInt8]) -> Int {
    if let fixed { return fixed }
    let length = String(decoding: word, as: UTF8.self).unicodeScalars.count
    return length < bounds.0 ? 0 : length < bounds.1 ? 1 : 2
  }
}

/// Selects the terms of a query such as `wildcard` or `regexp`.
typealias TermTest = ([UInt8]) throws(SearchFault) -> Bool
