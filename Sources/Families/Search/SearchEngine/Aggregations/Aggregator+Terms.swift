import EngineAPI

/// One bucket for each distinct value.
extension Aggregator {
  /// How many terms are kept. A shard first selects its best terms, and `min_doc_count` applies to
  /// those, so it can leave fewer than `size` buckets.
  struct TermLimits {
    let size: Int
    let shardSize: Int
    let countMin: Int
    let shardCountMin: Int

    /// - Parameter shardSize: the default for a given `size`.
    init(_ options: Options, name: String, countMin: Int, shardSize: (Int) -> Int)
      throws(SearchError)
    {
      func number(_ option: String, from least: Int) throws(SearchError) -> Int? {
        guard let value = try options.int(option) else { return nil }
        guard value >= least else {
          let bound = least > 0 ? "greater than 0" : "greater than or equal to 0"
          throw options.invalidValue(option, "must be \(bound). Found [\(value)] in [\(name)]")
        }
        return value
      }
      size = try number("size", from: 1) ?? 10
      self.shardSize = max(size, try number("shard_size", from: 1) ?? shardSize(size))
      self.countMin = try number("min_doc_count", from: 0) ?? countMin
      shardCountMin = min(self.countMin, try number("shard_min_doc_count", from: 0) ?? 0)
    }
  }

  typealias TermCount = (key: BucketKey, count: Int)

  /// The number of documents that have each value, in the order of the values.
  func counts(_ source: ValueSource, _ found: [FoundDocuments], _ selection: TermSelection?)
    throws(SearchError) -> [TermCount]
  {
    var counts: [TermCount] = []
    var hashed: [BucketKey: Int] = [:]
    for part in found where !part.documents.isEmpty {
      if let column = try source.ordinals(in: part), column.isDense(for: part.documents.count) {
        counts += column.counts(of: part.documents)
        continue
      }
      var last: (document: UInt32, keys: Set<BucketKey>) = (.max, [])
      try source.forEach(part) { document, key in
        if document != last.document {
          last.document = document
          last.keys.removeAll(keepingCapacity: last.keys.count < 16)
        }
        if last.keys.insert(key).inserted { hashed[key, default: 0] += 1 }
      }
    }
    counts = Self.summed(counts + hashed.map { ($0.key, $0.value) })
    guard let selection else { return counts }
    return try counts.typedFilter { (entry) throws(SearchError) in try selection.accepts(entry.key)
    }
  }

  /// Adds up the counts of equal keys. The sort merges the runs that are already in order.
  private static func summed(_ counts: [TermCount]) -> [TermCount] {
    var sums: [TermCount] = []
    sums.reserveCapacity(counts.count)
    for entry in counts.sorted(by: { $0.key < $1.key }) {
      if sums.last?.key == entry.key {
        sums[sums.count - 1].count += entry.count
      } else {
        sums.append(entry)
      }
    }
    return sums
  }

  /// Assigns the matching documents to each bucket.
  func collect(_ buckets: inout [Bucket], _ source: ValueSource, _ found: [FoundDocuments])
    throws(SearchError)
  {
    var positions = [BucketKey: Int](minimumCapacity: buckets.count)
    for index in buckets.indices { if let key = buckets[index].key { positions[key] = index } }
    for (index, documents) in try source.groups(found, by: { positions[$0] }) {
      buckets[index].documents = documents
    }
  }

  func terms(_ definition: Definition, _ options: Options) throws(SearchError) -> Computation {
    let source = try ValueSource(options, ValueSource.scalars, for: definition.type, self)
    let selection = try TermSelection(options, source, definition.name, context)
    let order = try BucketOrder(options, defaultOrder: ["_count": "desc"], definition, self)
    let limits = try TermLimits(options, name: definition.name, countMin: 1) {
      order.isByKey ? $0 : $0 + $0 / 2 + 10
    }
    let showsError = try options.flag("show_term_doc_count_error") ?? false
    _ = try options.choice("collect_mode", ["depth_first", "breadth_first"])
    try options.hint(.text, "execution_hint")
    let all = limits.countMin == 0 ? try counts(source, allObjects(), selection) : []
    let zeros: [TermCount] = all.map { ($0.key, 0) }
    let type =
      (source.isNumeric && !source.isUnmapped ? source.isFloating ? "d" : "l" : "s") + "terms"
    return { (found) throws(SearchError) in
      var counts = try counts(source, found, selection)
      if !zeros.isEmpty { counts = Self.summed(counts + zeros) }
      var buckets = counts.filter { $1 >= limits.shardCountMin }.map { Bucket($0, count: $1) }
      let total = buckets.reduce(0) { $0 + $1.count }
      if order.needsDocuments { try collect(&buckets, source, found) }
      buckets = try order.sorted(buckets, countMax: limits.shardSize)
      // Terms removed by `min_doc_count` do not count toward `sum_other_doc_count`.
      let rare = buckets.filter { $0.count < limits.countMin }
      buckets = Array(buckets.filter { $0.count >= limits.countMin }.prefix(limits.size))
      let otherCount = (rare + buckets).reduce(total) { $0 - $1.count }
      if !order.needsDocuments, !definition.inner.isEmpty { try collect(&buckets, source, found) }
      let error = JSON.Member("doc_count_error_upper_bound", 0)
      for index in buckets.indices {
        buckets[index].label(source.format)
        if showsError { buckets[index].statistics = [error] }
      }
      return try multiBucketResult(
        buckets, definition, type: type,
        members: [error, .init("sum_other_doc_count", .int(otherCount))])
    }
  }

  func rareTerms(_ definition: Definition, _ options: Options) throws(SearchError) -> Computation {
    let source = try ValueSource(options, ValueSource.scalars, for: definition.type, self)
    let selection = try TermSelection(options, source, definition.name, context)
    let countMax = try options.int("max_doc_count", from: 1) ?? 1
    guard countMax <= 100 else {
      throw options.invalidValue("max_doc_count", "must be smallerthan 100in [\(definition.name)]")
    }
    // Counts are always exact, so `precision` is only validated.
    guard try options.double("precision") ?? 1 >= 0.00001 else {
      throw options.invalidValue("precision", "must be greater than 0.00001")
    }
    guard !source.isNumeric || !source.isFloating else {
      throw .illegalArgument("RareTerms aggregation does not support floating point fields.")
    }
    let type = (source.isUnmapped ? "um" : source.isNumeric ? "l" : "s") + "rareterms"
    return { (found) throws(SearchError) in
      var buckets = try counts(source, found, selection).filter { $1 <= countMax }
        .sorted { $0.count < $1.count }.map { Bucket($0, count: $1) }
      if !definition.inner.isEmpty { try collect(&buckets, source, found) }
      for index in buckets.indices { buckets[index].label(source.format) }
      return try multiBucketResult(buckets, definition, type: type)
    }
  }
}
