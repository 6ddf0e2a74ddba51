import DataFormats
import DateTime
import EngineAPI

/// Buckets for steps of the same length, and of time.
extension Aggregator {
  /// Documents by the steps that their values are in; a range is in every step that it touches.
  /// - Parameters:
  ///   - step: the step of a value; nil for what is no number, or beyond all bounds.
  ///   - between: the steps from one to another, as far as they are within the bounds.
  private func stepped(
    _ source: ValueSource, _ found: [FoundDocuments],
    _ step: (BucketKey, Field?, _ isBound: Bool) -> Int64?,
    between: (Int64, Int64) throws(SearchFault) -> [Int64]
  ) throws(SearchFault) -> [Int64: [FoundDocuments]] {
    try found.grouped { (part, groups) throws(SearchFault) in
      let field = try source.field(in: part.index)
      guard let field, let element = field.type.rangeElement else {
        try source.forEach(part) { document, key in
          if let bucket = step(key, field, false) { groups.add(document, to: bucket) }
        }
        return
      }
      guard let column = part.reader.segment.fields[field.name]?.numbers else { return }
      func bucket(of bound: Int64) -> Int64? {
        step(
          element.isFloating ? .double(SortableNumber.double(bound)) : .int(bound), field, true)
      }
      for document in part.documents {
        let bounds = Array(column[document])
        for place in stride(from: 0, to: bounds.count - 1, by: 2) {
          guard let first = bucket(of: bounds[place]), let last = bucket(of: bounds[place + 1])
          else {
            continue
          }
          let buckets = try between(first, last)
          try PlanRunner.poll(context.budget, taking: 8 * buckets.count)
          for bucket in buckets { groups.add(document, to: bucket) }
        }
      }
    }
  }

  func histogram(_ definition: Definition, _ found: [FoundDocuments]) throws(SearchFault) -> Result
  {
    let options = definition.options
    guard let interval = options["interval"]?.double, interval > 0 else {
      throw .illegalArgument("[interval] must be >0 for histogram aggregation [\(definition.name)]")
    }
    let source = try ValueSource(options, context, kind: definition.type)
    let offset = options["offset"]?.double ?? 0
    let (least, greatest) = (
      options["hard_bounds"]?["min"]?.double ?? -.infinity,
      options["hard_bounds"]?["max"]?.double ?? .infinity
    )
    func step(_ value: Double) -> Int64 {
      Int64(clampedTo: ((value - offset) / interval).rounded(.down))
    }
    func steps(from first: Int64, to last: Int64) throws(SearchFault) -> [Int64] {
      guard first <= last else { return [] }
      let (distance, overflows) = last.subtractingReportingOverflow(first)
      try context.checkBuckets(overflows ? .max : Int(distance))
      return Array(first...last)
    }
    let groups = try stepped(source, found) { key, _, isBound in
      let value: Double
      switch key {
      case .int(let number): value = Double(number)
      case .double(let number): value = number
      case .term: return nil
      }
      let found = step(value)
      return isBound || (least...greatest).contains(Double(found) * interval) ? found : nil
    } between: { (first, last) throws(SearchFault) in
      try steps(from: max(first, step(least)), to: min(last, step(greatest)))
    }
    var keys = groups.keys.sorted()
    let countMin = try definition.count("min_doc_count", 0)
    if countMin == 0 {
      let extended = try extent(of: definition) { $0.double }
      let low = [keys.first, extended.min.map(step)].compactMap { $0 }.min()
      let high = [keys.last, extended.max.map(step)].compactMap { $0 }.max()
      if let low, let high { keys = try steps(from: low, to: high) }
    }
    let buckets = try keys.gathered { (key) throws(SearchFault) -> Bucket? in
      try PlanRunner.poll(context.budget, taking: 256)
      let documents = groups[key] ?? []
      guard documents.documentCount >= countMin else { return nil }
      return Bucket(
        members: [.init("key", .double(Double(key) * interval + offset))],
        count: documents.documentCount, documents: documents)
    }
    return try ordered("histogram", buckets, definition)
  }

  /// `extended_bounds`: buckets are shown from one to the other, whether documents are in them or
  /// not.
  private func extent(
    of definition: Definition, _ read: (JSON) throws(SearchFault) -> Double?
  ) throws(SearchFault) -> (min: Double?, max: Double?) {
    let bounds = definition.options["extended_bounds"]
    let (least, greatest) = (
      try bounds?["min"].flatMap(read), try bounds?["max"].flatMap(read)
    )
    if let least, let greatest, least > greatest {
      throw .illegalArgument(
        "[extended_bounds.min][\(JavaNumber.text(least))] cannot be greater than "
          + "[extended_bounds.max][\(JavaNumber.text(greatest))] for histogram aggregation "
          + "[\(definition.name)]")
    }
    return (least, greatest)
  }

  private func ordered(_ type: String, _ buckets: [Bucket], _ definition: Definition)
    throws(SearchFault) -> Result
  {
    var written = try write(buckets, definition)
    if let order = definition.options["order"]?.list.flatMap(\.members).first {
      let path = order.name == "_count" ? "doc_count" : order.name == "_key" ? "key" : order.name
      let isDescending = order.value.text == "desc"
      let values = written.map { PipelineAggregations.value(path, in: $0) ?? 0 }
      let places = written.indices.sorted {
        values[$0] == values[$1] ? $0 < $1 : (values[$0] < values[$1]) != isDescending
      }
      written = places.map { written[$0] }
    }
    guard definition.options["keyed"]?.bool == true else {
      return Result(type: type, json: ["buckets": .array(written)])
    }
    let members = written.map { bucket in
      JSON.Member((bucket["key_as_string"] ?? bucket["key"])?.text ?? "", bucket)
    }
    return Result(type: type, json: ["buckets": .object(members)])
  }

