import EngineAPI

/// The options of `$merge`.
///
/// **Source:** MongoDB 7.0 manual, "$merge (aggregation)".
struct Merge {
  /// The `whenMatched` action, taken when a result matches a document in the target collection.
  enum Matched: Equatable {
    case replace, keepExisting, merge, fail
    case pipeline([BSONValue])
  }

  private(set) var target: Namespace
  /// The `on` fields, which identify a document.
  private(set) var paths = ["_id"]
  private(set) var matched = Matched.merge
  private(set) var notMatched = "insert"
  /// Variables for a ``Matched/pipeline(_:)``, as expressions over the result.
  private(set) var lets: BSONDocument = ["new": "$$ROOT"]

  init(_ value: BSONValue, database: String) throws(EngineError) {
    target = Namespace(database: database, collection: value.text ?? "")
    guard value.text == nil else { return }
    try Options.read(value: value, of: "$merge") { (options) throws(EngineError) in
      try readTarget(options)
      try readModes(options)
    }
  }

  private mutating func readTarget(_ options: Options) throws(EngineError) {
    let into = options.required("into")
    if let name = into.text {
      target.collection = name
    } else {
      try Options.read(value: into, of: "into") { (options) throws(EngineError) in
        target.database = try options.string("db") ?? target.database
        target.collection = try options.requiredString("coll")
      }
    }
    guard let on = options.value("on") else { return }
    let names = on.array ?? [on]
    paths = names.compactMap(\.text)
    guard paths.count == names.count else {
      throw .server(51186, "$merge 'on' field must be either a string or an array of strings")
    }
    guard !paths.isEmpty else {
      throw .server(51187, "If explicitly specifying $merge 'on', must include at least one field")
    }
  }

  private mutating func readModes(_ options: Options) throws(EngineError) {
    if let stages = options.value("whenMatched")?.array {
      matched = .pipeline(stages)
    } else {
      switch try options.choice("whenMatched", among: ["replace", "keepExisting", "merge", "fail"])
      {
      case "replace": matched = .replace
      case "keepExisting": matched = .keepExisting
      case "fail": matched = .fail
      default: matched = .merge
      }
    }
    notMatched =
      try options.choice("whenNotMatched", among: ["insert", "discard", "fail"]) ?? "insert"
    guard notMatched == "insert" || matched != .keepExisting && matched != .fail else {
      throw .server(
        51181, "'whenMatched: keepExisting' and 'whenMatched: fail' need 'whenNotMatched: insert'")
    }
    guard let given = try options.document("let") else { return }
    guard case .pipeline = matched else {
      throw .server(51199, "Cannot use 'let' variables unless 'whenMatched' is a pipeline")
    }
    for (name, value) in given { lets.set(name, value) }
  }
}
