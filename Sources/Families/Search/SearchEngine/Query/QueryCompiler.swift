import EngineAPI

/// Compiles the query DSL into plans for one index.
///
///     {"match": {"title": "quick fox"}} ─► fields, analyzer, IDF of terms ─► bool(term, term)
final class QueryCompiler {
  static let clauseCountMax = 1024

  let index: SearchIndex
  let readers: [SegmentReader]
  let context: SearchContext
  /// The query details that hits can report: highlight terms, named queries and inner hits.
  var traces = QueryTraces()
  private var depth = 0
  /// The nested path being searched; nil for root documents.
  var scope: String?
  var clauseCount = 0
  /// The shard whose term statistics determine the scores; nil for those of the whole index.
  var scoredShard: Int?
  /// Set if the plan is compiled to be shown as a ``LuceneQuery``.
  var describedForm: LuceneQuery.Form?
  /// The cached scoring statistics of each field.
  var fieldWeights: [String: (documentCount: Int, norms: LengthWeights)] = [:]
  /// The first terms that were looked up, for views.
  var lookups: [SearchRecord.Lookup] = []

  init(_ index: SearchIndex, _ readers: [SegmentReader], _ context: SearchContext) {
    self.index = index
    self.readers = readers
    self.context = context
  }

  var mapping: Mapping { index.mapping }

  func addHighlightTerm(_ target: HighlightTerm.Target, in field: String, boost: Float) {
    traces.terms[field, default: []].append(HighlightTerm(target: target, boost: boost))
  }

  /// Compiles a part whose terms are not highlighted, such as `must_not`.
  func withoutHighlights<Value>(_ body: () throws(SearchError) -> Value) throws(SearchError)
    -> Value
  {
    let before = traces.terms
    defer { traces.terms = before }
    return try body()
  }

  private typealias Factory =
    @Sendable (QueryCompiler) -> (Options, Float) throws(SearchError) -> Plan
  private typealias FieldFactory =
    @Sendable (QueryCompiler) -> (String, Options, Float) throws(SearchError) -> Plan

  private static let factories: [String: Factory] = [
    "match_all": QueryCompiler.matchAll, "match_none": QueryCompiler.matchNone,
    "bool": QueryCompiler.bool, "constant_score": QueryCompiler.constantScore,
    "dis_max": QueryCompiler.disMax, "boosting": QueryCompiler.boosting,
    "terms": QueryCompiler.terms, "exists": QueryCompiler.exists, "ids": QueryCompiler.ids,
    "multi_match": QueryCompiler.multiMatch, "query_string": QueryCompiler.queryString,
    "simple_query_string": QueryCompiler.simpleQueryString,
    "function_score": QueryCompiler.functionScore, "script_score": QueryCompiler.scriptScore,
    "script": QueryCompiler.scriptFilter, "distance_feature": QueryCompiler.distanceFeature,
    "nested": QueryCompiler.nested, "more_like_this": QueryCompiler.moreLikeThis,
    "geo_shape": QueryCompiler.geoShape, "geo_distance": QueryCompiler.geoDistance,
    "geo_bounding_box": QueryCompiler.geoBox, "wrapper": QueryCompiler.wrapper,
    "knn": QueryCompiler.nearest, "has_child": QueryCompiler.hasChild,
    "has_parent": QueryCompiler.hasParent, "parent_id": QueryCompiler.parentID,
    "pinned": QueryCompiler.pinned, "rank_feature": QueryCompiler.rankFeature,
    "percolate": QueryCompiler.percolate,
  ]

  /// Queries of the form `{"FIELD": {options}}`, with the option that `{"FIELD": value}` sets.
  private static let fieldFactories: [String: (shorthand: String?, make: FieldFactory)] = [
    "term": ("value", QueryCompiler.term), "terms_set": (nil, QueryCompiler.termsSet),
    "range": (nil, QueryCompiler.range), "prefix": ("value", QueryCompiler.prefix),
    "wildcard": ("value", QueryCompiler.wildcard), "regexp": ("value", QueryCompiler.regexp),
    "fuzzy": ("value", QueryCompiler.fuzzy), "match": ("query", QueryCompiler.match),
    "match_phrase": ("query", QueryCompiler.matchPhrase),
    "match_phrase_prefix": ("query", QueryCompiler.matchPhrasePrefix),
    "match_bool_prefix": ("query", QueryCompiler.matchBoolPrefix),
    "intervals": (nil, QueryCompiler.intervals),
  ]

  private static let unsupportedKinds: Set<String> = [
    "field_masking_span", "span_field_masking", "shape", "geo_polygon", "geo_grid",
    "combined_fields", "sparse_vector", "text_expansion", "semantic", "weighted_tokens", "rule",
    "common", "type", "neural", "neural_sparse", "hybrid",
  ]

  static var names: [String] { (Array(factories.keys) + fieldFactories.keys + spanKinds).sorted() }

