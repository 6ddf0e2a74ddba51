import EngineAPI
import SQLSyntax
import Storage

/// The catalog, and the conversion of a single node's database.
extension GatewayEngine {
  /// Replaces the committed catalog, except for the session's temporary objects.
  /// - Parameter entries: all of ``SystemKeyspace/schema``.
  package func install(_ entries: [StoredEntry]) throws(EngineError) {
    let database = sql.database
    var stored: [ObjectID: [UInt8]] = [:]
    for (key, value) in entries {
      if key == SystemKeyspace.nextObjectKey {
        nextObjectID = SystemKeyspace.number(in: value)
      } else {
        stored[SystemKeyspace.number(in: key)] = value
      }
    }
    let changed = stored.filter { objects[$0.key] != $0.value }
    let ids = (objects.keys.filter { stored[$0] == nil } + changed.keys).sorted()
    guard !ids.isEmpty else { return }
    let old = database.catalog
    for id in ids where stored[id] == nil { _ = database.catalog.remove(id) }
    let reader = SQLSession(name: "schema", number: 0, engine: sql)
    defer { reader.tearDown() }
    do throws(StorageError) {
      try Recovery(sql, database).read(changed, reader) { _ = database.catalog.put($0) }
    } catch {
      database.catalog = old
      throw error.engineError
    }
    objects = stored
    for id in ids {
      if let storage = old.objects[id]?.storageID { database.release([storage: id]) }
    }
    sql.rebaseCatalogs()
    for object in TemporaryObjects(own).objects {
      let assumptions = brokenAssumptions[object.id] ?? TemporaryAssumptions(of: object, in: old)
      brokenAssumptions[object.id] = assumptions.hold(in: database.catalog) ? nil : assumptions
    }
    let tables = Set(ids.map { database.catalog.index($0)?.relation ?? $0 })
    for table in tables.sorted().compactMap(database.catalog.relation)
    where table.kind == .table || table.kind == .materializedView {
      openStorage(of: table)
    }
  }

  /// A temporary object that does not fit the installed catalog.
  var outdatedTemporaryObject: CatalogObject? {
    brokenAssumptions.keys.sorted().compactMap { own.catalog.objects[$0] }.first
  }

  /// The contents of a store that has the database from the engine's disk.
  package func contents(newRowKey: () -> [UInt8]) throws(EngineError) -> WriteSet {
    if let name = sql.prepared.first?.state.name {
      throw .sql(
        .featureNotSupported,
        "cannot distribute a database while transaction \"\(name)\" is prepared",
        hint: "Run COMMIT PREPARED or ROLLBACK PREPARED first.")
    }
    var set = WriteSet()
    set.addDefinitions(objects.keys.sorted(), since: nil, own)
    for layout in TableLayout.all(in: own.catalog) {
      try set.addRows(of: layout, nil, own, newKey: newRowKey)
      set.affected += layout.keyspaces
    }
    return set
  }

  // MARK: - Names and keys

  /// The name of the table or index in each keyspace.
  package var keyspaceNames: [UInt32: String] {
    var names: [UInt32: String] = [:]
    for layout in layouts.values {
      names[layout.keyspace] = own.access.relationName(layout.table.id) ?? layout.table.name
      for index in layout.secondaries {
        names[index.storage] = own.access.relationName(index.id) ?? index.name
      }
    }
    return names
  }

  /// - Returns: nil for a relation without a keyspace, such as a view.
  package func keyspace(named name: String) throws(EngineError) -> UInt32? {
    guard let id = try own.access.relationID(named: name) else {
      throw .undefinedTable(name, at: .none)
    }
    let index = own.catalog.index(id)
    return TableLayout(index?.relation ?? id, in: own.catalog)?.keyspaces.first {
      index == nil || $0 == index?.storage
    }
  }

  private func index(of keyspace: UInt32) -> IndexDefinition? {
    layouts.values.lazy.flatMap(\.indexes).first { $0.storage == keyspace }
  }

  /// The number of columns in a keyspace's keys; 0 for hidden keys.
  package func keyColumnCount(of keyspace: UInt32) -> Int { index(of: keyspace)?.keys.count ?? 0 }

  /// Encodes the leading columns of a key.
  package func key(of texts: [String], in keyspace: UInt32) throws(EngineError) -> [UInt8] {
    guard let index = index(of: keyspace) else { return [] }
    var evaluation = own.evaluation
    var values: [SQLValue] = []
    for (text, key) in zip(texts, index.keys) {
      let type = own.access.baseType(of: key.bound.type)
      values.append(try TextForm.parse(Array(text.utf8), as: type, &evaluation))
    }
    return KeyEncoding.encode(values, index.order)
  }

  /// The leading columns of a key, up to the first whose encoding cannot be reversed.
  package func texts(of key: [UInt8], in keyspace: UInt32) -> [String] {
    guard let index = index(of: keyspace) else { return [] }
    var (rest, evaluation) = (key[...], own.evaluation)
    var texts: [String] = []
    for (column, term) in zip(index.keys, index.order.terms) {
      guard !rest.isEmpty,
        KeyDecoding.canDecode(term.type) || term.type == .uuid
          || own.access.typeInfo(term.type)?.isEnumeration == true
      else { break }
      let value = KeyDecoding.take(term, from: &rest)
      guard !value.isNull else {
        texts.append("NULL")
        continue
      }
      guard let text = try? TextForm.printed(value, as: column.bound.type, &evaluation) else {
        break
      }
      texts.append(String(decoding: text, as: UTF8.self))
    }
    return texts
  }
}
