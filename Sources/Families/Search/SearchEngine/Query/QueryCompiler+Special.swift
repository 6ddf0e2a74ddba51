import EngineAPI

/// The `pinned`, `rank_feature` and `percolate` queries.
extension QueryCompiler {
  /// Ranks the given documents first, in order, followed by the matches of the organic query.
  func pinned(_ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    try options.unsupported("docs")
    guard let organic = try options.object("organic"), let ids = try options.texts("ids") else {
      throw .parsing("[pinned] requires [ids] and [organic]")
    }
    guard ids.count <= 100 else {
      throw .illegalArgument("Max of 100 ids exceeded: \(ids.count) provided.")
    }
    // Pinned scores start above those of any other query.
    let lowest: UInt32 = 0x7F00_0000
    let first = ids.enumerated().map { position, id in
      identifiers([id], Float(bitPattern: lowest + UInt32(ids.count - position)))
    }
    return .best(first + [try compile(organic, boost: boost)], others: 0)
  }

  // Rank features.

  /// **Source:** Lucene's FeatureField, which keeps nine significant bits of a value.
  func rankFeature(_ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    guard let name = try options.text("field") else {
      throw .parsing("[rank_feature] query malformed, missing required field [field]")
    }
    guard let field = mapping.field(name) else {
      _ = try featureScore(options, false) { 1 }
      return .nothing
    }
    guard field.type == .rankFeature else {
      throw queryError(
        .illegalArgument(
          "[rank_feature] query only works on [rank_feature] fields and features of "
            + "[rank_features] fields, not [\(field.type.rawValue)]"))
    }
    let isInverted = field.parameters["positive_score_impact"]?.bool == false
    func feature(_ reader: SegmentReader, _ document: UInt32) -> Float? {
      let stored = reader.segment.fields[field.name]?.numbers?[document].first
      return stored.map { stored in
        let value = Float(field.double(of: stored))
        return Float(bitPattern: ((isInverted ? 1 / value : value).bitPattern >> 15) << 15)
      }
    }
    let score = try featureScore(options, isInverted) { self.averageFeature(feature, field) }
    return .scored(
      try exists(field.name, boost: 0),
      { reader, document, _ in boost * (feature(reader, document).map(score) ?? 0) }, least: nil)
  }

  private func featureScore(_ options: Options, _ isInverted: Bool, average: () -> Float)
    throws(SearchError) -> (Float) -> Float
  {
    let names = ["saturation", "log", "sigmoid", "linear"].filter(options.has)
    guard names.count < 2 else {
      throw .illegalArgument(
        "Can only specify one of [log], [saturation], [sigmoid] and [linear]")
    }
    let name = names.first ?? "saturation"
    return try Options.read(options.json(name), of: .object(name)) {
      (options) throws(SearchError) in
      try featureScore(name, options, isInverted, average)
    }
  }

  private func featureScore(
    _ kind: String, _ options: Options, _ isInverted: Bool, _ average: () -> Float
  ) throws(SearchError) -> (Float) -> Float {
    func option(_ name: String) throws(SearchError) -> Float {
      guard let value = try options.float(name), value > 0 else {
        throw .illegalArgument("[\(name)] must be greater than 0")
      }
      return value
    }
    switch kind {
    case "log":
      guard !isInverted else {
        throw .illegalArgument(
          "Cannot use the [log] function with a field that has a negative score impact as it would "
            + "trigger negative scores")
      }
      let factor = try option("scaling_factor")
      return { Float(Math.log(Double(factor + $0))) }
    case "linear": return { $0 }
    case "sigmoid":
      let (given, exponent) = (try option("pivot"), Double(try option("exponent")))
      let pivot = Math.pow(Double(isInverted ? 1 / given : given), exponent)
      return { value in
        let power = Math.pow(Double(value), exponent)
        return Float(power / (power + pivot))
      }
    default:
      let given = options.has("pivot") ? try option("pivot") : nil
      let pivot = given.map { isInverted ? 1 / $0 : $0 } ?? average()
      return { $0 / ($0 + pivot) }
    }
  }

