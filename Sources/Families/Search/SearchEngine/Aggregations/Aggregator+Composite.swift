import DateTime
import EngineAPI

/// Buckets for all combinations of the values of several sources, in pages.
extension Aggregator {
  private struct CompositeSource {
    let name: String
    let values: ValueSource
    let includesMissing: Bool
    private let type: String
    private let isDescending: Bool
    private let isMissingFirst: Bool
    /// Dates are numbers in keys, unless the source has a `format`.
    private let format: ValueFormat
    /// Maps a value to its bucket.
    let bucket: (BucketKey) -> BucketKey?

    init(_ name: String, _ type: String, _ options: Options, _ aggregator: Aggregator)
      throws(SearchError)
    {
      (self.name, self.type) = (name, type)
      let zone = type == "date_histogram" ? try Aggregator.zone(options) : .utc
      let kinds: [ValueSource.Kind]
      switch type {
      case "terms": (kinds, bucket) = (ValueSource.scalars, { $0 })
      case "histogram":
        guard let width = try options.double("interval"), width > 0 else {
          throw .illegalArgument("[interval] must be greater than 0 for [histogram] source")
        }
        kinds = ValueSource.numbers
        bucket = { $0.number.map { .double(($0 / width).rounded(.down) * width + 0) } }
      case "date_histogram":
        let steps = try DateSteps(options, in: zone)
        (kinds, bucket) = ([.date, .number], { $0.integer.map { .int(steps.start(of: $0)) } })
      case "geotile_grid": (kinds, bucket) = ([.point], try Grid(type, options).cell)
      default: throw .parsing("invalid source type: \(type)")
      }
      values = try ValueSource(
        options, kinds, for: type, aggregator, zone: zone, takesMissing: false)
      format = values.kind == .date && !options.has("format") ? .raw : values.format
      isDescending = try options.choice("order", ["asc", "desc"]) == "desc"
      includesMissing = try options.flag("missing_bucket") ?? false
      let missingOrder = try options.choice("missing_order", ["default", "first", "last"])
      guard includesMissing || missingOrder ?? "default" == "default" else {
        throw .illegalArgument("missing_order require missing_bucket is true")
      }
      isMissingFirst = missingOrder == "first" || missingOrder != "last" && !isDescending
    }

    /// - Returns: nil for a tie.
    func precedes(_ a: BucketKey?, _ b: BucketKey?) -> Bool? {
      guard a != b else { return nil }
      guard let a, let b else { return (a == nil) == isMissingFirst }
      return a < b ? !isDescending : b < a ? isDescending : nil
    }

    func indexSource(_ column: OrdinalColumn) -> CompositeIndex.Source {
      func rank(_ ordinal: Int) -> Int64 {
        guard column.isNumeric else { return Int64(ordinal) }
        let key = bucket(column.key(ordinal))
        if case .double(let number)? = key { return SortableNumber.bits(number) }
        return key?.integer ?? Int64(ordinal)
      }
      return CompositeIndex.Source(
        column: column, rank: rank, isDescending: isDescending,
        isMissingFirst: includesMissing ? isMissingFirst : nil)
    }

    func json(_ key: BucketKey?) -> JSON {
      guard let key else { return .null }
      if type == "geotile_grid" { return .string(Grid.name(of: key)) }
      if case .boolean = format { return .bool(key.number != 0) }
      return format.isRaw ? key.json(format) : .string(format.text(key))
    }

    /// Reads a value of `after`.
    func key(after json: JSON, now: Int64) throws(SearchError) -> BucketKey? {
      if json == .null {
        if includesMissing { return nil }
        throw .illegalArgument("Invalid value for [after.\(name)], expected comparable, got [null]")
      }
      if type == "geotile_grid" { return try Grid.tile(named: json.javaText) }
      if format.isRaw, values.isNumeric, json.double != nil {
        return try format.number(json, now: now)
      }
      guard values.isNumeric || values.isUnmapped || json.stringValue != nil else {
        throw .illegalArgument(
          "incompatible value in the position of [after.\(name)]: invalid value, expected string")
      }
      return try values.key(of: json, now: now)
    }
  }

  private func sources(_ options: Options) throws(SearchError) -> [CompositeSource] {
    let sources = try options.required("sources").list.map { (json) throws(SearchError) in
      guard json.members.count == 1, let source = json.members.first,
        source.value.members.count == 1, let type = source.value.members.first
      else {
        throw options.invalidValue("sources", "must have one name and one type in each element")
      }
      return try Options.read(type.value, of: .object(type.name)) { (options) throws(SearchError) in
        try CompositeSource(source.name, type.name, options, self)
      }
    }
    guard !sources.isEmpty else {
      throw options.invalidValue("sources", "Composite [sources] cannot be null or empty")
    }
    var names: Set<String> = []
    for source in sources where !names.insert(source.name).inserted {
      throw options.invalidValue(
        "sources", "Composite source names must be unique, found duplicates: [\(source.name)]")
    }
    return sources
  }

