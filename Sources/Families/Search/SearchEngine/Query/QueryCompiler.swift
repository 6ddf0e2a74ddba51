import EngineAPI

/// Makes plans of queries as requests write them, for one index.
///
///     {"match": {"title": "quick fox"}} ─► fields, analyzer, rarity of terms ─► bool(term, term)
final class QueryCompiler {
  static let clauseCountMax = 1024

  let index: SearchIndex
  let readers: [SegmentReader]
  let context: SearchContext
  /// What was looked for, by field: the highlighter marks it.
  private(set) var wanted: [String: [HighlightTerm]] = [:]
  /// Parts that have a name, so that hits can say which of them found them; with the path of the
  /// objects that each looks into.
  private(set) var named: [(name: String, plan: Plan, scope: String?)] = []
  /// Objects whose hits are to be shown inside those of documents.
  private(set) var innerHits: [InnerHits] = []
  private var depth = 0
  /// The path of the objects that are looked into; nil for documents as a whole.
  private(set) var scope: String?
  var clauseCount = 0
  /// What scores need to know of a field is found out once.
  var fieldWeights: [String: (documentCount: Int, norms: LengthWeights)] = [:]
  /// The first terms that were looked up, for views.
  var lookups: [SearchRecord.Lookup] = []

  init(_ index: SearchIndex, _ readers: [SegmentReader], _ context: SearchContext) {
    self.index = index
    self.readers = readers
    self.context = context
  }

  var mapping: Mapping { index.mapping }

  func want(_ term: HighlightTerm, in field: String) { wanted[field, default: []].append(term) }

  private typealias Maker = @Sendable (QueryCompiler) -> (JSON, Float) throws(SearchFault) -> Plan

  private static let makers: [String: Maker] = [
    "match_all": QueryCompiler.matchAll, "match_none": QueryCompiler.matchNone,
    "bool": QueryCompiler.bool, "constant_score": QueryCompiler.constantScore,
    "dis_max": QueryCompiler.bestOf, "boosting": QueryCompiler.boosting,
    "term": QueryCompiler.term, "terms": QueryCompiler.terms, "terms_set": QueryCompiler.termsSet,
    "range": QueryCompiler.range, "exists": QueryCompiler.exists, "ids": QueryCompiler.ids,
    "prefix": QueryCompiler.prefix, "wildcard": QueryCompiler.wildcard,
    "regexp": QueryCompiler.regexp, "fuzzy": QueryCompiler.fuzzy,
    "match": QueryCompiler.match, "match_phrase": QueryCompiler.matchPhrase,
    "match_phrase_prefix": QueryCompiler.matchPhrasePrefix,
    "match_bool_prefix": QueryCompiler.matchBoolPrefix, "multi_match": QueryCompiler.multiMatch,
    "query_string": QueryCompiler.queryString,
    "simple_query_string": QueryCompiler.simpleQueryString,
    "function_score": QueryCompiler.functionScore, "script_score": QueryCompiler.scriptScore,
    "script": QueryCompiler.scriptFilter, "distance_feature": QueryCompiler.distanceFeature,
    "nested": QueryCompiler.nested, "more_like_this": QueryCompiler.moreLikeThis,
    "geo_shape": QueryCompiler.geoShape, "geo_distance": QueryCompiler.geoDistance,
    "geo_bounding_box": QueryCompiler.geoBox,
    "wrapper": QueryCompiler.wrapper, "intervals": QueryCompiler.intervals,
    "span_term": QueryCompiler.term, "span_near": QueryCompiler.spanNear,
    "span_multi": QueryCompiler.spanMulti, "span_or": QueryCompiler.spanOr,
    "knn": QueryCompiler.nearest, "has_child": QueryCompiler.hasChild,
    "has_parent": QueryCompiler.hasParent, "parent_id": QueryCompiler.parentID,
    "pinned": QueryCompiler.pinned, "rank_feature": QueryCompiler.rankFeature,
    "percolate": QueryCompiler.percolate,
  ]

  private static let missing: Set<String> = [
    "span_first", "span_not", "span_containing", "span_within", "field_masking_span", "shape",
    "geo_polygon", "geo_grid", "combined_fields", "sparse_vector", "text_expansion", "semantic",
    "weighted_tokens", "rule",
  ]