  /// The mean of the feature values' truncated bit patterns, which approximates their geometric
  /// mean.
  private func averageFeature(
    _ feature: (SegmentReader, UInt32) -> Float?, _ field: Field
  ) -> Float {
    var (sum, count) = (0.0, 0.0)
    for reader in readers {
      for document in reader.segment.fields[field.name]?.documents ?? [] {
        guard reader.live[document], let value = feature(reader, document) else { continue }
        sum += Double(value.bitPattern >> 15)
        count += 1
      }
    }
    return count == 0 ? 1 : Float(bitPattern: UInt32(sum / count) << 15)
  }

  // Percolation.

  /// Finds the stored queries that match the given documents.
  func percolate(_ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    guard let name = try options.text("field") else {
      throw .illegalArgument("[percolate] query is missing required [field] parameter")
    }
    guard let field = mapping.field(name) else {
      throw shardError("field [\(name)] does not exist")
    }
    guard field.type == .percolator else {
      throw queryError(
        .illegalArgument(
          "expected field [\(field.name)] to be of type [percolator], but is of type "
            + "[\(field.type.rawValue)]"))
    }
    // The in-memory index can contain `percolate` queries too, which would recurse forever.
    guard index.uuid != StoredQuery.memoryUUID else { throw StoredQuery.unsupported("percolate") }
    let memory = try memoryIndex(of: try percolated(options))
    let context = context
    /// The slots and scores of the documents that a stored query matches.
    func hits(_ reader: SegmentReader, _ document: UInt32) throws(SearchError) -> [(Int, Float)] {
      let source = reader.segment.stored[Int(document)]?.source ?? []
      guard let query = (try? JSON(parsing: source))?.value(at: field.name) else { return [] }
      do throws(SearchError) {
        let plan = try QueryCompiler(memory, memory.readers, context).compile(stored: query)
        return try memory.readers.map { (reader) throws(SearchError) in
          let matches = try PlanRunner(reader: reader, budget: context.budget).roots(plan)
          return matches.documents.enumerated().map { position, document in
            (
              Int(reader.segment.stored[Int(document)]?.sequenceNumber ?? 0),
              matches.score(at: position)
            )
          }
        }.flatMap { $0 }
      } catch {
        // Earlier releases stored queries that cannot run. They match nothing.
        guard error.engineError == nil, error.status < 429 else { throw error }
        return []
      }
    }
    let suffix = try options.text("name") ?? name
    traces.slots.append(
      (suffix, { (reader, document) throws(SearchError) in try hits(reader, document).map(\.0) }))
    return .scored(
      try exists(field.name, boost: 0),
      { (reader, document, _) throws(SearchError) in
        try hits(reader, document).map { $0.1 * boost }.max() ?? -1
      }, least: 0)
  }

  private func percolated(_ options: Options) throws(SearchError) -> [JSON] {
    try options.hint(.text, "document_type", "type", "preference")
    try options.unsupported("version")
    let given = try options.object("document").map { [$0] }.or(options.array("documents")) ?? []
    if !given.isEmpty { return given }
    guard let id = try options.text("id") else {
      throw .illegalArgument("[percolate] query, nothing to percolate")
    }
    let name = try options.text("index") ?? index.name
    guard let source = try context.source(of: id, in: name, routing: try options.text("routing"))
    else {
      throw SearchError(
        "resource_not_found_exception", "indexed document [\(name)/\(id)] couldn't be found",
        status: 404)
    }
    return [source]
  }

  /// Builds an in-memory index of just these documents, with this index's mapping.
  private func memoryIndex(of documents: [JSON]) throws(SearchError) -> SearchIndex {
    let memory = try SearchIndex(
      name: index.name, uuid: StoredQuery.memoryUUID, creationMilliseconds: 0,
      settings: index.settings,
      mapping: mapping, aliases: [:])
    for (number, document) in documents.enumerated() {
      if let mapping = try memory.mapping.grown(by: document)?.mapping {
        try memory.change(mapping: mapping)
      }
      let parsed = try DocumentParser.parse(document, id: "\(number)", memory.mapping)
      let stored = StoredDocument(
        id: "\(number)", source: document.bytes, routing: nil, version: 1,
        sequenceNumber: Int64(number), ignored: parsed.ignored)
      memory.put(stored, try memory.analyze(parsed.documents, context.budget), now: context.now)
    }
    memory.refresh(now: context.now)
    return memory
  }
}
