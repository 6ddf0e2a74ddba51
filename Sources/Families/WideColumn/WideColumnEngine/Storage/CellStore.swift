import EngineAPI
import Storage

/// The engine's persistent state: an LSM tree of cells for each table, a shared commit log, and the
/// schema.
///
///     mutation ─► commit log ─► memtable of each table ──flush──► its SSTables
///
/// | files | contents |
/// | --- | --- |
/// | `commitlog-<LSN>` | mutations that are not in SSTables yet (``CommitLogRecord``) |
/// | `table-<id>-…` | a table's LSM tree; no files before its first flush |
/// | `schema-…` | the schema, and the LSN at which log replay starts |
///
/// A truncated table gets a new ID, so replay ignores its old commit log records.
///
/// Invariants:
/// 1. A mutation is logged before it is applied to a memtable. If logging fails, it is in neither.
/// 2. Every tree belongs to a table in the schema. Orphaned trees are removed when the store opens.
/// 3. The log contains everything that is in the memtables.
/// 4. An SSTable contains only writes that are durable in the log. Log positions are therefore
///    never reused, and ``LSMTree/flushedPosition`` determines which records to replay.
final class CellStore {
  /// The size at which a table's memtable is flushed to an SSTable.
  static let memtableSizeBytesMax = 512 << 10
  /// The log size at which all tables are flushed so that the log can be truncated.
  static let logSizeBytesMax = 16 << 20
  /// The number of entries that incremental compaction merges for each change written.
  static let mergedEntriesPerChange = 16
  /// The number of entries that one `\compact step` merges.
  static let compactionStepEntryCount = 1000

  let environment: Environment
  var thresholds = Thresholds()
  let schema: SchemaStore
  let log: CommitLog
  let openedMilliseconds: Int64
  /// The latest generated timestamp that has been recorded on disk.
  private(set) var lastTimestamp: Int64
  private(set) var trees: [UInt32: TableTree] = [:]
  /// The result of recovery at startup.
  var recovery = RecoveryViewModel()
  /// The number of dropped tables whose files could not be removed.
  private(set) var orphanCount = 0
  /// Whether the log must be restarted before anything more is appended.
  private var isLogStale: Bool
  /// Nil unless a view is open.
  var reporter: ItemReporter? {
    didSet { for tree in trees.values { tree.reporter = reporter } }
  }

  /// Opens the store and replays the commit log.
  /// - Parameter tables: the tables in the schema, whose trees are opened.
  init(
    _ environment: Environment, schema: SchemaStore, tables: [TableSchema]
  ) throws(StorageError) {
    self.environment = environment
    self.schema = schema
    openedMilliseconds = environment.time.nowMilliseconds
    var names = try Self.treeFiles(on: environment.disk)
    var trees: [UInt32: TableTree] = [:]
    for table in tables {
      trees[table.id] = try TableTree(
        table, environment, names: names.removeValue(forKey: table.id) ?? [])
    }
    try Self.checkUnusedFiles(names, of: schema, on: environment.disk)
    var found = RecoveryViewModel()
    var last = try schema.lastTimestamp
    let isSound = schema.hasSoundLog
    log = try CommitLog(environment, from: schema.logStart) {
      (record, end) throws(StorageError) in
      if environment.interrupt.isSet { throw .interrupted }
      found.note(record)
      last = max(last, record.lastTimestamp)
      if !isSound, record.mutation.hasKey(longerThan: SchemaStore.unsoundKeySizeBytesMax) { return }
      for part in record.mutation.parts {
        guard let tree = trees[part.table] else { continue }
        if !isSound || end > tree.tree.flushedPosition { try tree.replay(part, position: end) }
      }
    }
    found.log = log.recovery
    found.resolveTableNames(tables)
    self.trees = trees
    recovery = found
    lastTimestamp = last
    let flushed = trees.values.map(\.tree.flushedPosition).max() ?? 0
    isLogStale = !isSound || flushed > log.log.endLSN
    for tree in trees.values { connect(tree) }
    try removeTrees(names.keys.sorted())
    // Restart a long version 1 log, or every startup would flush it to SSTables again.
    if !isSound, log.recovery.sizeBytes >= Self.memtableSizeBytesMax { restartLogIfPossible() }
  }

  /// If the disk is full, the next write retries the restart and reports the error.
  private func restartLogIfPossible() {
    do throws(StorageError) { try restartLog() } catch { isLogStale = true }
  }

  /// The trees, sorted by table ID.
  var sortedTrees: [TableTree] { trees.keys.sorted().compactMap { trees[$0] } }

  // MARK: - Tables

  /// The file names of all trees, keyed by table ID.
  private static func treeFiles(on disk: any Disk) throws(StorageError) -> [UInt32: [String]] {
    var files: [UInt32: [String]] = [:]
    for name in try onDisk({ () throws(DiskError) in try disk.names() }) {
      if let id = TableTree.id(ofFile: name) { files[id, default: []].append(name) }
    }
    return files
  }

  /// Files of no table remain from `DROP TABLE`, unless the schema is lost.
  private static func checkUnusedFiles(
    _ names: [UInt32: [String]], of schema: SchemaStore, on disk: any Disk
  ) throws(StorageError) {
    for name in names.keys.sorted().map(TableTree.name) {
      if let salvage = disk.salvage {
        salvage.note("the files '\(disk.path(of: name))-*' belong to no table in the schema")
      } else if schema.isNew {
        throw disk.damage(in: "schema-*", "the schema is empty, but the files '\(name)-*' exist")
      }
    }
  }

