import EngineAPI

/// Generates the contents of the system tables from the engine's current state.
/// ``VirtualTables`` defines their columns.
struct SystemTableReader {
  let store: CellStore
  let schema: SchemaManager
  let node: NodeContext
  let activity: RecentActivity
  let settings: SettingsTable

  /// The rows of a virtual table in key order; nil for a stored table.
  func rows(of table: TableSchema) -> [VirtualRow]? {
    guard VirtualTables.isSystem(table.keyspace) else { return nil }
    let cells = table.keyspace == "system_virtual_schema" ? virtualCells(table) : cells(table)
    let rows = cells.map { VirtualRow($0, of: table) }
    return rows.map { ($0.sortKey(in: table), $0) }
      .sorted { $0.0.lexicographicallyPrecedes($1.0) }.map(\.1)
  }

  private func cells(_ table: TableSchema) -> [[String: [UInt8]?]] {
    let systemTables = VirtualTables.tables.filter {
      VirtualTables.storedKeyspaces.contains($0.keyspace)
    }
    switch table.name {
    case "local":
      return [
        localCells.merging(node.cluster?.localNode.cells(at: node.serverAddress) ?? [:]) { $1 }
      ]
    case "peers", "peers_v2":
      return (node.cluster?.peers ?? []).map {
        localCells.merging($0.cells(at: node.serverAddress)) { $1 }
      }
    case "keyspaces": return keyspaceCells
    case "tables":
      return (systemTables + schema.catalog.sortedKeyspaces.flatMap(\.sortedTables)).map(tableCells)
    case "columns":
      let tables = schema.catalog.sortedKeyspaces.flatMap { $0.sortedTables + $0.sortedViews }
      return (systemTables + tables).flatMap(columnCells)
    case "types": return each { $0.typeOrder.compactMap($0.typeCells) }
    case "indexes": return each { $0.sortedTables.flatMap(indexCells) }
    case "views":
      return each { keyspace in
        keyspace.sortedViews.map { viewCells($0, keyspace.tables[$0.view?.baseName ?? ""]) }
      }
    case "dropped_columns": return each { $0.sortedTables.flatMap(droppedCells) }
    case "settings":
      return settings.rows.map { ["name": bytes($0.name), "value": bytes($0.value)] }
    case "compaction_history": return store.sortedTrees.flatMap(compactionCells)
    case "sessions": return activity.driverTraces.events.map(\.cells)
    case "events": return activity.driverTraces.events.flatMap(\.eventCells)
    default: return []
    }
  }

  /// The rows of `system_virtual_schema`, which describes the keyspaces that `system_schema` omits.
  private func virtualCells(_ table: TableSchema) -> [[String: [UInt8]?]] {
    let tables = VirtualTables.tables.filter {
      VirtualTables.virtualKeyspaces.contains($0.keyspace)
    }
    return switch table.name {
    case "keyspaces": VirtualTables.virtualKeyspaces.map { ["keyspace_name": bytes($0)] }
    case "tables":
      tables.map {
        ["keyspace_name": bytes($0.keyspace), "table_name": bytes($0.name), "comment": []]
      }
    default: tables.flatMap(columnCells)
    }
  }

  private func each(
    _ cells: (KeyspaceSchema) -> [[String: [UInt8]?]]
  ) -> [[String: [UInt8]?]] { schema.catalog.sortedKeyspaces.flatMap(cells) }

  private var localCells: [String: [UInt8]?] {
    [
      "key": bytes("local"), "bootstrapped": bytes("COMPLETED"),
      "broadcast_address": node.serverAddress.address, "broadcast_port": number(7000),
      "cluster_name": bytes(NodeContext.clusterName), "cql_version": bytes("3.4.5"),
      "data_center": bytes(ReplicationReader.dataCenter),
      "gossip_generation": number(Int32(clamping: store.openedMilliseconds / 1000)),
      "host_id": NodeContext.hostID, "listen_address": node.serverAddress.address,
      "listen_port": number(7000), "native_protocol_version": bytes("5"),
      "partitioner": bytes("org.apache.cassandra.dht.\(NodeContext.partitioner)"),
      "rack": bytes("rack1"), "release_version": bytes(NodeContext.releaseVersion),
      "rpc_address": node.serverAddress.address,
      "rpc_port": number(node.serverAddress.port), "schema_version": schema.version,
      "tokens": Composite.value(ofElements: [bytes("-9223372036854775808")]),
    ]
  }

  private var keyspaceCells: [[String: [UInt8]?]] {
    var rows = schema.catalog.sortedKeyspaces.map { keyspace -> [String: [UInt8]?] in
      let options = [
        Property.Entry(
          key: "class", value: Replication.package + keyspace.replication.strategy)
      ]
      return [
        "keyspace_name": bytes(keyspace.name),
        "durable_writes": [1],
        "replication": map(options + keyspace.replication.options),
      ]
    }
    for name in VirtualTables.storedKeyspaces {
      rows.append([
        "keyspace_name": bytes(name), "durable_writes": [1],
        "replication": map([.init(key: "class", value: Replication.package + "LocalStrategy")]),
      ])
    }
    return rows
  }
}

private func bytes(_ text: String) -> [UInt8] { Array(text.utf8) }

private func number(_ value: Int32) -> [UInt8] { BigEndian.bytes(value) }

