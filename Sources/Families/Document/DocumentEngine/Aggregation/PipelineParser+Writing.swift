import EngineAPI

/// Parses `$out` and `$merge`, which write a pipeline's results to a collection.
extension PipelineParser {
  private func outputNamespace(_ value: BSONValue) throws(EngineError) -> Namespace {
    if let name = value.text { return Namespace(database: context.database, collection: name) }
    var errors = Options.Errors.standard
    errors.notObjectCode = 16990
    return try Options.read(value: value, of: "$out", errors: errors) {
      (options) throws(EngineError) in
      try options.refuse("timeseries", hint: "Create the time series and insert into it.")
      return Namespace(
        database: try options.requiredString("db"), collection: try options.requiredString("coll"))
    }
  }

  func writing(_ name: String, _ value: BSONValue) throws(EngineError) -> StageFactory {
    guard let writer, let engine = context.engine else {
      throw .server(51047, "\(name) is not allowed within this pipeline")
    }
    let merge = name == "$merge" ? try Merge(value, database: context.database) : nil
    let namespace = if let merge { merge.target } else { try outputNamespace(value) }
    try namespace.check()
    if ["admin", "config", "local"].contains(namespace.database),
      namespace.database != context.database
    {
      throw .server(
        merge == nil ? 31321 : 31320, "Cannot \(name) to internal database: \(namespace.database)")
    }
    let output = Output(writer: writer, engine: engine, parser: self, namespace: namespace)
    return { [context] (next) throws(EngineError) in
      CollectingStage(context, next) { (documents, _) throws(EngineError) in
        guard let merge else { return try output.replaceAll(with: documents) }
        try output.merge(documents, merge)
      }
    }
  }
}

/// Writes the results of a pipeline.
private struct Output {
  let writer: DocumentWriter
  let engine: DocumentEngine
  let parser: PipelineParser
  let namespace: Namespace

  private var context: CommandContext { parser.context }

  private func withID(_ document: BSONDocument) -> BSONDocument {
    guard document.firstName != "_id" else { return document }
    let id = document["_id"] ?? .objectID(engine.makeObjectID())
    return BSONDocument([("_id", id)] + document.removing("_id"))
  }

  private func checkName() throws(EngineError) {
    guard DDLCommands.isReserved(namespace) else { return }
    throw .server(17385, "Can't write to special collection: \(namespace.collection)")
  }

  private func collection() throws(EngineError) -> Collection {
    if context.catalog.collection(namespace) == nil {
      try checkName()
      try writer.define(
        DDLCommands.creation(of: namespace, options: [:], engine), in: namespace.database)
    }
    guard let found = context.catalog.collection(namespace), !found.isView else {
      throw .server(
        .commandNotSupportedOnView, "Namespace \(namespace.text) is a view, not a collection")
    }
    return found
  }

  private func insert(_ document: BSONDocument, into collection: Collection) throws(EngineError) {
    let ready = withID(document)
    try context.spend(bytes: ready.sizeBytes)
    try DocumentRules.check(ready)
    try DocumentRules.validate(ready, collection, context)
    try ready.withView { (view) throws(EngineError) in
      try writer.insert(view.start, into: collection)
    }
  }

  /// As in MongoDB, fills a temporary collection that has the target's indexes and options, and
  /// renames it. All steps are one journal record.
  func replaceAll(with documents: [BSONDocument]) throws(EngineError) {
    let old = context.catalog.collection(namespace) == nil ? nil : try collection()
    guard old?.isCapped != true else {
      throw .server(17152, "namespace '\(namespace.text)' is capped so it can't be used for $out")
    }
    if let old, old.timeSeries != nil { return try replaceMeasurements(of: old, with: documents) }
    if let old { try DDLCommands.checkNotLocked(old, engine) } else { try checkName() }
    let (database, indexes) = (namespace.database, old?.indexes.map(\.definition) ?? [])
    var creation = DDLCommands.creation(of: namespace, options: old?.options ?? [:], engine)
    let name = "tmp.agg_out." + Hexadecimal.text(of: creation["uuid"]?.binary ?? [])
    let temporary = Namespace(database: database, collection: name)
    creation.set("create", .string(name))
    if let id = indexes.first(where: \.isID) { creation.set("idIndex", .document(id.document)) }
    try writer.atomically(in: temporary) { () throws(EngineError) in
      try writer.define(creation, in: database)
      for index in indexes where !index.isID {
        try writer.define(
          ["createIndexes": .string(name), "indexes": [.document(index.document)]], in: database)
      }
      guard let collection = engine.catalog.collection(temporary) else { return }
      do throws(EngineError) {
        for document in documents { try insert(document, into: collection) }
      } catch {
        // The user knows only the target's name.
        var error = error
        error.message = error.message.split(separator: name).joined(separator: namespace.collection)
        throw error
      }
      try writer.define(
        [
          "renameCollection": .string(name), "to": .string(namespace.collection),
          "database": .string(database),
        ], in: database)
    }
  }

