import EngineAPI

/// The profiling data of an aggregation and its sub-aggregations.
final class AggregationProfile {
  private let name: String
  private let type: String
  private var children: [AggregationProfile] = []
  private var nanoseconds: UInt64 = 0
  private var documentCount = 0
  private var debug: [JSON.Member] = []

  init(_ name: String, _ type: String) {
    self.name = name
    self.type = type
  }

  /// Returns a sub-aggregation's profile, creating it if needed. All buckets share one profile.
  func child(_ definition: Aggregator.Definition) -> AggregationProfile {
    if let known = children.first(where: { $0.name == definition.name }) { return known }
    let child = AggregationProfile(definition.name, definition.type)
    children.append(child)
    return child
  }

  func record(
    _ result: AggregationResult, _ definition: Aggregator.Definition, _ found: [FoundDocuments],
    nanoseconds: UInt64
  ) {
    self.nanoseconds += nanoseconds
    documentCount += found.documentCount
    debug = []
    if case .buckets(let buckets, _) = result.content {
      debug.append(.init("total_buckets", .int(buckets.count)))
    }
    guard type == "terms" else { return }
    let columns = found.compactMap { part in
      definition.options["field"]?.text.flatMap(part.index.mapping.field).flatMap {
        part.reader.segment.fields[$0.name]?.ordinals
      }
    }
    guard !columns.isEmpty else {
      debug.append(
        .init("result_strategy", result.type == "dterms" ? "double_terms" : "long_terms"))
      return
    }
    let singleCount = columns.count { $0.values.count <= $0.starts.count - 1 }
    let inner = definition.inner.aggregations.map { JSON.string($0.definition.name) }
    if definition.options["collect_mode"]?.text == "breadth_first" {
      debug.append(.init("deferred_aggregators", .array(inner)))
    }
    debug += [
      .init("result_strategy", "terms"), .init("collection_strategy", "dense"),
      .init("segments_with_single_valued_ords", .int(singleCount)),
      .init("segments_with_multi_valued_ords", .int(columns.count - singleCount)),
      .init("has_filter", .bool(definition.options["include"] != nil)),
    ]
  }

  /// The name of the corresponding aggregator class in Elasticsearch.
  private var className: String {
    switch type {
    case "terms":
      return debug.contains { $0.value == "terms" }
        ? "GlobalOrdinalsStringTermsAggregator" : "NumericTermsAggregator"
    case "histogram": return "NumericHistogramAggregator"
    case "auto_date_histogram": return "AutoDateHistogramAggregator.FromSingle"
    default: return Self.camelCase(type) + "Aggregator"
    }
  }

  /// Converts `date_histogram` to `DateHistogram`.
  static func camelCase(_ type: String) -> String {
    type.split(separator: "_").map { $0.prefix(1).uppercased() + $0.dropFirst() }.joined()
  }

  private var json: JSON {
    var members: [JSON.Member] = [
      .init("type", .string(className)), .init("description", .string(name)),
      .init("time_in_nanos", .int(nanoseconds)),
      .init(
        "breakdown",
        [
          "collect": .int(nanoseconds), "collect_count": .int(documentCount),
        ]),
    ]
    if !debug.isEmpty { members.append(.init("debug", .object(debug))) }
    if !children.isEmpty { members.append(.init("children", .array(children.map(\.json)))) }
    return .object(members)
  }

  /// The `profile` section of a response. One collector serves all indices, so each one reports its
  /// total time.
  func json(_ runner: SearchRunner, _ call: Call, searchNanoseconds: UInt64) throws(SearchError)
    -> JSON
  {
    let shards = try runner.targets.map { (target) throws(SearchError) -> JSON in
      let start = call.nanoseconds
      let rewritten = try LuceneQuery(
        runner.request.query, filter: target.aliasFilter, target.index, target.readers,
        call.context, as: .rewritten)
      let rewriteTime = JSON.int(call.nanoseconds &- start)
      let query = try rewritten.profile(over: target.readers, call.context)
      return [
        "id": .string("[\(call.nodeID)][\(target.index.name)][0]"),
        "searches": [
          [
            "query": [query], "rewrite_time": rewriteTime,
            "collector": [
              [
                "name": "SimpleTopScoreDocCollector", "reason": "search_top_hits",
                "time_in_nanos": .int(searchNanoseconds),
              ]
            ],
          ]
        ], "aggregations": .array(children.map(\.json)),
      ]
    }
    return ["shards": .array(shards)]
  }
}
