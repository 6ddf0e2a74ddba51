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
      throws(SearchFault)
    {
      func number(_ option: String, from least: Int) throws(SearchFault) -> Int? {
        guard let value = try options.int(option) else { return nil }
        guard value >= least else {
          let bound = least > 0 ? "greater than 0" : "greater than or equal to 0"
          throw options.fault(option, "must be \(bound). Found [\(value)] in [\(name)]")
        }
        return value
      }
      size = try number("size", from: 1) ?? 10
      self.shardSize = max(size, try number("shard_size", from: 1) ?? shardSize(size))
      self.countMin = try number("min_doc_count", from: 0) ?? countMin
      shardCountMin = min(self.countMin, try number("shard_min_doc_count", from: 0) ?? 0)
    }
  }

  /// The number of documents that have each value.
  func counts(_ source: ValueSource, _ found: [FoundDocuments], _ selection: TermSelection?)
    throws(SearchFault) -> [BucketKey: Int]
  {
    var counts: [BucketKey: Int] = [:]
    for part in found {
      if let quick = countsByOrdinal(source, part) {
        for (key, count) in quick { counts[key, default: 0] += count }
        continue
      }
      var last: (document: UInt32, keys: Set<BucketKey>) = (.max, [])
      try source.forEach(part) { document, key in
        if document != last.document { last = (document, []) }
        if last.keys.insert(key).inserted { counts[key, default: 0] += 1 }
      }
    }
    guard let selection else { return counts }
    for key in counts.keys where try !selection.accepts(key) { counts[key] = nil }
    return counts
  }

  /// Counts the terms of a field by their ordinals, and copies each term once.
  /// - Returns: nil if that is impossible, or slower because there are few documents.
  private func countsByOrdinal(_ source: ValueSource, _ part: FoundDocuments)
    -> [(BucketKey, Int)]?
  {
    guard source.isPlainField, let index = source.column(in: part), let ordinals = index.ordinals,
      index.numbers == nil, index.terms.count < min(1 << 24, 64 * part.documents.count)
    else { return nil }
    // Neighbors often have the same term. Four counters per term let their increments overlap.
    let count = index.terms.count
    var counts = [UInt32](repeating: 0, count: count * 4)
    counts.withUnsafeMutableBufferPointer { counts in
      var lane = 0
      ordinals.forEach(of: part.documents) { ordinal in
        counts[lane + Int(ordinal)] += 1
        lane = lane == 3 * count ? 0 : lane + count
      }
    }
    return (0..<count).compactMap { term in
      let sum = (0..<4).reduce(0) { $0 + Int(counts[$1 * count + term]) }
      return sum > 0 ? (.term(Array(index.terms[term])), sum) : nil
    }
  }

  /// Gives buckets their documents.
  func collect(_ buckets: inout [Bucket], _ source: ValueSource, _ found: [FoundDocuments])
    throws(SearchFault)
  {
    let keys = Set(buckets.compactMap(\.key))
    let groups = try source.groups(found) { keys.contains($0) ? $0 : nil }
    for index in buckets.indices {
      buckets[index].documents = buckets[index].key.flatMap { groups[$0] } ?? []
    }
  }

  func terms(_ definition: Definition, _ options: Options) throws(SearchFault) -> Computation {
    let source = try ValueSource(options, ValueSource.scalars, for: definition.type, self)
    let selection = try TermSelection(options, source, definition.name, context)
    let order = try BucketOrder(options, standard: ["_count": "desc"], definition, self)
    let limits = try TermLimits(options, name: definition.name, countMin: 1) {
      order.isByKey ? $0 : $0 + $0 / 2 + 10
    }
    let showsError = try options.flag("show_term_doc_count_error") ?? false
    _ = try options.choice("collect_mode", ["depth_first", "breadth_first"])
    try options.hint(.text, "execution_hint")
    let allKeys = limits.countMin == 0 ? try counts(source, allObjects(), selection).keys : nil
    let type =
      (source.isNumeric && !source.isUnmapped ? source.isFloating ? "d" : "l" : "s") + "terms"
    return { (found) throws(SearchFault) in
      var counts = try counts(source, found, selection)
      allKeys?.forEach { counts[$0, default: 0] += 0 }
      var buckets = counts.filter { $1 >= limits.shardCountMin }.map { Bucket($0, count: $1) }
      let total = buckets.reduce(0) { $0 + $1.count }
      if order.needsDocuments { try collect(&buckets, source, found) }
      buckets = try order.sorted(buckets, countMax: limits.shardSize)
      // Terms that `min_doc_count` removes are not counted among the others.
      let rare = buckets.filter { $0.count < limits.countMin }
      buckets = Array(buckets.filter { $0.count >= limits.countMin }.prefix(limits.size))
      let otherCount = (rare + buckets).reduce(total) { $0 - $1.count }
      if !order.needsDocuments, !definition.inner.isEmpty { try collect(&buckets, source, found) }
      let error = JSON.Member("doc_count_error_upper_bound", 0)
      for index in buckets.indices {
        buckets[index].label(source.format)
        if showsError { buckets[index].statistics = [error] }
      }
      return try multiple(
        buckets, definition, type: type,
        members: [error, .init("sum_other_doc_count", .int(otherCount))])
    }
  }

  func rareTerms(_ definition: Definition, _ options: Options) throws(SearchFault) -> Computation {
    let source = try ValueSource(options, ValueSource.scalars, for: definition.type, self)
    let selection = try TermSelection(options, source, definition.name, context)
    let countMax = try options.int("max_doc_count", from: 1) ?? 1
    guard countMax <= 100 else {
      throw options.fault("max_doc_count", "must be smallerthan 100in [\(definition.name)]")
    }
    // The counts are exact.
    guard try options.double("precision") ?? 1 >= 0.00001 else {
      throw options.fault("precision", "must be greater than 0.00001")
    }
    guard !source.isNumeric || !source.isFloating else {
      throw .illegalArgument("RareTerms aggregation does not support floating point fields.")
    }
    let type = (source.isUnmapped ? "um" : source.isNumeric ? "l" : "s") + "rareterms"
    return { (found) throws(SearchFault) in
      var buckets = try counts(source, found, selection).filter { $1 <= countMax }
        .sorted { ($0.value, $0.key) < ($1.value, $1.key) }.map { Bucket($0, count: $1) }
      if !definition.inner.isEmpty { try collect(&buckets, source, found) }
      for index in buckets.indices { buckets[index].label(source.format) }
      return try multiple(buckets, definition, type: type)
    }
  }
}