  /// A time series cannot be renamed.
  private func replaceMeasurements(of collection: Collection, with documents: [BSONDocument])
    throws(EngineError)
  {
    try writer.atomically(in: namespace) { () throws(EngineError) in
      var next = 0
      while let (record, _) = collection.records.next(from: next) {
        next = record + 1
        try context.spend()
        try writer.remove(record, from: collection)
      }
      for document in documents { try insert(document, into: collection) }
    }
  }

  func merge(_ documents: [BSONDocument], _ merge: Merge) throws(EngineError) {
    let indexes = context.catalog.collection(namespace)?.indexes.map(\.definition) ?? []
    let index = indexes.first { index in
      (index.isUnique || index.isID) && index.partialFilter == nil
        && Set(index.fields.map(\.path)) == Set(merge.paths)
    }
    guard index != nil || merge.paths == ["_id"] && context.catalog.collection(namespace) == nil
    else {
      throw .server(51183, "Cannot find index to verify that join fields will be unique")
    }
    // Use the unique index's collation, which guarantees that a result matches at most one
    // document.
    context.collation = index?.collation
    for document in documents {
      try context.spend(bytes: document.sizeBytes)
      let collection = try collection()
      let ready = merge.paths.contains("_id") ? withID(document) : document
      let query = try PreparedQuery(
        collection, try filter(for: ready, merge), sort: [:], hint: nil, context,
        try Query.scope([:], context))
      guard let record = try query.records(limit: 1).first,
        let start = collection.records.document(record)
      else {
        switch merge.notMatched {
        case "insert": try insert(ready, into: collection)
        case "fail":
          throw .server(
            13113,
            "$merge could not find a matching document in the target collection"
              + " for at least one document in the source collection")
        default: break
        }
        continue
      }
      let old = BSONDocument(copying: start)
      guard let new = try combined(old, ready, merge), new != old else { continue }
      try DocumentRules.check(new)
      guard BSONOrder.compare(new["_id"] ?? .null, old["_id"] ?? .null) == 0 else {
        throw .server(.immutableField, "$merge would modify the immutable field '_id'")
      }
      try DocumentRules.validate(new, collection, context, old: old)
      let kind: UpdateKind =
        switch merge.matched {
        case .replace: .replacement
        case .merge: .paths(ready.names.map { UpdateKind.Path(parts: [.name($0)]) })
        default: .computed
        }
      try writer.replace(record, old, with: new, in: collection, kind)
    }
  }

  private func filter(for document: BSONDocument, _ merge: Merge) throws(EngineError)
    -> BSONDocument
  {
    var filter = BSONDocument()
    for path in merge.paths {
      guard let value = document.value(at: path), !value.isNull || path == "_id" else {
        throw .server(51132, "$merge write error: 'on' field '\(path)' cannot be missing or null")
      }
      guard value.type != .array else {
        throw .server(51185, "$merge write error: 'on' field '\(path)' is an array")
      }
      // `$eq` keeps a value from being read as a pattern or as operators.
      filter.append(path, ["$eq": value])
    }
    return filter
  }

  /// - Returns: the document to store, or nil to keep the existing one.
  private func combined(_ old: BSONDocument, _ new: BSONDocument, _ merge: Merge)
    throws(EngineError) -> BSONDocument?
  {
    switch merge.matched {
    case .keepExisting: return nil
    case .fail:
      throw .server(
        .duplicateKey,
        "$merge found an existing document, and 'whenMatched'"
          + " is 'fail'")
    case .replace:
      return BSONDocument([("_id", new["_id"] ?? old["_id"] ?? .null)] + new.removing("_id"))
    case .merge:
      var merger = DocumentMerger()
      try merger.add(.document(old))
      for (name, value) in new { merger.set(name, value) }
      return merger.document
    case .pipeline(let stages):
      // Wrap the variables in `$literal` so that their values are not evaluated again.
      var literals = BSONDocument()
      for (name, slot) in parser.expressions.variables.sorted(by: { $0.value < $1.value }) {
        literals.set(name, ["$literal": parser.scope.variable(slot) ?? .null])
      }
      try new.withView { (view) throws(EngineError) in
        parser.scope.enter(view.start)
        for (name, value) in merge.lets {
          let found = try parser.expressions.parse(value).evaluate(parser.scope)
          literals.set(name, ["$literal": found ?? .null])
        }
      }
      let plan = try UpdatePlan(.array(stages), arrayFilters: [], lets: literals, context)
      return try plan.apply(to: old, context)
    }
  }
}
