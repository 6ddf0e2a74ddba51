import EngineAPI
import UnicodeText

/// Partial and scripted updates.
extension DocumentWriter {
  /// - Returns: the outcome, and the new document if the request includes it in the response.
  func update(_ update: UpdateRequest, id: String, in name: String, _ options: WriteOptions)
    throws(SearchError) -> (WriteOutcome, JSON?)
  {
    var options = options
    let index = try target(name, &options, id: id)
    if let request = call.distributed {
      return try request.write(ShardWrite(.update(update), id, options), in: index)
    }
    options.requiresAlias = false
    guard let current = index.routedDocument(id, routing: options.routing) else {
      return try upsert(update, id: id, in: index, options)
    }
    call.engine.itemRecorder?.noteRead(of: current, in: index)
    _ = try version(id, current, index, options)
    guard let old = index.mapping.visibleSource(of: current) else {
      throw SearchError(
        "document_source_missing_exception", "[_doc][\(id)]: document source missing",
        index: index.name)
    }
    var (new, operation) = (old, "index")
    if let script = update.script {
      (new, operation) = try scripted(script, old, id, current, index, operation: "index")
    } else if let part = update.document {
      new = Self.merged(old, part)
      if update.detectsNoop, Self.isSame(new, old) { operation = "none" }
    }
    let outcome: WriteOutcome
    switch operation {
    case "delete": outcome = try delete(id, in: index.name, options)
    case "index":
      options.routing = options.routing ?? current.routing
      options.usesPipelines = !update.isInBulk || update.isDocumentUpsert
      outcome = try put(new, id: id, in: index.name, options)
    // An unknown operation changes nothing, like "none" and "noop".
    default:
      outcome = WriteOutcome(
        index: index.name, id: id, version: current.version,
        sequenceNumber: current.sequenceNumber, result: "noop",
        primaryTerm: index.primaryTerm(of: current))
    }
    return (outcome, returnedSource(new, update, outcome))
  }

  private func upsert(
    _ update: UpdateRequest, id: String, in index: SearchIndex, _ options: WriteOptions
  ) throws(SearchError) -> (WriteOutcome, JSON?) {
    guard var document = update.isDocumentUpsert ? update.document : update.upsert else {
      throw SearchError(
        "document_missing_exception", "[_doc][\(id)]: document missing", status: 404,
        index: index.name)
    }
    if update.isScriptedUpsert, let script = update.script {
      let result = try scripted(script, document, id, nil, index, operation: "create")
      guard result.operation == "create" else {
        return (
          WriteOutcome(index: index.name, id: id, version: -1, sequenceNumber: -2, result: "noop"),
          nil
        )
      }
      document = result.source
    }
    var options = options
    options.operation = "create"
    let outcome = try put(document, id: id, in: index.name, options)
    return (outcome, returnedSource(document, update, outcome))
  }

  private func returnedSource(_ source: JSON, _ update: UpdateRequest, _ outcome: WriteOutcome)
    -> JSON?
  {
    let filter = SourceFilter(update.source ?? false)
    guard !filter.isOff else { return nil }
    return [
      "_seq_no": .int(outcome.sequenceNumber), "_primary_term": .int(outcome.primaryTerm),
      "found": true, "_source": filter.apply(to: source),
    ]
  }

  private func scripted(
    _ script: JSON, _ source: JSON, _ id: String, _ current: StoredDocument?, _ index: SearchIndex,
    operation: String
  ) throws(SearchError) -> (source: JSON, operation: String) {
    let map = ScriptMap([
      ("_source", ScriptValue(source)), ("_index", .string(index.name)), ("_id", .string(id)),
      ("_version", current.map { .long($0.version) } ?? .null),
      ("_routing", current?.routing.map { .string($0) } ?? .null), ("op", .string(operation)),
      ("_now", .int(call.now)),
    ])
    do throws(SearchError) {
      try call.context.script(script).run(["ctx": .map(map)])
    } catch {
      throw .illegalArgument("failed to execute script", cause: error)
    }
    return (try map["_source"]?.json(call.context.budget) ?? source, map["op"]?.text ?? operation)
  }

  /// Compares as Java compares parsed JSON: strings by their bytes, fractions by value, and objects
  /// in any order.
  private static func isSame(_ a: JSON, _ b: JSON) -> Bool {
    switch (a, b) {
    case (.string(let x), .string(let y)): ExactText(x) == ExactText(y)
    case (.number(let x), .number(let y)):
      x == y || [x, y].allSatisfy { $0.contains { ".eE".contains($0) } } && Double(x) == Double(y)
    case (.array(let x), .array(let y)): x.elementsEqual(y, by: isSame)
    case (.object(let x), .object(let y)):
      x.count == y.count
        && zip(x, y).allSatisfy { own, other in
          (own.name == other.name ? other.value : b[own.name]).map { isSame(own.value, $0) }
            ?? false
        }
    default: a == b
    }
  }

  /// Merges objects recursively. Any other value is replaced.
  static func merged(_ old: JSON, _ part: JSON) -> JSON {
    guard old.isObject, part.isObject else { return part }
    var result = old
    for member in part.members {
      result.set(member.name, result[member.name].map { merged($0, member.value) } ?? member.value)
    }
    return result
  }
}
