import DateTime
import EngineAPI

/// Buckets for intervals of time.
extension Aggregator {
  func dateHistogram(_ definition: Definition, _ options: Options) throws(SearchError)
    -> Computation
  {
    let zone = try Self.zone(options)
    let source = try ValueSource(
      options, [.date, .number, .boolean, .range], for: definition.type, self, zone: zone)
    if let field = source.field, source.kind == .range, field.type != .dateRange {
      throw .illegalArgument(
        "Expected date range type but found range type [\(field.type.rawValue)]")
    }
    let histogram = try Histogram(options, source, definition, self)
    let steps = try DateSteps(options, in: zone)
    let (extended, hard) = try Bounds.both(options, definition.name) { (json) throws(SearchError) in
      // A number is in milliseconds, whatever the format.
      if case .number = json { return try ValueFormat.raw.number(json, now: 0) }
      return try source.format.number(json, now: context.now)
    }
    func rounded(_ bound: BucketKey?) -> Int64? { bound?.integer.map(steps.unshiftedStart) }
    func between(_ first: Int64, _ last: Int64) throws(SearchError) -> [Int64] {
      try steps.starts(from: steps.start(of: first), to: steps.start(of: last), context)
    }
    // The upper hard bound excludes its own interval, except for ranges.
    let limits = (
      rounded(hard.min) ?? .min,
      rounded(hard.max).map { source.kind == .range ? $0 : $0 - 1 } ?? .max
    )
    let extent = (
      rounded(extended.min).map { $0 + steps.offset },
      rounded(extended.max).map { $0 + steps.offset }
    )
    return { (found) throws(SearchError) in
      let groups = try histogram.groups(
        found, interval: { steps.start(of: $0.integer ?? 0) }, isMonotonic: steps.isMonotonic,
        limits: limits, between: between)
      return try histogram.result(groups, extent: extent, key: BucketKey.int, between: between)
    }
  }

  /// The units of `auto_date_histogram`, and how many of each can form one bucket.
  private static let automaticUnits: [(name: String, symbol: String, multiples: [Int])] = [
    ("second", "s", [1, 5, 10, 30]), ("minute", "m", [1, 5, 10, 30]), ("hour", "h", [1, 3, 12]),
    ("day", "d", [1, 7]), ("month", "M", [1, 3]), ("year", "y", [1, 5, 10, 20, 50, 100]),
  ]

  func autoDateHistogram(_ definition: Definition, _ options: Options) throws(SearchError)
    -> Computation
  {
    let zone = try Self.zone(options)
    let source = try ValueSource(
      options, [.date, .number, .boolean], for: definition.type, self, zone: zone)
    let wanted = try options.int("buckets", from: 1) ?? 10
    try context.checkBuckets(wanted)
    let smallest = try options.choice("minimum_interval", Self.automaticUnits.map(\.name))
    let units = Self.automaticUnits.drop { $0.name != smallest ?? "second" }
    return { (found) throws(SearchError) in
      let times = try source.numbers(found).map(Int64.init(clampedTo:))
      for (name, symbol, multiples) in units {
        guard let unit = CalendarUnit(interval: name) else { continue }
        let steps = DateSteps(unit, in: zone)
        let countMax = name == "year" ? nil : wanted * (multiples.last ?? 1)
        guard let starts = try starts(of: times, steps, unit, countMax: countMax) else { continue }
        let multiple = multiples.first { starts.count <= wanted * $0 } ?? 100
        let groups = try source.groups(found, isMonotonic: true) { key in
          (starts.partitionPoint { $0 <= Instant.clamped(key.integer ?? 0) } - 1) / multiple
        }
        let buckets = stride(from: 0, to: starts.count, by: multiple).map { index in
          var bucket = Bucket(.int(starts[index]), documents: groups[index / multiple] ?? [])
          bucket.label(source.format, isTextFirst: true)
          return bucket
        }
        var result = try self.multiBucketResult(buckets, definition)
        result.trailingMembers = [.init("interval", .string("\(multiple)\(symbol)"))]
        return result
      }
      return try self.multiBucketResult([], definition)
    }
  }

  /// The starts of all units from the first time to the last.
  /// - Returns: nil if there are more than `countMax`.
  private func starts(of times: [Int64], _ steps: DateSteps, _ unit: CalendarUnit, countMax: Int?)
    throws(SearchError) -> [Int64]?
  {
    guard let first = times.min().map(steps.start), let last = times.max().map(steps.start) else {
      return []
    }
    guard let countMax else { return try steps.starts(from: first, to: last, context) }
    // Elasticsearch's estimate, in which a month has 30 days, can reject a unit that would fit.
    let length = unit == .month ? 30 * 86_400_000 : unit.averageMilliseconds
    guard Double(last - first) <= Double(countMax) * Double(length) else { return nil }
    let starts = try steps.starts(from: first, to: last, context, countMax: countMax + 1)
    return starts.count <= countMax ? starts : nil
  }
}