private func map(_ entries: [Property.Entry]) -> [UInt8] {
  let sorted = entries.sorted { $0.key.utf8.lexicographicallyPrecedes($1.key.utf8) }
  return Composite.value(
    ofEntries: sorted.map { .init(key: bytes($0.key), value: bytes($0.value)) })
}

private func list(_ texts: [String]) -> [UInt8] {
  Composite.value(ofElements: texts.map(bytes))
}

/// The table options, each serialized in the type of its `system_schema` column.
private func optionCells(_ properties: TableProperties) -> [String: [UInt8]?] {
  let texts = Dictionary(properties.sorted.map { ($0.key, $0.value) }) { first, _ in first }
  var cells: [String: [UInt8]?] = [:]
  for (name, type) in VirtualTables.optionColumns {
    let text = texts[name] ?? "0"
    // Extract the quoted strings, without their quotes.
    let words = text.split(separator: "'", omittingEmptySubsequences: false).enumerated()
      .filter { $0.offset % 2 == 1 }.map { String($0.element) }
    cells[name] =
      switch type {
      case .int: number(Int32(text) ?? 0)
      case .boolean: [text == "true" ? 1 : 0]
      case .double: withUnsafeBytes(of: (Double(text) ?? 0).bitPattern.bigEndian) { Array($0) }
      case .map:
        map(
          stride(from: 1, to: words.count, by: 2).map {
            .init(key: words[$0 - 1], value: words[$0])
          })
      default: bytes(words.joined(separator: "'"))
      }
  }
  return cells
}

private func tableCells(_ table: TableSchema) -> [String: [UInt8]?] {
  optionCells(table.properties).merging([
    "keyspace_name": bytes(table.keyspace), "table_name": bytes(table.name),
    "flags": list(table.isCounter ? ["compound", "counter"] : ["compound"]), "id": table.uuid,
  ]) { $1 }
}

private func columnCells(_ table: TableSchema) -> [[String: [UInt8]?]] {
  table.columns.enumerated().map { slot, column in
    let (kind, order, position): (String, String, Int) =
      switch column.kind {
      case .partition: ("partition_key", "none", slot)
      case .clustering(let isDescending):
        ("clustering", isDescending ? "desc" : "asc", slot - table.partitionCount)
      case .static: ("static", "none", -1)
      case .regular: ("regular", "none", -1)
      }
    return [
      "keyspace_name": bytes(table.keyspace), "table_name": bytes(table.name),
      "column_name": bytes(column.name), "clustering_order": bytes(order),
      "column_name_bytes": bytes(column.name), "kind": bytes(kind),
      "position": number(Int32(position)), "type": bytes(column.type.name),
    ]
  }
}

private func indexCells(_ table: TableSchema) -> [[String: [UInt8]?]] {
  table.indexes.map { index in
    let custom = index.storageAttached.map {
      $0.options + [.init(key: "class_name", value: $0.className)]
    }
    return [
      "keyspace_name": bytes(table.keyspace), "table_name": bytes(table.name),
      "index_name": bytes(index.name), "kind": bytes(custom == nil ? "COMPOSITES" : "CUSTOM"),
      "options": map([.init(key: "target", value: index.targetText)] + (custom ?? [])),
    ]
  }
}

private func viewCells(_ table: TableSchema, _ base: TableSchema?) -> [String: [UInt8]?] {
  optionCells(table.properties).merging([
    "keyspace_name": bytes(table.keyspace), "view_name": bytes(table.name),
    "base_table_id": base?.uuid, "base_table_name": bytes(table.view?.baseName ?? ""),
    "id": table.uuid,
    "include_all_columns": [table.view?.includesAllColumns == true ? 1 : 0],
    "where_clause": bytes(table.view?.whereClause ?? ""),
  ]) { $1 }
}

private func compactionCells(_ tree: TableTree) -> [[String: [UInt8]?]] {
  tree.metrics.compactions.events.map {
    [
      "id": $0.id, "keyspace_name": bytes(tree.table.keyspace),
      "columnfamily_name": bytes(tree.table.name),
      "compacted_at": BigEndian.bytes($0.atMilliseconds),
      "bytes_in": BigEndian.bytes(Int64($0.inputSizeBytes)),
      "bytes_out": BigEndian.bytes(Int64($0.outputSizeBytes)),
    ]
  }
}

private func droppedCells(_ table: TableSchema) -> [[String: [UInt8]?]] {
  table.dropped.map { drop in
    var time: [UInt8] = []
    withUnsafeBytes(of: (drop.timestamp / 1000).bigEndian) { time.append(contentsOf: $0) }
    return [
      "keyspace_name": bytes(table.keyspace), "table_name": bytes(table.name),
      "column_name": bytes(drop.column.name), "dropped_time": time,
      "kind": bytes(drop.column.isStatic ? "static" : "regular"),
      "type": bytes(drop.column.type.name),
    ]
  }
}

extension KeyspaceSchema {
  fileprivate func typeCells(_ name: String) -> [String: [UInt8]?]? {
    guard let type = types[name] else { return nil }
    return [
      "keyspace_name": bytes(self.name), "type_name": bytes(name),
      "field_names": list(type.fields.map(\.name)),
      "field_types": list(type.fields.map(\.type.name)),
    ]
  }
}
