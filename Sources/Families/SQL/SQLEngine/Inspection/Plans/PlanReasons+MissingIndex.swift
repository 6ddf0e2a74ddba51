import SQLSyntax

extension PlanReasons {
  /// An index is suggested only if it makes the scan cheaper by this factor.
  private static let speedupMin = 1.5

  /// Suggests an index for a sequential scan that has a selective equality filter. Returns nil if
  /// another session is in a transaction or the table may have dead row versions.
  func missingIndex(for node: PlanNode) -> WhyViewModel.MissingIndex? {
    guard node.detail.name == "Seq Scan", node.detail.filter.count == 1,
      let relation = relation(of: node), relation.kind == .table, !relation.isTemporary,
      session.catalog.children(of: relation.id).isEmpty,
      session.engine.holders.allSatisfy({ $0 === session || $0.transaction == nil }),
      let heap = session.database.heaps[relation.heap],
      heap.pages.allSatisfy({ $0.isAllLive(session.database.transactions) }),
      case .call(let call) = node.detail.filter[0], call.name == "=",
      let column = relation.columns.indices.first(where: {
        usesIndex(node.detail.filter[0], on: $0)
      }),
      let reading = last.meter?.reading(of: node), reading.work.sieved == 0
    else { return nil }
    let price = planner.settings.indexScan(
      planner.tableSize(relation), share: planner.selectivity(node.detail.filter),
      correlation: correlation(relation, column), conditionCount: 1, filterCount: 0,
      isIndexOnly: false)
    guard price.total * Self.speedupMin < node.facts.cost else { return nil }
    let name = relation.columns[column].name
    return WhyViewModel.MissingIndex(
      keys: "\(ProofTable(relation, session.engine).name) (\(Deparser.quoted(name)))", column: name,
      versionCount: reading.rows)
  }
}
