import EngineAPI

/// One step of an ingest pipeline.
struct Processor {
  typealias Action = (inout IngestDocument, IngestPipelines) throws(SearchError) -> Void

  let type: String
  let tag: String?
  let description: String?
  let condition: Script?
  let ignoresFailure: Bool
  /// The processors to run if this one fails; nil if a failure ends the pipeline.
  let onFailure: [Processor]?
  let action: Action

  typealias Factory = @Sendable (Options, StatementBudget) throws(SearchError) -> Action

  private static let factories: [String: Factory] = fieldFactories.merging(textFactories) {
    first, _ in first
  }
  .merging(parsingFactories) { first, _ in first }.merging(enrichFactories) { first, _ in first }
  .merging(networkFactories) { first, _ in first }.merging(shapeFactories) { first, _ in first }

  /// Unsupported processors, which need external services or lookup tables that Loupe lacks.
  private static let unsupportedTypes: Set<String> = [
    "geoip", "user_agent", "attachment", "inference", "registered_domain",
    "set_security_user",
  ]

  /// - Parameter list: `[{"set": {"field": …, "value": …}}, …]`. One object may define several
  ///   processors.
  static func read(_ list: [JSON], _ budget: StatementBudget) throws(SearchError) -> [Processor] {
    var processors: [Processor] = []
    for json in list {
      guard json.isObject else {
        throw SearchError("parse_exception", "processor is not an object: \(json.serialized())")
      }
      for member in json.members { processors.append(try Processor(member, budget)) }
    }
    return processors
  }

  init(_ member: JSON.Member, _ budget: StatementBudget) throws(SearchError) {
    type = member.name
    if Self.unsupportedTypes.contains(type) { throw .unsupported("the processor [\(type)]") }
    guard let maker = Self.factories[type] else {
      throw SearchError(
        "parse_exception", "No processor type exists with name [\(type)]",
        details: [.init("processor_type", .string(type))])
    }
    // A script may be given as a string.
    let isShort = type == "script" && member.value.stringValue != nil
    let json = isShort ? ["source": member.value] : member.value
    let owner = Options.Owner.processor(type, tag: json["tag"]?.text)
    (tag, description, condition, ignoresFailure, onFailure, action) = try Options.read(
      json, of: owner
    ) { (options) throws(SearchError) in
      let condition = try options.json("if").map { (json) throws(SearchError) in
        try Script(json, budget)
      }
      let handlers = try options.json("on_failure").map { (json) throws(SearchError) in
        try Self.read(json.list, budget)
      }
      if handlers?.isEmpty == true {
        throw options.invalidValue("on_failure", "processors list cannot be empty")
      }
      return (
        try options.text("tag"), try options.text("description"), condition,
        try options.flag("ignore_failure") ?? false, handlers, try maker(options, budget)
      )
    }
  }
}