  static var names: [String] { makers.keys.sorted() }

  /// - Parameter boost: of all queries that this one is in.
  func compile(_ json: JSON, boost: Float = 1) throws(SearchFault) -> Plan {
    guard json.isObject else {
      throw .parsing("[_na] query malformed, must start with start_object")
    }
    guard let member = json.members.first else {
      throw .illegalArgument("query malformed, empty clause found")
    }
    guard json.members.count == 1 else {
      throw .parsing(
        "[\(member.name)] malformed query, expected [END_OBJECT] but found [FIELD_NAME]")
    }
    guard let maker = Self.makers[member.name] else {
      if Self.missing.contains(member.name) { throw .unsupported("the query [\(member.name)]") }
      let nearest = NearestName.find(member.name, among: Self.names)
      throw .parsing(
        "unknown query [\(member.name)]" + (nearest.map { " did you mean [\($0)]?" } ?? ""))
    }
    depth += 1
    defer { depth -= 1 }
    guard depth <= 100 else {
      throw .illegalArgument("The query is nested deeper than 100")
    }
    clauseCount += 1
    guard clauseCount <= Self.clauseCountMax * 8 else {
      throw SearchFault("too_many_clauses", "maxClauseCount is set to \(Self.clauseCountMax)")
    }
    let own = member.value["boost"]?.double.map { Float($0) } ?? 1
    guard own.isFinite else { throw .illegalArgument("[boost] must be finite, got \(own)") }
    guard own >= 0 else {
      throw .illegalArgument(
        "negative [boost] are not allowed in [\(member.name)], use a value "
          + "between 0 and 1 to deboost")
    }
    try Self.checkOptions(member)
    let plan = try maker(self)(member.value, boost * own)
    if let name = Self.label(member) { named.append((name, plan, scope)) }
    return plan
  }

  func compileAll(_ json: JSON?, boost: Float) throws(SearchFault) -> [Plan] {
    try (json?.list ?? []).map { (part) throws(SearchFault) in try compile(part, boost: boost) }
  }

  // Queries of queries.

  private func matchAll(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    .all(score: boost)
  }

