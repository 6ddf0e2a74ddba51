import DataFormats
import DateTime
import EngineAPI
import Geo

/// Buckets for the ranges that a request lists. A range includes `from` and excludes `to`.
extension Aggregator {
  private struct KeyRange {
    var name: String?
    var from: BucketKey?
    var to: BucketKey?

    func startsAfter(_ value: BucketKey) -> Bool { from.map { value < $0 } ?? false }
    func endsAfter(_ value: BucketKey) -> Bool { to.map { value < $0 } ?? true }
    func contains(_ value: BucketKey) -> Bool { !startsAfter(value) && endsAfter(value) }
  }

  private func ranges(
    _ definition: Definition, _ options: Options,
    _ read: (Options) throws(SearchError) -> KeyRange
  ) throws(SearchError) -> [KeyRange] {
    let ranges = try (options.json("ranges")?.list ?? []).map { (json) throws(SearchError) in
      try Options.read(json, of: .object("ranges")) { (options) throws(SearchError) in
        var range = try read(options)
        range.name = try options.text("key") ?? range.name
        return range
      }
    }
    guard !ranges.isEmpty else {
      throw .illegalArgument("No [ranges] specified for the [\(definition.name)] aggregation")
    }
    return ranges
  }

  /// - Parameters:
  ///   - value: converts a document's value to the quantity that the bounds apply to. It preserves
  ///     order, except for points.
  ///   - bound: formats the `from` or `to` member of a bucket.
  private func computation(
    _ ranges: [KeyRange], _ source: ValueSource, _ definition: Definition, _ options: Options,
    value: @escaping (BucketKey) -> BucketKey = { $0 },
    bound: @escaping (String, BucketKey) -> [JSON.Member]
  ) throws(SearchError) -> Computation {
    let isKeyed = try options.flag("keyed") ?? false
    let labels = ranges.map { range in
      let ends = [range.from, range.to].map { $0.map(source.format.text) ?? "*" }
      var bucket = Bucket(
        name: range.name ?? ends.joined(separator: "-"), showsKey: !isKeyed, documents: [])
      bucket.members += range.from.map { bound("from", $0) } ?? []
      bucket.members += range.to.map { bound("to", $0) } ?? []
      return bucket
    }
    return { (found) throws(SearchError) in
      let groups: [Int: [FoundDocuments]] = try found.grouped {
        (part, groups) throws(SearchError) in
        if let column = try source.ordinals(in: part), column.isDense(for: part.documents.count) {
          for (index, range) in ranges.enumerated() {
            try PlanRunner.poll(context.budget, taking: 4 * part.documents.count)
            let first = (0..<column.count).partitionPoint {
              range.startsAfter(value(column.key($0)))
            }
            let end = (first..<column.count).partitionPoint {
              range.endsAfter(value(column.key($0)))
            }
            let includesMissing = source.missing.map(value).map(range.contains) ?? false
            groups.set(
              column.filter(part.documents, in: first..<end, includesMissing: includesMissing),
              for: index)
          }
          return
        }
        try source.forEach(part) { (document, key) throws(SearchError) in
          if ranges.count > 64 { try PlanRunner.poll(context.budget, taking: 8 * ranges.count) }
          let value = value(key)
          for (index, range) in ranges.enumerated() where range.contains(value) {
            groups.add(document, to: index)
          }
        }
      }
      var buckets = labels
      for (index, documents) in groups {
        (buckets[index].documents, buckets[index].count) = (documents, documents.documentCount)
      }
      return try multiBucketResult(buckets, definition, isKeyed: isKeyed)
    }
  }

  private static func sorted(_ ranges: [KeyRange]) -> [KeyRange] {
    func ends(_ range: KeyRange) -> (Double, Double) {
      (range.from?.number ?? -.infinity, range.to?.number ?? .infinity)
    }
    return ranges.sorted { ends($0) < ends($1) }
  }

