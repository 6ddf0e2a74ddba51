import EngineAPI

/// Explains the use of GIN and BRIN indexes.
extension PlanReasons {
  /// Below this correlation, most block ranges span most values.
  private static let correlationMin = 0.5

  /// Why a sequential scan did not use a GIN or BRIN index on a column of its conditions.
  func reason(lossy index: IndexDefinition, _ node: PlanNode, _ table: ScannedTable) -> String {
    let conditions = node.detail.filter.map(last.inlined)
    guard let path = LossyPath(index, table, conditions) else {
      return missingPredicate(of: index, node, table)
    }
    guard !path.terms.isEmpty else { return mismatch(path, node, table) }
    guard planner.settings.allowsBitmapScan else {
      return "enable_bitmapscan is off, and a \(index.method.uppercased()) index needs it"
    }
    let size = planner.tableSize(table.relation)
    if index.method == "brin" {
      guard size.pages > Double(index.pagesPerRange) else {
        return "the whole table fits in one block range, so there is no range to skip"
      }
      let attributes = path.terms.compactMap { index.keys[$0.keyPosition].attribute }
      if let first = attributes.first,
        attributes.allSatisfy({ abs(correlation(table.relation, $0)) < Self.correlationMin })
      {
        return "the rows are not stored in the order of \(table.relation.columns[first].name), so "
          + "few block ranges could be skipped"
      }
    }
    return cause(share: planner.selectivity(path.searched.map { conditions[$0] }), size)
  }

  private func mismatch(_ path: LossyPath, _ node: PlanNode, _ table: ScannedTable) -> String {
    let index = path.index
    guard let inverted = session.database.indexes[index.storage]?.lossy as? InvertedIndex else {
      return "a BRIN index is used only if its key is compared with a value using =, <, <=, >, >=, "
        + "IN or IS NULL"
    }
    guard !path.hasKeylessCondition else {
      if case .trigrams = inverted.classes[0] {
        return "the pattern has no three consecutive letters or digits, so there is no trigram to "
          + "look up"
      }
      return "the condition requires no key, so any row could match"
    }
    let uses = zip(index.keys, inverted.classes).map { key, found in
      "\(found.operatorNames) on \(name(of: key, node, table))"
    }
    return "this GIN index supports only " + uses.joined(separator: "; ")
  }

  /// How the GIN and BRIN indexes below a bitmap heap scan find its rows.
  func lossySentences(_ node: PlanNode) -> [String] {
    func methods(_ node: PlanNode) -> [String] {
      let index = node.detail.index.flatMap { session.catalog.index($0.id) }
      return index.map { [$0.method] } ?? node.inputs.flatMap(methods)
    }
    let used = node.inputs.flatMap(methods)
    var sentences: [String] = []
    if used.contains("gin") {
      sentences.append("a GIN index lists the rows that contain each key of the condition")
    }
    if used.contains("brin") {
      sentences.append("a BRIN index skips the block ranges whose summaries rule out a match")
    }
    guard !sentences.isEmpty else { return [] }
    let failed = last.meter?.reading(of: node).failedRecheckCount ?? 0
    return sentences + [
      "each candidate is rechecked against the condition"
        + (failed > 0 ? ", which removed \(counted(failed, "row"))" : "")
    ]
  }
}
