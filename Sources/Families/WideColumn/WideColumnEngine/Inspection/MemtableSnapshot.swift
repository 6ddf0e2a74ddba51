import EngineAPI
import Storage

/// The memtables of all tables: what `\view cql.memtable` draws.
struct MemtableSnapshot: Snapshot {
  static let tablesShownMax = 12

  struct TableState: Equatable, Sendable {
    var table: String
    var memtable: LSMTreeSnapshot.MemtableState
    var isFlushing: Bool
    var bounds: String
    var place: ViewPlace
  }

  var tables: [TableState]
  /// Cells in all of them.
  var entryCount: Int
  var unsyncedRecordCount: Int
  /// The end of the log that a power cut would leave.
  var durableLSN: UInt64

  func figure() -> Figure {
    let bars = tables.prefix(Self.tablesShownMax).map { table in
      let memtable = table.memtable
      let fraction = min(1, Double(memtable.sizeBytes) / Double(max(1, memtable.sizeBytesMax)))
      var text = "\(Self.size(memtable.sizeBytes)) of \(Self.size(memtable.sizeBytesMax))"
      text += "  \(counted(memtable.entryCount, "cell"))"
      if memtable.tombstoneCount > 0 { text += "  \(memtable.tombstoneCount) ✝" }
      if table.isFlushing { text += "  one is being flushed" }
      if !table.bounds.isEmpty { text += "  \(table.bounds)" }
      return Bar(
        table.table, fraction: fraction, text: text, role: fraction > 0.9 ? .warning : .plain)
    }
    let more = tables.count - bars.count
    return .panel(
      Figure.Panel(
        title: "memtable", subject: "cql",
        facts: [counted(tables.count, "table")],
        body: .stack([.bars(bars)] + (more > 0 ? [.text("… \(counted(more, "more table"))")] : [])),
        claim: claim))
  }

  /// A loss before a flush.
  var claim: Claim? {
    if unsyncedRecordCount > 0 {
      let writes = unsyncedRecordCount == 1 ? "write is" : "\(unsyncedRecordCount) writes are"
      return Claim(
        "if the power fails now, the last \(writes) lost: the log is not synced yet",
        afterPowerCut: [.look("endLSN", of: "cql.wal", due: durableLSN)])
    }
    let fullest = tables.indices.max {
      tables[$0].memtable.sizeBytes < tables[$1].memtable.sizeBytes
    }
    guard let fullest, entryCount > 0 else {
      return Claim(
        "everything is in sorted tables",
        afterPowerCut: [.look("entryCount", of: "cql.memtable", due: 0)])
    }
    let isFull = { (due: Bool) in
      Experiment.Step.look("tables.\(fullest).memtable.isFull", of: "cql.memtable", due: due)
    }
    if var claim = tables[fullest].memtable.claim(at: tables[fullest].place, look: isFull) {
      if tables.count > 1 { claim.words += " (\(tables[fullest].table))" }
      return claim
    }
    return Claim(
      "the log holds all of it too; \\flush writes it to sorted tables",
      shownBy: [
        Experiment.Step(.housekeeping(.flush)), .look("entryCount", of: "cql.memtable", due: 0),
      ])
  }

  static func size(_ bytes: Int) -> String {
    switch bytes {
    case ..<1024: "\(bytes) B"
    case ..<(1 << 20): "\(Math.format(Double(bytes) / 1024, decimals: 1)) KiB"
    default: "\(Math.format(Double(bytes) / 1_048_576, decimals: 1)) MiB"
    }
  }
}

extension WideColumnEngine {
  func memtableSnapshot() -> MemtableSnapshot {
    let tables = store.sortedTrees.map { tree in
      let writer = keyWriter(tree)
      let state = tree.tree.snapshot(
        subject: "", memtableSizeBytesMax: CellStore.memtableSizeBytesMax, keyText: writer.keyText)
      var bounds = ""
      if let smallest = state.memtable.smallest, let largest = state.memtable.largest {
        bounds = "\(writer.text(of: smallest)) … \(writer.text(of: largest))"
      }
      return MemtableSnapshot.TableState(
        table: tree.table.qualifiedName, memtable: state.memtable,
        isFlushing: state.flushing != nil, bounds: bounds, place: place(of: tree))
    }
    return MemtableSnapshot(
      tables: tables, entryCount: tables.reduce(0) { $0 + $1.memtable.entryCount },
      unsyncedRecordCount: store.log.log.unsyncedRecordCount, durableLSN: store.log.log.durableLSN)
  }
}
