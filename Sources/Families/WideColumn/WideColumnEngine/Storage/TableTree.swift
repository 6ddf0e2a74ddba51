import EngineAPI
import Storage

/// The LSM tree of one table.
final class TableTree {
  private(set) var table: TableSchema
  let tree: LSMTree
  private let files: PrefixDisk
  /// No range tombstone is newer than this. Nil until it is needed.
  private var rangeTombstoneTimestampMax: Int64?
  /// Nil unless a view is open.
  var reporter: ItemReporter?
  var metrics = TableMetrics()
  /// False with the compaction option `'enabled': 'false'`, when writes start no compaction.
  private(set) var compactsItself: Bool
  /// Nil without the option `loupe_memtable_rows`.
  private(set) var memtableRowCountMax: Int?
  /// The last flush or compaction since the tree was opened.
  private(set) var lastMerge: StoredTable.Merge?
  private var isMemtableFull = false

  /// - Parameter names: the names of the tree's existing files.
  init(
    _ table: TableSchema, _ environment: Environment, names: [String]
  ) throws(StorageError) {
    self.table = table
    compactsItself = table.properties.isCompactionEnabled
    memtableRowCountMax = table.properties.memtableRowCountMax
    files = PrefixDisk(environment.disk, prefix: Self.name(table.id), names: names)
    var options = LSMTreeOptions(name: Self.name(table.id))
    options.mergeRule = .cell
    options.log = .caller
    options.backgroundWork = .manual
    options.compaction = table.properties.compactionStrategy
    // Keep the tree from flushing in the middle of a write. The store flushes earlier, before a
    // write.
    options.memtableSizeBytesMax = 2 * CellStore.memtableSizeBytesMax
    options.filterKey = .prefix(sizeBytes: StorageKey.filterSizeBytes)
    options.tombstoneGraceMilliseconds = Self.graceMilliseconds(table)
    options.bloomBitsPerKey = table.properties.bloomBitsPerKey
    tree = try LSMTree.open(on: files, options: options, time: environment.time)
    tree.interrupt = environment.interrupt
    tree.observer = { [unowned self, time = environment.time] in note($0, now: time.nowMilliseconds)
    }
  }

  private func note(_ change: LSMTreeChange, now: Int64) {
    reporter?.note(change, of: self)
    if case .tables(let removed, let added) = change, let output = added.first?.number,
      !removed.contains(where: { $0.number == output })
    {
      let wasFull = removed.isEmpty && exchange(&isMemtableFull, with: false)
      lastMerge = .init(inputs: removed.map(\.number).sorted(), output: output, wasFull: wasFull)
    }
    // A flush removes no SSTable, and a move to another level keeps its number.
    guard case .tables(let removed, let added) = change, let first = removed.first,
      !added.contains(where: { $0.number == first.number })
    else { return }
    metrics.noteCompaction(
      of: table.id, from: removed.reduce(0) { $0 + $1.sizeBytes },
      to: added.reduce(0) { $0 + $1.sizeBytes }, now: now)
  }

  var sstableSizeBytes: Int { tree.tableSummaries.reduce(0) { $0 + $1.sizeBytes } }

  private static func graceMilliseconds(_ table: TableSchema) -> Int64 {
    Int64(table.properties.graceSeconds) * 1000
  }

  static func name(_ id: UInt32) -> String { "table-" + Hexadecimal.text(of: id) }

  /// The ID of the table that a file belongs to.
  static func id(ofFile name: String) -> UInt32? {
    guard name.hasPrefix("table-") else { return nil }
    return UInt32(name.dropFirst("table-".count).prefix(8), radix: 16)
  }

  func reconfigure(_ changed: TableSchema) throws(StorageError) {
    let strategy = changed.properties.compactionStrategy
    if strategy != table.properties.compactionStrategy { try tree.setCompaction(strategy) }
    tree.tombstoneGraceMilliseconds = Self.graceMilliseconds(changed)
    tree.bloomBitsPerKey = changed.properties.bloomBitsPerKey
    compactsItself = changed.properties.isCompactionEnabled
    memtableRowCountMax = changed.properties.memtableRowCountMax
    table = changed
  }

  /// A counter that changes whenever the set of SSTables changes.
  var mergeCount: Int { tree.writeCounters.flushCount + tree.writeCounters.compactionCount }

  /// The range tombstones that may shadow a write to `range` at `timestamp`. Listing them is slow,
  /// so it is skipped for a write that is newer than all of them.
  func rangeTombstones(over range: KeyRange, hiding timestamp: Int64) -> [Mutation.Change] {
    let newest =
      rangeTombstoneTimestampMax ?? tree.rangeDeletes(from: [], to: [0xFF]).map(\.timestamp).max()
    rangeTombstoneTimestampMax = newest ?? .min
    guard let newest, timestamp <= newest else { return [] }
    return tree.rangeDeletes(from: range.lower, to: range.upper).map {
      .delete(
        KeyRange($0.start, $0.end), timestamp: $0.timestamp,
        atMilliseconds: $0.deletedAtMilliseconds)
    }
  }

  // MARK: - Writing

