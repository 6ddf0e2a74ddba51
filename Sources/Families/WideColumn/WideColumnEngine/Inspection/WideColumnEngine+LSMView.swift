import EngineAPI
import Storage

/// `\view cql.lsm` before the first table exists.
struct NoTableSnapshot: Snapshot {
  static let advice = "No tables yet. Create a keyspace and a table."

  func figure() -> Figure {
    let body = Figure.notes([.init("", FigureText(Self.advice, .dim))])
    return .panel(Figure.Panel(title: "lsm", subject: "cql", body: body, claim: nil))
  }
}

extension WideColumnEngine {
  private static let readSourceCountMax = 8

  func lsmSnapshot(_ tree: TableTree) -> LSMTreeSnapshot {
    let writer = keyWriter(tree)
    var snapshot = tree.tree.snapshot(
      subject: "cql:\(tree.table.qualifiedName)", place: place(of: tree),
      memtableSizeBytesMax: CellStore.memtableSizeBytesMax, keyText: writer.keyText)
    for bound in snapshot.keyTexts.keys { snapshot.boundLabels[bound] = writer.rowText(of: bound) }
    // After a flush or a compaction, the last read's trace no longer matches the SSTables shown.
    if let lastRead, lastRead.tableID == tree.table.id, lastRead.mergeCount == tree.mergeCount {
      snapshot.readSources = readSources(of: lastRead, in: tree)
    }
    return snapshot
  }

  /// SSTables whose key range excludes the partition are left out.
  private func readSources(of trace: ReadTrace, in tree: TableTree) -> [LSMTreeSnapshot.ReadSource]
  {
    let partition = trace.partitionCount == 1 ? trace.lastPartition : nil
    let filters = partition.map { bloomSnapshot(tree, $0).filters } ?? []
    let candidates = Set(filters.filter(\.isInRange).map(\.table))
    var sources = [LSMTreeSnapshot.ReadSource("memtable", isRead: true)]
    for number in tree.tree.tableNumbers.joined() {
      if trace.tableNumbers.contains(number) {
        sources.append(.init("#\(number) read", isRead: true))
      } else if candidates.contains(number), trace.counters.bloomNegatives > 0 {
        sources.append(.init("#\(number) bloom ✗", isRead: false))
      }
    }
    let more = sources.count - Self.readSourceCountMax
    return sources.prefix(Self.readSourceCountMax)
      + (more > 0 ? [.init("\(more) more", isRead: false)] : [])
  }
}
