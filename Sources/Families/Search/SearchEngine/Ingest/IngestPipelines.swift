import EngineAPI

/// Looks up ingest pipelines by name and runs documents through them.
///
///     document ─► set ─► grok ──────► date ─► index
///                          └ fails ─► on_failure
final class IngestPipelines {
  static let kind = "pipeline"

  let call: Call
  private var cachedDefinitions: [String: Definition] = [:]
  /// The names of the running pipelines, outermost first.
  private var activeNames: [String] = []

  struct Definition {
    var processors: [Processor]
    var onFailure: [Processor]

    init(_ json: JSON, _ budget: StatementBudget) throws(SearchError) {
      let owner = Options.Owner.custom("pipeline", type: "parse_exception") {
        "pipeline doesn't support one or more provided configuration parameters [\($0.name)]"
      }
      let lists = try Options.read(json, of: owner) { (options) throws(SearchError) in
        // These options are only stored and displayed.
        try options.hint(.text, "description")
        try options.hint(.int, "version")
        try options.hint(.object, "_meta")
        try options.hint(.flag, "deprecated")
        return (try options.array("processors"), options.json("on_failure")?.list)
      }
      guard let list = lists.0 else {
        throw SearchError(
          "parse_exception", "[processors] required property is missing",
          details: [.init("property_name", "processors")])
      }
      if lists.1?.isEmpty == true {
        try Options.reject(
          SearchError("parse_exception", "pipeline cannot have an empty on_failure option defined"))
      }
      processors = try Processor.read(list, budget)
      onFailure = try Processor.read(lists.1 ?? [], budget)
    }
  }

  init(_ call: Call) { self.call = call }

  /// Whether a document for an index goes through a pipeline.
  func applies(to index: String, _ options: WriteOptions) -> Bool {
    let settings = settings(of: index)
    let first = options.pipeline ?? settings["index.default_pipeline"]?.text
    return [first, settings["index.final_pipeline"]?.text].contains { $0 ?? "_none" != "_none" }
  }

  /// Runs the request's pipeline or the default one, then the final pipeline of the document's
  /// resulting index.
  func run(_ document: inout IngestDocument, _ options: WriteOptions) throws(SearchError) {
    var index: String { document.metadata["_index"]?.text ?? "" }
    let first = options.pipeline ?? settings(of: index)["index.default_pipeline"]?.text
    if let first, first != "_none" { try run([first], &document) }
    let target = index
    guard let last = settings(of: target)["index.final_pipeline"]?.text, last != "_none" else {
      return
    }
    document.isRerouted = false
    try run([last], &document)
    guard index == target else {
      throw SearchError(
        "illegal_state_exception", "final pipeline [\(last)] can't change the target index",
        status: 500)
    }
  }

  /// The settings of an index, or those that templates would give it if it does not exist.
  private func settings(of name: String) -> IndexSettings {
    let target =
      call.catalog.indices[name] ?? call.catalog.dataStream(name).flatMap {
        call.catalog.indices[$0.writeIndex]
      }
      ?? call.catalog.writeIndex(ofAlias: name)
    if let target { return target.settings }
    var settings = IndexSettings()
    for part in IndexMaker(call).templates(for: name) {
      settings.merge(part.settings)
    }
    return settings
  }

  func has(_ name: String) -> Bool { call.catalog.entries[Self.kind]?[name] != nil }

  func definition(_ name: String) throws(SearchError) -> Definition {
    if let definition = cachedDefinitions[name] { return definition }
    guard let json = call.catalog.entries[Self.kind]?[name] else {
      throw .illegalArgument("pipeline with id [\(name)] does not exist")
    }
    let definition = try Options.readingStored { () throws(SearchError) in
      try Definition(json, call.context.budget)
    }
    cachedDefinitions[name] = definition
    return definition
  }

  func run(_ names: [String], _ document: inout IngestDocument) throws(SearchError) {
    for name in names where !document.isDropped && !document.isRerouted {
      guard !activeNames.contains(name) else {
        throw .illegalArgument("Cycle detected for pipeline: \(name)")
      }
      activeNames.append(name)
      defer { activeNames.removeLast() }
      try run(try definition(name), &document)
    }
  }

  func run(_ definition: Definition, _ document: inout IngestDocument) throws(SearchError) {
    do throws(SearchError) { try run(definition.processors, &document) } catch {
      guard error.engineError == nil, !definition.onFailure.isEmpty else { throw error }
      try handle(error, definition.onFailure, &document)
    }
  }

  func run(_ processors: [Processor], _ document: inout IngestDocument) throws(SearchError) {
    for processor in processors where !document.isDropped && !document.isRerouted {
      do throws(SearchError) { try run(processor, &document) } catch {
        if error.engineError != nil { throw error }
        if processor.ignoresFailure { continue }
        guard let handlers = processor.onFailure else { throw Self.tagged(error, processor) }
        try handle(Self.tagged(error, processor), handlers, &document)
      }
    }
  }

  /// - Returns: false if the processor's `if` condition is not met.
  @discardableResult
  func run(_ processor: Processor, _ document: inout IngestDocument) throws(SearchError) -> Bool {
    if let condition = processor.condition {
      let result = try condition.run(["ctx": .map(document.context)])
      // A script that ends without a value is false.
      guard result.isNull || result.classes.contains("Boolean") else {
        throw SearchError(
          "script_exception", "runtime error",
          cause: SearchError(
            "class_cast_exception", "the condition [\(condition.source)] is not a boolean"))
      }
      guard result.isTrue else { return false }
    }
    try processor.action(&document, self)
    try document.checkSize()
    return true
  }

  /// Tags an error with the processor that raised it, unless an inner processor already has.
  private static func tagged(_ error: SearchError, _ processor: Processor) -> SearchError {
    guard !error.details.contains(where: { $0.name == "processor_type" }) else { return error }
    let tag = processor.tag.map { [JSON.Member("processor_tag", .string($0))] } ?? []
    return SearchError(
      error.type, error.reason, status: error.status, cause: error.cause,
      details: error.details + [.init("processor_type", .string(processor.type))] + tag)
  }

  private func handle(
    _ error: SearchError, _ handlers: [Processor], _ document: inout IngestDocument
  ) throws(SearchError) {
    func detail(_ name: String) -> JSON {
      error.details.first { $0.name == name }?.value ?? .null
    }
    let facts: [(String, JSON)] = [
      ("message", .string(error.reason)), ("processor_type", detail("processor_type")),
      ("processor_tag", detail("processor_tag")),
      ("pipeline", activeNames.last.map { .string($0) } ?? .null),
    ]
    for (name, value) in facts { try document.set("_ingest.on_failure_" + name, value) }
    try run(handlers, &document)
    for (name, _) in facts { try? document.remove("_ingest.on_failure_" + name) }
  }
}
