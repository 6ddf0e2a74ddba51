import EngineAPI

/// The `order` of `terms` and of the histograms. Ties are broken by ascending key.
struct BucketOrder {
  private enum Criterion {
    case key, count
    case metric(BucketPath, AggregationLevel.Entry)
  }

  private var criteria: [(criterion: Criterion, isDescending: Bool)] = []
  private let aggregator: Aggregator

  /// - Parameter defaultOrder: the order to use if the request has none.
  init(
    _ options: Options, defaultOrder: JSON, _ definition: Aggregator.Definition,
    _ aggregator: Aggregator
  ) throws(SearchError) {
    self.aggregator = aggregator
    for item in (options.json("order") ?? defaultOrder).list {
      guard !item.members.isEmpty else {
        throw options.invalidValue("order", "must specify at least one field")
      }
      for member in item.members {
        guard let direction = member.value.stringValue?.lowercased(),
          direction == "asc" || direction == "desc"
        else { throw .parsing("Unknown order direction [\(member.value.javaText)]") }
        criteria.append((try criterion(member.name, definition), direction == "desc"))
      }
    }
  }

  private func criterion(_ text: String, _ definition: Aggregator.Definition) throws(SearchError)
    -> Criterion
  {
    if ["_key", "_term", "_time"].contains(text) { return .key }
    if text == "_count" { return .count }
    let path = try BucketPath(text)
    func invalid(_ reason: String) -> SearchError {
      .aggregation("Invalid aggregation order path [\(text)]. " + reason)
    }
    guard let entry = definition.inner[path.first] else {
      throw invalid(
        "The provided aggregation [\(path.first)] either does not exist, or is a pipeline "
          + "aggregation and cannot be used to sort the buckets.")
    }
    // Evaluate the path on an empty bucket to check that it resolves to a number.
    var empty = Bucket(documents: [])
    empty.results = [try aggregator.result(of: entry, [])]
    guard AggregationKind.all[entry.definition.type]?.shape != .buckets,
      (try? path.value(in: empty, countsBuckets: true)) != nil
    else {
      throw invalid(
        "Buckets can only be sorted on a sub-aggregator path that is built out of zero or more "
          + "single-bucket aggregations within the path and a final single-bucket or a metrics "
          + "aggregation at the path end. A multi-value metric needs the name of a value.")
    }
    return .metric(path, entry)
  }

  /// Whether sorting needs the buckets' documents.
  var needsDocuments: Bool {
    criteria.contains { if case .metric = $0.criterion { true } else { false } }
  }

  var isByKey: Bool { if case .key? = criteria.first?.criterion { true } else { false } }

  /// The first buckets in this order.
  /// - Parameter buckets: in the order of their keys.
  func sorted(_ buckets: [Bucket], countMax: Int = .max) throws(SearchError) -> [Bucket] {
    // An empty column means sorting by key.
    let columns = try criteria.map { (entry) throws(SearchError) in
      (values: try values(entry.criterion, buckets), isDescending: entry.isDescending)
    }
    func precedes(_ a: Int, _ b: Int) -> Bool {
      for (values, isDescending) in columns {
        if values.isEmpty { return isDescending ? b < a : a < b }
        if let result = Self.precedes(values[a], values[b], isDescending) { return result }
      }
      return a < b
    }
    // Whenever the candidates reach twice the limit, keep only the best half.
    var (order, worst): ([Int], Int?) = ([], nil)
    for index in buckets.indices where worst.map({ precedes(index, $0) }) ?? true {
      order.append(index)
      guard order.count / 2 >= countMax else { continue }
      order = Array(order.sorted(by: precedes).prefix(countMax))
      worst = order.last
    }
    return order.sorted(by: precedes).prefix(countMax).map { buckets[$0] }
  }

  /// NaN comes last in both directions.
  /// - Returns: nil for a tie.
  static func precedes(_ a: Double, _ b: Double, _ isDescending: Bool) -> Bool? {
    if a.isNaN || b.isNaN { return a.isNaN == b.isNaN ? nil : b.isNaN }
    return a == b ? nil : (a < b) != isDescending
  }

  private func values(_ criterion: Criterion, _ buckets: [Bucket]) throws(SearchError) -> [Double] {
    switch criterion {
    case .key: []
    case .count: buckets.map { Double($0.count) }
    case .metric(let path, let entry):
      try buckets.map { (bucket) throws(SearchError) in
        var bucket = bucket
        bucket.results = [try aggregator.result(of: entry, bucket.documents)]
        return try path.value(in: bucket, countsBuckets: true) ?? .nan
      }
    }
  }
}
