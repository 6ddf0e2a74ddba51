import EngineAPI
import Storage

/// Everything that the engine keeps: a tree of cells for each table, the log that all of them
/// share, and the schema.
///
///     mutation ─► commit log ─► memtable of each table ──flush──► its sorted tables
///
/// | files | hold |
/// | --- | --- |
/// | `commitlog-<LSN>` | mutations that are not in sorted tables yet (``CommitLogRecord``) |
/// | `table-<id>-…` | the tree of a table; none before its first flush |
/// | `schema-…` | what was created, and where the log begins that is needed |
///
/// A truncated table gets another id, so that what the log still holds of it goes nowhere.
///
/// Invariants:
/// 1. A mutation is in the log before it is in a memtable; if the log refuses it, it is in neither.
/// 2. Every tree belongs to a table of the schema; others are removed when the store is opened.
/// 3. The log holds all that is in memtables.
/// 4. A sorted table holds nothing that the log could still lose: so a position in the log is given
///    out once, and ``LSMTree/flushedPosition`` tells what is to be replayed.
final class CellStore {
  /// A table's memtable is written to a sorted table when it has taken this much.
  static let memtableSizeBytesMax = 512 << 10
  /// The log is shortened, by flushing all tables, when it is longer than this.
  static let logSizeBytesMax = 16 << 20
  /// For each change so many entries are merged on the way.
  static let mergedEntriesPerChange = 16

  let environment: Environment
  let schema: SchemaStore
  let log: CommitLog
  /// The last timestamp given out, as far as the disk knows.
  private(set) var lastTimestamp: Int64
  private(set) var trees: [UInt32: TableTree] = [:]
  /// What opening found.
  var recovery = RecoverySnapshot()
  /// Dropped tables whose files are still there.
  private(set) var orphanCount = 0
  /// Nothing may be written to the log as it is: it must begin anew first.
  private var isLogStale: Bool

  /// Opens what a disk holds.
  /// - Parameter tables: of a schema: those whose trees there should be.
  init(
    _ environment: Environment, schema: SchemaStore, tables: [TableSchema]
  ) throws(StorageError) {
    self.environment = environment
    self.schema = schema
    var names = try Self.treeFiles(on: environment.disk)
    var trees: [UInt32: TableTree] = [:]
    for table in tables {
      trees[table.id] = try TableTree(
        table, environment, names: names.removeValue(forKey: table.id) ?? [])
    }
    var found = RecoverySnapshot()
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
    found.nameTables(tables)
    self.trees = trees
    recovery = found
    lastTimestamp = last
    let flushed = trees.values.map(\.tree.flushedPosition).max() ?? 0
    isLogStale = !isSound || flushed > log.log.endLSN
    for tree in trees.values { connect(tree) }
    try removeTrees(names.keys.sorted())
    // A long log of version 1 would be written to tables again at each opening.
    if !isSound, log.recovery.sizeBytes >= Self.memtableSizeBytesMax { beginLogAnewIfPossible() }
  }

  /// Where the disk has no room, the next write tries again, and says so.
  private func beginLogAnewIfPossible() {
    do throws(StorageError) { try beginLogAnew() } catch { isLogStale = true }
  }

  /// By id.
  var sortedTrees: [TableTree] { trees.keys.sorted().compactMap { trees[$0] } }

  // MARK: - Tables

  /// The names of the files of all trees, by the table's id.
  private static func treeFiles(on disk: any Disk) throws(StorageError) -> [UInt32: [String]] {
    var files: [UInt32: [String]] = [:]
    for name in try onDisk({ () throws(DiskError) in try disk.names() }) {
      if let id = TableTree.id(ofFile: name) { files[id, default: []].append(name) }
    }
    return files
  }

  private func connect(_ tree: TableTree) {
    let log = log
    tree.tree.syncOwnerLog = { position throws(StorageError) in
      if log.log.durableLSN < position { try log.sync() }
    }
  }

  /// Makes the tree of a new table. It has no files before it is first flushed.
  func openTable(_ table: TableSchema) throws(StorageError) {
    let tree = try TableTree(table, environment, names: [])
    connect(tree)
    trees[table.id] = tree
  }

  /// Lets go of a table that the schema has forgotten. Files that can't be removed now are removed
  /// when the store is opened next.
  func dropTable(_ id: UInt32) {
    guard let tree = trees.removeValue(forKey: id) else { return }
    do throws(StorageError) { try tree.destroy() } catch { orphanCount += 1 }
  }

  /// Takes over changed options of a table.
  func reconfigure(_ table: TableSchema) throws(StorageError) {
    try trees[table.id]?.reconfigure(table)
  }

  /// Removes the trees of tables that are not in the schema.
  private func removeTrees(_ ids: [UInt32]) throws(StorageError) {
    for id in ids { try LSMTree.destroy(name: TableTree.name(id), on: environment.disk) }
  }

  // MARK: - Writing

  /// Makes a mutation part of the store: all of it, or after an error nothing.
  func apply(_ mutation: Mutation, lastTimestamp: Int64) throws(StorageError) {
    guard !mutation.isEmpty else { return }
    try log.log.makingRoom { () throws(StorageError) in try prepare(for: mutation) }
    let record = CommitLogRecord(lastTimestamp: lastTimestamp, mutation: mutation)
    let position = try log.append(record)
    note(lastTimestamp: lastTimestamp)
    for part in mutation.parts { try trees[part.table]?.apply(part, position: position) }
  }

  /// Does all that a write may need the disk for besides the log.
  private func prepare(for mutation: Mutation) throws(StorageError) {
    if isLogStale || log.isBroken { try beginLogAnew() }
    for part in mutation.parts { try trees[part.table]?.prepare(changeCount: part.changes.count) }
    if log.sizeBytes >= Self.logSizeBytesMax { try shortenLog() }
  }

  /// A timestamp is on the disk.
  func note(lastTimestamp timestamp: Int64) { lastTimestamp = max(lastTimestamp, timestamp) }

  /// After the log failed, or where tables hold more than it does: all that is in memory goes to
  /// tables, and another log begins behind every position that was ever given out.
  private func beginLogAnew() throws(StorageError) {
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

  // MARK: - Housekeeping

  /// Writes all memtables to sorted tables, and drops what the log holds of them.
  func flush() throws(StorageError) {
    try log.log.makingRoom { () throws(StorageError) in
      if isLogStale || log.isBroken { return try beginLogAnew() }
      try shortenLog()
    }
  }

  /// Writes the memtables of some tables. The log keeps their records while other tables need it.
  func flush(_ chosen: [TableTree]) throws(StorageError) {
    guard chosen.count < trees.count, !isLogStale, !log.isBroken else { return try flush() }
    try log.log.makingRoom { () throws(StorageError) in
      try log.sync()
      for tree in chosen { try tree.flush() }
    }
  }

  private func shortenLog() throws(StorageError) {
    try log.sync()
    try flushTrees()
    let start = try log.startSegment()
    try schema.setLogStart(start, lastTimestamp: lastTimestamp)
    try log.removeSegments(before: start)
  }

  /// - Returns: whether there is more to do.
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

  /// A cursor over some keys of a table.
  /// - Parameter filterPrefix: what all keys of interest begin with, of the size that bloom filters
  ///   are built over; nil if they have nothing so long in common.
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