  private func after(_ options: Options, _ sources: [CompositeSource]) throws(SearchError)
    -> [BucketKey?]?
  {
    guard let after = try options.object("after") else { return nil }
    guard after.members.count == sources.count else {
      throw .illegalArgument(
        "[after] has \(after.members.count) value(s) but [sources] has \(sources.count)")
    }
    return try sources.map { (source) throws(SearchError) in
      guard let json = after[source.name] else {
        throw .illegalArgument("Missing value for [after.\(source.name)]")
      }
      return try source.key(after: json, now: context.now)
    }
  }

  func composite(_ definition: Definition, _ options: Options) throws(SearchError) -> Computation {
    for (_, type) in definition.ancestors
    where !["nested", "reverse_nested", "filter"].contains(type) {
      throw .illegalArgument(
        "[composite] aggregation cannot be used with a parent aggregation of type: "
          + "[\(AggregationProfile.camelCase(type))AggregatorFactory]")
    }
    let sources = try sources(options)
    let after = try after(options, sources)
    let size = try options.int("size", from: 1) ?? 10
    try context.checkBuckets(size)
    func precedes(_ a: [BucketKey?], _ b: [BucketKey?]) -> Bool {
      for (index, source) in sources.enumerated() {
        if let order = source.precedes(a[index], b[index]) { return order }
      }
      return false
    }
    func isAfter(_ key: [BucketKey?]) -> Bool { after.map { precedes($0, key) } ?? true }
    return { (found) throws(SearchError) in
      let groups = try found.grouped { (part, groups) throws(SearchError) in
        let request = definition.options["sources"] ?? .null
        guard let (index, key) = try compositeIndex(part, sources, request) else {
          return try combine(part, sources, into: &groups)
        }
        let start = (0..<index.count).partitionPoint { !isAfter(key($0)) }
        for (position, documents) in index.page(of: part.documents, from: start, size: size) {
          groups.set(documents, for: key(position))
        }
      }
      context.examinedCount += groups.count
      let keys = groups.keys.filter(isAfter)
      let buckets = keys.sorted(by: precedes).prefix(size).enumerated().map { index, key in
        let members = zip(sources, key).map { JSON.Member($0.name, $0.json($1)) }
        var bucket = Bucket(.int(Int64(index)), documents: groups[key] ?? [])
        bucket.members = [.init("key", .object(members))]
        bucket.name = JSON.object(members).javaText
        return bucket
      }
      let last = buckets.last?.members.map { JSON.Member("after_key", $0.value) }
      return try multiBucketResult(buckets, definition, members: last ?? [])
    }
  }

  /// The segment's index for these sources, and a function that reads the key at a position in it.
  /// - Returns: nil if a source has no column, or an index would not pay off.
  private func compositeIndex(_ part: FoundDocuments, _ sources: [CompositeSource], _ request: JSON)
    throws(SearchError) -> (index: CompositeIndex, key: (Int) -> [BucketKey?])?
  {
    let columns = try sources.typedCompactMap { (source) throws(SearchError) in
      try source.values.ordinals(in: part)
    }
    guard columns.count == sources.count else { return nil }
    let segment = part.reader.segment
    let key = CompositeIndex.Key(
      sources: request, fields: sources.compactMap { $0.values.column(in: part)?.field.name },
      areFloating: sources.map(\.values.isFloating))
    let index = try segment.composites.value(for: key, matchCount: part.documents.count) {
      () throws(SearchError) in
      try CompositeIndex(
        zip(sources, columns).map { $0.indexSource($1) }, documentCount: segment.count,
        context.budget)
    }
    guard let index else { return nil }
    func compositeKey(_ position: Int) -> [BucketKey?] {
      sources.indices.map { source in
        let (column, ordinal) = (columns[source], Int(index.ordinals[source][position]))
        return ordinal < column.count ? sources[source].bucket(column.key(ordinal)) : nil
      }
    }
    return (index, compositeKey)
  }

  /// Adds each document to the Cartesian product of its values.
  private func combine(
    _ part: FoundDocuments, _ sources: [CompositeSource],
    into groups: inout DocumentGroups<[BucketKey?]>
  ) throws(SearchError) {
    let values = try sources.map { (source) throws(SearchError) in
      var own: [UInt32: [BucketKey]] = [:]
      try source.values.forEach(part) { document, key in
        guard let bucket = source.bucket(key), own[document]?.last != bucket else { return }
        own[document, default: []].append(bucket)
      }
      return own
    }
    for (position, document) in part.documents.enumerated() {
      if position % 1024 == 0 { try PlanRunner.poll(context.budget) }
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
