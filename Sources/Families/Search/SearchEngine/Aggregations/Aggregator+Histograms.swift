import DataFormats
import EngineAPI

/// Buckets for intervals of numbers.
extension Aggregator {
  /// The options that `histogram` and `date_histogram` share. Intervals are numbered by integers.
  struct Histogram {
    let source: ValueSource
    let countMin: Int
    private let isKeyed: Bool
    private let order: BucketOrder?
    private let definition: Definition
    private let aggregator: Aggregator

    init(
      _ options: Options, _ source: ValueSource, _ definition: Definition, _ aggregator: Aggregator
    )
      throws(SearchError)
    {
      (self.source, self.definition, self.aggregator) = (source, definition, aggregator)
      countMin = try options.int("min_doc_count", from: 0) ?? 0
      isKeyed = try options.flag("keyed") ?? false
      let order = try BucketOrder(options, defaultOrder: ["_key": "asc"], definition, aggregator)
      self.order = options.has("order") ? order : nil
      for pipeline in definition.inner.pipelines where countMin > 0 {
        try pipeline.checkSparseParent()
      }
    }

    /// Groups documents by interval. A range is in every interval that it overlaps.
    /// - Parameters:
    ///   - interval: the interval of a value.
    ///   - isMonotonic: whether a higher value is never in a lower interval.
    ///   - limits: the intervals within `hard_bounds`.
    ///   - between: all intervals from one to another.
    func groups(
      _ found: [FoundDocuments], interval: (BucketKey) -> Int64, isMonotonic: Bool = true,
      limits: (min: Int64, max: Int64),
      between: (Int64, Int64) throws(SearchError) -> [Int64]
    ) throws(SearchError) -> [Int64: [FoundDocuments]] {
      guard source.kind == .range else {
        return try source.groups(found, isMonotonic: isMonotonic) { key in
          let number = interval(key)
          return number >= limits.min && number <= limits.max ? number : nil
        }
      }
      return try found.grouped { (part, groups) throws(SearchError) in
        guard let column = source.column(in: part), let numbers = column.numbers else { return }
        let isFloating = column.field.type.rangeElement?.isFloating ?? false
        for document in part.documents {
          let ends = numbers[document].map { end in
            interval(isFloating ? .double(SortableNumber.double(end)) : .int(end))
          }
          for index in stride(from: 0, to: ends.count - 1, by: 2) {
            let (first, last) = (max(ends[index], limits.min), min(ends[index + 1], limits.max))
            guard first <= last else { continue }
            let covered = try between(first, last)
            try PlanRunner.poll(aggregator.context.budget, taking: 8 * covered.count)
            for number in covered where number <= last { groups.add(document, to: number) }
          }
        }
      }
    }

    /// - Parameter extent: the intervals of `extended_bounds`.
    func result(
      _ groups: [Int64: [FoundDocuments]], extent: (min: Int64?, max: Int64?),
      key: (Int64) -> BucketKey, between: (Int64, Int64) throws(SearchError) -> [Int64]
    ) throws(SearchError) -> AggregationResult {
      var numbers = groups.keys.sorted()
      if countMin == 0, let first = [numbers.first, extent.min].compactMap({ $0 }).min(),
        let last = [numbers.last, extent.max].compactMap({ $0 }).max(), first <= last
      {
        numbers = Set(try between(first, last)).union(numbers).sorted()
      }
      let buckets = try numbers.typedCompactMap { (number) throws(SearchError) -> Bucket? in
        try PlanRunner.poll(aggregator.context.budget, taking: 256)
        var bucket = Bucket(key(number), documents: groups[number] ?? [])
        guard bucket.count >= countMin else { return nil }
        bucket.label(source.format, isTextFirst: true)
        return bucket
      }
      return try aggregator.multiBucketResult(
        order?.sorted(buckets) ?? buckets, definition, isKeyed: isKeyed)
    }
  }

  /// The `min` and `max` of `extended_bounds` or `hard_bounds`.
  struct Bounds {
    var min: BucketKey?
    var max: BucketKey?

    /// - Throws: if a minimum exceeds its maximum, or the extended bounds exceed the hard ones.
    static func both(
      _ options: Options, _ name: String, _ parse: (JSON) throws(SearchError) -> BucketKey
    ) throws(SearchError) -> (extended: Bounds, hard: Bounds) {
      func read(_ option: String) throws(SearchError) -> Bounds {
        let bounds = try options.nested(option) { (options) throws(SearchError) in
          Bounds(min: try options.json("min").map(parse), max: try options.json("max").map(parse))
        }
        if let min = bounds?.min, let max = bounds?.max, max < min {
          throw .illegalArgument(
            "[\(option).min][\(ValueFormat.raw.text(min))] cannot be greater than [\(option).max]"
              + "[\(ValueFormat.raw.text(max))] for histogram aggregation [\(name)]")
        }
        return bounds ?? Bounds()
      }
      let (extended, hard) = (try read("extended_bounds"), try read("hard_bounds"))
      for case (let low?, let high?) in [(hard.min, extended.min), (extended.max, hard.max)]
      where high < low {
        throw .illegalArgument("Extended bounds have to be inside hard bounds in [\(name)]")
      }
      return (extended, hard)
    }
  }