  /// Performs pending flush and compaction work before a write, so that the write itself needs no
  /// I/O.
  func prepare(changeCount: Int) throws(StorageError) {
    try flushIfRowsAreFull()
    if tree.memtableSizeBytes >= CellStore.memtableSizeBytesMax {
      isMemtableFull = true
      // The previous memtable has normally been flushed by now, unless the changes were few and
      // large.
      if tree.isFlushing { try tree.flush() } else { try tree.startFlush() }
    }
    guard compactsItself || tree.isFlushing else { return }
    try tree.step(maxEntries: changeCount * CellStore.mergedEntriesPerChange)
  }

  /// The memtable's rows and their limit; nil without one.
  var memtableRows: LSMTreeViewModel.RowLimit? {
    guard let memtableRowCountMax else { return nil }
    var (count, last) = (0, [UInt8]?.none)
    tree.scanMemtable { entry in
      guard let row = StoredRow.key(of: entry.key, in: table) else { return true }
      if exchange(&last, with: row) != row { count += 1 }
      return count < memtableRowCountMax
    }
    return .init(count: count, countMax: memtableRowCountMax)
  }

  func flushIfRowsAreFull() throws(StorageError) {
    guard let rows = memtableRows, rows.count >= rows.countMax else { return }
    isMemtableFull = true
    try tree.flush()
  }

  /// The tree's view, with the limits at which this table's memtable is flushed.
  func viewModel(subject: String, target: ViewTarget? = nil, keyText: @escaping KeyText)
    -> LSMTreeViewModel
  {
    var view = tree.viewModel(
      subject: subject, target: target, memtableSizeBytesMax: CellStore.memtableSizeBytesMax,
      keyText: keyText)
    view.memtable.rows = memtableRows
    return view
  }

  func apply(_ part: Mutation.Part, position: UInt64) throws(StorageError) {
    var batch = WriteBatch()
    for change in part.changes {
      switch change {
      case .put(let key, let cell): batch.put(key, cell)
      case .delete(let range, let timestamp, let time):
        rangeTombstoneTimestampMax = rangeTombstoneTimestampMax.map { max($0, timestamp) }
        batch.deleteRange(
          from: range.lower, to: range.upper, timestamp: timestamp, deletedAtMilliseconds: time)
      }
    }
    guard let reporter else {
      try tree.write(batch, position: position)
      return
    }
    try reporter.reporting(part.changes, to: self) { [batch] () throws(StorageError) in
      _ = try tree.write(batch, position: position)
    }
  }

  /// Reapplies a mutation from the commit log during recovery.
  func replay(_ part: Mutation.Part, position: UInt64) throws(StorageError) {
    try prepare(changeCount: part.changes.count)
    try apply(part, position: position)
  }

  func flush() throws(StorageError) { try tree.flush() }

  /// Removes all files of the tree.
  func destroy() throws(StorageError) {
    reporter?.noteRemoval(of: self)
    try LSMTree.destroy(name: Self.name(table.id), on: files)
  }
}

extension TableProperties {
  /// The Bloom filter bits per key for `bloom_filter_fp_chance` p: `-ln p / (ln 2)²`.
  var bloomBitsPerKey: Int {
    let chance = self["bloom_filter_fp_chance"].flatMap { Double($0) } ?? 0.01
    guard chance > 0, chance < 1 else { return 0 }
    return Int((-Math.log(chance) / (0.693_147 * 0.693_147)).rounded(.up))
  }

  var isCompactionEnabled: Bool {
    optionText("enabled", in: self["compaction"] ?? "")?.lowercased() != "false"
  }

  /// The compaction strategy that `WITH compaction = {…}` selects.
  var compactionStrategy: CompactionStrategy {
    let text = self["compaction"] ?? ""
    // Unified compaction is approximated by the strategy that its first level resembles.
    let scaling = optionText("scaling_parameters", in: text)
      .flatMap { CompactionReader.scalingParameter($0.prefix { $0 != "," }) }
    if text.contains("LeveledCompactionStrategy") || scaling ?? 0 < 0 {
      var options = LeveledOptions()
      options.level1SizeBytesMax = 4 << 20
      options.tableSizeBytesMax = 1 << 20
      return .leveled(options)
    }
    var tiers = SizeTieredOptions()
    if let least = option("min_threshold", in: text) { tiers.runCountMin = max(2, least) }
    if let most = option("max_threshold", in: text) { tiers.runCountMax = max(2, most) }
    if let scaling {
      tiers.runCountMin = 2 + scaling
      tiers.runCountMax = max(tiers.runCountMax, tiers.runCountMin)
    }
    guard text.contains("TimeWindowCompactionStrategy") else { return .sizeTiered(tiers) }
    var options = TimeWindowOptions()
    options.tiers = tiers
    let unit: Int64 =
      text.contains("'MINUTES'") ? 60_000 : text.contains("'HOURS'") ? 3_600_000 : 86_400_000
    let size = Int64(option("compaction_window_size", in: text) ?? 1)
    options.windowMilliseconds = unit * min(max(1, size), Self.windowSizeMax)
    return .timeWindow(options)
  }

  /// A cap on `compaction_window_size`, far above any practical value.
  private static let windowSizeMax: Int64 = 1 << 20

  /// Extracts an integer option from the CQL text of an option map.
  private func option(_ name: String, in text: String) -> Int? {
    optionText(name, in: text).flatMap { Int($0) }
  }

  private func optionText(_ name: String, in text: String) -> String? {
    let parts = text.split(separator: "'").map(String.init)
    guard let index = parts.firstIndex(of: name), index + 2 < parts.count else { return nil }
    return parts[index + 2]
  }
}
