import EngineAPI
import RegularExpressions

extension Router {
  static let ingestRoutes: [(String, Handler)] = [
    ("GET,POST /_ingest/pipeline/_simulate", simulate),
    ("GET,POST /_ingest/pipeline/:id/_simulate", simulate),
    ("PUT /_ingest/pipeline/:id", putPipeline), ("GET /_ingest/pipeline", pipelines),
    ("GET /_ingest/pipeline/:id", pipelines), ("DELETE /_ingest/pipeline/:id", deletePipelines),
    ("GET /_ingest/processor/grok", grokPatterns),
  ]

  private static func putPipeline(_ call: Call) throws(SearchError) -> Response {
    try call.acceptTimeouts()
    let body = try call.body()
    _ = try IngestPipelines.Definition(body, call.context.budget)
    try call.change(
      .entry(kind: IngestPipelines.kind, name: call.arguments["id"] ?? "", body))
    return Response(status: 200, acknowledged)
  }

  private static func matchingPipelines(_ call: Call) -> [(key: String, value: JSON)] {
    let globs = (call.arguments["id"] ?? "*").split(separator: ",").map { Glob(String($0)) }
    return (call.catalog.entries[IngestPipelines.kind] ?? [:])
      .filter { entry in globs.contains { $0.matches(entry.key) } }.sorted { $0.key < $1.key }
  }

  private static func pipelines(_ call: Call) throws(SearchError) -> Response {
    try call.acceptTimeouts()
    let found = matchingPipelines(call)
    let isMissing = found.isEmpty && call.arguments["id"].map { !$0.contains("*") } ?? false
    return Response(
      status: isMissing ? 404 : 200, .object(found.map { .init($0.key, $0.value) }))
  }

  private static func deletePipelines(_ call: Call) throws(SearchError) -> Response {
    try call.acceptTimeouts()
    let (id, found) = (call.arguments["id"] ?? "", matchingPipelines(call))
    guard !found.isEmpty || id == "*" else {
      throw SearchError(
        "resource_not_found_exception", "pipeline [\(id)] is missing", status: 404)
    }
    for (name, _) in found {
      try call.change(.entry(kind: IngestPipelines.kind, name: name, .null))
    }
    return Response(status: 200, acknowledged)
  }

  private static func grokPatterns(_ call: Call) throws(SearchError) -> Response {
    // The patterns are always sorted.
    try call.url.hint(.flag, "s")
    let members = GrokLibrary.patterns.sorted { $0.key < $1.key }.map {
      JSON.Member($0.key, .string($0.value))
    }
    return Response(status: 200, ["patterns": .object(members)])
  }

  // Pipeline simulation.

  /// Handles `_simulate`, which runs documents through a pipeline without storing them.
  private static func simulate(_ call: Call) throws(SearchError) -> Response {
    let (given, documents) = try Options.read(try call.body(), of: .object("simulate")) {
      (body) throws(SearchError) in (try body.object("pipeline"), try body.array("docs") ?? [])
    }
    let pipelines = IngestPipelines(call)
    let definition: IngestPipelines.Definition
    if let json = given {
      definition = try .init(json, call.context.budget)
    } else if let id = call.arguments["id"] {
      guard pipelines.has(id) else {
        throw .illegalArgument("pipeline [\(id)] does not exist")
      }
      definition = try pipelines.definition(id)
    } else {
      throw SearchError(
        "parse_exception", "[pipeline] required property is missing",
        details: [.init("property_name", "pipeline")])
    }
    guard !documents.isEmpty else {
      throw .illegalArgument("must specify at least one document in [docs]")
    }
    let isVerbose = try call.url.flag("verbose") ?? false
    let results = try documents.map { (json) throws(SearchError) -> JSON in
      var document = try Options.read(json, of: .object("docs")) { (options) throws(SearchError) in
        try simulatedDocument(options, now: call.now)
      }
      if isVerbose { return try steps(definition.processors, &document, pipelines) }
      do throws(SearchError) { try pipelines.run(definition, &document) } catch {
        if error.engineError != nil { throw error }
        return ["error": error.body["error"] ?? .null]
      }
      return document.isDropped ? .null : documentJSON(document)
    }
    return Response(status: 200, ["docs": .array(results)])
  }

  private static func simulatedDocument(_ options: Options, now: Int64) throws(SearchError)
    -> IngestDocument
  {
    guard let source = try options.object("_source") else {
      throw SearchError(
        "parse_exception", "[_source] required property is missing",
        details: [.init("property_name", "_source")])
    }
    try options.unsupported("_if_seq_no", "_if_primary_term")
    // Accept these keys so that a search hit can be pasted unchanged.
    try options.hint(.text, "_type", "_score")
    var document = IngestDocument(
      source, index: try options.text("_index") ?? "_index", id: try options.text("_id") ?? "_id",
      routing: try options.text("_routing"),
      version: try options.long("_version").map { Int64($0) },
      now: now)
    if let name = try options.text("_version_type") {
      try document.set("_version_type", .string(WriteOptions.VersionType(name: name).rawValue))
    }
    return document
  }

  private static func documentJSON(_ document: IngestDocument) -> JSON {
    let metadata = document.metadata.members.map { member in
      JSON.Member(member.name, member.value.text.map { .string($0) } ?? member.value)
    }
    return [
      "doc": .object(
        metadata.filter { $0.name != "_ingest" } + [
          .init("_type", "_doc"), .init("_source", document.source),
          .init("_ingest", document.metadata["_ingest"] ?? .object([])),
        ])
    ]
  }

  /// The result after each processor, for a verbose simulation.
  private static func steps(
    _ processors: [Processor], _ document: inout IngestDocument, _ pipelines: IngestPipelines
  ) throws(SearchError) -> JSON {
    var results: [JSON] = []
    for processor in processors where !document.isDropped {
      var members: [JSON.Member] = [.init("processor_type", .string(processor.type))]
      var isEnd = false
      do throws(SearchError) {
        let isRun = try pipelines.run(processor, &document)
        let status = document.isDropped ? "dropped" : isRun ? "success" : "skipped"
        members.append(.init("status", .string(status)))
      } catch {
        if error.engineError != nil { throw error }
        members.append(.init("status", processor.ignoresFailure ? "error_ignored" : "error"))
        members.append(
          .init(processor.ignoresFailure ? "ignored_error" : "error", error.body["error"] ?? .null))
        isEnd = !processor.ignoresFailure && processor.onFailure == nil
        if !processor.ignoresFailure, let handlers = processor.onFailure {
          try pipelines.run(handlers, &document)
        }
      }
      if let text = processor.description { members.append(.init("description", .string(text))) }
      if let tag = processor.tag { members.append(.init("tag", .string(tag))) }
      if !document.isDropped, !isEnd { members += documentJSON(document).members }
      results.append(.object(members))
      if isEnd { break }
    }
    return ["processor_results": .array(results)]
  }
}
