import EngineAPI

/// An error in decoding a stored schema definition.
struct SchemaDecodingError: Error {
  let reason: String

  init(_ reason: String) { self.reason = reason }
}

/// Encodes keyspaces and tables as JSON, and decodes them.
enum SchemaCodec {
  // MARK: - Writing

  /// Encodes a keyspace without its tables.
  static func json(_ keyspace: KeyspaceSchema) -> JSON {
    let types = keyspace.typeOrder.compactMap { keyspace.types[$0] }
    return [
      "strategy": .string(keyspace.replication.strategy),
      "replication": json(keyspace.replication.options),
      "types": .array(types.map(json)),
    ]
  }

  private static func json(_ entries: [Property.Entry]) -> JSON {
    .array(entries.map { [.string($0.key), .string($0.value)] })
  }

  private static func json(_ type: UserType) -> JSON {
    [
      "name": .string(type.name),
      "fields": .array(type.fields.map { [.string($0.name), .string($0.type.name)] }),
    ]
  }

  static func json(_ table: TableSchema) -> JSON {
    var members: [JSON.Member] = [
      .init("id", .int(table.id)), .init("name", .string(table.name)),
      .init("uuid", .string(Hexadecimal.text(of: table.uuid))),
      .init("columns", .array(table.columns.map(json))),
      .init("ttl", .int(table.properties.defaultTimeToLiveSeconds)),
      .init("grace", .int(table.properties.graceSeconds)),
      .init("comment", .string(table.properties.comment)),
      .init("options", json(table.properties.otherOptions)),
      .init("nextIndex", .int(table.nextIndexID)),
      .init("indexes", .array(table.indexes.map(json))),
      .init(
        "dropped",
        .array(table.dropped.map { [json($0.column), .int($0.timestamp)] })),
    ]
    if let view = table.view {
      members.append(
        .init(
          "view",
          [
            "base": .string(view.baseName), "all": .bool(view.includesAllColumns),
            "where": .string(view.whereClause),
          ]))
    }
    return .object(members)
  }

  private static func json(_ column: ColumnSchema) -> JSON {
    let kind =
      switch column.kind {
      case .partition: "partition"
      case .clustering(let isDescending): isDescending ? "descending" : "ascending"
      case .static: "static"
      case .regular: "regular"
      }
    return [
      "name": .string(column.name), "type": .string(column.type.name), "kind": .string(kind),
      "id": .int(column.id),
    ]
  }

  private static func json(_ index: IndexSchema) -> JSON {
    var members: [JSON.Member] = [
      .init("name", .string(index.name)), .init("column", .string(index.columnName)),
      .init("target", .string(index.target.rawValue)), .init("id", .int(index.id)),
    ]
    if index.hasOrderedTerms { members.append(.init("ordered", .bool(true))) }
    if let attached = index.storageAttached {
      members += [
        .init("class", .string(attached.className)), .init("options", json(attached.options)),
      ]
    }
    return .object(members)
  }

  // MARK: - Reading

  static func parse(_ bytes: [UInt8]) throws(SchemaDecodingError) -> JSON {
    do throws(JSON.SyntaxError) { return try JSON(parsing: bytes) } catch {
      throw SchemaDecodingError(error.message)
    }
  }

  /// Decodes a keyspace, including any tables embedded in its JSON.
  static func keyspace(_ name: String, _ json: JSON) throws(SchemaDecodingError) -> KeyspaceSchema {
    var keyspace = KeyspaceSchema(
      name: name,
      replication: Replication(
        strategy: try text("strategy", of: json), options: try entries("replication", of: json)))
    // Earlier releases could store a type before one that it uses.
    var pending = elements(json["types"])
    while let first = pending.first {
      var unresolved: [JSON] = []
      for element in pending {
        guard let type = try? userType(element, keyspace) else {
          unresolved.append(element)
          continue
        }
        keyspace.types[type.name] = type
        keyspace.typeOrder.append(type.name)
      }
      // Without progress, this throws the reason.
      if unresolved.count == pending.count { _ = try userType(first, keyspace) }
      pending = unresolved
    }
    for element in elements(json["tables"]) {
      let table = try table(element, of: keyspace)
      keyspace.tables[table.name] = table
    }
    return keyspace
  }

  private static func elements(_ json: JSON?) -> [JSON] {
    if case .array(let elements) = json { elements } else { [] }
  }

  private static func pair(_ json: JSON) throws(SchemaDecodingError) -> (JSON, JSON) {
    let parts = elements(json)
    guard parts.count == 2 else { throw SchemaDecodingError("a pair has \(parts.count) parts") }
    return (parts[0], parts[1])
  }

  private static func text(_ json: JSON) throws(SchemaDecodingError) -> String {
    guard let text = json.stringValue else { throw SchemaDecodingError("a text is missing") }
    return text
  }

  private static func text(_ name: String, of json: JSON) throws(SchemaDecodingError) -> String {
    guard let text = json[name]?.stringValue else {
      throw SchemaDecodingError("'\(name)' is missing")
    }
    return text
  }

  private static func entries(
    _ name: String, of json: JSON
  ) throws(SchemaDecodingError) -> [Property.Entry] {
    guard case .array(let pairs) = json[name] else {
      throw SchemaDecodingError("'\(name)' is missing")
    }
    var entries: [Property.Entry] = []
    for element in pairs {
      let (key, value) = try pair(element)
      entries.append(Property.Entry(key: try text(key), value: try text(value)))
    }
    return entries
  }

