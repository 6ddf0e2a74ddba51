import EngineAPI
import Storage

/// `\view cql.lsm` before the first table exists.
struct NoTableViewModel: ViewModel {
  static let advice = "No tables yet. Create a keyspace and a table."

  func figure() -> Figure {
    let body = Figure.notes([.init("", FigureText(Self.advice, .dim))])
    return .panel(Figure.Panel(title: "lsm", subject: "cql", body: body, claim: nil))
  }
}

extension WideColumnEngine {
  private static let readSourceCountMax = 8

  func lsmViewModel(_ tree: TableTree) -> LSMTreeViewModel {
    let writer = keyFormatter(tree)
    var viewModel = tree.tree.viewModel(
      subject: "cql:\(tree.table.qualifiedName)", target: viewTarget(of: tree),
      memtableSizeBytesMax: CellStore.memtableSizeBytesMax, keyText: writer.keyText)
    for bound in viewModel.keyTexts.keys {
      viewModel.boundLabels[bound] = writer.rowText(of: bound)
    }
    // After a flush or a compaction, the last read's trace no longer matches the SSTables shown.
    if let lastRead = activity.lastRead, lastRead.tableID == tree.table.id,
      lastRead.mergeCount == tree.mergeCount
    {
      viewModel.readSources = readSources(of: lastRead, in: tree)
    }
    return viewModel
  }

  /// SSTables whose key range excludes the partition are left out.
  private func readSources(of trace: ReadTrace, in tree: TableTree) -> [LSMTreeViewModel.ReadSource]
  {
    let partition = trace.partitionCount == 1 ? trace.lastPartition : nil
    let filters = partition.map { bloomViewModel(tree, $0).filters } ?? []
    let candidates = Set(filters.filter(\.isInRange).map(\.table))
    var sources = [LSMTreeViewModel.ReadSource("memtable", isRead: true)]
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
