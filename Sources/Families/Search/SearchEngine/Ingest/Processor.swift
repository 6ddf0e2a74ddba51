import EngineAPI

/// One step of an ingest pipeline.
struct Processor {
  typealias Action = (inout IngestDocument, IngestPipelines) throws(SearchFault) -> Void

  let type: String
  let tag: String?
  let description: String?
  let condition: Script?
  let ignoresFailure: Bool
  /// The processors to run if this one fails; nil if a failure ends the pipeline.
  let onFailure: [Processor]?
  let action: Action

  typealias Maker = @Sendable (Options, StatementBudget) throws(SearchFault) -> Action

  private static let makers: [String: Maker] = fieldMakers.merging(textMakers) { first, _ in first }
    .merging(parsingMakers) { first, _ in first }.merging(enrichMakers) { first, _ in first }
    .merging(networkMakers) { first, _ in first }.merging(shapeMakers) { first, _ in first }

  /// Unsupported processors, which need external services or lookup tables that Loupe lacks.
  private static let missing: Set<String> = [
    "geoip", "user_agent", "attachment", "inference", "registered_domain",
    "set_security_user",
  ]

  /// - Parameter list: `[{"set": {"field": …, "value": …}}, …]`. One object may define several
  ///   processors.
  static func read(_ list: [JSON], _ budget: StatementBudget) throws(SearchFault) -> [Processor] {
    var processors: [Processor] = []
    for json in list {
      guard json.isObject else {
        throw SearchFault("parse_exception", "processor is not an object: \(json.serialized())")
      }
      for member in json.members { processors.append(try Processor(member, budget)) }
    }
    return processors
  }

  init(_ member: JSON.Member, _ budget: StatementBudget) throws(SearchFault) {
    type = member.name
    if Self.missing.contains(type) { throw .unsupported("the processor [\(type)]") }
    guard let maker = Self.makers[type] else {
      throw SearchFault(
        "parse_exception", "No processor type exists with name [\(type)]",
        details: [.init("processor_type", .string(type))])
    }
    // A script may be given as a string.
    let isShort = type == "script" && member.value.stringValue != nil
    let json = isShort ? ["source": member.value] : member.value
    let owner = Options.Owner.processor(type, tag: json["tag"]?.text)
    (tag, description, condition, ignoresFailure, onFailure, action) = try Options.read(
      json, of: owner
    ) { (options) throws(SearchFault) in
      let condition = try options.json("if").map { (json) throws(SearchFault) in
        try Script(json, budget)
      }
      let handlers = try options.json("on_failure").map { (json) throws(SearchFault) in
        try Self.read(json.list, budget)
      }
      if handlers?.isEmpty == true {
        throw options.fault("on_failure", "processors list cannot be empty")
      }
      return (
        try options.text("tag"), try options.text("description"), condition,
        try options.flag("ignore_failure") ?? false, handlers, try maker(options, budget)
      )
    }
  }
}
