import EngineAPI

/// `collMod`, and the checks that it shares with `create`.
extension DDLCommands {
  /// The `index` field of `collMod`.
  private struct IndexChange {
    var target: BSONValue
    var expireAfterSeconds: Int?
    var isHidden: Bool?
    var isUnique: Bool?
    var preparesUnique: Bool?

    init(_ options: Options) throws(EngineError) {
      let (name, key) = (try options.string("name"), try options.document("keyPattern"))
      guard (name == nil) != (key == nil) else {
        throw .server(.invalidOptions, "Must specify either index name or key pattern.")
      }
      target = name.map { .string($0) } ?? .document(key ?? [:])
      expireAfterSeconds = try options.integer("expireAfterSeconds")
      isHidden = try options.flag("hidden")
      isUnique = try options.flag("unique")
      preparesUnique = try options.flag("prepareUnique")
    }
  }

  @Sendable
  static func modify(_ command: Command) throws(EngineError) -> BSONDocument {
    let collection = try command.existingCollection()
    let (options, change, isDryRun) = try command.read { (options) throws(EngineError) in
      (
        try changedOptions(of: collection, options), try options.nested("index", IndexChange.init),
        try options.bool("dryRun") ?? false
      )
    }
    guard !isDryRun || change?.isUnique == true else {
      throw .server(.invalidOptions, "'dryRun' is only valid for making an index unique")
    }
    try checkNotLocked(collection, command.engine)
    var definition: BSONDocument = ["collMod": .string(collection.namespace.collection)]
    var reply = BSONDocument()
    if let change {
      if collection.isView {
        throw .server(.invalidOptions, "option not supported on a view: index")
      }
      definition.append("index", .document(try apply(change, to: collection, command, &reply)))
    }
    if isDryRun { return [:] }
    if options != collection.options {
      try check(options, replacing: collection.options, of: collection.namespace, command)
      definition.append("options", .document(options))
    }
    let event = try event(of: command, collection, change)
    try command.writer.atomically(in: collection.namespace) { () throws(EngineError) in
      try command.writer.define(definition, in: command.database, event: event)
    }
    return reply
  }

  /// The fields of a `modify` event: the requested changes, and the state before them.
  private static func event(of command: Command, _ collection: Collection, _ change: IndexChange?)
    throws(EngineError) -> BSONDocument
  {
    let names = [
      "validator", "validationLevel", "validationAction", "changeStreamPreAndPostImages", "viewOn",
      "pipeline", "cappedSize", "cappedMax", "expireAfterSeconds", "timeseries",
    ]
    var description = BSONDocument(command.document.filter { names.contains($0.name) })
    guard !collection.isView else { return ["operationDescription": .document(description)] }
    let options = BSONDocument(
      [("uuid", .binary(collection.uuid, subtype: 4))] + collection.options)
    var state: BSONDocument = ["collectionOptions": .document(options)]
    if let change, let request = command["index"]?.document {
      let old = try index(change.target, of: collection).definition
      var (new, before): (BSONDocument, BSONDocument) = (["name": .string(old.name)], [:])
      for (name, value) in request.removing("name").removing("keyPattern") {
        let isExpiry = name == "expireAfterSeconds"
        new.append(name, isExpiry ? .int64(Int64(value.integer ?? 0)) : .bool(value.isTrue))
        if isExpiry, let seconds = old.document[name]?.integer {
          before.append(name, .int64(Int64(seconds)))
        } else if !isExpiry, name != "unique" {
          before.append(name, .bool(old.document[name]?.isTrue ?? false))
        }
      }
      description.append("index", .document(new))
      state.append("indexOptions", .document(before))
    }
    return ["operationDescription": .document(description), "stateBeforeChange": .document(state)]
  }

  private static func changedOptions(of collection: Collection, _ options: Options)
    throws(EngineError) -> BSONDocument
  {
    var result = collection.options
    func set(_ name: String, _ value: BSONValue?, if applies: Bool, _ kind: String)
      throws(EngineError)
    {
      guard let value else { return }
      guard applies else {
        throw .server(.invalidOptions, "option only supported on \(kind): \(name)")
      }
      result = value.isNull || value == [:] ? result.removing(name) : result.setting(name, value)
    }
    let isSeries = collection.timeSeries != nil
    for (name, value) in try CollectionOptions.readRules(options) {
      try set(name, value, if: !collection.isView && !isSeries, "an ordinary collection")
    }
    if options.has("validator") {
      if result["validationLevel"] == nil { result.append("validationLevel", "strict") }
      if result["validationAction"] == nil { result.append("validationAction", "error") }
    }
    let (isView, isCapped) = (collection.isView, collection.isCapped)
    try set("viewOn", try options.string("viewOn").map { .string($0) }, if: isView, "a view")
    try set("pipeline", try options.array("pipeline").map { .array($0) }, if: isView, "a view")
    let size = try options.integer("cappedSize", atLeast: 1)
    try set("size", size.map { .integer($0) }, if: isCapped, "a capped collection")
    let count = try options.integer("cappedMax").map(CollectionOptions.cappedCount)
    try set("max", count, if: isCapped, "a capped collection")
    let expiry =
      options.value("expireAfterSeconds") == "off"
      ? .null : try CollectionOptions.readExpiry(options)
    try set("expireAfterSeconds", expiry, if: isSeries, "a time-series collection")
    guard let buckets = try options.nested("timeseries", CollectionOptions.readBuckets) ?? nil
    else { return result }
    let old = collection.timeSeries ?? [:]
    guard buckets["bucketMaxSpanSeconds"]?.integer ?? 0 >= old["bucketMaxSpanSeconds"]?.integer ?? 0
    else { throw .server(.invalidOptions, "the granularity of a time series can only increase") }
    let series = BSONDocument(old.filter { $0.name.hasSuffix("Field") } + buckets)
    try set("timeseries", .document(series), if: isSeries, "a time-series collection")
    return result
  }