  /// The `range` and `date_range` aggregations.
  func range(_ definition: Definition, _ options: Options) throws(SearchError) -> Computation {
    let isDate = definition.type == "date_range"
    let source = try ValueSource(
      options, isDate ? [.date, .number, .boolean] : ValueSource.numbers, for: definition.type,
      self, zone: isDate ? Self.zone(options) : .utc)
    func bound(_ json: JSON) throws(SearchError) -> BucketKey? {
      var (json, format) = (json, source.format)
      // In `range` a number is the raw value. In `date_range` it is read with the format.
      if case .number = json {
        if isDate { json = .int(Int64(clampedTo: json.double ?? 0)) } else { format = .raw }
      }
      return try format.number(json, now: context.now).number.flatMap {
        $0.isFinite ? .double($0) : nil
      }
    }
    let ranges = try ranges(definition, options) { (options) throws(SearchError) in
      KeyRange(
        from: try options.json("from").flatMap(bound), to: try options.json("to").flatMap(bound))
    }
    // A bound is compared at the precision of the field, so that 0.1 is not below `from: 0.1`.
    let isFloat = source.isPlainField && source.field?.type == .float
    let exact = isFloat ? ranges.flatMap { [$0.from, $0.to] }.compactMap { $0?.number } : []
    let bounds = Dictionary(exact.map { (Double(Float($0)), $0) }) { first, _ in first }
    return try computation(
      Self.sorted(ranges), source, definition, options,
      value: { isFloat ? $0.number.flatMap { bounds[$0] }.map(BucketKey.double) ?? $0 : $0 },
      bound: { source.format.members($0, $1.number ?? 0) })
  }

  func ipRange(_ definition: Definition, _ options: Options) throws(SearchError) -> Computation {
    let source = try ValueSource(options, [.ip], for: definition.type, self)
    func bound(_ json: JSON) throws(SearchError) -> BucketKey {
      do throws(SearchError) { return try source.key(of: json, now: 0) } catch {
        throw options.invalidValue("ranges", error.reason)
      }
    }
    let ranges = try ranges(definition, options) { (options) throws(SearchError) in
      let (from, to) = (try options.json("from").map(bound), try options.json("to").map(bound))
      guard let mask = try options.text("mask") else { return KeyRange(from: from, to: to) }
      guard mask.contains("/"), let (first, last) = IPAddress.range(of: mask) else {
        throw options.invalidValue("mask", "Expected [ip/prefix] but was [\(mask)]")
      }
      let next = last.lastIndex { $0 < 0xFF }.map { index in
        Array(last[..<index]) + [last[index] + 1] + [UInt8](repeating: 0, count: 15 - index)
      }
      return KeyRange(
        name: mask, from: first.contains { $0 > 0 } ? .term(first) : nil,
        to: next.map(BucketKey.term))
    }
    let sorted = ranges.sorted { a, b in
      guard a.from == b.from else { return b.from.map { a.from ?? .int(0) < $0 } ?? false }
      return a.to.map { end in b.to.map { end < $0 } ?? true } ?? false
    }
    return try computation(sorted, source, definition, options) { name, key in
      [.init(name, key.json(.ip))]
    }
  }

  func geoDistance(_ definition: Definition, _ options: Options) throws(SearchError) -> Computation
  {
    let source = try ValueSource(options, [.point], for: definition.type, self)
    let origins = try ["origin", "center", "point", "por"].typedCompactMap {
      (name) throws(SearchError) in
      try options.value(name, .object) { GeoPoint($0) }
    }
    guard let origin = origins.first else {
      throw .illegalArgument("Aggregation [\(definition.name)] must define an [origin].")
    }
    let unitName = try options.text("unit") ?? "m"
    guard let unit = Distance.meters("1" + unitName) else {
      throw options.invalidValue("unit", "No distance unit match [\(unitName)]")
    }
    let isPlane = try options.choice("distance_type", ["arc", "plane"]) == "plane"
    let ranges = try ranges(definition, options) { (options) throws(SearchError) in
      let (from, to) = (try options.double("from") ?? 0, try options.double("to"))
      let name = (from == 0 ? "*" : JavaNumber.text(from)) + "-" + (to.map(JavaNumber.text) ?? "*")
      return KeyRange(name: name, from: .double(from), to: to.map(BucketKey.double))
    }
    func distance(_ key: BucketKey) -> BucketKey {
      let point = GeoPoint(stored: key.integer ?? 0)
      return .double(
        (isPlane ? point.planeDistance(to: origin) : point.distance(to: origin)) / unit)
    }
    return try computation(ranges, source, definition, options, value: distance) {
      ValueFormat.raw.members($0, $1.number ?? 0)
    }
  }
}
