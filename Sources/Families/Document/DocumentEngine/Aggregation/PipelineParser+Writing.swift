import EngineAPI

/// `$out` and `$merge`: results that become documents of a collection.
extension PipelineParser {
  private func target(_ value: BSONValue?, _ name: String) throws(EngineError) -> Namespace {
    let document = value?.document
    guard let collection = value?.text ?? document?["coll"]?.text else {
      throw .server(
        16990,
        "\(name) only supports a string or object argument, but found "
          + ExpressionLibrary.typeName(value))
    }
    return Namespace(
      database: document?["db"]?.text ?? context.database, collection: collection)
  }

  func writing(_ name: String, _ value: BSONValue) throws(EngineError) -> Maker {
    guard let writer, let engine = context.engine else {
      throw .server(51047, "\(name) is not allowed within this pipeline")
    }
    let context = context
    if name == "$out" {
      let namespace = try target(value, name)
      try namespace.check()
      return { (next) throws(EngineError) in
        CollectingStage(context, next) { (documents, _) throws(EngineError) in
          try Output(writer, engine, context, namespace).replaceAll(with: documents)
        }
      }
    }
    let fields =
      value.text != nil
      ? ["into": value]
      : try SpecialExpressions.fields(
        value, "$merge", required: ["into"],
        optional: ["on", "let", "whenMatched", "whenNotMatched"])
    let namespace = try target(fields["into"], name)
    try namespace.check()
    let paths = fields["on"].map { $0.array?.compactMap(\.text) ?? [$0.text ?? ""] } ?? ["_id"]
    let merge = try Merge(
      paths: paths, matched: fields["whenMatched"] ?? "merge",
      notMatched: fields["whenNotMatched"]?.text ?? "insert", lets: fields["let"]?.document)
    return { (next) throws(EngineError) in
      CollectingStage(context, next) { (documents, _) throws(EngineError) in
        try Output(writer, engine, context, namespace).merge(documents, merge)
      }
    }
  }
}

/// What `$merge` does with a document that is there, and with one that is not.
struct Merge {
  enum Matched {
    case replace, keepExisting, merge, fail
    case pipeline([BSONValue])
  }

  let paths: [String]
  let matched: Matched
  let notMatched: String
  let lets: BSONDocument?

  init(paths: [String], matched: BSONValue, notMatched: String, lets: BSONDocument?)
    throws(EngineError)
  {
    self.paths = paths
    self.notMatched = notMatched
    self.lets = lets
    switch matched {
    case .array(let stages): self.matched = .pipeline(stages)
    case "replace": self.matched = .replace
    case "keepExisting": self.matched = .keepExisting
    case "merge": self.matched = .merge
    case "fail": self.matched = .fail
    default:
      throw .server(
        .badValue,
        "Enumeration value '\(ExpressionLibrary.text(matched))' for field"
          + " '$merge.whenMatched' is not a valid value.")
    }
    guard ["insert", "discard", "fail"].contains(notMatched) else {
      throw .server(
        .badValue,
        "Enumeration value '\(notMatched)' for field '$merge.whenNotMatched' is not a"
          + " valid value.")
    }
  }
}

/// Writes the results of a pipeline.
private struct Output {
  let writer: DocumentWriter
  let engine: DocumentEngine
  let context: CommandContext
  let namespace: Namespace

  init(
    _ writer: DocumentWriter, _ engine: DocumentEngine, _ context: CommandContext,
    _ namespace: Namespace
  ) {
    self.writer = writer
    self.engine = engine
    self.context = context
    self.namespace = namespace
  }

  private func withID(_ document: BSONDocument) -> BSONDocument {
    if document["_id"] != nil { return document }
    return BSONDocument(
      [("_id", .objectID(engine.makeObjectID()))] + document.map { ($0.name, $0.value) })
  }

  private func collection() throws(EngineError) -> Collection {
    if context.catalog.collection(namespace) == nil {
      guard !Defining.isReserved(namespace) else {
        throw .server(17385, "Can't write to special collection: \(namespace.collection)")
      }
      try writer.define(
        Defining.creation(of: namespace, options: [:], engine), in: namespace.database)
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
    if !context.bypassesValidation { try DocumentRules.validate(ready, collection, context) }
    try ready.withView { (view) throws(EngineError) in
      try writer.insert(view.start, into: collection)
    }
  }

  /// Replaces all documents; indexes and options stay. After an error nothing has changed.
  func replaceAll(with documents: [BSONDocument]) throws(EngineError) {
    try writer.atomically(in: namespace) { () throws(EngineError) in
      let collection = try collection()
      guard !collection.isCapped else {
        throw .server(17152, "namespace '\(namespace.text)' is capped so it can't be used for $out")
      }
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
    let collection = try writer.atomically(in: namespace) { () throws(EngineError) in
      let collection = try self.collection()
      let isUnique = collection.indexes.contains { index in
        index.isUnique && Set(index.definition.fields.map(\.path)) == Set(merge.paths)
      }
      guard isUnique else {
        throw .server(51183, "Cannot find index to verify that join fields will be unique")
      }
      return collection
    }
    for document in documents {
      try context.spend(bytes: document.sizeBytes)
      let ready = withID(document)
      // `$eq` keeps a value from being read as a pattern or as operators.
      let filter = BSONDocument(
        merge.paths.map { ($0, ["$eq": ready.value(at: $0) ?? .null] as BSONValue) })
      let query = try PreparedQuery(
        collection, filter, sort: [:], hint: nil, context, try Query.scope([:], context))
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
      if !context.bypassesValidation {
        try DocumentRules.validate(new, collection, context, old: old)
      }
      let kind: UpdateKind =
        switch merge.matched {
        case .replace: .replacement
        case .merge: .paths(ready.names.map { UpdateKind.Path(parts: [.name($0)]) })
        default: .computed
        }
      try writer.replace(record, old, with: new, in: collection, kind)
    }
  }

  /// - Returns: nil if the old document stays.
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
    case .replace: return new.setting("_id", old["_id"] ?? .null)
    case .merge:
      var merger = DocumentMerger()
      try merger.add(.document(old))
      for (name, value) in new where name != "_id" { merger.set(name, value) }
      return merger.document
    case .pipeline(let stages):
      var lets: BSONDocument = ["new": .document(new)]
      if let given = merge.lets {
        lets = try new.withView { (view) throws(EngineError) in
          let scope = ExpressionScope(context)
          scope.enter(view.start)
          var values = BSONDocument()
          for (name, value) in given {
            values.append(name, try ExpressionParser(context).parse(value).evaluate(scope) ?? .null)
          }
          return values
        }
      }
      // Values must not be read as expressions again.
      let literals = BSONDocument(lets.map { ($0.name, ["$literal": $0.value]) })
      let plan = try UpdatePlan(.array(stages), arrayFilters: [], lets: literals, context)
      return try plan.apply(to: old, context)
    }
  }
}