  // By dates.

  func dateHistogram(_ definition: Definition, _ found: [FoundDocuments]) throws(SearchFault)
    -> Result
  {
    let zone = definition.options["time_zone"]?.text.flatMap { TimeZone($0) } ?? .utc
    return try dateHistogram(
      definition, found, try DateSteps(definition.options, in: zone), in: zone)
  }

  private func dateHistogram(
    _ definition: Definition, _ found: [FoundDocuments], _ steps: DateSteps, in zone: TimeZone
  ) throws(SearchFault) -> Result {
    let options = definition.options
    let source = try ValueSource(options, context, kind: definition.type)
    let own = try options["format"]?.text.map { (text) throws(SearchFault) in try DateFormat(text) }
    let format = own ?? .standard
    let name = options["field"]?.text ?? ""
    let known = runner.targets.lazy.compactMap { $0.index.mapping.field(name) }.first
    let date = try Field(name, .date, .object([]))
    func bound(_ json: JSON) throws(SearchFault) -> Int64 {
      try ValueReader.date(
        json, date, format: own ?? known?.format ?? .standard, in: zone, roundsUp: false,
        now: context.now
      ).milliseconds
    }
    let hard = options["hard_bounds"]
    let least = try hard?["min"].map(bound) ?? .min
    let greatest = try hard?["max"].map(bound) ?? .max
    let groups = try stepped(source, found) { key, field, isBound in
      guard case .int(let value) = key else { return nil }
      let start = steps.start(of: ValueSource.milliseconds(value, field))
      return isBound || start >= least && start < greatest ? start : nil
    } between: { (first, last) throws(SearchFault) in
      let (start, end) = (max(first, steps.start(of: least)), min(last, steps.start(of: greatest)))
      return start <= end ? try steps.starts(from: start, to: end, context) : []
    }
    let countMin = try definition.count("min_doc_count", 0)
    var keys = groups.keys.sorted()
    if countMin == 0 {
      let extended = try extent(of: definition) { (json) throws(SearchFault) in
        Double(try bound(json))
      }
      func start(_ time: Double) -> Int64 { steps.start(of: Int64(clampedTo: time)) }
      let low = [keys.first, extended.min.map(start)].compactMap { $0 }.min()
      let high = [keys.last, extended.max.map(start)].compactMap { $0 }.max()
      if let low, let high { keys = try steps.starts(from: low, to: high, context) }
    }
    let buckets = try keys.gathered { (key) throws(SearchFault) -> Bucket? in
      try PlanRunner.poll(context.budget, taking: 256)
      let documents = groups[key] ?? []
      guard documents.documentCount >= countMin else { return nil }
      let text = format.text(Instant(milliseconds: key), in: zone)
      return Bucket(
        members: [.init("key_as_string", .string(text)), .init("key", .int(key))],
        count: documents.documentCount, documents: documents)
    }
    return try ordered("date_histogram", buckets, definition)
  }

  private static let automaticSteps: [(name: String, milliseconds: Int64, monthCount: Int)] =
    [
      ("1s", 1000), ("5s", 5000), ("10s", 10_000), ("30s", 30_000), ("1m", 60_000),
      ("5m", 300_000), ("10m", 600_000), ("30m", 1_800_000), ("1h", 3_600_000),
      ("3h", 10_800_000), ("12h", 43_200_000), ("1d", 86_400_000), ("7d", 604_800_000),
    ].map { ($0.0, $0.1, 0) }
    + [
      ("1M", 1), ("3M", 3), ("1y", 12), ("5y", 60), ("10y", 120), ("20y", 240), ("50y", 600),
      ("100y", 1200),
    ].map { ($0.0, Int64($0.1) * 2_629_800_000, $0.1) }

  /// As few steps as a request wants, of a length that people count in.
  func autoDateHistogram(_ definition: Definition, _ found: [FoundDocuments]) throws(SearchFault)
    -> Result
  {
    let source = try ValueSource(definition.options, context, kind: definition.type)
    let zone = definition.options["time_zone"]?.text.flatMap { TimeZone($0) } ?? .utc
    var values: [Int64] = []
    for part in found {
      let field = try source.field(in: part.index)
      try source.forEach(part) { _, key in
        if case .int(let value) = key {
          values.append(Instant.nearest(ValueSource.milliseconds(value, field)))
        }
      }
    }
    let wanted = try definition.count("buckets", 10, from: 1)
    let (low, high) = (values.min() ?? 0, values.max() ?? 0)
    let step =
      Self.automaticSteps.first { step in
        let day = min(step.milliseconds, 86_400_000)
        let start = Calendar.floorDivide(low, day).quotient * day
        return (Double(high) - Double(start)) / Double(step.milliseconds) < Double(wanted)
      } ?? ("100y", 0, 1200)
    let steps: DateSteps
    if step.monthCount > 0 {
      steps = DateSteps(monthCount: step.monthCount, from: low, in: zone)
    } else {
      // Steps of a week begin with the first day that there is.
      let start = Calendar.floorDivide(low, 86_400_000).quotient * 86_400_000
      let rest = Calendar.floorDivide(start, step.milliseconds).remainder
      steps = try DateSteps(
        ["fixed_interval": .string(step.name), "offset": .string("\(rest)ms")], in: zone)
    }
    let result = try dateHistogram(definition, found, steps, in: zone)
    return Result(
      type: definition.type,
      json: .object(result.json.members + [.init("interval", .string(step.name))]))
  }
}
