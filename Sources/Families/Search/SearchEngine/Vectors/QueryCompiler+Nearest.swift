import EngineAPI

extension QueryCompiler {
  /// Compiles `knn`, which finds the documents whose vectors are nearest to the query vector.
  func nearest(_ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    try options.unsupported("query_vector_builder", "inner_hits")
    // Vectors are never quantized, so there is nothing to rescore.
    try options.hint(.object, "rescore_vector")
    guard let name = try options.text("field"), let list = try options.array("query_vector") else {
      throw .illegalArgument("Required [\(options.has("field") ? "query_vector" : "field")]")
    }
    let count = try options.int("k", from: 1) ?? 10
    let candidateCount =
      try options.int("num_candidates", from: 1) ?? min(10_000, count * 3 / 2 + 1)
    guard candidateCount >= count else {
      throw .illegalArgument("[num_candidates] cannot be less than [k]")
    }
    guard candidateCount <= 10_000 else {
      throw .illegalArgument("[num_candidates] cannot exceed [10000]")
    }
    guard let field = mapping.field(name) else {
      throw queryError(.illegalArgument("field [\(name)] does not exist in the mapping"))
    }
    guard field.type == .denseVector else {
      throw queryError(
        .illegalArgument("[knn] queries are only supported on [dense_vector] fields"))
    }
    let vector = list.compactMap(\.double).map { Float($0) }
    if let length = field.parameters["dims"]?.int, length != vector.count {
      throw queryError(
        .illegalArgument(
          "the query vector has a different dimension [\(vector.count)] than the index vectors "
            + "[\(length)]"))
    }
    let filters = try compileAll(options.json("filter"))
    let least = try options.double("similarity").map {
      field.vectorSimilarity.closeness(ofSimilarity: Float($0))
    }
    var found: [(segment: Int, document: UInt32, closeness: Float)] = []
    for reader in readers {
      guard let index = reader.segment.fields[field.name]?.vectors else { continue }
      let near = try index.nearest(
        to: vector, count: candidateCount, among: try eligibleDocuments(filters, reader),
        context.budget)
      for (document, closeness) in near where closeness >= least ?? -.infinity {
        found.append((reader.segment.number, document, closeness))
      }
    }
    found.sort { ($1.closeness, $0.segment, $0.document) < ($0.closeness, $1.segment, $1.document) }
    var matches: [Int: [(document: UInt32, score: Float)]] = [:]
    for (segment, document, closeness) in found.prefix(count) {
      let score = field.vectorSimilarity.score(closeness) * boost
      matches[segment, default: []].append((document, score))
    }
    return .precomputed(
      matches.mapValues { list in
        let sorted = list.sorted { $0.document < $1.document }
        return Matches(sorted.map(\.document), scores: sorted.map(\.score))
      })
  }

  /// Returns the live documents that pass all filters. A nested object passes if its root document
  /// does.
  private func eligibleDocuments(_ filters: [Plan], _ reader: SegmentReader) throws(SearchError)
    -> DocumentBits
  {
    guard !filters.isEmpty || !reader.hasNoDeletions else { return reader.live }
    var wanted = DocumentBits(noneOf: reader.segment.count)
    let runner = PlanRunner(reader: reader, budget: context.budget)
    let found = try runner.run(
      filters.isEmpty ? .all(score: 0) : .bool(.init(filter: filters)))
    for document in found.documents where reader.live[document] {
      for object in reader.segment.objects(of: document) { wanted.insert(object) }
    }
    return wanted
  }
}
