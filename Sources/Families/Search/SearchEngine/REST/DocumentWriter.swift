import EngineAPI

/// The outcome of a write, and the new document if the request includes it in the response.
typealias WriteResult = (outcome: WriteOutcome, source: JSON?)

extension WriteOutcome {
  /// The outcome of an item that has written nothing.
  static var skipped: WriteOutcome {
    WriteOutcome(index: "", id: "", version: 0, sequenceNumber: -2, result: "noop")
  }
}

/// Indexes, updates and deletes individual documents.
struct DocumentWriter {
  let call: Call
  /// Caches parsed pipelines for the other documents of the request.
  private let pipelines: IngestPipelines

  /// Rejects the request if it has options that were not read.
  init(_ call: Call) throws(SearchError) {
    try call.finishReading()
    self.call = call
    pipelines = IngestPipelines(call)
  }

  // Versions.

  /// Checks a write's concurrency conditions, and returns the new version.
  /// - Throws: `version_conflict_engine_exception` if the document is not at the expected version.
  func version(
    _ id: String, _ current: StoredDocument?, _ index: SearchIndex, _ options: WriteOptions
  ) throws(SearchError) -> Int64 {
    if let wanted = options.sequenceNumber {
      guard let current else {
        throw .conflict(
          id,
          "required seqNo [\(wanted)], primary term [\(options.primaryTerm ?? 1)]. but no "
            + "document was found", index: index.name)
      }
      let term = Int64(index.primaryTerm(of: current))
      guard current.sequenceNumber == wanted, options.primaryTerm ?? term == term else {
        throw .conflict(
          id,
          "required seqNo [\(wanted)], primary term [\(options.primaryTerm ?? 1)]. current "
            + "document has seqNo [\(current.sequenceNumber)] and primary term [\(term)]",
          index: index.name)
      }
    }
    let known = current?.version ?? index.lastVersion(ofDeleted: id, routing: options.routing)
    let last = known ?? 0
    guard let given = options.version else {
      guard last < .max else {
        throw .illegalArgument("version [\(last)] of [\(id)] cannot be incremented")
      }
      return last + 1
    }
    if options.versionType == .externalOrEqual, given < last {
      throw .conflict(
        id, "current version [\(last)] is higher than the one provided [\(given)]",
        index: index.name)
    }
    if options.versionType != .externalOrEqual, given <= last, known != nil {
      throw .conflict(
        id, "current version [\(last)] is higher or equal to the one provided [\(given)]",
        index: index.name)
    }
    return given
  }

  // Writes.

  /// Runs a write for each item, and passes on the results in order. A cluster sends the writes
  /// together, so it has run all of them before the first result.
  func writeAll<Item>(
    _ items: [Item], _ write: (Item) throws(SearchError) -> WriteResult,
    take: (Item, Result<WriteResult, SearchError>) throws(SearchError) -> Void
  ) throws(SearchError) {
    var count = 0
    func polled(_ item: Item) throws(SearchError) -> WriteResult {
      if count % 1024 == 0 { try PlanRunner.poll(call.context.budget) }
      count += 1
      return try write(item)
    }
    if let request = call.distributed {
      for (item, result) in zip(items, try request.write(items, polled)) { try take(item, result) }
    } else {
      for item in items { try take(item, Result { () throws(SearchError) in try polled(item) }) }
    }
  }

  /// - Parameter source: the raw JSON from the request.
  func put(_ source: [UInt8], id: String?, in name: String, _ options: WriteOptions)
    throws(SearchError) -> WriteOutcome
  {
    let parsed: (json: JSON, bytes: [UInt8])
    do throws(JSON.SyntaxError) { parsed = try ConsoleText.parse(source) } catch {
      throw SearchError(
        "mapper_parsing_exception", "failed to parse",
        cause: SearchError("json_parse_exception", error.message))
    }
    return try put(parsed.json, parsed.bytes, id: id, in: name, options)
  }

  func put(
    _ json: JSON, _ source: [UInt8]? = nil, id: String?, in name: String, _ options: WriteOptions
  ) throws(SearchError) -> WriteOutcome {
    try Self.check(id: id)
    guard json.isObject else {
      throw SearchError(
        "mapper_parsing_exception", "failed to parse",
        cause: SearchError(
          "not_x_content_exception",
          "Compressor detection can only be called on some xcontent bytes or compressed xcontent "
            + "bytes"))
    }
    // Fast path: most requests use no ingest pipeline.
    if options.pipeline != nil || call.catalog.entries[IngestPipelines.kind]?.isEmpty == false {
      if options.usesPipelines, pipelines.applies(to: name, options) {
        return try put(json, id: id, in: name, throughPipelines: options)
      }
    }
    return try write(json, source, id: id, in: name, options)
  }

  private static func check(id: String?) throws(SearchError) {
    guard id?.isEmpty != true else {
      throw .illegalArgument("if _id is specified it must not be empty")
    }
  }