  /// - Returns: the index's new specification.
  private static func apply(
    _ change: IndexChange, to collection: Collection, _ command: Command,
    _ reply: inout BSONDocument
  ) throws(EngineError) -> BSONDocument {
    let flags = [change.isHidden, change.isUnique, change.preparesUnique]
    guard change.expireAfterSeconds != nil || flags.contains(where: { $0 != nil }) else {
      throw .server(
        .invalidOptions, "no expireAfterSeconds, hidden, unique, or prepareUnique field")
    }
    let index = try index(change.target, of: collection)
    var document = index.definition.document
    if let seconds = change.expireAfterSeconds {
      guard !index.definition.isID, index.definition.fields.count == 1,
        (0...Int(Int32.max)).contains(seconds)
      else {
        throw .server(
          .invalidOptions,
          "'expireAfterSeconds' needs an index on one field other than _id, and a value from 0 to"
            + " 2147483647")
      }
      if let old = document["expireAfterSeconds"] { reply.append("expireAfterSeconds_old", old) }
      reply.append("expireAfterSeconds_new", .integer(seconds))
      document = document.setting("expireAfterSeconds", .integer(seconds))
    }
    for (name, value) in [("hidden", change.isHidden), ("prepareUnique", change.preparesUnique)] {
      guard let value, value != (document[name]?.isTrue ?? false) else { continue }
      guard !index.definition.isID else { throw .server(.badValue, "can't change the _id index") }
      reply.append(name + "_old", .bool(!value))
      reply.append(name + "_new", .bool(value))
      document = value ? document.setting(name, true) : document.removing(name)
    }
    guard change.isUnique != false else { throw .server(.badValue, "Cannot make index non-unique") }
    guard change.isUnique == true, !index.isUnique else { return document }
    guard index.definition.preparesUnique else {
      throw .server(
        .invalidOptions,
        "Cannot make index unique with 'prepareUnique=false'. Run collMod to set it first.")
    }
    document = document.removing("prepareUnique").setting("unique", true)
    var trial = try Definitions(command.engine, command.catalog).index(document)
    do throws(EngineError) { try collection.fill(&trial, command.context) } catch {
      guard error.code == ErrorCode.duplicateKey.name else { throw error }
      throw .server(
        .cannotConvertIndexToUnique, "Cannot convert the index to unique: \(error.message)")
    }
    reply.append("unique_new", true)
    return document
  }

  // MARK: - Validators and views

  /// Checks a new validator or view definition.
  static func check(
    _ options: BSONDocument, replacing old: BSONDocument = [:], of namespace: Namespace,
    _ command: Command
  ) throws(EngineError) {
    let context = command.context
    context.collation = Collation(stored: options["collation"])
    if let validator = options["validator"]?.document, options["validator"] != old["validator"] {
      try FilterParser(context).parse(validator).checkIsPlain(allowsText: false)
    }
    guard let source = options["viewOn"]?.text else { return }
    guard !source.isEmpty else { throw .server(.badValue, "'viewOn' cannot be empty") }
    let pipeline = options["pipeline"] ?? []
    for (name, _) in pipeline.stages where ["$out", "$merge", "$changeStream"].contains(name) {
      throw .server(.optionNotSupportedOnView, "\(name) cannot be used in a view definition")
    }
    var (pending, seen) = (options.sourceNames, Set<String>())
    while let name = pending.popLast() {
      guard name != namespace.collection else {
        throw .server(.graphContainsCycle, "View cycle detected: \(namespace.text) reads itself")
      }
      let other = command.catalog.collection(
        Namespace(database: namespace.database, collection: name))
      guard seen.insert(name).inserted, let other, other.isView else { continue }
      try other.checkCollation(context.collation)
      pending += other.options.sourceNames
    }
    let parser = PipelineParser(
      context, try Query.scope([:], context), writer: nil,
      Namespace(database: namespace.database, collection: source))
    _ = try parser.build(pipeline.array ?? [], into: ResultList())
  }
}
