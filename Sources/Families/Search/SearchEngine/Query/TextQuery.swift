import EngineAPI

/// How the words of a text are looked for in a field.
struct TextQuery {
  enum Kind {
    /// Each word by itself.
    case words
    /// The last word may go on.
    case wordsWithPrefix
    case phrase
    case phraseWithPrefix
  }

  var kind = Kind.words
  var needsAll = false
  var minimum: String?
  var analyzer: String?
  var fuzziness: Fuzziness?
  var slop = 0
  var isLenient = false
  var findsAllWithoutWords = false
  var expansionCountMax = 50

  init(_ options: JSON, _ kind: Kind) throws(SearchFault) {
    self.kind = kind
    let word = options["operator"]?.text?.lowercased() ?? "or"
    guard word == "or" || word == "and" else {
      throw .illegalArgument(
        "No enum constant org.elasticsearch.index.query.Operator.\(word.uppercased())")
    }
    needsAll = word == "and"
    minimum = options["minimum_should_match"]?.text
    analyzer = options["analyzer"]?.text
    if options["fuzziness"] != nil { fuzziness = try Fuzziness(options) }
    slop = try options.count("slop", 0)
    isLenient = options["lenient"]?.bool ?? false
    findsAllWithoutWords = options["zero_terms_query"]?.text?.lowercased() == "all"
    expansionCountMax = try options.count("max_expansions", 50, from: 1)
  }
}

/// Words with the positions that they take, as a graph of ways from the first to behind the last.
private struct WordGraph {
  /// Between two positions that every way passes.
  struct Part {
    var start: Int
    /// Each way's words.
    var ways: [[AnalyzedToken]]
  }

  static let wayCountMax = 64

  private(set) var parts: [Part] = []

  init(_ tokens: [AnalyzedToken]) {
    // Pairs and triples of words stand beside them, not for them: a text that has one of the words
    // is found as well.
    let isFlat = tokens.contains { $0.type == "shingle" }
    let tokens = isFlat ? tokens.map(\.alone) : tokens
    var place = 0
    while place < tokens.count {
      let start = tokens[place].position
      var end = start + 1
      var next = place
      while next < tokens.count, tokens[next].position < end {
        end = max(end, tokens[next].position + tokens[next].length)
        next += 1
      }
      let own = tokens[place..<next]
      var ways: [[AnalyzedToken]] = []
      Self.follow(from: start, to: end, own, [], &ways)
      parts.append(Part(start: start, ways: ways))
      place = next
    }
  }

  private static func follow(
    from position: Int, to end: Int, _ tokens: ArraySlice<AnalyzedToken>, _ way: [AnalyzedToken],
    _ ways: inout [[AnalyzedToken]]
  ) {
    guard ways.count < wayCountMax else { return }
    if position >= end || !tokens.contains(where: { $0.position >= position }) {
      return ways.append(way)
    }
    for token in tokens where token.position == position {
      follow(from: position + token.length, to: end, tokens, way + [token], &ways)
    }
  }
}

extension QueryCompiler {
  /// Looks for a text in a field.
  func text(_ value: JSON, in name: String, _ query: TextQuery, boost: Float) throws(SearchFault)
    -> Plan
  {
    guard let text = value.text else {
      throw .parsing("[match] unknown token [START_OBJECT] after [query]")
    }
    guard !name.hasPrefix("_"), let field = mapping.field(name) else {
      return name.hasPrefix("_") ? try term(value, in: name, boost: boost) : .nothing
    }
    guard field.type.isText || query.analyzer != nil && field.type.isKeyword else {
      do throws(SearchFault) {
        if query.kind == .wordsWithPrefix || query.kind == .phraseWithPrefix,
          field.type.isKeyword
        {
          return try prefix(text, in: name, boost: boost)
        }
        if let fuzziness = query.fuzziness, field.type.isKeyword {
          return try fuzzy(Array(text.utf8), in: field, fuzziness, boost: boost)
        }
        return try term(value, in: name, boost: boost)
      } catch {
        if query.isLenient, error.engineError == nil { return .nothing }
        throw error
      }
    }
    try checkIndexed(field)
    let analyzer: Analyzer? =
      if let name = query.analyzer { try analyzer(name) } else {
        try index.analysis.searchAnalyzer(for: field)
      }
    let tokens = try analyzer?.tokens(in: text, context.budget) ?? []
    guard !tokens.isEmpty else { return query.findsAllWithoutWords ? .all(score: boost) : .nothing }
    switch query.kind {
    case .words, .wordsWithPrefix: return try words(tokens, field, query, boost)
    case .phrase, .phraseWithPrefix: return try phrase(tokens, field, query, boost)
    }
  }

