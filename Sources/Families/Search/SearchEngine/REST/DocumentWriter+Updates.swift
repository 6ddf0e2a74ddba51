import EngineAPI

/// Changes to parts of documents.
extension DocumentWriter {
  private static let updateNames = [
    "doc", "upsert", "script", "doc_as_upsert", "scripted_upsert", "detect_noop", "_source",
    "if_seq_no", "if_primary_term", "fields",
  ]

  private static func check(update body: JSON) throws(SearchFault) {
    for member in body.members where !updateNames.contains(member.name) {
      let nearest = NearestName.find(member.name, among: updateNames)
      throw SearchFault(
        "x_content_parse_exception",
        "[1:2] [UpdateRequest] unknown field [\(member.name)]"
          + (nearest.map { " did you mean [\($0)]?" } ?? ""))
    }
    guard body["doc"] != nil || body["script"] != nil else {
      throw .validation("script or doc is missing")
    }
    guard body["doc"] == nil || body["script"] == nil else {
      throw .validation("can't provide both script and doc")
    }
  }

  /// - Returns: what came of it, and the new document if it was asked for.
  func update(_ body: JSON, id: String, in name: String, _ options: WriteOptions)
    throws(SearchFault) -> (WriteOutcome, JSON?)
  {
    try Self.check(update: body)
    var options = options
    options.read(body)
    if let request = call.distributed {
      let result = try request.result { () throws(SearchFault) in
        throw request.enqueue(ShardWrite(.update(body), id, options), in: try target(name, options))
      }
      return (result.outcome, result.source)
    }
    let index = try target(name, options)
    guard let current = index.documents[id] else {
      let upsert = (body["doc_as_upsert"]?.bool == true ? body["doc"] : nil) ?? body["upsert"]
      guard var document = upsert, options.sequenceNumber == nil else {
        throw SearchFault(
          "document_missing_exception", "[_doc][\(id)]: document missing", status: 404,
          index: index.name)
      }
      if body["scripted_upsert"]?.bool == true, let script = body["script"] {
        let result = try scripted(script, document, id, nil, index, operation: "create")
        guard result.operation == "create" else {
          return (
            WriteOutcome(
              index: index.name, id: id, version: -1, sequenceNumber: -2, result: "noop"), nil
          )
        }
        document = result.source
      }
      options.operation = "create"
      let outcome = try put(document, id: id, in: index.name, options)
      return (outcome, shown(document, body, outcome))
    }
    let old = (try? JSON(parsing: current.source)) ?? .object([])
    var (new, operation) = (old, "index")
    if let script = body["script"] {
      let result = try scripted(script, old, id, current, index, operation: "index")
      (new, operation) = (result.source, result.operation)
    } else if let part = body["doc"] {
      new = Self.merged(old, part)
      if body["detect_noop"]?.bool ?? true, new == old { operation = "none" }
    }
    switch operation {
    case "delete": return (try delete(id, in: index.name, options), nil)
    case "index":
      options.routing = options.routing ?? current.routing
      let outcome = try put(new, id: id, in: index.name, options)
      return (outcome, shown(new, body, outcome))
    // An operation that is not known changes nothing, like "none" and "noop".
    default:
      _ = try version(id, current, index, options)
      let outcome = WriteOutcome(
        index: index.name, id: id, version: current.version,
        sequenceNumber: current.sequenceNumber, result: "noop",
        primaryTerm: index.primaryTerm(of: current))
      return (outcome, shown(old, body, outcome))
    }
  }

  private func shown(_ source: JSON, _ body: JSON, _ outcome: WriteOutcome) -> JSON? {
    let isWanted =
      body["_source"] != nil || call.parameters["_source"] != nil
      || call.parameters["_source_includes"] != nil || call.parameters["_source_excludes"] != nil
    guard isWanted else { return nil }
    let filter = SourceFilter(
      body["_source"] == nil ? call.parameters : RequestParameters(), body: body["_source"])
    guard !filter.isOff else { return nil }
    return [
      "_seq_no": .int(outcome.sequenceNumber), "_primary_term": .int(outcome.primaryTerm),
      "found": true, "_source": filter.apply(to: source),
    ]
  }

  private func scripted(
    _ script: JSON, _ source: JSON, _ id: String, _ current: StoredDocument?, _ index: SearchIndex,
    operation: String
  ) throws(SearchFault) -> (source: JSON, operation: String) {
    let map = ScriptMap([
      ("_source", ScriptValue(source)), ("_index", .string(index.name)), ("_id", .string(id)),
      ("_version", current.map { .int($0.version) } ?? .null),
      ("_routing", current?.routing.map { .string($0) } ?? .null), ("op", .string(operation)),
      ("_now", .int(call.now)),
    ])
    do throws(SearchFault) {
      try call.context.script(script).run(["ctx": .map(map)])
    } catch {
      throw .illegalArgument("failed to execute script", cause: error)
    }
    return (try map["_source"]?.json(call.context.budget) ?? source, map["op"]?.text ?? operation)
  }

  /// Objects are merged, all else is replaced.
  static func merged(_ old: JSON, _ part: JSON) -> JSON {
    guard old.isObject, part.isObject else { return part }
    var result = old
    for member in part.members {
      result.set(member.name, result[member.name].map { merged($0, member.value) } ?? member.value)
    }
    return result
  }
}
