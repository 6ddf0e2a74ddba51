import EngineAPI

/// The `mapReduce` command: `map` emits key-value pairs for each document, and `reduce` combines
/// the values of each key.
///
/// **Source:** MongoDB 7.0 manual, "mapReduce".
struct MapReduce {
  private enum Step: Int { case begin, map, reduce, finalize }

  /// The `out` field.
  private enum Output {
    case inline
    /// `mode` is `replace`, `merge` or `reduce`.
    case collection(String, database: String?, mode: String)
  }

  private let command: Command
  private var stages: [BSONValue] = []
  private var output = Output.inline
  /// One script holds all three functions, so that they share the variables of `scope`.
  private var script = ""
  private var scope = BSONDocument()

  @Sendable
  static func run(_ command: Command) throws(EngineError) -> BSONDocument {
    let namespace = try command.namespace()
    var job = MapReduce(command: command)
    let collation = try command.read { (options) throws(EngineError) in
      try job.read(options)
      return try options.document("collation")
    }
    try command.useCollation(collation, on: command.catalog.collection(namespace))
    let parser = PipelineParser(
      command.context, try Query.scope([:], command.context), writer: command.writer, namespace)
    return try job.store(try job.compute(parser), parser)
  }

  private mutating func read(_ options: Options) throws(EngineError) {
    func code(_ name: String, isRequired: Bool = true) throws(EngineError) -> String {
      let source = try options.typed(name, expected: "javascript") { value in
        if case .javascript(let source) = value { source } else { value.text }
      }
      guard var source else {
        return isRequired ? options.missing(name, nil, placeholder: "") : "null"
      }
      while source.last?.isWhitespace == true || source.last == ";" { source.removeLast() }
      return source
    }
    let functions = [try code("map"), try code("reduce"), try code("finalize", isRequired: false)]
    scope = try options.document("scope") ?? [:]
    script = Self.script(functions, variables: scope.names)
    output = try Self.output(options.required("out"))
    if let filter = try options.document("query") { stages.append(["$match": .document(filter)]) }
    if let sort = try options.document("sort"), !sort.isEmpty {
      stages.append(["$sort": .document(sort)])
    }
    if let limit = try options.integer("limit") { stages.append(["$limit": .integer(limit)]) }
    command.context.bypassesValidation = try options.flag("bypassDocumentValidation") ?? false
    for name in ["jsMode", "verbose"] { try options.ignoreHint(name, .flag) }
  }

  private static func output(_ value: BSONValue) throws(EngineError) -> Output {
    if let name = value.text { return .collection(name, database: nil, mode: "replace") }
    let errors = Options.Errors.custom(
      noun: "option", unknown: .badValue, notObject: .badValue, wrongType: .badValue)
    return try Options.read(value: value, of: "out", errors: errors) {
      (options) throws(EngineError) in
      var found: [Output] = try options.flag("inline") == true ? [.inline] : []
      let database = try options.string("db")
      for mode in ["replace", "merge", "reduce"] {
        guard let name = try options.string(mode) else { continue }
        found.append(.collection(name, database: database, mode: mode))
      }
      for name in ["nonAtomic", "sharded"] { try options.ignoreHint(name, .flag) }
      guard found.count == 1 else {
        throw .server(.badValue, "'out' requires one of 'inline', 'replace', 'merge' and 'reduce'")
      }
      return found[0]
    }
  }

  private static func script(_ functions: [String], variables: [String]) -> String {
    """
    (function () {
      var \((variables + ["__pairs"]).joined(separator: ", "));
      function emit(key, value) { __pairs.push([key, value]) }
      Array.sum = values => values.length ? values.reduce((sum, value) => sum + value) : null;
      Array.avg = values => values.length ? Array.sum(values) / values.length : null;
      const __map = (\(functions[0])\n), __reduce = (\(functions[1])\n),
        __finalize = (\(functions[2])\n);
      return function (__step, __key, __value) {
        if (__step == \(Step.reduce.rawValue)) return __reduce(__key, __value);
        if (__step == \(Step.finalize.rawValue))
          return __finalize ? __finalize(__key, __value) : __value;
        __pairs = [];
        if (__step == \(Step.map.rawValue)) __map.call(this);
        else { \(variables.map { "\($0) = this.\($0);" }.joined()) }
        return __pairs;
      }
    })()
    """
  }

  private func call(_ step: Step, this: BSONValue = .null, _ arguments: BSONValue...)
    throws(EngineError) -> BSONValue
  {
    try command.context.function(script)(this, [.integer(step.rawValue)] + arguments)
  }

  private func combine(_ key: BSONValue, _ values: [BSONValue]) throws(EngineError) -> BSONDocument
  {
    ["_id": key, "value": try call(.finalize, key, try call(.reduce, key, .array(values)))]
  }

  /// Computes the results, sorted by key.
  private func compute(_ parser: PipelineParser) throws(EngineError) -> [BSONDocument] {
    _ = try call(.begin, this: .document(scope))
    var groups: [[UInt8]: (key: BSONValue, values: [BSONValue])] = [:]
    for document in try parser.stream(stages, command).all() {
      for pair in try call(.map, this: .document(document)).array ?? [] {
        guard let parts = pair.array, parts.count == 2 else { continue }
        try command.context.admit(pair)
        let key = parts[0].isNull ? .null : parts[0]
        groups[KeyInterval.key(key, command.context.collation), default: (key, [])].values
          .append(parts[1])
      }
    }
    return try groups.sorted { $0.key.lexicographicallyPrecedes($1.key) }.map {
      (group) throws(EngineError) in try combine(group.value.key, group.value.values)
    }
  }

  /// Writes only after the last function has run, so an error in one leaves the target unchanged.
  private func store(_ results: [BSONDocument], _ parser: PipelineParser) throws(EngineError)
    -> BSONDocument
  {
    guard case .collection(let name, let database, let mode) = output else {
      return ["results": .array(results.map { .document($0) })]
    }
    let namespace = Namespace(database: database ?? command.database, collection: name)
    var results = results
    for index in results.indices where mode == "reduce" {
      let (key, new) = (results[index]["_id"] ?? .null, results[index]["value"] ?? .null)
      let match: BSONValue = ["$match": ["_id": ["$eq": key]]]
      guard let old = try parser.run([match], over: namespace).first?["value"] else { continue }
      results[index] = try combine(key, [old, new])
    }
    let target: BSONValue = ["db": .string(namespace.database), "coll": .string(name)]
    let stage: BSONValue =
      mode == "replace" ? ["$out": target] : ["$merge": ["into": target, "whenMatched": "replace"]]
    let none = ResultList()
    _ = try DocumentStream(ListProducer(results), try parser.build([stage], into: none), none).all()
    return [
      "result": database.map { ["db": .string($0), "collection": .string(name)] } ?? .string(name)
    ]
  }
}