  private func matchNone(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan { .nothing }

  private func bool(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    let known = [
      "must", "filter", "should", "must_not", "mustNot", "minimum_should_match", "boost", "_name",
      "adjust_pure_negative",
    ]
    for member in json.members where !known.contains(member.name) {
      let nearest = NearestName.find(member.name, among: known)
      throw .parsing(
        "[bool] query does not support [\(member.name)]"
          + (nearest.map { " did you mean [\($0)]?" } ?? ""))
    }
    var plan = Plan.BooleanPlan()
    plan.must = try compileAll(json["must"], boost: boost)
    plan.filter = try compileAll(json["filter"], boost: 0)
    plan.should = try compileAll(json["should"], boost: boost)
    // What must not be there is not marked in what is.
    let before = wanted
    plan.not = try compileAll(json["must_not"] ?? json["mustNot"], boost: 0)
    wanted = before
    if let minimum = json["minimum_should_match"]?.text {
      plan.minimum = MinimumMatch.count(minimum, of: plan.should.count)
      if plan.minimum > plan.should.count { return .nothing }
    }
    if plan.must.isEmpty, plan.filter.isEmpty, plan.should.isEmpty {
      if plan.not.isEmpty { return .all(score: boost) }
      plan.filter = [.all(score: 0)]
    }
    return .bool(plan)
  }

  private func constantScore(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    guard let filter = json["filter"] else {
      throw .parsing("[constant_score] requires a 'filter' element")
    }
    return .constant(try compile(filter), score: boost)
  }

  private func bestOf(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    let plans = try compileAll(json["queries"], boost: boost)
    guard !plans.isEmpty else { throw .parsing("[dis_max] requires 'queries' field") }
    return .best(plans, others: Float(json["tie_breaker"]?.double ?? 0))
  }

  private func boosting(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    guard let positive = json["positive"], let negative = json["negative"],
      let factor = json["negative_boost"]?.double, factor >= 0
    else {
      throw .parsing(
        "[boosting] query requires 'positive', 'negative' and a 'negative_boost' of 0 or more")
    }
    return .boosting(
      try compile(positive, boost: boost), negative: try compile(negative), factor: Float(factor))
  }

  private func wrapper(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    guard let text = json["query"]?.text, let bytes = Base64.bytes(of: text),
      let query = try? JSON(parsing: bytes)
    else { throw .parsing("[wrapper] query malformed") }
    return try compile(query, boost: boost)
  }

  private func nested(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    try checkExpensive("[joining] queries")
    guard let path = json["path"]?.text, let query = json["query"] else {
      throw .parsing("[nested] requires 'path' and 'query' fields")
    }
    guard mapping.objects[path]?.isNested == true else {
      if json["ignore_unmapped"]?.bool == true { return .nothing }
      throw SearchFault(
        "query_shard_exception",
        "failed to create query: [nested] failed to find nested object under path [\(path)]",
        index: index.name)
    }
    let mode = json["score_mode"]?.text ?? "avg"
    guard let score = Plan.NestedScore(rawValue: mode) else {
      throw .illegalArgument("No enum constant for score_mode [\(mode)]")
    }
    let outer = (scope, innerHits)
    (scope, innerHits) = (path, [])
    defer { scope = outer.0 }
    let plan = try compile(query, boost: boost)
    // Hits inside of objects whose own hits are not shown have no place.
    let inner = innerHits
    innerHits = outer.1
    if let request = json["inner_hits"] {
      innerHits.append(
        InnerHits(
          name: request["name"]?.text ?? path, path: path, plan: plan, request: request,
          inner: inner))
    }
    return .nested(path: path, plan, score, factor: 1)
  }

  // What several kinds of queries need.

  /// The field of `{"FIELD": …}`, and what stands there.
  func field(of json: JSON, _ kind: String) throws(SearchFault) -> (name: String, value: JSON) {
    let members = json.members.filter { $0.name != "boost" && $0.name != "_name" }
    guard let member = members.first else {
      throw .illegalArgument("field name is null or empty")
    }
    guard members.count == 1 else {
      throw .parsing(
        "[\(kind)] query doesn't support multiple fields, found [\(member.name)] and "
          + "[\(members[1].name)]")
    }
    return (member.name, member.value)
  }

  /// A filter with the same score for all that it finds.
  func filter(
    _ score: Float, _ find: @escaping (SegmentReader) throws(SearchFault) -> [UInt32]
  ) -> Plan { .filter(score: score, find) }

  /// - Throws: unless searches that are slow on purpose are allowed.
  func checkExpensive(_ what: String, _ more: String = "") throws(SearchFault) {
    guard context.allowsExpensiveQueries else {
      throw SearchFault(
        "exception",
        "\(what) cannot be executed when 'search.allow_expensive_queries' is set to false."
          + more)
    }
  }
}

/// `inner_hits` of a nested query.
struct InnerHits {
  var name: String
  /// Of the objects.
  var path: String
  var plan: Plan
  /// Which of them are shown, and how.
  var request: JSON
  /// Those of nested queries within the query.
  var inner: [InnerHits]
}

/// A word that was looked for, as the highlighter finds it again.
enum HighlightTerm {
  case exactly([UInt8])
  case prefix([UInt8])
  case matching(TermTest)
  /// Marked only where all are in a row.
  case phrase([[[UInt8]]], slop: Int)
}

/// How many of some clauses must match: `2`, `-1`, `75%`, `3<90%`.
enum MinimumMatch {
  static func count(_ text: String, of total: Int) -> Int {
    // The last condition that holds counts.
    if text.contains("<") {
      var result = total
      for part in text.split(separator: " ") {
        let sides = part.split(separator: "<")
        guard sides.count == 2, let bound = Int(sides[0]) else { continue }
        if total > bound { result = count(String(sides[1]), of: total) } else { break }
      }
      return result
    }
    let result: Int
    if text.hasSuffix("%"), let share = Double(text.dropLast()) {
      let part = Int(Int64(clampedTo: Double(total) * share.magnitude / 100))
      result = share < 0 ? total - part : part
    } else {
      let number = Int(text) ?? 0
      result = number < 0 ? total + number : number
    }
    return max(0, result)
  }
}
