import EngineAPI
import Storage

/// Builds the views of one table.
struct TableInspector {
  let tree: TableTree
  let schema: SchemaManager

  /// The table's current schema.
  var table: TableSchema { schema.tablesByID[tree.table.id] ?? tree.table }

  var keyFormatter: CellKeyFormatter { CellKeyFormatter(table: table) }

  /// The view target for a table: its view arguments, and statements that read and write it.
  /// - Parameter arguments: the view's arguments; nil for just the table name.
  func viewTarget(_ arguments: [String]? = nil, _ partition: PartitionKey? = nil) -> ViewTarget {
    let statements = ExperimentStatements(table: table)
    let viewKeys = schema.views(of: table).flatMap { $0.columns.filter(\.isPrimaryKey).map(\.name) }
    return ViewTarget(
      family: "cql", arguments: arguments ?? [table.qualifiedName],
      read: partition.flatMap(statements.read), write: statements.write(viewKeys: Set(viewKeys)))
  }

  /// The Bloom filter results for a partition.
  func bloomViewModel(_ partition: [UInt8], target: ViewTarget? = nil) -> BloomViewModel {
    tree.tree.bloomViewModel(
      partition, to: StorageKey.successor(of: partition), target: target,
      keyText: keyFormatter.keyText)
  }

  // MARK: - LSM tree

  private static let readSourceCountMax = 8

  func lsmViewModel(lastRead: ReadTrace?) -> LSMTreeViewModel {
    let writer = keyFormatter
    var viewModel = tree.viewModel(
      subject: "cql:\(tree.table.qualifiedName)", target: viewTarget(), keyText: writer.keyText)
    for bound in viewModel.keyTexts.keys {
      viewModel.boundLabels[bound] = writer.rowText(of: bound)
    }
    // After a flush or a compaction, the last read's trace no longer matches the SSTables shown.
    if let lastRead, lastRead.tableID == tree.table.id, lastRead.mergeCount == tree.mergeCount {
      viewModel.readSources = readSources(of: lastRead)
    }
    return viewModel
  }

  /// SSTables whose key range excludes the partition are left out.
  private func readSources(of trace: ReadTrace) -> [LSMTreeViewModel.ReadSource] {
    let partition = trace.partitionCount == 1 ? trace.lastPartition : nil
    let filters = partition.map { bloomViewModel($0).filters } ?? []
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
