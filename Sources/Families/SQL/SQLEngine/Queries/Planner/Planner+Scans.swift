import EngineAPI
import SQLSyntax

/// Plans table scans.
extension Planner {
  func planScan(_ scan: TableScan, _ conditions: [BoundExpression]) throws(EngineError)
    -> PlanNode
  {
    let (wanted, conditions) = (takeWantedOrder(), session.withoutDecidedArms(conditions))
    guard let relation = session.catalog.relation(scan.relation) else {
      throw .sql(.undefinedTable, "relation with OID \(scan.relation) does not exist")
    }
    for output in scan.outputs where output.attribute >= 0 {
      origins[output.id] = (scan.relation, output.attribute)
    }
    if scan.includesChildren, session.catalog.hasChildren(relation.id) {
      let node = try planHierarchyScan(relation, scan, conditions, wanted)
      try PartitionPruning(scan, conditions, session).attach(to: node, scanning: relation, self)
      return node
    }
    var named: Set<ColumnID> = []
    for condition in conditions { condition.collectDeep(into: &named) }
    let kept = scan.outputs.filter { required.contains($0.id) }
    let all =
      kept + scan.outputs.filter { named.contains($0.id) && !required.contains($0.id) }
    if let node = try computedRows(of: relation, all, conditions) {
      return try filtered(labeled(node, relation, scan), conditions)
    }
    try checkSystemColumns(all, of: relation)
    let table = ScannedTable(relation, scan, session)
    let reading = TableReading(
      table: table, outputs: all, keptCount: kept.count, conditions: conditions)
    if sharding.isInFragment, session.shardMap?.hasUnshippedChanges == true {
      return labeled(try pinned(try tableScan(reading), reading), relation, scan)
    }
    assert(
      sharding.isInFragment || session.placement(of: relation)?.key == nil,
      "a sharded table is scanned on its shards")
    let size = tableSize(relation)
    if wanted == nil, let path = uniquePath(table, conditions) {
      return try lookup(path, reading, size)
    }
    let rows = max(1, size.rows * selectivity(conditions))
    let best = AccessPathSearch(
      planner: self, table: table, size: size, conditions: conditions,
      neededColumns: Set(all.map(\.attribute)), wanted: wanted, loops: loops, rows: rows
    ).best()
    // A bitmap of one row saves no page reads, and a join cannot batch its lookups.
    if case .bitmap = best.method, settings.allowsIndexScan,
      let path = IndexPath.all(table, conditions).first(where: \.isUnique)
    {
      return try lookup(path, reading, size)
    }
    noteParameters(in: conditions, of: table, best)
    let node = try pinned(try makeNode(best, reading, for: wanted), reading)
    node.facts.rows = rows
    if case .tuples(let path) = best.method { node.facts.rows = path.rowCount(size, self) }
    node.facts.startCost = best.startupCost
    node.facts.cost = best.totalCost
    node.facts.order = best.order
    node.facts.fixed = best.fixed
    return labeled(node, relation, scan)
  }

  /// On a gateway, the columns from `ctid` to `cmax` would describe only the cache.
  private func checkSystemColumns(_ outputs: [TableScan.Output], of table: Relation)
    throws(EngineError)
  {
    guard let remote = session.database.remote, !table.isTemporary else { return }
    let physical = TableScan.System.cmax...TableScan.System.ctid
    if outputs.contains(where: { physical.contains($0.attribute) }) {
      try remote.require(.systemColumn)
    }
  }

  /// Plans the scan of a relation without a heap: a partitioned table, sequence or system table.
  private func computedRows(
    of relation: Relation, _ outputs: [TableScan.Output], _ conditions: [BoundExpression]
  ) throws(EngineError) -> PlanNode? {
    if relation.isPartitioned {
      return PlanNode(
        "Result", outputs.map(\.id), running: FixedRows(rows: .empty(columnCount: outputs.count)))
    }
    if relation.kind == .sequence {
      let scan = SequenceScan(sequence: relation, outputs: outputs)
      return PlanNode("Seq Scan", outputs.map(\.id), running: scan)
    }
    return relation.isSystem ? try planSystemScan(relation, outputs, conditions) : nil
  }

  /// A unique index lookup, which is taken to be the cheapest path if the table has not been
  /// analyzed.
  private func uniquePath(_ table: ScannedTable, _ conditions: [BoundExpression]) -> IndexPath? {
    guard settings.allowsIndexScan, !conditions.isEmpty,
      !hasStatistics(table.relation)
    else { return nil }
    return IndexPath.all(table, conditions).first(where: \.isUnique)
  }

  private func lookup(_ path: IndexPath, _ reading: TableReading, _ size: TableSize)
    throws(EngineError) -> PlanNode
  {
    let price = settings.indexScan(
      size, share: 1 / max(size.rows, 1), correlation: 0, conditionCount: path.covered.count,
      filterCount: reading.conditions.count - path.covered.count, isIndexOnly: false, loops: loops)
    let node = try pinned(try indexScan(path, reading), reading)
    node.facts.rows = 1
    node.facts.startCost = price.start
    node.facts.cost = price.total
    node.facts.fixed = path.fixed(reading.table)
    return labeled(node, reading.table.relation, reading.table.scan)
  }

