import SQLSyntax

/// Finds the scans that PostgreSQL would not plan as Loupe does, so that a statement that is fast
/// here could be slow there.
struct PlannerDifferences {
  static let rowComparison =
    "PostgreSQL can start the scan here only if the condition is written as a row comparison, "
    + "such as (a, b) > (1, 2); given an OR, it reads and discards the earlier entries"

  private let last: LastPlan
  private let session: SQLSession
  private let plan: PlanConditions

  init(_ last: LastPlan, _ session: SQLSession) {
    (self.last, self.session, plan) = (last, session, PlanConditions(last))
  }

  /// The indexes that serve a pattern here, and in PostgreSQL only under the C collation.
  var collatedIndexes: [IndexDefinition] { plan.scans.compactMap(collatedIndex) }

  func sentences(for node: PlanNode) -> [String] {
    var sentences: [String] = []
    let own = (searched(by: node) + node.detail.filter).flatMap { last.inlined($0).conjuncts }
    if let condition = ScanKeys(node, own, session)?.leaky.last {
      sentences.append(
        "under row security, PostgreSQL uses no index for a query's condition that is not "
          + "leakproof, such as \(condition)")
    }
    if let index = collatedIndex(of: node) {
      sentences.append(
        "PostgreSQL uses \(index.name) for a prefix only under the C collation; with any other, "
          + "it needs an index with text_pattern_ops")
    }
    if node.detail.index != nil, searched(by: node).contains(where: \.isExpandedRowComparison) {
      sentences.append(Self.rowComparison)
    }
    if let index = temptingIndex(for: node) {
      sentences.append(
        "for ORDER BY with LIMIT, PostgreSQL may instead read \(index.name) in order and filter "
          + "each row; an index that ends with the sort key prevents that")
    }
    return sentences
  }

  private func searched(by node: PlanNode) -> [BoundExpression] {
    node.detail.indexConditions + node.detail.recheckConditions
  }

  private func index(of node: PlanNode) -> IndexDefinition? {
    (node.detail.index ?? node.inputs.first?.detail.index).flatMap { session.catalog.index($0.id) }
  }

  private func collatedIndex(of node: PlanNode) -> IndexDefinition? {
    guard let index = index(of: node), index.method == "btree" else { return nil }
    let bounds = searched(by: node) + (node.inputs.first?.detail.indexConditions ?? [])
    let hasPlainRange = node.detail.expressions.contains { condition in
      guard let subject = condition.patternMatch?.subject, subject.type.collation == nil else {
        return false
      }
      // The range of a pattern class has other operators.
      return bounds.contains { bound in
        guard case .call(let call) = bound else { return false }
        return call.name == ">=" && call.arguments.first?.matches(subject) == true
      }
    }
    return hasPlainRange && index.keys.allSatisfy { $0.storedType.collation == nil } ? index : nil
  }

  /// Another index that has the order of a sort, if the scan looks up many rows for that sort.
  private func temptingIndex(for node: PlanNode) -> IndexDefinition? {
    guard let used = index(of: node), !searched(by: node).isEmpty, node.facts.rows >= 20,
      let keys = ScanKeys(node, [], session), let first = plan.orders.first.map(keys.keys)?.first
    else { return nil }
    func name(_ key: IndexDefinition.Key) -> String? {
      key.attribute.map { Deparser.quoted(keys.table.columns[$0].name) }
    }
    guard !used.keys.contains(where: { name($0) == first }) else { return nil }
    return session.searchableIndexes(of: keys.table).first {
      $0.method == "btree" && $0.keys.first.flatMap(name) == first
    }
  }
}
