import EngineAPI

/// Finds pipelines by their names, and runs documents through them.
///
///     document ─► set ─► grok ──────► date ─► index
///                          └ fails ─► on_failure
final class IngestPipelines {
  static let kind = "pipeline"

  let call: Call
  private var known: [String: Definition] = [:]
  /// Pipelines that a document is in, the outermost first.
  private var open: [String] = []

  struct Definition {
    var processors: [Processor]
    var onFailure: [Processor]

    init(_ json: JSON, _ budget: StatementBudget) throws(SearchFault) {
      guard case .array(let list)? = json["processors"] else {
        throw SearchFault(
          "parse_exception", "[processors] required property is missing",
          details: [.init("property_name", "processors")])
      }
      let names = ["processors", "on_failure", "description", "version", "_meta", "deprecated"]
      if let other = json.members.first(where: { !names.contains($0.name) }) {
        throw SearchFault(
          "parse_exception",
          "pipeline doesn't support one or more provided configuration parameters [\(other.name)]")
      }
      processors = try Processor.read(list, budget)
      onFailure = try Processor.read(json["on_failure"]?.list ?? [], budget)
    }
  }

  init(_ call: Call) { self.call = call }

  /// The pipelines that documents for an index go through, in order.
  func names(for index: String, _ options: WriteOptions) throws(SearchFault) -> [String] {
    let settings = settings(of: index)
    let first = options.pipeline ?? settings["index.default_pipeline"]?.text
    return [first, settings["index.final_pipeline"]?.text].compactMap { $0 }
      .filter { $0 != "_none" }
  }

  /// Those of an index, or those that templates would give it.
  private func settings(of name: String) -> IndexSettings {
    let target =
      call.catalog.indices[name] ?? call.catalog.dataStream(name).flatMap {
        call.catalog.indices[$0.writeIndex]
      }
      ?? call.catalog.owners(ofAlias: name).first
    if let target { return target.settings }
    var settings = IndexSettings()
    for part in IndexMaker(call).templates(for: name) {
      settings.merge(IndexSettings(part["settings"] ?? .object([])))
    }
    return settings
  }

  func has(_ name: String) -> Bool { call.catalog.entries[Self.kind]?[name] != nil }

  private func definition(_ name: String) throws(SearchFault) -> Definition {
    if let definition = known[name] { return definition }
    guard let json = call.catalog.entries[Self.kind]?[name] else {
      throw .illegalArgument("pipeline with id [\(name)] does not exist")
    }
    let definition = try Definition(json, call.context.budget)
    known[name] = definition
    return definition
  }

  func run(_ names: [String], _ document: inout IngestDocument) throws(SearchFault) {
    for name in names where !document.isDropped && !document.isRerouted {
      guard !open.contains(name) else {
        throw .illegalArgument("Cycle detected for pipeline: \(name)")
      }
      open.append(name)
      defer { open.removeLast() }
      try run(try definition(name), &document)
    }
  }

  func run(_ definition: Definition, _ document: inout IngestDocument) throws(SearchFault) {
    do throws(SearchFault) { try run(definition.processors, &document) } catch {
      guard error.engineError == nil, !definition.onFailure.isEmpty else { throw error }
      try handle(error, definition.onFailure, &document)
    }
  }

  func run(_ processors: [Processor], _ document: inout IngestDocument) throws(SearchFault) {
    for processor in processors where !document.isDropped && !document.isRerouted {
      do throws(SearchFault) { try run(processor, &document) } catch {
        if error.engineError != nil { throw error }
        if processor.ignoresFailure { continue }
        guard let handlers = processor.onFailure else { throw Self.named(error, processor) }
        try handle(Self.named(error, processor), handlers, &document)
      }
    }
  }

  /// - Returns: false if its condition does not hold.
  @discardableResult
  func run(_ processor: Processor, _ document: inout IngestDocument) throws(SearchFault) -> Bool {
    if let condition = processor.condition {
      guard try condition.run(["ctx": .map(document.context)]).isTrue else { return false }
    }
    try processor.action(&document, self)
    try document.checkSize()
    return true
  }

  /// With the processor that it comes from; the innermost one counts.
  private static func named(_ error: SearchFault, _ processor: Processor) -> SearchFault {
    guard !error.details.contains(where: { $0.name == "processor_type" }) else { return error }
    let tag = processor.tag.map { [JSON.Member("processor_tag", .string($0))] } ?? []
    return SearchFault(
      error.type, error.reason, status: error.status, cause: error.cause,
      details: error.details + [.init("processor_type", .string(processor.type))] + tag)
  }

  private func handle(
    _ error: SearchFault, _ handlers: [Processor], _ document: inout IngestDocument
  ) throws(SearchFault) {
    func detail(_ name: String) -> JSON {
      error.details.first { $0.name == name }?.value ?? .null
    }
    let facts: [(String, JSON)] = [
      ("message", .string(error.reason)), ("processor_type", detail("processor_type")),
      ("processor_tag", detail("processor_tag")),
      ("pipeline", open.last.map { .string($0) } ?? .null),
    ]
    for (name, value) in facts { try document.set("_ingest.on_failure_" + name, value) }
    try run(handlers, &document)
    for (name, _) in facts { try? document.remove("_ingest.on_failure_" + name) }
  }
}
