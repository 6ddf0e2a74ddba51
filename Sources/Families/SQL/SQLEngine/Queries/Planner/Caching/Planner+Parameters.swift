/// Finds the scans for which no generic plan suits all values. See ``dependsOnValues``.
extension Planner {
  /// A scan below this cost takes less time than planning it again.
  private static let replanningCost = 30.0

  /// A value can prune partitions.
  /// - Parameter members: the scanned table, followed by its partitions.
  func noteParameters(
    in conditions: [BoundExpression], of scan: TableScan, pruning members: [Relation]
  ) {
    guard isTentative, let table = members.first else { return }
    let names = Self.attributes(comparedWithParametersIn: conditions, scan).map {
      table.columns[$0].name
    }
    for member in members {
      guard let key = member.partitioning?.keys.first?.attribute else { continue }
      if names.contains(member.columns[key].name) { dependsOnValues = true }
    }
  }

  /// A value can imply a partial index's predicate, or be rare enough for an unused index.
  func noteParameters(in conditions: [BoundExpression], of table: ScannedTable, _ path: AccessPath)
  {
    guard isTentative, path.totalCost > Self.replanningCost else { return }
    let compared = Self.attributes(comparedWithParametersIn: conditions, table.scan)
    for index in table.indexes + table.lossyIndexes + table.rangeIndexes {
      var deciding = index.predicate?.bound.columns ?? []
      if case .sequential = path.method { deciding.formUnion(index.keys[0].bound.columns) }
      if !deciding.isDisjoint(with: compared) { dependsOnValues = true }
    }
  }

  private static func attributes(
    comparedWithParametersIn conditions: [BoundExpression], _ scan: TableScan
  ) -> [Int] {
    let columns = conditions.filter { $0.contains(where: \.isParameter) }.flatMap(\.columns)
    return scan.outputs.filter { $0.attribute >= 0 && columns.contains($0.id) }.map(\.attribute)
  }
}