  /// - Parameter boost: the combined boost of all enclosing queries.
  func compile(_ json: JSON, boost: Float = 1) throws(SearchError) -> Plan {
    try clause(json) { (kind, body) throws(SearchError) in
      if let maker = Self.factories[kind] {
        return try Options.read(body, of: .query(kind)) { (options) throws(SearchError) in
          described(try labeled(options, boost, maker(self)), kind: kind, body)
        }
      }
      guard let maker = Self.fieldFactories[kind] else { return try spanQuery(kind, body, boost) }
      return try Options.read(body, of: .query(kind)) { (outer) throws(SearchError) in
        // A field may itself be named `boost`.
        let (name, value) = try Self.field(in: outer, kind, isOnlyKey: body.members.count == 1)
        let json = try Self.expanded(value, kind, shorthand: maker.shorthand)
        return try labeled(outer, boost) { (_, boost) throws(SearchError) in
          try Options.read(json, of: .query(kind)) { (options) throws(SearchError) in
            try labeled(options, boost) { (options, boost) throws(SearchError) in
              described(try maker.make(self)(name, options, boost), kind: kind, body, field: name)
            }
          }
        }
      }
    }
  }

  /// Compiles an alias filter or a percolator query, which an earlier release may have accepted.
  func compile(stored json: JSON) throws(SearchError) -> Plan {
    try Options.readingStored { () throws(SearchError) in try compile(json) }
  }

  /// Checks the form `{"KIND": body}` and the limits on the size of a query.
  func clause<Value>(_ json: JSON, _ read: (String, JSON) throws(SearchError) -> Value)
    throws(SearchError) -> Value
  {
    guard json.isObject else {
      throw .parsing("[_na] query malformed, must start with start_object")
    }
    guard let member = json.members.first else {
      throw .illegalArgument("query malformed, empty clause found")
    }
    let kind = member.name
    guard
      Self.factories[kind] != nil || Self.fieldFactories[kind] != nil
        || Self.spanKinds.contains(kind)
    else {
      if Self.unsupportedKinds.contains(kind) { throw .unsupported("the query [\(kind)]") }
      let nearest = NearestName.find(kind, among: Self.names)
      throw .parsing("unknown query [\(kind)]" + (nearest.map { " did you mean [\($0)]?" } ?? ""))
    }
    guard json.members.count == 1 else {
      throw .parsing("[\(kind)] malformed query, expected [END_OBJECT] but found [FIELD_NAME]")
    }
    depth += 1
    defer { depth -= 1 }
    guard depth <= 100 else { throw .illegalArgument("The query is nested deeper than 100") }
    clauseCount += 1
    guard clauseCount <= context.totalClauseCountMax else { throw Self.tooManyClauses }
    return try read(kind, member.value)
  }

  static var tooManyClauses: SearchError {
    SearchError("too_many_clauses", "maxClauseCount is set to \(clauseCountMax)")
  }

  /// Reads `boost` and `_name`, which every query has.
  func labeled(
    _ options: Options, _ boost: Float, _ make: (Options, Float) throws(SearchError) -> Plan
  ) throws(SearchError) -> Plan {
    let own = try options.float("boost") ?? 1
    guard own.isFinite else { throw .illegalArgument("[boost] must be finite, got \(own)") }
    guard own >= 0 else {
      throw .illegalArgument(
        "negative [boost] are not allowed in \(options.owner.description), use a value between 0 "
          + "and 1 to deboost")
    }
    let name = try options.text("_name")
    let plan = try make(options, boost * own)
    if let name { traces.named.append((name, plan, scope)) }
    return plan
  }

  func compileAll(_ json: JSON?, boost: Float = 1) throws(SearchError) -> [Plan] {
    try (json?.list ?? []).map { (part) throws(SearchError) in try compile(part, boost: boost) }
  }

  /// Extracts a query's field and value: its only key that is not an option.
  static func field(in options: Options, _ kind: String, isOnlyKey: Bool = false)
    throws(SearchError)
    -> (name: String, value: JSON)
  {
    let members = options.remaining { isOnlyKey || $0.name != "boost" && $0.name != "_name" }
    guard let member = members.first, !member.name.isEmpty else {
      throw .illegalArgument("field name is null or empty")
    }
    guard members.count == 1 else {
      throw .parsing(
        "[\(kind)] query doesn't support multiple fields, found [\(member.name)] and "
          + "[\(members[1].name)]")
    }
    return (member.name, member.value)
  }

  /// Turns the short form of a query's options into the long one.
  static func expanded(_ value: JSON, _ kind: String, shorthand: String?) throws(SearchError)
    -> JSON
  {
    guard !value.isObject, let shorthand else { return value }
    if case .array = value { throw .parsing("[\(kind)] query does not support array of values") }
    return .object([.init(shorthand, value)])
  }

  /// A filter that gives all of its matches the same score.
  func filter(
    _ score: Float, _ find: @escaping (SegmentReader) throws(SearchError) -> [UInt32]
  ) -> Plan { .filter(score: score, find) }

  /// - Throws: if `search.allow_expensive_queries` is false.
  func checkExpensive(_ what: String, _ more: String = "") throws(SearchError) {
    guard context.allowsExpensiveQueries else {
      throw SearchError(
        "exception",
        "\(what) cannot be executed when 'search.allow_expensive_queries' is set to false."
          + more)
    }
  }

  /// An error that depends on the index, as opposed to one in the syntax of the request.
  func shardError(_ reason: String, cause: SearchError? = nil) -> SearchError {
    SearchError("query_shard_exception", reason, index: index.name, cause: cause)
  }

  func queryError(_ cause: SearchError) -> SearchError {
    guard cause.type != "query_shard_exception" else { return cause }
    return shardError("failed to create query: \(cause.reason)", cause: cause)
  }
}

extension Options {
  func float(_ name: String) throws(SearchError) -> Float? { try double(name).map { Float($0) } }
}
