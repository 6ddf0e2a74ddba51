import EngineAPI
import Storage

/// The engine as one node of a cluster: the operations that a replica and a coordinator need.
package final class StorageNode {
  /// The part of a table's schema that determines how it is replicated.
  package struct Table: Equatable, Sendable {
    package var id: UInt32
    package var keyspace: String
    package var name: String
    /// The strategy's class name without the Java package, such as `SimpleStrategy`.
    package var strategy: String
    /// Replication factors, keyed by `replication_factor` or a data center name.
    package var factors: [String: Int]
    package var graceSeconds: Int32
    package var repairsOnRead: Bool
    /// The option `speculative_retry`, in its normal form.
    package var speculativeRetry: String
    package var isCounter: Bool
  }

  /// All keyspaces, tables and types.
  package struct Schema: Equatable, Sendable {
    let catalog: Catalog
  }

  /// Data that `discard` removes gets a tombstone that is newer than every cell, and so old that
  /// the next compaction purges it.
  private static let discardedAtMilliseconds: Int64 = -1 << 60
  /// A compaction never purges a tombstone with the highest possible timestamp.
  private static let discardedTimestamp = Int64.max - 1
  private static let epochSetting = "schema-epoch"

  let core: WideColumnEngine

  /// - Parameter timestamps: nil for a standalone engine whose data is only read.
  package init(
    _ environment: Environment, timestamps: (any TimestampSource)? = nil, dataCenters: [String] = []
  ) throws(EngineError) {
    core = try WideColumnEngine(
      environment: environment, timestamps: timestamps, dataCenters: dataCenters)
    for table in core.store.sortedTrees {
      let tombstones = table.tree.rangeDeletes(from: [], to: [0xFF])
      // A crash interrupted `discard`.
      if tombstones.contains(where: { $0.deletedAtMilliseconds == Self.discardedAtMilliseconds }) {
        try purge(table.table.id)
      }
    }
  }

  package var engine: any Engine { core }
  package var lastTimestamp: Int64 { core.store.lastTimestamp }
  package var syncsEveryWrite: Bool { core.store.log.policy == .batch }

  package func setSyncsEveryWrite(_ isBatch: Bool) throws(EngineError) {
    try core.settings.setCommitLogSync(isBatch ? .batch : .periodic)
  }

  package func sync() throws(EngineError) {
    guard core.store.log.nextSyncMilliseconds != nil else { return }
    try withStorageErrors { () throws(StorageError) in try core.store.log.sync() }
  }

  package func openSession(named name: String) -> NodeSession { NodeSession(name, on: self) }

  /// Runs work in which the engine reads and writes through a coordinator.
  package func coordinating<Result>(
    _ coordinator: any Coordinator, _ work: () throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    try core.node.withCoordinator(coordinator, work)
  }

  // MARK: - Schema

  package var schema: Schema { Schema(catalog: core.schema.catalog) }

  /// The number of schema changes in the cluster that this node has seen.
  package func schemaEpoch() throws(EngineError) -> Int {
    let text = try withStorageErrors { () throws(StorageError) in
      try core.store.schema.setting(Self.epochSetting)
    }
    return text.flatMap { Int($0) } ?? 0
  }

  package func setSchemaEpoch(_ epoch: Int) throws(EngineError) {
    try withStorageErrors { () throws(StorageError) in
      try core.store.schema.set(Self.epochSetting, to: "\(epoch)")
    }
  }

  /// Changes this node's schema to another's, and builds the new indexes from its own rows.
  package func adopt(_ schema: Schema) throws(EngineError) {
    let old = core.schema.tablesByID
    let new = schema.tables
    for table in new {
      guard let known = old[table.id] else {
        try withStorageErrors { () throws(StorageError) in try core.store.openTable(table) }
        continue
      }
      for index in table.indexes where !known.indexes.contains(where: { $0.id == index.id }) {
        try core.indexEntries.build(index, of: table)
      }
    }
    try core.schema.adopt(schema.catalog)
    for table in new {
      guard let known = old[table.id], known != table else { continue }
      try withStorageErrors { () throws(StorageError) in try core.store.reconfigure(table) }
      for index in known.indexes where !table.indexes.contains(where: { $0.id == index.id }) {
        try core.indexEntries.removeEntries(of: index, in: table)
      }
    }
    for id in old.keys.sorted() where core.schema.tablesByID[id] == nil { core.store.dropTable(id) }
  }

  /// Computes the rows of the materialized views that an earlier schema lacked, from this node's
  /// base rows. They belong on the views' own replicas.
  package func buildViews(
    since earlier: Schema, emit: (Mutation, _ baseToken: Int64) throws(EngineError) -> Void
  )
    throws(EngineError)
  {
    for view in schema.tables where earlier.catalog.nextTableID <= view.id {
      guard let base = view.view.flatMap({ core.schema.catalog.table(view.keyspace, $0.baseName) })
      else { continue }
      try core.node.locally { () throws(EngineError) in
        try core.derived.viewMaintenance(core.context(keyspace: view.keyspace))
          .build(view, of: base, emit: emit)
      }
    }
  }

  // MARK: - Cells

  /// Stores a replica's mutation of one table, with the entries of the table's local indexes.
  /// - Returns: the changes of the table's materialized views, which are not stored here.
  package func apply(_ changes: [Mutation.Change], to id: UInt32, updatesViews: Bool)
    throws(EngineError) -> Mutation
  {
    guard let table = core.schema.tablesByID[id] else { return Mutation() }
    var (own, derived) = (Mutation(changes, in: id), Mutation())
    if !table.indexes.isEmpty {
      let maintenance = IndexMaintenance(table)
      // The coordinator has refused oversized values, unless they are older than the index.
      for change in changes {
        for entry in (try? maintenance.entries(for: change)) ?? [] { own.add(entry, to: id) }
      }
    }
    if let base = table.view.flatMap({ core.schema.catalog.table(table.keyspace, $0.baseName) }) {
      let replica = ViewReplica(
        view: table, hasStrictLiveness: try !table.conditionIDs(in: base).isEmpty,
        store: core.store,
        now: core.environment.time.nowMilliseconds)
      own = Mutation(try replica.changes(for: changes), in: id)
    }
    if updatesViews, !core.schema.views(of: table).isEmpty {
      do throws(EngineError) {
        derived = try core.node.locally { () throws(EngineError) in
          try core.derived.viewChanges(
            of: table, changes, isReplica: true, core.context(keyspace: table.keyspace))
        }
      } catch {
        // A row that is not valid in the view must not block its base row.
        guard error.category == .reference else { throw error }
      }
    }
    let timestamp = core.clock.source?.latestTimestamp ?? 0
    try withStorageErrors { () throws(StorageError) in
      try core.store.apply(own, lastTimestamp: timestamp)
    }
    core.activity.noteUse(of: id)
    core.activity.noteChange()
    return derived
  }

  /// The table's tree; nil if the table has been dropped.
  package func tree(of table: UInt32) -> LSMTree? { core.store.trees[table]?.tree }

  /// The length of the part of a cell's key that identifies its row, and of the part that
  /// identifies its column; nil for an index entry.
  package func layout(ofKey key: [UInt8], in table: UInt32) -> (row: Int, column: Int)? {
    guard let location = core.schema.tablesByID[table].flatMap({ CellLocation(key, $0) }) else {
      return nil
    }
    let column = key.count - location.path.count
    return (column - 2, column)
  }

  /// Records a read that this node served, for `\view cql.readpath` and `nodetool`.
  package func noteRead(
    of table: UInt32, _ iterators: [LSMIterator], partition: [UInt8]?, partitionCount: Int,
    rowCount: Int, slice: (liveRowCount: Int, tombstoneCount: Int)
  ) {
    let trace = ReadTrace()
    (trace.tableID, trace.table) = (table, core.schema.tablesByID[table]?.qualifiedName ?? "")
    trace.access = partition == nil ? "partitions by their tokens" : "1 partition by its key"
    (trace.partitionCount, trace.lastPartition) = (partition == nil ? partitionCount : 1, partition)
    (trace.rowCount, trace.resultCount) = (rowCount, rowCount)
    for iterator in iterators { trace.add(iterator) }
    trace.mergeCount = core.store.trees[table]?.mergeCount ?? 0
    if partition != nil {
      let tables = trace.tableNumbers.union(trace.rangeTombstoneTableNumbers)
      core.store.trees[table]?.metrics.noteRead(sstableCount: tables.count)
    }
    core.store.trees[table]?.metrics.noteSlice(
      rowCount: slice.liveRowCount,
      tombstoneCount: iterators.reduce(slice.tombstoneCount) { $0 + $1.rangeTombstoneCount() },
      now: core.environment.time.nowMilliseconds)
    core.activity.record(trace)
    core.activity.noteUse(of: table)
  }

  /// Removes the partitions and index entries of some tokens from the disk.
  package func discard(_ tokens: [ClosedRange<Int64>], of id: UInt32) throws(EngineError) {
    guard let table = core.schema.tablesByID[id] else { return }
    var changes = tokens.map { range in
      Mutation.Change.delete(
        KeyRange(tokens: range), timestamp: Self.discardedTimestamp,
        atMilliseconds: Self.discardedAtMilliseconds)
    }
    let tombstone = Cell.tombstone(
      timestamp: Self.discardedTimestamp, at: Self.discardedAtMilliseconds)
    for index in table.indexes {
      let prefix = StorageKey.index(index.id)
      let cursor = try core.store.cursor(id, KeyRange(prefix: prefix))
      try cursor.seek(to: prefix)
      while cursor.isValid {
        if let token = IndexKey.token(ofEntry: cursor.key, in: index),
          tokens.contains(where: { $0.contains(token) })
        {
          changes.append(.put(key: cursor.key, cell: tombstone))
        }
        try cursor.next()
      }
    }
    try withStorageErrors { () throws(StorageError) in
      try core.store.apply(Mutation(changes, in: id), lastTimestamp: core.store.lastTimestamp)
    }
    try purge(id)
  }

  private func purge(_ id: UInt32) throws(EngineError) {
    try withStorageErrors { () throws(StorageError) in
      try core.store.flush()
      try tree(of: id)?.compact()
    }
  }
}