  /// Runs a document through its pipelines and stores the result.
  private func put(
    _ json: JSON, id: String?, in name: String, throughPipelines options: WriteOptions
  ) throws(SearchError) -> WriteOutcome {
    var document = IngestDocument(
      json, index: name, id: id, routing: options.routing, version: options.version,
      now: call.now)
    try pipelines.run(&document, options)
    guard !document.isDropped else {
      return WriteOutcome(
        index: name, id: id ?? makeID(in: nil), version: -3, sequenceNumber: -2, result: "noop")
    }
    var options = options
    let metadata = document.metadata
    options.routing = metadata["_routing"]?.text
    options.version = metadata["_version"]?.int.map { Int64($0) }
    if let type = metadata["_version_type"]?.text { options.versionType = try .init(name: type) }
    try Self.check(id: metadata["_id"]?.text)
    try options.validate(id: metadata["_id"]?.text)
    return try write(
      document.source, nil, id: metadata["_id"]?.text, in: metadata["_index"]?.text ?? name, options
    )
  }

  func write(
    _ json: JSON, _ source: [UInt8]?, id: String?, in name: String, _ options: WriteOptions
  ) throws(SearchError) -> WriteOutcome {
    var options = options
    let index = try target(name, &options, id: id)
    if let request = call.distributed {
      // A generated ID is new, so a retry after a failover may overwrite its first attempt.
      if id == nil { options.operation = "index" }
      let operation = ShardWrite.Operation.index(source ?? json.bytes)
      return try request.write(ShardWrite(operation, id ?? makeID(in: index), options), in: index)
        .outcome
    }
    let id = id ?? makeID(in: index)
    if let shard = index.shard, index.shardNumber(of: options.routing ?? id) != shard.number {
      throw .unsupported("an update that moves a document to another shard")
    }
    let current = index.routedDocument(id, routing: options.routing)
    if options.operation == "create", let current {
      throw .conflict(
        id, "document already exists (current version [\(current.version)])", index: index.name)
    }
    let version = try version(id, current, index, options)
    if index.isInDataStream { try DataStream.checkTimestamp(of: json) }
    // The mapping is updated only after parsing, so a rejected document adds no fields.
    let grown = try index.mapping.grown(by: json, doubleFields: options.doubleFields)
    let mapping = grown?.mapping ?? index.mapping
    let parsed = try DocumentParser.parse(json, id: id, mapping)
    if !mapping.queryFields.isEmpty {
      try StoredQuery.check(json, in: index, mapping, call.context)
    }
    let analyzed = try index.analyze(parsed.documents, call.context.budget)
    try call.context.check(immenseTerm: index.builder.immenseTerm(in: analyzed))
    if let grown {
      if index.shard != nil { throw .mappingUpdate(adding: grown.additions) }
      try index.change(mapping: grown.mapping)
      call.record(.fields(index: index.name, grown.additions))
    }
    var bytes = source ?? []
    if source == nil { json.write(to: &bytes) }
    let document = StoredDocument(
      id: id, source: bytes, routing: options.routing, version: version,
      sequenceNumber: index.nextSequenceNumber, ignored: parsed.ignored)
    index.put(document, analyzed, now: call.now)
    call.engine.lastIndexUUID = index.uuid
    call.record(SearchChange(document, in: index.name))
    return WriteOutcome(
      index: index.name, id: id, version: version, sequenceNumber: document.sequenceNumber,
      result: current == nil ? "created" : "updated", previous: current, routing: options.routing,
      primaryTerm: index.primaryTerm(of: document))
  }

  /// Generates a 20-character ID in URL-safe Base64, as Elasticsearch does. It checks that the ID
  /// is unused, because a seed can repeat earlier ones.
  private func makeID(in index: SearchIndex?) -> String {
    while true {
      let bytes = (0..<15).map { _ in UInt8(call.engine.random.below(256)) }
      let digits = Base64.text(of: bytes).utf8.map { $0 == 0x2B ? 0x2D : $0 == 0x2F ? 0x5F : $0 }
      let id = String(decoding: digits, as: UTF8.self)
      if index?.documents[id] == nil { return id }
    }
  }

  func delete(_ id: String, in name: String, _ options: WriteOptions) throws(SearchError)
    -> WriteOutcome
  {
    var options = options
    options.operation = "delete"
    let index = try target(name, &options, id: id)
    if let request = call.distributed {
      return try request.write(ShardWrite(.delete, id, options), in: index).outcome
    }
    let current = index.routedDocument(id, routing: options.routing)
    let version = try version(id, current, index, options)
    let sequenceNumber = index.nextSequenceNumber
    try call.change(
      .removed(
        index: index.name, id: id, routing: index.shardCount > 1 ? options.routing : nil,
        version: version, sequenceNumber: sequenceNumber))
    return WriteOutcome(
      index: index.name, id: id, version: version, sequenceNumber: sequenceNumber,
      result: current == nil ? "not_found" : "deleted", previous: current, routing: options.routing,
      primaryTerm: index.shard?.term(at: sequenceNumber) ?? 1)
  }
}
