import EngineAPI

/// Applies definitions that create, modify and drop collections and indexes.
///
/// A definition is a self-contained command that includes all generated IDs and names. It is
/// applied once for the client, and again from the journal during crash recovery.
struct Definitions {
  let engine: DocumentEngine
  let catalog: Catalog

  init(_ engine: DocumentEngine, _ catalog: Catalog) {
    self.engine = engine
    self.catalog = catalog
  }

  /// - Parameter context: nil if the indexes will be built later.
  func apply(
    _ command: BSONDocument, in database: String, _ context: CommandContext? = nil
  ) throws(EngineError) {
    guard let (name, value) = command.first(where: { _ in true }) else { return }
    let namespace = Namespace(database: database, collection: value.text ?? "")
    defer { if let found = catalog.collection(namespace) { catalog.noteDefinition(of: found) } }
    switch name {
    case "noop": break
    case "create": try create(namespace, command)
    case "drop": if let found = catalog.collection(namespace) { catalog.remove(found) }
    case "dropDatabase":
      for found in catalog.collections(of: database) { catalog.remove(found) }
    case "renameCollection":
      let target = Namespace(
        database: command["database"]?.text ?? database, collection: command["to"]?.text ?? "")
      if let old = catalog.collection(target) { catalog.remove(old) }
      if let found = catalog.collection(namespace) { catalog.rename(found, to: target) }
    case "createIndexes":
      guard let found = catalog.collection(namespace) else { return }
      for document in command["indexes"]?.array ?? [] {
        let index = try index(document.document ?? [:])
        if context == nil {
          found.indexes.append(index)
        } else {
          try found.addIndex(index, context)
        }
      }
    case "dropIndexes":
      guard let found = catalog.collection(namespace) else { return }
      let names = command["index"]?.array?.compactMap(\.text) ?? []
      found.dropIndexes(named: names)
    case "collMod":
      guard let found = catalog.collection(namespace) else { return }
      if let options = command["options"]?.document {
        found.setOptions(options)
        try compileValidator(of: found)
      }
      if let changed = command["index"]?.document,
        let slot = found.index(
          named: changed["name"]?.text ?? "")
      {
        var index = try index(changed)
        let old = found.indexes[slot]
        (index.tree, index.arrayDepths) = (old.tree, old.arrayDepths)
        found.indexes[slot] = index
      }
    default: throw .server(.commandNotFound, "no such definition: '\(name)'")
    }
  }

  private func create(_ namespace: Namespace, _ command: BSONDocument) throws(EngineError) {
    guard case .binary(let uuid, _)? = command["uuid"] else {
      throw .server(.badValue, "a collection needs a uuid")
    }
    let options = command["options"]?.document ?? [:]
    let collection = Collection(
      id: command["id"]?.integer ?? catalog.takeID(), namespace, uuid: uuid, options: options)
    if !collection.isView, collection.timeSeries == nil {
      collection.indexes.append(try index(command["idIndex"]?.document ?? IndexDefinition.id))
    }
    try compileValidator(of: collection)
    catalog.add(collection)
  }

  /// Creates an empty index from its specification.
  func index(_ document: BSONDocument) throws(EngineError) -> Index {
    let definition = try IndexDefinition(document)
    let context = engine.context(for: "admin", catalog)
    definition.loadedMilliseconds = context.nowMilliseconds
    // Key generation runs in the middle of writes and during recovery, so it must not be
    // interrupted.
    context.isInterruptible = false
    context.collation = definition.collation
    let partial = try definition.partialFilter.map { (filter) throws(EngineError) in
      try Self.compile(stored: filter, context)
    }
    return Index(
      definition,
      keys: IndexKeys(definition, partial: partial, special: definition.specialKeys))
  }

  /// Compiles the collection's `validator` option and installs it.
  func compileValidator(of collection: Collection) throws(EngineError) {
    guard let validator = collection.options["validator"]?.document, !validator.isEmpty else {
      return collection.setValidator(nil)
    }
    let context = engine.context(for: collection.namespace.database, catalog)
    // This also runs during recovery, possibly right after an interrupt.
    context.isInterruptible = false
    defer { context.isInterruptible = true }
    context.collation = collection.collation
    collection.setValidator(try Self.compile(stored: validator, context))
  }

  private static func compile(stored filter: BSONDocument, _ context: CommandContext)
    throws(EngineError) -> DocumentTest
  {
    try context.parsingStoredDefinition { () throws(EngineError) in
      FilterCompiler(context).compile(try FilterParser(context).parse(filter))
    }
  }
}

extension IndexDefinition {
  /// The key generator for a wildcard, geospatial or text index, or nil for other indexes.
  var specialKeys: (any SpecialKeys)? {
    if fields.contains(where: { $0.kind == .wildcard }) { return WildcardKeys(self) }
    if fields.contains(where: \.isGeo) { return GeoKeys(self) }
    if isText { return TextKeys(self) }
    return nil
  }
}