  private func connect(_ tree: TableTree) {
    tree.reporter = reporter
    let log = log
    tree.tree.syncOwnerLog = { position throws(StorageError) in
      if log.log.durableLSN < position { try log.sync() }
    }
  }

  /// Creates the tree of a new table. It has no files until its first flush.
  func openTable(_ table: TableSchema) throws(StorageError) {
    let tree = try TableTree(table, environment, names: [])
    connect(tree)
    trees[table.id] = tree
  }

  /// Destroys the tree of a dropped table. Files that cannot be removed now are removed at the next
  /// startup.
  func dropTable(_ id: UInt32) {
    guard let tree = trees.removeValue(forKey: id) else { return }
    do throws(StorageError) { try tree.destroy() } catch { orphanCount += 1 }
  }

  /// Applies a table's changed options to its tree.
  func reconfigure(_ table: TableSchema) throws(StorageError) {
    try trees[table.id]?.reconfigure(table)
  }

  /// Removes the trees of tables that are not in the schema.
  private func removeTrees(_ ids: [UInt32]) throws(StorageError) {
    for id in ids { try LSMTree.destroy(name: TableTree.name(id), on: environment.disk) }
  }

  // MARK: - Writing

  /// Applies a mutation atomically. After an error, none of it is applied.
  func apply(_ mutation: Mutation, lastTimestamp: Int64) throws(StorageError) {
    guard !mutation.isEmpty else { return }
    try log.log.retryingIfDiskFull { () throws(StorageError) in try prepare(for: mutation) }
    let record = CommitLogRecord(lastTimestamp: lastTimestamp, mutation: mutation)
    let position = try log.append(record)
    // Later parts can be changes of views, which depend on the tombstones that compaction has kept.
    for case .put(let key, let cell) in mutation.parts.first?.changes ?? [] {
      environment.budget.noteWrite(key)
      environment.budget.noteWrite(cell)
    }
    note(lastTimestamp: lastTimestamp)
    for part in mutation.parts {
      guard let tree = trees[part.table] else { continue }
      try tree.apply(part, position: position)
      tree.metrics.noteWrite(part.changes)
    }
    // The mutation stands even if this fails. The next write retries, and reports the error.
    for part in mutation.parts { try? trees[part.table]?.flushIfRowsAreFull() }
  }

  /// Performs all the disk I/O that a write may need, other than appending to the log.
  private func prepare(for mutation: Mutation) throws(StorageError) {
    if isLogStale || log.isBroken { try restartLog() }
    for part in mutation.parts { try trees[part.table]?.prepare(changeCount: part.changes.count) }
    if log.sizeBytes >= Self.logSizeBytesMax { try truncateLog() }
  }

  /// Records that a timestamp has been written to disk.
  func note(lastTimestamp timestamp: Int64) { lastTimestamp = max(lastTimestamp, timestamp) }

  /// Flushes all memtables and starts a new log after every position used so far. This is needed
  /// after a log failure, or if the SSTables are ahead of the log.
  private func restartLog() throws(StorageError) {
    try flushTrees()
    let flushed = trees.values.map(\.tree.flushedPosition).max() ?? 0
    try schema.setLogStart(log.log.nextBase(beyond: flushed), lastTimestamp: lastTimestamp)
    try log.restart(beyond: flushed)
    isLogStale = false
  }

  private func flushTrees() throws(StorageError) {
    for tree in sortedTrees {
      if environment.interrupt.isSet { throw .interrupted }
      try tree.flush()
    }
  }

  // MARK: - Maintenance

  /// Flushes all memtables to SSTables and truncates the log.
  func flush() throws(StorageError) {
    try log.log.retryingIfDiskFull { () throws(StorageError) in
      if isLogStale || log.isBroken { return try restartLog() }
      try truncateLog()
    }
  }

  /// Writes the memtables of some tables. The log keeps their records while other tables need it.
  func flush(_ chosen: [TableTree]) throws(StorageError) {
    guard chosen.count < trees.count, !isLogStale, !log.isBroken else { return try flush() }
    try log.log.retryingIfDiskFull { () throws(StorageError) in
      try log.sync()
      for tree in chosen { try tree.flush() }
    }
  }

  private func truncateLog() throws(StorageError) {
    try log.sync()
    try flushTrees()
    let start = try log.startSegment()
    try schema.setLogStart(start, lastTimestamp: lastTimestamp)
    try log.removeSegments(before: start)
  }

  /// - Returns: whether more compaction work remains.
  func compactStep(maxEntries: Int) throws(StorageError) -> Bool {
    for tree in sortedTrees where try tree.tree.step(maxEntries: maxEntries) { return true }
    return false
  }

  func compact() throws(StorageError) {
    for tree in sortedTrees { try tree.tree.compact() }
  }

  func close() throws(StorageError) {
    try log.close()
    for tree in sortedTrees { try tree.tree.close() }
  }

  // MARK: - Reading

  /// A cursor over a key range of a table.
  /// - Parameter filterPrefix: the prefix to check against the Bloom filters; nil if the keys in
  ///   the range do not share a prefix of that length.
  func cursor(
    _ table: UInt32, _ range: KeyRange, filterPrefix: [UInt8]? = nil,
    includesTombstones: Bool = false
  ) throws(EngineError) -> CellCursor {
    guard let tree = trees[table] else { throw .missingTree(table) }
    var options = ReadOptions(from: range.lower, to: range.upper)
    (options.filterPrefix, options.includesTombstones) = (filterPrefix, includesTombstones)
    do throws(StorageError) {
      return CellCursor(try tree.tree.iterator(options), range)
    } catch { throw error.engineError }
  }
}
