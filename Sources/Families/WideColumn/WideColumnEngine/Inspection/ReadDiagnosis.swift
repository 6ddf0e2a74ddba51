import EngineAPI
import Storage

/// Explains an empty result and an unused index. It runs only for `\why`.
struct ReadDiagnosis {
  let store: CellStore
  let node: NodeContext

  /// A search of the stored cells stops after this many.
  private static let cellsSearchedMax = 5_000

  func findings(for trace: ReadTrace) -> [String] {
    guard let restrictions = trace.restrictions else { return [] }
    var findings: [String] = []
    if trace.resultCount == 0, node.coordinator == nil, let tree = store.trees[trace.tableID] {
      findings = explainEmptyResult(of: trace, restrictions, tree)
    }
    return findings + Self.unusedIndexes(restrictions, chosen: trace.index)
  }

  private static func unusedIndexes(_ restrictions: Restrictions, chosen: String?) -> [String] {
    let all = restrictions.values.all + restrictions.clustering.all + restrictions.partition.all
    return restrictions.table.indexes.compactMap { index -> String? in
      guard index.name != chosen, let slot = restrictions.table.slot(of: index.columnName),
        let restriction = all.first(where: { $0.slots.contains(slot) })
      else { return nil }
      let reason =
        if restriction.isSlice, index.storageAttached == nil {
          "a secondary index supports equality but not ranges"
        } else if restrictions.index(for: restriction)?.name != index.name {
          "it covers \(index.targetText), which does not support this condition"
        } else if let chosen {
          "a query uses only one index, and this one uses \(chosen)"
        } else if restrictions.usesIndex, restrictions.isKeyRange {
          restriction.isSlice
            ? "Loupe scans the table for a range in a cluster, or if the range has more than "
              + "\(IndexReader.sortedCountMax) index entries"
            : "the value is too long to be indexed"
        } else { "the primary key already locates the rows" }
      return "index \(index.name) was not used: \(reason)"
    }
  }

  private func explainEmptyResult(
    of trace: ReadTrace, _ restrictions: Restrictions, _ tree: TableTree
  )
    -> [String]
  {
    var findings: [String] = []
    if trace.filteredCount > 0 {
      findings.append("the filter rejected \(counted(trace.filteredCount, "row"))")
    }
    let keys = (try? restrictions.partitionKeys()) ?? []
    let table = restrictions.table
    let wanted = Self.texts(in: restrictions)
    let range = keys.count == 1 ? KeyRange(prefix: keys[0].prefix) : nil
    if let range {
      if !tree.tree.rangeDeletes(from: range.lower, to: range.upper).isEmpty {
        findings.append("the partition has a tombstone, which hides older data in its range")
      }
      let now = store.environment.time.nowMilliseconds
      var (deletedCount, expiredCount) = (0, 0)
      visitCells(in: range, of: tree) { _, _, header in
        if case .tombstone = header.kind { deletedCount += 1 }
        if case .expiring(let end, _) = header.kind, end <= now { expiredCount += 1 }
      }
      if deletedCount > 0 {
        findings.append("the partition has \(counted(deletedCount, "cell tombstone"))")
      }
      if expiredCount > 0 {
        findings.append("the TTL of \(counted(expiredCount, "cell")) in the partition has expired")
      }
    } else if trace.counters.tombstonesSteppedOver + trace.counters.coveredSteppedOver > 0 {
      findings.append("the read skipped deleted or expired data")
    }
    if !wanted.isEmpty, let other = caseMismatch(of: wanted, table, tree) { findings.append(other) }
    return findings.isEmpty ? ["no stored row matches the query"] : findings
  }

  /// The literals that text columns must equal, by slot.
  private static func texts(in restrictions: Restrictions) -> [(slot: Int, literal: String)] {
    let all = restrictions.partition.all + restrictions.clustering.all + restrictions.values.all
    return all.compactMap { restriction in
      let type = restrictions.table.columns[restriction.firstSlot].type
      guard type == .text || type == .ascii, case .equal(let values) = restriction.kind,
        let value = values.first ?? nil
      else { return nil }
      return (restriction.firstSlot, type.literal(value))
    }
  }

  private func caseMismatch(
    of wanted: [(slot: Int, literal: String)], _ table: TableSchema, _ tree: TableTree
  ) -> String? {
    var finding: String?
    visitCells(in: KeyRange(prefix: KeyRange.rowsPrefix), of: tree) { key, cell, header in
      guard finding == nil, let location = CellLocation(key, table) else { return }
      if case .tombstone = header.kind { return }
      let keyValues = location.partition.values + location.clustering
      for (slot, literal) in wanted {
        let column = table.columns[slot]
        let isCell = table.slot(ofID: location.columnID) == slot
        guard slot < keyValues.count || isCell else { continue }
        let stored =
          isCell
          ? PartitionViewModel.text(location, cell, table)
          : column.type.literal(keyValues[slot])
        guard stored != literal, stored.lowercased() == literal.lowercased() else { continue }
        finding = "\(column.name) has the value \(stored), and text comparison is case-sensitive"
      }
    }
    return finding
  }

  /// Visits the first cells of a range. A storage error ends the search without a finding.
  private func visitCells(
    in range: KeyRange, of tree: TableTree, _ visit: ([UInt8], [UInt8], StoredCell.Header) -> Void
  ) {
    var options = ReadOptions(from: range.lower, to: range.upper)
    options.includesTombstones = true
    options.fillsCache = false
    do throws(StorageError) {
      let iterator = try tree.tree.iterator(options)
      try iterator.seekToFirst()
      for _ in 0..<Self.cellsSearchedMax {
        guard iterator.isValid else { return }
        if let header = StoredCell.Header(iterator.value) {
          visit(iterator.key, iterator.value, header)
        }
        try iterator.next()
      }
    } catch { return }
  }
}