  func histogram(_ definition: Definition, _ options: Options) throws(SearchError) -> Computation {
    let source = try ValueSource(
      options, ValueSource.numbers + [.range], for: definition.type, self)
    if let field = source.field, field.type == .dateRange || field.type == .ipRange {
      throw .illegalArgument(
        "Expected numeric range type but found non-numeric range [\(field.type.rawValue)]")
    }
    let histogram = try Histogram(options, source, definition, self)
    let offset = try options.double("offset") ?? 0
    let (extended, hard) = try Bounds.both(options, definition.name) { (json) throws(SearchError) in
      .double(try ValueFormat.raw.number(json, now: 0).number ?? 0)
    }
    guard let width = try options.double("interval"), width > 0 else {
      throw .illegalArgument("[interval] must be >0 for histogram aggregation [\(definition.name)]")
    }
    func interval(_ key: BucketKey) -> Int64 {
      Int64(clampedTo: (((key.number ?? 0) - offset) / width).rounded(.down))
    }
    func between(_ first: Int64, _ last: Int64) throws(SearchError) -> [Int64] {
      let (distance, overflows) = last.subtractingReportingOverflow(first)
      try context.checkBuckets(overflows ? .max : Int(distance))
      return Array(first...last)
    }
    // The hard bounds of numbers are compared with a key before `offset` is added to it.
    let lowest = hard.min?.number.map { Int64(clampedTo: ($0 / width).rounded(.up)) }
    let highest = hard.max?.number.map { Int64(clampedTo: ($0 / width).rounded(.down)) }
    let (low, high) =
      source.kind == .range ? (hard.min.map(interval), hard.max.map(interval)) : (lowest, highest)
    return { (found) throws(SearchError) in
      try histogram.result(
        histogram.groups(
          found, interval: interval, limits: (low ?? .min, high ?? .max), between: between),
        extent: (extended.min.map(interval), extended.max.map(interval)),
        key: { .double(Double($0) * width + offset) }, between: between)
    }
  }

  // A bucket of `variable_width_histogram`, whose bounds adapt to the data.

  private struct Cluster {
    var min: Double
    var max: Double
    var sum: Double
    var count: Int

    var centroid: Double { sum / Double(count) }

    mutating func absorb(_ next: Cluster) {
      (max, sum, count) = (next.max, sum + next.sum, count + next.count)
    }
  }

  /// Splits the sorted values into runs of equal size, then merges the closest neighbors.
  ///
  /// Elasticsearch does this with the first `initial_buffer` values and adds the others in index
  /// order, so its result for more values is unspecified. Loupe buffers all of them.
  func variableWidthHistogram(_ definition: Definition, _ options: Options) throws(SearchError)
    -> Computation
  {
    let source = try numberSource(definition, options)
    let wanted = try options.int("buckets", from: 1) ?? 10
    let runCount = (try options.int("shard_size", from: 2) ?? wanted * 50) * 3 / 4
    try options.hint(.int, "initial_buffer")
    try context.checkBuckets(wanted)
    guard runCount >= wanted else {
      throw .illegalArgument(
        "3/4 of shard_size must be at least buckets but was [\(runCount)<\(wanted)] for "
          + "[\(definition.name)]")
    }
    return { (found) throws(SearchError) in
      let clusters = try clusters(source.numbers(found).sorted(), runCount, wanted)
      let groups = try source.groups(found, isMonotonic: true) { key in
        clusters.partitionPoint { $0.max < key.number ?? 0 }
      }
      let buckets = clusters.enumerated().map { index, cluster in
        var bucket = Bucket(.double(cluster.centroid), documents: groups[index] ?? [])
        bucket.name = source.format.text(.double(cluster.centroid))
        bucket.members = [("min", cluster.min), ("key", cluster.centroid), ("max", cluster.max)]
          .flatMap { source.format.members($0, $1) }
        return bucket
      }
      return try multiBucketResult(buckets, definition)
    }
  }

  private func clusters(_ values: [Double], _ runCount: Int, _ wanted: Int) throws(SearchError)
    -> [Cluster]
  {
    let runLength = (values.count + runCount - 1) / runCount
    var clusters: [Cluster] = []
    for value in values {
      let single = Cluster(min: value, max: value, sum: value, count: 1)
      if let last = clusters.last, last.count < runLength || last.max == value {
        clusters[clusters.count - 1].absorb(single)
      } else {
        clusters.append(single)
      }
    }
    while clusters.count > wanted {
      try PlanRunner.poll(context.budget, taking: clusters.count)
      func gap(_ index: Int) -> Double { clusters[index].centroid - clusters[index - 1].centroid }
      guard let closest = (1..<clusters.count).min(by: { gap($0) < gap($1) }) else { break }
      let next = clusters.remove(at: closest)
      clusters[closest - 1].absorb(next)
    }
    return clusters
  }
}
