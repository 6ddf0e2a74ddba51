import EngineAPI

/// An aggregation over the results of other aggregations.
///
/// A sibling pipeline summarizes the buckets of an aggregation beside it. A parent pipeline adds
/// to, removes or sorts the buckets of the aggregation that it is in.
///
/// **Source:** Elasticsearch documentation, "Pipeline aggregations".
struct PipelineAggregation {
  typealias Summary = ([(name: String, value: Double)]) -> AggregationResult
  typealias Change = (inout [Bucket]) throws(SearchError) -> Void

  private enum Action {
    case sibling(PipelineInput, Summary)
    case parent(Change)
  }

  private static let siblings = [
    "avg_bucket", "sum_bucket", "min_bucket", "max_bucket", "stats_bucket", "extended_stats_bucket",
    "percentiles_bucket",
  ]
  /// The pipeline types that need buckets at regular intervals.
  private static let series = [
    "derivative", "cumulative_sum", "serial_diff", "moving_avg", "moving_fn",
  ]
  static let types = siblings + series + ["bucket_script", "bucket_selector", "bucket_sort"]

  private let definition: Aggregator.Definition
  private let action: Action
  /// The paths of the results that the pipeline reads.
  let paths: [BucketPath]

  var name: String { definition.name }

  /// - Returns: nil if the aggregation is not a pipeline.
  init?(_ definition: Aggregator.Definition, _ context: SearchContext) throws(SearchError) {
    guard Self.types.contains(definition.type) else { return nil }
    guard definition.inner.isEmpty else {
      throw .parsing("Aggregation [\(definition.name)] cannot define sub-aggregations")
    }
    self.definition = definition
    let isObject = [
      "bucket_script", "bucket_sort", "cumulative_sum", "moving_fn", "percentiles_bucket",
    ].contains(
      definition.type)
    let owner: Options.Owner = isObject ? .object(definition.type) : .keys(in: definition.name)
    (action, paths) = try Options.read(definition.options, of: owner) {
      (options) throws(SearchError) -> (Action, [BucketPath]) in
      let reader = PipelineReader(definition: definition, options: options, context: context)
      if Self.siblings.contains(definition.type) {
        let input = try reader.input()
        return (.sibling(input, try reader.summary()), [input.path])
      }
      let (change, paths) =
        if Self.series.contains(definition.type) {
          try reader.series()
        } else if definition.type
          == "bucket_sort"
        { try reader.sort() } else { try reader.script() }
      return (.parent(change), paths)
    }
  }

  /// - Throws: if the pipeline is not allowed at this level.
  func check(in level: AggregationLevel) throws(SearchError) {
    let subject = "\(definition.type) aggregation [\(name)]"
    if case .sibling(let input, _) = action {
      guard let type = level[input.path.first]?.definition.type else {
        throw .validation(
          "buckets_path aggregation does not exist for aggregation [\(name)]: \(input.path.text)")
      }
      guard AggregationKind.all[type]?.shape == .buckets else {
        throw .validation(
          "The first aggregation in buckets_path must be a multi-bucket aggregation for "
            + "aggregation [\(name)] found :\(type) for buckets path: \(input.path.text)")
      }
      return
    }
    let parent = definition.ancestors.last
    if Self.series.contains(definition.type),
      !["histogram", "date_histogram", "auto_date_histogram"].contains(parent?.type)
    {
      throw .validation(
        subject + " must have a histogram, date_histogram or auto_date_histogram as parent"
          + (parent == nil ? " but doesn't have a parent" : ""))
    }
    guard let parent else {
      throw .validation(subject + " must be declared inside of another aggregation")
    }
    guard AggregationKind.all[parent.type]?.shape == .buckets else {
      throw .illegalArgument(
        "Expected a multi bucket aggregation but got [\(parent.type)] for aggregation "
          + "[\(parent.name)]")
    }
  }

  /// - Throws: if the pipeline needs the empty buckets that its histogram omits.
  func checkSparseParent() throws(SearchError) {
    guard Self.series.contains(definition.type) else { return }
    throw .validation(
      "parent histogram of \(definition.type) aggregation [\(name)] must have min_doc_count of 0")
  }

  /// - Returns: nil for a parent pipeline.
  func result(beside results: [AggregationResult]) throws(SearchError) -> AggregationResult? {
    guard case .sibling(let input, let summarize) = action,
      case .buckets(let buckets, _)? = results.first(where: { $0.name == input.path.first })?
        .content
    else { return nil }
    let inner = PipelineInput(path: input.path.inner, gapPolicy: input.gapPolicy)
    let values = try buckets.typedCompactMap { (bucket) throws(SearchError) in
      try inner.value(in: bucket).flatMap { $0.isNaN ? nil : (name: bucket.name, value: $0) }
    }
    var result = summarize(values)
    (result.name, result.meta) = (name, definition.meta)
    return result
  }

  /// Does nothing for a sibling pipeline.
  func apply(to buckets: inout [Bucket]) throws(SearchError) {
    if case .parent(let change) = action { try change(&buckets) }
  }
}

/// A number that a pipeline reads from each bucket.
struct PipelineInput {
  enum GapPolicy: String, CaseIterable {
    case skip, insertZeros = "insert_zeros", keepValues = "keep_values"
  }

  let path: BucketPath
  let gapPolicy: GapPolicy

  /// A gap is a value that is not finite, or any value but the count of an empty bucket.
  /// - Returns: NaN for a gap that is skipped, and nil if the bucket lacks the result.
  func value(in bucket: Bucket) throws(SearchError) -> Double? {
    guard let value = try path.value(in: bucket) else { return nil }
    let isEmpty = bucket.count == 0 && path.steps != ["_count"] && gapPolicy != .keepValues
    if value.isFinite, !isEmpty { return value }
    return gapPolicy == .insertZeros ? 0 : .nan
  }
}