extension StorageNode.Schema {
  var tables: [TableSchema] { catalog.sortedKeyspaces.flatMap { $0.sortedTables + $0.sortedViews } }

  /// Tables and materialized views, by keyspace and name.
  package var replicatedTables: [StorageNode.Table] {
    tables.compactMap { table in
      guard let replication = catalog.keyspaces[table.keyspace]?.replication else { return nil }
      let factors = replication.options.map { ($0.key, Int($0.value) ?? 0) }
      return StorageNode.Table(
        id: table.id, keyspace: table.keyspace, name: table.name, strategy: replication.strategy,
        factors: Dictionary(factors) { first, _ in first },
        graceSeconds: table.properties.graceSeconds,
        repairsOnRead: table.properties["read_repair"] != "'NONE'",
        speculativeRetry: (table.properties["speculative_retry"] ?? "").filter { $0 != "'" },
        isCounter: table.isCounter)
    }
  }
}

extension KeyRange {
  /// The prefix of the keys of all rows. A token follows it.
  package static var rowsPrefix: [UInt8] { [StorageKey.dataSection] }

  /// The keys that consist of a prefix, one of some tokens, and more.
  package init(tokens: ClosedRange<Int64>, after prefix: [UInt8] = rowsPrefix) {
    var (lower, last) = (prefix, prefix)
    OrderedEncoding.append(tokens.lowerBound, to: &lower)
    OrderedEncoding.append(tokens.upperBound, to: &last)
    self.init(lower, StorageKey.successor(of: last))
  }

  /// The token and the key prefix of the partition that a row's key belongs to.
  package static func partition(ofKey key: [UInt8]) -> (token: Int64, prefix: [UInt8])? {
    var offset = 1
    guard key.first == StorageKey.dataSection,
      let token = OrderedEncoding.readSigned(key[...], at: &offset),
      OrderedEncoding.readBytes(key[...], at: &offset) != nil
    else { return nil }
    return (token, Array(key[..<offset]))
  }
}
