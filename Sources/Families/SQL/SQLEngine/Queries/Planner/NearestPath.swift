import EngineAPI

/// A vector index that returns rows in the order of `ORDER BY key <-> target LIMIT n`.
struct NearestPath {
  let index: IndexDefinition
  let distance: VectorDistance
  /// The query vector, which is known before the scan starts.
  let target: BoundExpression
  let term: SortTerm

  /// A path for each vector index that produces the requested order.
  static func all(
    _ table: ScannedTable, _ conditions: [BoundExpression], _ wanted: RequiredOrdering?,
    _ session: any PlanningContext
  ) -> [NearestPath] {
    guard let wanted, wanted.isLimited, wanted.terms.count == 1, let term = wanted.terms.first,
      !term.isDescending, !term.nullsFirst, case .call(let call) = term.expression,
      call.isOperator, call.arguments.count == 2
    else { return [] }
    return session.searchableIndexes(of: table.relation).compactMap { index in
      guard let distance = VectorDistance.of(index), distance.symbol == call.name,
        IndexPath.path(index, table, conditions) != nil,
        let side = call.arguments.firstIndex(where: { table.isKey($0, index.keys[0]) })
      else { return nil }
      let target = call.arguments[1 - side]
      guard target.type.id == .vector, !target.isVolatile, !target.hasSubquery,
        target.columns.isDisjoint(with: table.columnIDs)
      else { return nil }
      return NearestPath(index: index, distance: distance, target: target, term: term)
    }
  }
}

extension AccessPathSearch {
  /// The first row costs a search of the graph, and every row is fetched out of order.
  func nearest(_ path: NearestPath) -> AccessPath {
    let settings = planner.settings
    let compared = min(size.rows, Double(NearestScan.defaultCandidateCount * 16))
    let start = PlannerSettings.penalty(settings.allowsIndexScan) + compared * settings.operation
    let rest = settings.indexScan(
      size, share: 1, correlation: 0, conditionCount: 0, filterCount: conditions.count,
      isIndexOnly: false)
    return AccessPath(
      method: .nearest(path), startupCost: start, totalCost: start + rest.total, order: [path.term])
  }
}

extension Planner {
  func nearestScan(_ path: NearestPath, _ reading: TableReading) throws(EngineError) -> PlanNode {
    let scan = NearestScan(
      path: path, target: try ExpressionCompiler([], self).compile(path.target), reading: reading,
      filter: try RowFilter(reading, reading.conditions, self), mayApproximate: isReadOnly)
    let node = PlanNode("Index Scan", reading.columns, scanned: reading.relationID, running: scan)
    node.detail.index = NodeDetail.IndexName(id: path.index.id, name: path.index.name)
    node.detail.indexOrder = [path.term.expression]
    node.detail.filter = reading.conditions
    return node
  }
}
