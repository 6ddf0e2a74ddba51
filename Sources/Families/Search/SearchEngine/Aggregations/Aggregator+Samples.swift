/// What is computed over a part of the documents.
extension Aggregator {
  /// The best documents of each index only; few of each value, if they are to be diverse.
  func sampler(_ definition: Definition, _ parts: [FoundDocuments]) throws(SearchFault) -> Result {
    let size = try definition.count("shard_size", 100)
    let countMax = try definition.count("max_docs_per_value", 1, from: 1)
    let values = try definition.type == "sampler" ? [] : values(definition, parts)
    var sample = parts
    for index in sample.indices { sample[index].documents = [] }
    var counts: [Int: Int] = [:]
    var countsByValue: [Int: [BucketKey: Int]] = [:]
    for entry in try ranked(parts) {
      let target = parts[entry.part].target
      guard counts[target, default: 0] < size else { continue }
      if !values.isEmpty, let value = values[entry.part][entry.document] {
        let count = countsByValue[target, default: [:]][value, default: 0]
        guard count < countMax else { continue }
        countsByValue[target, default: [:]][value] = count + 1
      }
      counts[target, default: 0] += 1
      sample[entry.part].documents.append(entry.document)
    }
    for index in sample.indices { sample[index].documents.sort() }
    return try single("sampler", definition, sample)
  }

  private func values(_ definition: Definition, _ parts: [FoundDocuments]) throws(SearchFault)
    -> [[UInt32: BucketKey]]
  {
    let source = try ValueSource(definition.options, context, kind: definition.type)
    return try parts.map { (part) throws(SearchFault) in
      var values: [UInt32: BucketKey] = [:]
      try source.forEach(part) { document, key in values[document] = key }
      return values
    }
  }

  /// All documents, the best first.
  private func ranked(_ parts: [FoundDocuments]) throws(SearchFault) -> [(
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