  private func analyzer(_ name: String) throws(SearchFault) -> Analyzer {
    do throws(SearchFault) { return try index.analysis.registry.analyzer(name) } catch {
      throw .parsing("[match] analyzer [\(name)] not found")
    }
  }

  private func words(
    _ tokens: [AnalyzedToken], _ field: Field, _ query: TextQuery, _ boost: Float
  ) throws(SearchFault) -> Plan {
    let parts = WordGraph(tokens).parts
    var plans: [Plan] = []
    for (index, part) in parts.enumerated() {
      if query.kind == .wordsWithPrefix, index == parts.count - 1, let last = part.ways[0].last {
        plans.append(try prefix(last.text, in: field.name, boost: boost))
        continue
      }
      let ways = try part.ways.map { (way) throws(SearchFault) -> Plan in
        guard way.count == 1 else {
          let places = way.enumerated().map {
            ScoredPhrase.Place(terms: [$0.element.bytes], offset: $0.offset)
          }
          want(.phrase(way.map { [$0.bytes] }, slop: 0), in: field.name)
          return scored(places, in: field, slop: 0, boost: boost)
        }
        if let fuzziness = query.fuzziness {
          return try fuzzy(way[0].bytes, in: field, fuzziness, boost: boost)
        }
        want(.exactly(way[0].bytes), in: field.name)
        return scored(way[0].bytes, in: field, boost: boost)
      }
      plans.append(ways.count == 1 ? ways[0] : .best(ways, others: 0))
    }
    if plans.count == 1 { return plans[0] }
    if query.needsAll { return .bool(.init(must: plans)) }
    let minimum = query.minimum.map { MinimumMatch.count($0, of: plans.count) } ?? 1
    return .bool(.init(should: plans, minimum: max(1, minimum)))
  }

  private func phrase(
    _ tokens: [AnalyzedToken], _ field: Field, _ query: TextQuery, _ boost: Float
  ) throws(SearchFault) -> Plan {
    // Every way through all parts is a phrase.
    var ways: [[AnalyzedToken]] = [[]]
    let parts = WordGraph(tokens).parts
    let hasChoice = parts.contains { part in part.ways.contains { $0.count > 1 } }
    if hasChoice {
      for part in parts {
        ways = ways.flatMap { way in part.ways.map { way + $0 } }
        ways = Array(ways.prefix(64))
      }
    } else {
      ways = [tokens]
    }
    let plans = try ways.map { (way) throws(SearchFault) in
      try phrase(way, isOneWay: hasChoice, field, query, boost)
    }
    return plans.count == 1 ? plans[0] : .bool(.init(should: plans, minimum: 1))
  }

  private func phrase(
    _ way: [AnalyzedToken], isOneWay: Bool, _ field: Field, _ query: TextQuery, _ boost: Float
  ) throws(SearchFault) -> Plan {
    var places: [ScoredPhrase.Place] = []
    let start = way[0].position
    for (index, token) in way.enumerated() {
      let offset = isOneWay ? index : token.position - start
      if places.last?.offset == offset {
        places[places.count - 1].terms.append(token.bytes)
      } else {
        places.append(.init(terms: [token.bytes], offset: offset))
      }
    }
    if query.kind == .phraseWithPrefix, let last = places.popLast() {
      var ends: [[UInt8]] = []
      for term in last.terms {
        ends += try terms(
          in: field.name, { terms in Array(terms.terms(withPrefix: term)) },
          countMax: query.expansionCountMax)
      }
      guard !ends.isEmpty else { return .nothing }
      places.append(.init(terms: ends, offset: last.offset))
    }
    want(.phrase(places.map(\.terms), slop: query.slop), in: field.name)
    guard places.count > 1 else {
      let plans = places[0].terms.map { scored($0, in: field, boost: boost) }
      return plans.count == 1 ? plans[0] : .best(plans, others: 0)
    }
    return scored(places, in: field, slop: query.slop, boost: boost)
  }

  // The queries themselves.

  private func match(_ json: JSON, _ boost: Float, _ name: String, _ kind: TextQuery.Kind)
    throws(SearchFault) -> Plan
  {
    let (field, value) = try self.field(of: json, name)
    guard value.isObject else {
      return try text(value, in: field, TextQuery(.object([]), kind), boost: boost)
    }
    guard let query = value["query"] else {
      throw .illegalArgument("[\(name)] requires query value")
    }
    let own = boost * Float(value["boost"]?.double ?? 1)
    return try text(query, in: field, TextQuery(value, kind), boost: own)
  }

