import EngineAPI
import Storage

/// `\view cql.memtable`: the memtables of all tables.
struct MemtableViewModel: ViewModel {
  static let tablesShownMax = 12

  struct TableState: Equatable, Sendable {
    var table: String
    var memtable: LSMTreeViewModel.MemtableState
    var isFlushing: Bool
    var bounds: String
    var target: ViewTarget
  }

  var tables: [TableState]
  /// The total number of entries in all memtables.
  var entryCount: Int
  var unsyncedRecordCount: Int
  /// The end of the synced part of the commit log, which survives a power failure.
  var durableLSN: UInt64
  /// The table that was used last, and the rows of its memtable that were written last, sorted by
  /// token.
  var currentTable: String?
  var newestWrites: [StoredRow]
  /// Nil unless the view shows a table.
  var currentTarget: ViewTarget? { tables.first { $0.table == currentTable }?.target }

  /// The current table comes first, and the other tables follow its writes.
  func figure() -> Figure {
    func bar(_ table: TableState) -> Bar {
      var bar = table.memtable.bar(table.table, unit: "cell")
      if table.isFlushing { bar.text += "  flushing the previous one" }
      return bar
    }
    var parts: [Figure] = [.bars(tables.filter { $0.table == currentTable }.map(bar))]
    if newestWrites.isEmpty {
      let text = tables.isEmpty ? NoTableViewModel.advice : "The memtable is empty."
      parts.append(.notes([.init("", FigureText(text, .dim))]))
    } else {
      parts.append(.table(Self.table(of: newestWrites)))
    }
    let others = tables.filter { $0.table != currentTable }
    parts.append(.bars(others.prefix(Self.tablesShownMax).map(bar)))
    let more = others.count - Self.tablesShownMax
    if more > 0 { parts.append(.text("… \(counted(more, "more table"))")) }
    return .panel(
      Figure.Panel(
        title: "memtable", subject: "cql", facts: [counted(tables.count, "table")],
        body: .stack(parts), claim: claim, keys: currentTarget?.keys ?? []))
  }

  private static func table(of rows: [StoredRow]) -> FigureTable {
    let headings: [FigureTable.Heading] = [
      .init("row", meaning: "the partition key, then the clustering key"), .init("cells"),
      .init(
        "token", alignsRight: true, isOptional: true, meaning: "the hash that rows are sorted by"),
      .init("timestamp µs", alignsRight: true, isOptional: true),
    ]
    return FigureTable(
      headings,
      rows: rows.map { row in
        FigureTable.Row(
          styled: [
            FigureText(row.row), FigureText(row.text, row.isDeletion ? .bad : .plain),
            FigureText("\(row.token)", .dim), FigureText("\(row.timestamp)", .dim),
          ],
          explanation: row.isDeletion
            ? "A delete writes a tombstone, which hides older values until a compaction drops them."
            : "A write adds cells without reading the old ones. The highest timestamp wins on read."
        )
      })
  }

  /// Reports unsynced writes if there are any, and otherwise the state of the fullest memtable.
  var claim: Claim? {
    if unsyncedRecordCount > 0 {
      let writes = unsyncedRecordCount == 1 ? "write" : "\(unsyncedRecordCount) writes"
      return Claim(
        "a power failure now would lose the last \(writes): the log has not been synced yet",
        afterPowerCut: [.inspect("endLSN", of: "cql.wal", due: durableLSN)])
    }
    let fullest = tables.indices.max {
      tables[$0].memtable.sizeBytes < tables[$1].memtable.sizeBytes
    }
    guard let fullest else { return nil }
    guard entryCount > 0 else {
      return Claim(
        "all data is in SSTables",
        afterPowerCut: [.inspect("entryCount", of: "cql.memtable", due: 0)])
    }
    let isFull = { (due: Bool) in
      Experiment.Step.inspect("tables.\(fullest).memtable.isFull", of: "cql.memtable", due: due)
    }
    if var claim = tables[fullest].memtable.claim(at: tables[fullest].target, inspect: isFull) {
      if tables.count > 1 { claim.words += " (\(tables[fullest].table))" }
      return claim
    }
    return Claim(
      "these writes are also in the commit log; \\flush writes them to SSTables",
      shownBy: [
        Experiment.Step(.housekeeping(.flush)), .inspect("entryCount", of: "cql.memtable", due: 0),
      ])
  }
}

extension StorageInspector {
  func memtableViewModel() -> MemtableViewModel {
    let tables = store.sortedTrees.map { tree in
      let inspector = inspect(tree)
      let writer = inspector.keyFormatter
      let state = tree.viewModel(subject: "", keyText: writer.keyText)
      var bounds = ""
      if let smallest = state.memtable.smallest, let largest = state.memtable.largest {
        bounds = "\(writer.text(of: smallest)) … \(writer.text(of: largest))"
      }
      return MemtableViewModel.TableState(
        table: tree.table.qualifiedName, memtable: state.memtable,
        isFlushing: state.flushing != nil, bounds: bounds, target: inspector.viewTarget())
    }
    return MemtableViewModel(
      tables: tables, entryCount: tables.reduce(0) { $0 + $1.memtable.entryCount },
      unsyncedRecordCount: store.log.log.unsyncedRecordCount, durableLSN: store.log.log.durableLSN,
      currentTable: lastUsedTree?.table.qualifiedName,
      newestWrites: lastUsedTree.map {
        StoredRows($0, at: store.environment.time.nowMilliseconds).newestInMemtable(countMax: 8)
      } ?? [])
  }
}