  private static func number(_ json: JSON?) -> Int64? {
    if case .number(let digits) = json { Int64(digits) } else { nil }
  }

  private static func number(_ name: String, of json: JSON) throws(SchemaDecodingError) -> Int64 {
    guard let number = number(json[name]) else { throw SchemaDecodingError("'\(name)' is missing") }
    return number
  }

  private static func type(
    _ text: String, _ keyspace: KeyspaceSchema
  ) throws(SchemaDecodingError) -> CQLType {
    do throws(EngineError) {
      var parser = CQLParser(Array(text.utf8))
      // ALTER TYPE can give a column a type that CREATE TABLE would refuse.
      return try CQLType.resolved(
        try parser.typeName(), keyspace: keyspace.name,
        userType: { _, name in keyspace.types[name] }, isColumn: false)
    } catch { throw SchemaDecodingError("type \(text): \(error.message)") }
  }

  /// Refuses types whose stored names could not be read at the next startup.
  static func checkReadable(_ types: [CQLType], in keyspace: KeyspaceSchema) throws(EngineError) {
    var seen: Set<String> = []
    for original in types where seen.insert(original.name).inserted {
      guard let decoded = try? type(original.name, keyspace) else {
        throw .invalidRequest("The type is nested too deeply to be stored")
      }
      assert(decoded == original, "a type is the same after a restart")
    }
  }

  private static func userType(
    _ json: JSON, _ keyspace: KeyspaceSchema
  ) throws(SchemaDecodingError) -> UserType {
    var type = UserType(
      keyspace: keyspace.name, name: try text("name", of: json), fields: [], isFrozen: false)
    for element in elements(json["fields"]) {
      let (name, fieldType) = try pair(element)
      type.fields.append(
        .init(name: try text(name), type: try self.type(try text(fieldType), keyspace)))
    }
    return type
  }

  /// - Parameter isDropped: its type may have been dropped too, and is then read as a blob.
  private static func column(
    _ json: JSON, _ keyspace: KeyspaceSchema, isDropped: Bool = false
  ) throws(SchemaDecodingError) -> ColumnSchema {
    let kind: ColumnSchema.Kind =
      switch json["kind"]?.stringValue {
      case "partition": .partition
      case "ascending": .clustering(isDescending: false)
      case "descending": .clustering(isDescending: true)
      case "static": .static
      default: .regular
      }
    let typeName = try text("type", of: json)
    var resolved = CQLType.blob
    do throws(SchemaDecodingError) { resolved = try type(typeName, keyspace) } catch {
      guard isDropped else { throw error }
    }
    return ColumnSchema(
      name: try text("name", of: json), type: resolved,
      kind: kind, id: UInt16(clamping: try number("id", of: json)))
  }

  /// Decodes a table or a view. The keyspace must already contain its user types.
  static func table(
    _ json: JSON, of keyspace: KeyspaceSchema
  ) throws(SchemaDecodingError) -> TableSchema {
    var columns: [ColumnSchema] = []
    for element in elements(json["columns"]) { columns.append(try column(element, keyspace)) }
    var table = TableSchema(
      id: UInt32(clamping: try number("id", of: json)), keyspace: keyspace.name,
      name: try text("name", of: json), columns: [],
      uuid: Hexadecimal.bytes(of: (json["uuid"]?.stringValue ?? "").utf8) ?? [])
    for element in elements(json["dropped"]) {
      let (dropped, timestamp) = try pair(element)
      guard let timestamp = number(timestamp) else {
        throw SchemaDecodingError("a dropped column has no timestamp")
      }
      table.dropped.append(
        DroppedColumn(column: try column(dropped, keyspace, isDropped: true), timestamp: timestamp))
    }
    table.setColumns(columns)
    table.properties.defaultTimeToLiveSeconds = Int32(clamping: number(json["ttl"]) ?? 0)
    table.properties.graceSeconds = Int32(clamping: number(json["grace"]) ?? 0)
    table.properties.comment = json["comment"]?.stringValue ?? ""
    table.properties.otherOptions = try entries("options", of: json)
    table.nextIndexID = UInt16(clamping: number(json["nextIndex"]) ?? 1)
    for element in elements(json["indexes"]) { table.indexes.append(try index(element)) }
    if let view = json["view"] { table.view = try self.view(view) }
    return table
  }

  private static func index(_ json: JSON) throws(SchemaDecodingError) -> IndexSchema {
    let target = try text("target", of: json)
    guard let kind = IndexDefinition.Target.Kind(rawValue: target) else {
      throw SchemaDecodingError("an index is on '\(target)'")
    }
    var index = IndexSchema(
      name: try text("name", of: json), columnName: try text("column", of: json), target: kind,
      id: UInt16(clamping: try number("id", of: json)))
    index.hasOrderedTerms = json["ordered"] == .bool(true)
    if let className = json["class"]?.stringValue {
      index.storageAttached = StorageAttachedIndex(
        className: className, options: try entries("options", of: json))
    }
    return index
  }

  private static func view(_ json: JSON) throws(SchemaDecodingError) -> ViewSchema {
    ViewSchema(
      baseName: try text("base", of: json), includesAllColumns: json["all"] == .bool(true),
      whereClause: try text("where", of: json))
  }
}
