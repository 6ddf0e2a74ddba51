import EngineAPI

/// Computes the aggregations of a search.
///
///     request ─► AggregationLevel ─► for each bucket: documents ─► AggregationResult ─► JSON
///
/// 1. The whole request is read and checked once, before any bucket exists, so errors do not
///    depend on the data.
/// 2. A bucket holds its documents, and its sub-aggregations are computed over them.
/// 3. Results are those of an index with one shard.
struct Aggregator {
  let context: SearchContext
  let runner: SearchRunner
  let hasTypedNames: Bool

  typealias Computation = ([FoundDocuments]) throws(SearchError) -> AggregationResult

  /// An aggregation as defined in a request.
  struct Definition {
    let name: String
    let type: String
    let options: JSON
    let meta: JSON?
    /// The names and types of the enclosing aggregations, outermost first.
    let ancestors: [(name: String, type: String)]
    var inner = AggregationLevel()
  }

  func run(_ json: JSON, _ found: [FoundDocuments]) throws(SearchError) -> [JSON.Member] {
    try results(of: level(json, below: []), found).map { $0.member(hasTypedNames: hasTypedNames) }
  }

  // Request parsing.

  private func level(_ json: JSON?, below ancestors: [(name: String, type: String)])
    throws(SearchError) -> AggregationLevel
  {
    var level = AggregationLevel()
    var pipelines: [PipelineAggregation] = []
    let members = try Options.read(json, of: .object("aggregations")) { $0.remaining() }
    for member in members {
      try PlanRunner.poll(context.budget)
      let definition = try definition(member, below: ancestors)
      if let pipeline = try PipelineAggregation(definition, context) {
        pipelines.append(pipeline)
      } else {
        level.aggregations.append((definition, try computation(definition)))
      }
    }
    try level.add(pipelines, context.budget)
    return level
  }

  private func definition(_ member: JSON.Member, below ancestors: [(name: String, type: String)])
    throws(SearchError) -> Definition
  {
    let name = member.name
    guard !name.isEmpty, !name.contains(where: { "[]>".contains($0) }) else {
      throw .parsing(
        "Invalid aggregation name [\(name)]. Aggregation names can contain any character except "
          + "'[', ']', and '>'")
    }
    if let wrong = ([member] + member.value.members).first(where: { !$0.value.isObject }) {
      throw .parsing(
        "Expected [START_OBJECT] under [\(wrong.name)], but got a [\(wrong.value.tokenName)] in "
          + "[\(name)]")
    }
    return try Options.read(member.value, of: .keys(in: name)) { (options) throws(SearchError) in
      let (meta, inner) = (options.json("meta"), options.json("aggs"))
      guard inner == nil || !options.has("aggregations") else {
        throw .parsing("Found two sub aggregation definitions under [\(name)]")
      }
      let children = inner ?? options.json("aggregations")
      let types = options.remaining()
      guard let type = types.first else {
        throw .parsing("Missing definition for aggregation [\(name)]")
      }
      guard types.count == 1 else {
        throw .parsing(
          "Found two aggregation type definitions in [\(name)]: [\(type.name)] and "
            + "[\(types[1].name)]")
      }
      return Definition(
        name: name, type: type.name, options: type.value, meta: meta, ancestors: ancestors,
        inner: try level(children, below: ancestors + [(name, type.name)]))
    }
  }

  private func computation(_ definition: Definition) throws(SearchError) -> Computation {
    if definition.type == "filter" { return try filter(definition) }
    guard let kind = AggregationKind.all[definition.type] else {
      throw AggregationKind.error(forUnknown: definition.type)
    }
    guard kind.shape != .metric || definition.inner.isEmpty else {
      throw SearchError(
        "aggregation_initialization_exception",
        "Aggregator [\(definition.name)] of type [\(definition.type)] cannot accept "
          + "sub-aggregations", status: 500)
    }
    return try Options.read(definition.options, of: kind.owner(definition)) {
      (options) throws(SearchError) in try kind.read(self)(definition, options)
    }
  }

  // Result computation.

  private func results(of level: AggregationLevel, _ found: [FoundDocuments]) throws(SearchError)
    -> [AggregationResult]
  {
    var results = try level.aggregations.map { (aggregation) throws(SearchError) in
      try result(of: aggregation, found)
    }
    for pipeline in level.pipelines {
      if let result = try pipeline.result(beside: results) { results.append(result) }
    }
    return results
  }

  func result(of aggregation: AggregationLevel.Entry, _ found: [FoundDocuments])
    throws(SearchError) -> AggregationResult
  {
    try PlanRunner.poll(context.budget)
    let outer = context.profile
    context.profile = outer?.child(aggregation.definition)
    defer { context.profile = outer }
    let start = outer == nil ? 0 : context.time.monotonicNanoseconds
    var result = try aggregation.compute(found)
    (result.name, result.meta) = (aggregation.definition.name, aggregation.definition.meta)
    context.profile?.record(
      result, aggregation.definition, found,
      nanoseconds: context.time.monotonicNanoseconds &- start)
    return result
  }

  private func complete(_ bucket: inout Bucket, _ definition: Definition) throws(SearchError) {
    try PlanRunner.poll(context.budget, taking: 256)
    bucket.results = try results(of: definition.inner, bucket.documents)
    bucket.documents = []
  }

  /// The result of a multi-bucket aggregation, with its sub-aggregations and parent pipelines.
  /// - Parameter type: the name for `typed_keys`, if it is not the aggregation's type.
  func multiBucketResult(
    _ buckets: [Bucket], _ definition: Definition, type: String? = nil, isKeyed: Bool = false,
    members: [JSON.Member] = []
  ) throws(SearchError) -> AggregationResult {
    try context.addBuckets(buckets.count)
    var buckets = buckets
    for index in buckets.indices { try complete(&buckets[index], definition) }
    for pipeline in definition.inner.pipelines { try pipeline.apply(to: &buckets) }
    return AggregationResult(type ?? definition.type, members, .buckets(buckets, isKeyed: isKeyed))
  }

  /// The result of a single-bucket aggregation.
  func singleBucketResult(
    _ documents: [FoundDocuments], _ definition: Definition, type: String? = nil
  )
    throws(SearchError) -> AggregationResult
  {
    var bucket = Bucket(documents: documents)
    try complete(&bucket, definition)
    return AggregationResult(type ?? definition.type, [], .bucket(bucket))
  }
}

extension SearchError {
  /// The error for an aggregation that is well formed but cannot be computed.
  static func aggregation(_ reason: String) -> SearchError {
    SearchError("aggregation_execution_exception", reason, status: 500)
  }
}
