import EngineAPI

/// Aggregations that restrict their sub-aggregations to the best-scoring documents.
extension Aggregator {
  /// `diversified_sampler` also limits the number of documents with the same value.
  func sampler(_ definition: Definition, _ options: Options) throws(SearchError) -> Computation {
    let size = try options.int("shard_size", from: 1) ?? 100
    var (source, countMax): (ValueSource?, Int) = (nil, .max)
    if definition.type == "diversified_sampler" {
      source = try ValueSource(options, ValueSource.scalars, for: definition.type, self)
      countMax = try options.int("max_docs_per_value", from: 1) ?? 1
      try options.hint(.text, "execution_hint")
    }
    return { [source, countMax] (parts) throws(SearchError) in
      let values = try parts.map { (part) throws(SearchError) in try Self.values(source, part) }
      var sample = parts
      for index in sample.indices { sample[index].documents = [] }
      var counts: [Int: Int] = [:]
      var countsByValue: [Int: [BucketKey?: Int]] = [:]
      for entry in try ranked(parts) {
        let target = parts[entry.part].target
        // Elasticsearch counts a missing number as zero.
        let value = values[entry.part][entry.document] ?? source?.normalized(.int(0))
        guard counts[target, default: 0] < size, countsByValue[target]?[value] ?? 0 < countMax
        else { continue }
        countsByValue[target, default: [:]][value, default: 0] += 1
        counts[target, default: 0] += 1
        sample[entry.part].documents.append(entry.document)
      }
      for index in sample.indices { sample[index].documents.sort() }
      return try singleBucketResult(sample, definition, type: "sampler")
    }
  }

  private static func values(_ source: ValueSource?, _ part: FoundDocuments) throws(SearchError)
    -> [UInt32: BucketKey]
  {
    var values: [UInt32: BucketKey] = [:]
    try source?.forEach(part) { (document, key) throws(SearchError) in
      guard values.updateValue(key, forKey: document) == nil else {
        throw .illegalArgument("Sample diversifying key must be a single valued-field")
      }
    }
    return values
  }

  /// All documents by descending score.
  private func ranked(_ parts: [FoundDocuments]) throws(SearchError) -> [(
    part: Int, document: UInt32, score: Float
  )] {
    var entries: [(part: Int, document: UInt32, score: Float)] = []
    for (number, part) in parts.enumerated() {
      let matches = try runner.matches(in: part)
      entries += part.documents.map { (number, $0, matches.score(of: $0) ?? 0) }
    }
    return entries.sorted { a, b in
      a.score == b.score ? (a.part, a.document) < (b.part, b.document) : a.score > b.score
    }
  }
}