  private func makeNode(_ path: AccessPath, _ reading: TableReading, for wanted: RequiredOrdering?)
    throws(EngineError) -> PlanNode
  {
    var firstRowCount: Int?
    if session.database.remote != nil, path.stopsEarly(for: wanted) {
      firstRowCount = wanted?.rowLimit.map { Int(min($0, 1e9)) } ?? PagedFetch.defaultRowCount
    }
    func paged(_ index: consuming IndexPath) -> IndexPath {
      index.firstRowCount = firstRowCount
      return index
    }
    return switch path.method {
    case .sequential: try tableScan(reading, firstRowCount: firstRowCount)
    case .index(let index): try indexScan(paged(index), reading)
    case .indexOnly(let index): try indexOnlyScan(paged(index), reading)
    case .nearest(let nearest): try nearestScan(nearest, reading)
    case .tuples(let tuples): try tupleScan(tuples, reading)
    case .ranges(let ranges): try rangeScan(ranges, reading)
    case .bitmap(let bitmap): try bitmapScan(bitmap, reading)
    }
  }

  /// Whether the table has been analyzed with ANALYZE.
  private func hasStatistics(_ relation: Relation) -> Bool {
    session.estimatedDatabase(of: relation.heap).statistics.cached(relation.heap)?.isRequested
      == true
  }

  /// Estimates a table's size without scanning it.
  func tableSize(_ relation: Relation) -> TableSize {
    if assumesLargeTables { return TableSize(rows: 5000, pages: 5000) }
    let database = session.estimatedDatabase(of: relation.heap)
    guard let heap = database.heaps[relation.heap] else {
      return TableSize(rows: 1, pages: 1)
    }
    if let stored = database.remote?.rowCount(of: heap.id) {
      // A scan fetches and locks every row, so it is costly even if the table is small.
      let rows = Double(max(stored, heap.liveCount, 1))
      return TableSize(rows: rows, pages: max(rows / 10, PlannerSettings.remotePageCountMin))
    }
    let rows = Double(heap.liveCount)
    let known = database.statistics.cached(relation.heap)
    var width = PlannerSettings.rowHeaderByteCount
    for (attribute, column) in relation.liveColumns {
      width += Double(
        known?.columns[attribute]?.averageWidth ?? TableSampler.defaultWidth(of: column.type))
    }
    // `relpages`, and an estimate for the rows that were added since it was counted.
    let counted = heap.layout.statistics
    let added: Double =
      max(0, rows - Double(max(0, counted.rowCount))) * width / PlannerSettings.pageByteCount
    let pages = Double(counted.pageCount) + added.rounded(counted.pageCount > 0 ? .down : .up)
    let least = known?.isRequested == true ? 1 : PlannerSettings.unknownPageCount
    return TableSize(rows: rows, pages: max(pages, least))
  }

  /// Sets the node's target to the table that it scans.
  private func labeled(_ node: PlanNode, _ relation: Relation, _ scan: TableScan)
    -> PlanNode
  {
    node.detail.target = NodeDetail.Target(
      relation: relation.id, name: relation.name, alias: scan.alias ?? relation.name, scan: scan)
    return node
  }

  /// Wraps a scan so that a row recheck (EvalPlanQual) can substitute one row. That row is tested
  /// against all conditions, including the index conditions.
  private func pinned(_ node: PlanNode, _ reading: TableReading) throws(EngineError)
    -> PlanNode
  {
    let marks = [TableScan.System.version, TableScan.System.address]
    let outputs = reading.table.scan.outputs
    guard let column = outputs.first(where: { marks.contains($0.attribute) })?.id,
      needed.contains(column)
    else { return node }
    let operation = PinnedScan(
      scan: node, column: column, reading: reading,
      filter: try RowFilter(reading, reading.conditions, self))
    let result = PlanNode(
      node.detail.name, node.outputs, inputs: node.inputs, scanned: reading.relationID,
      running: operation)
    result.facts = node.facts
    result.detail = node.detail
    result.reading = node.reading
    return result
  }

  private func tableScan(_ reading: TableReading, firstRowCount: Int? = nil) throws(EngineError)
    -> PlanNode
  {
    let filter = try RowFilter(reading, reading.conditions, self)
    let whole = SequentialScan(reading: reading, filter: filter, mayReadAhead: isReadOnly)
    let operation: any PlanOperator =
      if let firstRowCount { PagedTableScan(whole: whole, firstRowCount: firstRowCount) } else {
        whole
      }
    let node = PlanNode(
      "Seq Scan", reading.columns, scanned: reading.relationID, running: operation)
    node.detail.filter = reading.conditions
    return node
  }
}
