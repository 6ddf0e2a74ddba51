import DataFormats
import DateTime
import EngineAPI
import Geo

/// Buckets for ranges that a request names.
extension Aggregator {
  func range(_ definition: Definition, _ found: [FoundDocuments]) throws(SearchFault) -> Result {
    let isDate = definition.type == "date_range"
    let source = try ValueSource(definition.options, context, kind: definition.type)
    let name = definition.options["field"]?.text ?? ""
    let known = runner.targets.lazy.compactMap { $0.index.mapping.field(name) }.first
    let standard = try Field(name, isDate ? .date : .double, .object([]))
    let field = known ?? standard
    let format =
      try definition.options["format"]?.text.map { (text) throws(SearchFault) in
        try DateFormat(text)
      } ?? field.format
    let zone = definition.options["time_zone"]?.text.flatMap { TimeZone($0) } ?? .utc
    func bound(_ json: JSON?) throws(SearchFault) -> Double? {
      guard let json, json != .null else { return nil }
      guard isDate || field.type.isDate else { return json.double }
      return Double(
        try ValueReader.date(
          json, field, format: format, in: zone, roundsUp: false, now: context.now
        ).milliseconds)
    }
    func text(_ value: Double?) -> String {
      guard let value else { return "*" }
      return isDate || field.type.isDate
        ? format.text(Instant(milliseconds: Int64(clampedTo: value)), in: zone)
        : JavaNumber.text(value)
    }
    var ranges: [(key: String, from: Double?, to: Double?)] = []
    for range in definition.options["ranges"]?.list ?? [] {
      let (from, to) = (try bound(range["from"]), try bound(range["to"]))
      ranges.append((range["key"]?.text ?? "\(text(from))-\(text(to))", from, to))
    }
    ranges.sort {
      ($0.from ?? -.infinity, $0.to ?? .infinity) < ($1.from ?? -.infinity, $1.to ?? .infinity)
    }
    let groups = try inRanges(source, found, ranges.map { ($0.from, $0.to) })
    let buckets = ranges.enumerated().map { index, range in
      var members: [JSON.Member] = [.init("key", .string(range.key))]
      for (name, value) in [("from", range.from), ("to", range.to)] {
        guard let value else { continue }
        members.append(.init(name, .double(value)))
        if isDate { members.append(.init(name + "_as_string", .string(text(value)))) }
      }
      let documents = groups[index] ?? []
      return Bucket(members: members, count: documents.documentCount, documents: documents)
    }
    return try named(definition.type, buckets, definition)
  }

  /// Documents by the numbers of the ranges that their values are in.
  private func inRanges(
    _ source: ValueSource, _ found: [FoundDocuments], _ ranges: [(from: Double?, to: Double?)]
  ) throws(SearchFault) -> [Int: [FoundDocuments]] {
    try found.grouped { (part, groups) throws(SearchFault) in
      let field = try source.field(in: part.index)
      try source.forEach(part) { document, key in
        let value: Double =
          switch key {
          case .int(let value): Double(ValueSource.milliseconds(value, field))
          case .double(let value): value
          case .term: .nan
          }
        for (index, range) in ranges.enumerated()
        where value >= range.from ?? -.infinity && value < range.to ?? .infinity {
          groups.add(document, to: index)
        }
      }
    }
  }

  /// A list, or an object by keys where that is wanted.
  func named(_ type: String, _ buckets: [Bucket], _ definition: Definition) throws(SearchFault)
    -> Result
  {
    let written = try write(buckets, definition)
    guard definition.options["keyed"]?.bool == true else {
      return Result(type: type, json: ["buckets": .array(written)])
    }
    return Result(
      type: type,
      json: [
        "buckets": .object(
          written.map { .init($0["key"]?.text ?? "", $0.without("key")) })
      ])
  }

  func ipRange(_ definition: Definition, _ found: [FoundDocuments]) throws(SearchFault) -> Result {
    let source = try ValueSource(definition.options, context, kind: definition.type)
    var buckets: [Bucket] = []
    for range in definition.options["ranges"]?.list ?? [] {
      var (from, to) = (range["from"]?.text, range["to"]?.text)
      var key = range["key"]?.text ?? "\(from ?? "*")-\(to ?? "*")"
      var (low, high) = (from.flatMap(IPAddress.bytes), to.flatMap(IPAddress.bytes))
      if let mask = range["mask"]?.text, let (first, last) = IPAddress.range(of: mask) {
        (low, high) = (first, last + [0])
        (from, to) = (IPAddress.text(of: first), nil)
        key = range["key"]?.text ?? mask
      }
      let documents = try found.filter { (part, document) throws(SearchFault) in
        var single = part
        single.documents = [document]
        var isInside = false
        try source.forEach(single) { _, key in
          guard case .term(let term) = key else { return }
          isInside =
            isInside
            || !(low.map { term.lexicographicallyPrecedes($0) } ?? false)
              && high.map { term.lexicographicallyPrecedes($0) } ?? true
        }
        return isInside
      }
      var members: [JSON.Member] = [.init("key", .string(key))]
      if let from { members.append(.init("from", .string(from))) }
      if let to { members.append(.init("to", .string(to))) }
      buckets.append(
        Bucket(members: members, count: documents.documentCount, documents: documents))
    }
    return try named("ip_range", buckets, definition)
  }

  func geoDistance(_ definition: Definition, _ found: [FoundDocuments]) throws(SearchFault)
    -> Result
  {
    guard let origin = definition.options["origin"].flatMap({ GeoPoint($0) }) else {
      throw .illegalArgument("[origin] must not be null in geo_distance aggregation")
    }
    let source = try ValueSource(definition.options, context, kind: definition.type)
    let unit = Distance.metres("1" + (definition.options["unit"]?.text ?? "m")) ?? 1
    var buckets: [Bucket] = []
    for range in definition.options["ranges"]?.list ?? [] {
      let (from, to) = (range["from"]?.double, range["to"]?.double)
      let documents = try found.filter { (part, document) throws(SearchFault) in
        var single = part
        single.documents = [document]
        var isInside = false
        try source.forEach(single) { _, key in
          guard case .int(let stored) = key else { return }
          let distance = GeoPoint(stored: stored).distance(to: origin) / unit
          isInside = isInside || distance >= from ?? 0 && distance < to ?? .infinity
        }
        return isInside
      }
      let key = "\(from.map(JavaNumber.text) ?? "*")-\(to.map(JavaNumber.text) ?? "*")"
      var members: [JSON.Member] = [.init("key", .string(range["key"]?.text ?? key))]
      members.append(.init("from", .double(from ?? 0)))
      if let to { members.append(.init("to", .double(to))) }
      buckets.append(
        Bucket(members: members, count: documents.documentCount, documents: documents))
    }
    return try named("geo_distance", buckets, definition)
  }
}
