import EngineAPI
import Storage

/// Reports the memtable entries and SSTables that statements touch. It exists only while a view is
/// open.
final class ItemReporter {
  let recorder: ItemRecorder
  /// Weak, because the schema owns the store, which owns the reporter.
  private weak var schema: SchemaManager?

  init(_ recorder: ItemRecorder, schema: SchemaManager) {
    self.recorder = recorder
    self.schema = schema
  }

  private func items(of tree: TableTree) -> TableItems {
    TableItems(table: schema?.tablesByID[tree.table.id] ?? tree.table)
  }

  // MARK: - Writes

  /// Performs a write. A range tombstone can split or replace the fragments of older ones, so those
  /// are reported as removed before it and as added after it, and only the difference is marked.
  @inline(never)
  func reporting(
    _ changes: [Mutation.Change], to tree: TableTree, _ write: () throws(StorageError) -> Void
  ) throws(StorageError) {
    let (items, lastSequence) = (items(of: tree), tree.tree.lastSequence)
    func noteFragments(isRemoved: Bool) {
      for case .delete(let range, _, _) in changes where hasRoom() {
        for entry in tree.tree.memtableFragments(from: range.lower, to: range.upper) {
          note(entry, isRemoved: isRemoved, items)
        }
      }
    }
    noteFragments(isRemoved: true)
    defer { noteFragments(isRemoved: false) }
    try write()
    for case .put(let key, _) in changes where hasRoom() {
      tree.tree.scanMemtable(from: EntryPosition(key)) { entry in
        guard entry.key == key, entry.sequence > lastSequence else { return false }
        note(entry, isRemoved: false, items)
        return true
      }
    }
  }

  @inline(never)
  func note(_ change: LSMTreeChange, of tree: TableTree) {
    let items = items(of: tree)
    switch change {
    case .memtableSwitch:
      tree.tree.scanMemtable { entry in
        note(entry, isRemoved: true, items)
        return hasRoom()
      }
    case .tables(let removed, let added):
      for table in removed {
        recorder.noteWrite(
          items.id(ofTable: table.number), before: UInt64(table.level), after: nil,
          removedCells: items.row(of: table).content.cells)
      }
      for table in added {
        recorder.noteWrite(items.id(ofTable: table.number), before: nil, after: UInt64(table.level))
      }
    }
  }

  /// Reports that a table was dropped or truncated.
  @inline(never)
  func noteRemoval(of tree: TableTree) {
    note(.tables(removed: tree.tree.tableSummaries, added: []), of: tree)
    note(.memtableSwitch, of: tree)
  }

  private func hasRoom() -> Bool {
    if !recorder.acceptsWrites { recorder.noteUnrecordedWrites() }
    return recorder.acceptsWrites
  }

  private func note(_ entry: MemtableEntryState, isRemoved: Bool, _ items: TableItems) {
    // A cell never changes, but a fragment can be shortened.
    var fingerprint: UInt64 = 0
    if case .rangeDelete(let delete) = entry.content {
      fingerprint = delete.end.withUnsafeBytes { StableHash.hash($0, seed: 0) }
    }
    recorder.noteWrite(
      items.id(of: entry), before: isRemoved ? fingerprint : nil,
      after: isRemoved ? nil : fingerprint, removedCells: items.row(of: entry).content.cells)
  }

  // MARK: - Reads

  /// Marks the memtable entries that were merged into a row, including outdated versions.
  /// - Parameter tables: the SSTables that the row's cursor searches. They are reported first,
  ///   because the recorder accepts a limited number of reads.
  @inline(never)
  func noteRead(of view: RowView, tables: @autoclosure () -> [UInt64], in tree: TableTree) {
    guard recorder.acceptsReads else { return }
    noteRead(ofTables: tables(), in: tree)
    let (items, partition) = (TableItems(table: view.table), view.partition.prefix)
    var prefixes = view.table.staticCount > 0 ? [StorageKey.staticRow(in: partition)] : []
    if let row = view.row {
      prefixes.append(view.table.rowPrefix(in: partition, clustering: row.clustering))
    }
    for prefix in prefixes {
      tree.tree.scanMemtable(from: EntryPosition(prefix)) { entry in
        guard entry.key.starts(with: prefix) else { return false }
        recorder.noteRead(items.id(of: entry))
        return recorder.acceptsReads
      }
    }
  }

  /// Marks the SSTables that a read could not rule out by key range or Bloom filter.
  @inline(never)
  func noteRead(ofTables numbers: [UInt64], in tree: TableTree) {
    let items = items(of: tree)
    for number in numbers { recorder.noteRead(items.id(ofTable: number)) }
  }
}
