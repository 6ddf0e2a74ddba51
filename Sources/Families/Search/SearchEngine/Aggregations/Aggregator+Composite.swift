import DateTime
import EngineAPI
import Geo

/// Buckets of several values at once, page by page.
extension Aggregator {
  private struct Source {
    var name: String
    var kind: String
    var options: JSON
    var values: ValueSource
    var isDescending: Bool
    var includesMissing: Bool
    var format: DateFormat?
    var zone: TimeZone
    private var interval = 1.0
    private var dates: DateSteps?
    private var zoom = 0

    init(_ json: JSON, _ context: SearchContext) throws(SearchFault) {
      guard let member = json.members.first, let kind = member.value.members.first else {
        throw .illegalArgument("Composite [sources] cannot be null or empty")
      }
      name = member.name
      self.kind = kind.name
      options = kind.value
      guard ["terms", "histogram", "date_histogram", "geotile_grid"].contains(self.kind) else {
        throw .parsing("invalid source type: \(self.kind)")
      }
      values = try ValueSource(options, context, kind: "composite")
      isDescending = options["order"]?.text?.lowercased() == "desc"
      includesMissing = options["missing_bucket"]?.bool ?? false
      format = try options["format"]?.text.map { (text) throws(SearchFault) in
        try DateFormat(text)
      }
      zone = options["time_zone"]?.text.flatMap { TimeZone($0) } ?? .utc
      switch self.kind {
      case "histogram":
        interval = options["interval"]?.double ?? 0
        guard interval > 0 else { throw .illegalArgument("[interval] must be greater than 0") }
      case "date_histogram": dates = try DateSteps(options, in: zone)
      case "geotile_grid": zoom = try GeoPoint.zoom(options)
      default: break
      }
    }

    /// The value of a bucket that another value is in.
    func bucketed(_ key: BucketKey, _ field: Field?) -> BucketKey {
      switch (kind, key) {
      case ("histogram", .int(let value)):
        return .double((Double(value) / interval).rounded(.down) * interval)
      case ("histogram", .double(let value)):
        return .double((value / interval).rounded(.down) * interval)
      case ("date_histogram", .int(let value)):
        let time = ValueSource.milliseconds(value, field)
        return .int(dates?.start(of: time) ?? time)
      case ("geotile_grid", .int(let stored)):
        let tile = GeoPoint(stored: stored).tile(zoom: zoom)
        return .int(Int64(zoom) << 58 | Int64(tile.x) << 29 | Int64(tile.y))
      default: return key
      }
    }

    func json(_ key: BucketKey?, _ field: Field?) -> JSON {
      guard let key else { return .null }
      if kind == "geotile_grid", case .int(let tile) = key {
        return .string("\(tile >> 58)/\(tile >> 29 & 0x1FFF_FFFF)/\(tile & 0x1FFF_FFFF)")
      }
      if kind == "date_histogram", case .int(let time) = key {
        return format.map { .string($0.text(Instant(milliseconds: time), in: zone)) } ?? .int(time)
      }
      let members = ValueSource.members(key, field, format: format, in: zone)
      if format != nil, members.count > 1 { return members[1].value }
      if field?.type == .boolean, members.count > 1 {
        return .bool(members[1].value.text == "true")
      }
      return members[0].value
    }

    /// A value that a page before ended with.
    func key(after json: JSON, _ field: Field?, now: Int64) throws(SearchFault) -> BucketKey? {
      if json == .null { return nil }
      if kind == "geotile_grid" {
        let parts = (json.text ?? "").split(separator: "/").compactMap { Int64($0) }
        guard parts.count == 3, 0...29 ~= parts[0],
          parts[1...].allSatisfy({ 0..<(1 << parts[0]) ~= $0 })
        else { throw .illegalArgument("Invalid geotile_grid key [\(json.text ?? "")]") }
        return .int(parts[0] << 58 | parts[1] << 29 | parts[2])
      }
      if kind == "histogram" { return json.double.map { .double($0) } }
      guard let field else { return .term(Array((json.text ?? "").utf8)) }
      if kind == "date_histogram" {
        if format == nil, let time = json.int { return .int(Int64(time)) }
        return .int(
          try ValueReader.date(json, field, format: format, in: zone, roundsUp: false, now: now)
            .milliseconds)
      }
      return try ValueSource.key(of: json, field)
    }
  }

  func composite(_ definition: Definition, _ found: [FoundDocuments]) throws(SearchFault) -> Result
  {
    let sources = try (definition.options["sources"]?.list ?? []).map {
      (json) throws(SearchFault) in
      try Source(json, context)
    }
    guard !sources.isEmpty else {
      throw .illegalArgument("Composite [sources] cannot be null or empty")
    }
    let size = try definition.count("size", 10, from: 1)
    try context.checkBuckets(size)
    let fields = try sources.map { (source) throws(SearchFault) -> Field? in
      for target in runner.targets {
        if let field = try source.values.field(in: target.index) { return field }
      }
      return nil
    }
    let groups = try found.grouped { (part, groups) throws(SearchFault) in
      try combine(part, sources, into: &groups)
    }
    func isBefore(_ a: [BucketKey?], _ b: [BucketKey?]) -> Bool {
      for (index, source) in sources.enumerated() where a[index] != b[index] {
        guard let x = a[index] else { return !source.isDescending }
        guard let y = b[index] else { return source.isDescending }
        return BucketKey.precedes(x, y) != source.isDescending
      }
      return false
    }
    var keys = groups.keys.sorted(by: isBefore)
    if let after = definition.options["after"] {
      let place = try sources.indices.map { (index) throws(SearchFault) in
        try sources[index].key(
          after: after[sources[index].name] ?? .null, fields[index], now: context.now)
      }
      keys = keys.filter { isBefore(place, $0) }
    }
    let buckets = keys.prefix(size).map { key in
      let members = sources.indices.map {
        JSON.Member(sources[$0].name, sources[$0].json(key[$0], fields[$0]))
      }
      let documents = groups[key] ?? []
      return Bucket(
        members: [.init("key", .object(members))], count: documents.documentCount,
        documents: documents)
    }
    let written = try write(Array(buckets), definition)
    var members: [JSON.Member] = []
    if let last = written.last?["key"] { members.append(.init("after_key", last)) }
    members.append(.init("buckets", .array(written)))
    return Result(type: "composite", json: .object(members))
  }

  /// Each document's values of all sources, one with each other.
  private func combine(
    _ part: FoundDocuments, _ sources: [Source], into groups: inout DocumentGroups<[BucketKey?]>
  ) throws(SearchFault) {
    var values: [[UInt32: [BucketKey]]] = []
    for source in sources {
      var own: [UInt32: [BucketKey]] = [:]
      let field = try source.values.field(in: part.index)
      try source.values.forEach(part) { document, key in
        let bucket = source.bucketed(key, field)
        if own[document]?.contains(bucket) != true { own[document, default: []].append(bucket) }
      }
      values.append(own)
    }
    for (place, document) in part.documents.enumerated() {
      if place % 1024 == 0 { try PlanRunner.poll(context.budget) }
      var keys: [[BucketKey?]] = [[]]
      for (index, source) in sources.enumerated() {
        let own: [BucketKey?] = values[index][document] ?? (source.includesMissing ? [nil] : [])
        if own.count > 1 {
          try PlanRunner.poll(context.budget, taking: keys.count * own.count * 64)
        }
        keys = keys.flatMap { key in own.map { key + [$0] } }
      }
      for key in keys { groups.add(document, to: key) }
    }
  }
}