  func match(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    try match(json, boost, "match", .words)
  }

  func matchPhrase(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    try match(json, boost, "match_phrase", .phrase)
  }

  func matchPhrasePrefix(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    try match(json, boost, "match_phrase_prefix", .phraseWithPrefix)
  }

  func matchBoolPrefix(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    try match(json, boost, "match_bool_prefix", .wordsWithPrefix)
  }

  /// `title^3`, `name.*`
  func weighted(_ names: [String]) throws(SearchFault) -> [(name: String, weight: Float)] {
    var fields: [(name: String, weight: Float)] = []
    for name in names {
      let parts = name.split(separator: "^")
      let weight = parts.count > 1 ? Float(parts[1]) ?? 1 : 1
      let pattern = parts.first.map(String.init) ?? name
      guard pattern.contains("*") else {
        fields.append((pattern, weight))
        continue
      }
      for found in mapping.names(matching: pattern) {
        guard let field = mapping.field(found), field.isIndexed,
          field.type.isText && !field.isPrefixField && field.shingleSize == 1
            || field.type.isKeyword || field.type.isNumeric || field.type == .ip
        else { continue }
        fields.append((found, weight))
      }
    }
    return fields
  }

  func multiMatch(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    guard let query = json["query"] else {
      throw .parsing("No text specified for multi_match query")
    }
    let type = json["type"]?.text ?? "best_fields"
    let kinds: [String: TextQuery.Kind] = [
      "best_fields": .words, "most_fields": .words, "cross_fields": .words, "phrase": .phrase,
      "phrase_prefix": .phraseWithPrefix, "bool_prefix": .wordsWithPrefix,
    ]
    guard let kind = kinds[type] else {
      throw .parsing("failed to parse [multi_match] query type [\(type)]. unknown type.")
    }
    if type == "bool_prefix" {
      for option in ["slop", "cutoff_frequency"] where json[option] != nil {
        throw .parsing("[\(option)] not allowed for type [bool_prefix]")
      }
    }
    if let fields = json["fields"], fields.list.isEmpty {
      throw .parsing("[multi_match] requires fields")
    }
    var options = try TextQuery(json, kind)
    let named = json["fields"]?.list.compactMap(\.text)
    let fields = try weighted(named ?? ["*"])
    if named == nil || named?.contains("*") == true { options.isLenient = true }
    if type == "cross_fields" { return try crossFields(query, fields, options, json, boost) }
    let plans = try fields.map { (field) throws(SearchFault) in
      try text(query, in: field.name, options, boost: boost * field.weight)
    }
    let share = json["tie_breaker"]?.double.map { Float($0) }
    let isSum = type == "most_fields" || type == "bool_prefix"
    return .best(plans + [.nothing], others: share ?? (isSum ? 1 : 0))
  }

  /// Each word in any of the fields, as if they were one.
  private func crossFields(
    _ query: JSON, _ fields: [(name: String, weight: Float)], _ options: TextQuery, _ json: JSON,
    _ boost: Float
  ) throws(SearchFault) -> Plan {
    guard let first = fields.compactMap({ mapping.field($0.name) }).first(where: \.type.isText),
      let analyzer = try index.analysis.searchAnalyzer(for: first)
    else {
      return .best(
        try fields.map { (field) throws(SearchFault) in
          try text(query, in: field.name, options, boost: boost * field.weight)
        }, others: 0)
    }
    let words = try analyzer.tokens(in: query.text ?? "", context.budget)
    let plans = try words.map { (word) throws(SearchFault) -> Plan in
      let most = fields.map { frequency(of: word.bytes, in: $0.name) }.max() ?? 0
      return .best(
        try fields.gathered { (field) throws(SearchFault) -> Plan? in
          guard let own = mapping.field(field.name) else { return nil }
          want(.exactly(word.bytes), in: own.name)
          guard frequency(of: word.bytes, in: own.name) > 0 else { return nil }
          return scored(word.bytes, in: own, boost: boost * field.weight, frequency: most)
        } + [.nothing], others: Float(json["tie_breaker"]?.double ?? 0))
    }
    if options.needsAll { return plans.isEmpty ? .nothing : .bool(.init(must: plans)) }
    let minimum = options.minimum.map { MinimumMatch.count($0, of: plans.count) } ?? 1
    return plans.isEmpty ? .nothing : .bool(.init(should: plans, minimum: max(1, minimum)))
  }
}
