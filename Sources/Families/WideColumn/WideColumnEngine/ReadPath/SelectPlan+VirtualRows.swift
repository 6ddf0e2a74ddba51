/// Applies the clauses that cursors enforce for a stored table to the rows of a system table.
extension SelectPlan {
  func selects(_ view: RowView) -> Bool {
    restrictions.matchesKey(view) && matchesToken(of: view.partition) && filter.passes(view)
  }

  private func matchesToken(of key: PartitionKey) -> Bool {
    guard let slice = restrictions.token else { return true }
    return restrictions.isKeyRange ? slice.range.contains(key.prefix) : slice.contains(key.token)
  }

  /// Orders and limits the rows of each partition.
  func arranged(_ rows: [VirtualRow]) -> [VirtualRow] {
    guard isReversed || rowLimitPerPartition < .max else { return rows }
    var partitions: [(key: PartitionKey, rows: [VirtualRow])] = []
    for row in rows {
      let view = row.view(in: table)
      guard selects(view) else { continue }
      if partitions.last?.key != view.partition { partitions.append((view.partition, [])) }
      partitions[partitions.count - 1].rows.append(row)
    }
    return partitions.flatMap { partition in
      let ordered: [VirtualRow] = isReversed ? partition.rows.reversed() : partition.rows
      return Array(ordered.prefix(rowLimitPerPartition))
    }
  }
}
