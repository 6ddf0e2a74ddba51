import EngineAPI

/// Plans scans of system tables, using a ``SystemKey`` if a condition supplies its values.
extension Planner {
  /// A condition that restricts a key column to a list of values.
  private struct KeyCondition {
    var key: SystemKey
    var values: [BoundExpression]
  }

  /// Computing a system table costs far more per row than reading a stored one. A lookup has a low
  /// cost because ``SystemRows`` caps the total cost of repeated lookups.
  static let systemScanCost = 1000.0
  static let systemLookupCost = 0.5

  func planSystemScan(
    _ relation: Relation, _ outputs: [TableScan.Output], _ conditions: [BoundExpression]
  ) throws(EngineError) -> PlanNode {
    var scan = SystemTableScan(relation: relation, outputs: outputs)
    let usable = conditions.compactMap { condition in
      keyCondition(condition, relation, outputs).map { (condition: condition, found: $0) }
    }
    // Prefer later conditions: in a nested loop, the one that refers to the outer row comes last.
    guard let best = usable.reversed().min(by: { $0.found.key.kind < $1.found.key.kind }) else {
      let node = PlanNode("Seq Scan", outputs.map(\.id), running: scan)
      node.facts.cost = Self.systemScanCost
      return node
    }
    scan.probe = SystemTableScan.Probe(
      key: best.found.key, values: try ExpressionCompiler([], self).compile(best.found.values))
    let node = PlanNode("Index Scan", outputs.map(\.id), running: scan)
    node.detail.indexConditions = [best.condition]
    node.facts.rows = Double(best.found.values.count)
    node.facts.cost = Self.systemLookupCost
    return node
  }

  /// Whether an expression is a key column of a system table.
  func isSystemKey(_ expression: BoundExpression) -> Bool {
    guard case .column(let id, _) = expression, let origin = origins[id],
      origin.relation < Catalog.firstUserID,
      let relation = session.catalog.relation(origin.relation)
    else { return false }
    return SystemKey(relation, attribute: origin.attribute) != nil
  }

  /// Rewrites a join of a recursive query's work table with a subquery over system tables, so that
  /// the subquery runs for each row of the work table and finds its rows by key. asyncpg's type
  /// introspection query has this form.
  /// - Returns: nil for any other join.
  func systemLookups(_ join: JoinNode, _ conditions: [BoundExpression]) -> JoinNode? {
    guard let workTable, isReadOnly else { return nil }
    let all = conditions + (join.condition?.conjuncts ?? [])
    for (outer, inner) in [(join.left, join.right), (join.right, join.left)] {
      guard case .commonTable(workTable, let columns) = outer, case .project = inner,
        isKeyed(inner, by: all.filter { !$0.columns.isDisjoint(with: columns) && !$0.hasSubquery }),
        let condition = BoundExpression.conjunction(all)
      else { continue }
      return JoinNode(kind: .inner, left: outer, right: .filter(inner, condition), isLateral: true)
    }
    return nil
  }

  /// Whether one of the conditions can be pushed down to a system table's key.
  private func isKeyed(_ plan: LogicalPlan, by conditions: [BoundExpression]) -> Bool {
    switch plan {
    case .project(let input, let items):
      return isKeyed(input, by: conditions.map { $0.substituting(items) })
    case .filter(let input, _): return isKeyed(input, by: conditions)
    case .join(let join) where join.kind == .inner || join.kind == .left:
      return isKeyed(join.left, by: conditions)
    case .scan(let scan):
      guard let relation = session.catalog.relation(scan.relation) else { return false }
      return conditions.contains { keyCondition($0, relation, scan.outputs) != nil }
    default: return false
    }
  }

  private func keyCondition(
    _ condition: BoundExpression, _ relation: Relation, _ outputs: [TableScan.Output]
  ) -> KeyCondition? {
    func match(_ column: BoundExpression, _ value: BoundExpression?) -> KeyCondition? {
      guard case .column(let id, _) = column.withoutKeyCasts, let value, !value.isVolatile,
        // A user-defined collation may treat different names as equal.
        [column, value].allSatisfy({ $0.type.collation?.id ?? 0 < Catalog.firstUserID }),
        let output = outputs.first(where: { $0.id == id }),
        let key = SystemKey(relation, attribute: output.attribute)
      else { return nil }
      var named: Set<ColumnID> = []
      value.collectDeep(into: &named)
      return outputs.contains { named.contains($0.id) }
        ? nil : KeyCondition(key: key, values: [value])
    }
    switch condition {
    case .call(let call) where call.isOperator && call.arguments.count == 2:
      let (left, right) = (call.arguments[0], call.arguments[1])
      guard call.name == "=" else {
        return match(left, onlyMatch(of: right.withoutKeyCasts, by: call.name))
      }
      return match(left, right) ?? match(right, left)
    case .quantified(let test) where !test.isAll && test.call.name == "=":
      return match(test.left, test.array)
    case .and(let parts):
      // The values are computed without the other parts, which might have guarded them.
      return parts.compactMap { keyCondition($0, relation, outputs) }.first {
        !$0.values.contains(where: \.mayFail)
      }
    case .or(let parts):
      let found = parts.compactMap { keyCondition($0, relation, outputs) }
      guard found.count == parts.count, let key = found.first?.key,
        found.allSatisfy({ $0.key.attribute == key.attribute })
      else { return nil }
      return KeyCondition(key: key, values: found.flatMap(\.values))
    default: return nil
    }
  }

  /// The single name that a pattern matches, as in `LIKE 'order\_line'` or psql's `~
  /// '^(order_line)$'`.
  private func onlyMatch(of pattern: BoundExpression, by symbol: String) -> BoundExpression? {
    guard case .constant(.text(let bytes), _) = pattern else { return nil }
    let text = String(decoding: bytes, as: UTF8.self)
    func isPlain(_ character: Character) -> Bool { character.isLetter || character.isNumber }
    var name = ""
    if symbol == "~", text.hasPrefix("^("), text.hasSuffix(")$") {
      name = String(text.dropFirst(2).dropLast(2))
      guard name.allSatisfy({ isPlain($0) || $0 == "_" }) else { return nil }
    } else if symbol == "~~" {
      var rest = text[...]
      while let next = rest.popFirst() {
        guard let literal = isPlain(next) ? next : next == "\\" ? rest.popFirst() : nil else {
          return nil
        }
        name.append(literal)
      }
    } else {
      return nil
    }
    return .constant(.text(name), SQLType(.text))
  }
}

extension LogicalPlan {
  /// Whether the plan only filters, joins and projects system tables. A join may then run it once
  /// for each outer row with a key, like a single table, instead of computing it for all objects.
  var isSystemView: Bool {
    switch self {
    case .scan(let scan): scan.relation < Catalog.firstUserID
    case .filter(let input, let condition): input.isSystemView && !condition.isVolatile
    case .project(let input, let items):
      input.isSystemView && !items.contains(where: \.expression.isVolatile)
    case .join(let join):
      [.inner, .left].contains(join.kind) && !join.isLateral && join.left.isSystemView
        && join.right.isSystemView && join.condition?.isVolatile != true
    default: false
    }
  }
}

extension BoundExpression {
  /// The expression without casts that preserve the value of an OID or a name.
  fileprivate var withoutKeyCasts: BoundExpression {
    guard case .cast(let operand, let type, _) = self, type.modifier == SQLType.noModifier else {
      return self
    }
    let groups: [[TypeID]] = [
      [.oid, .regclass, .regtype, .int4, .int8], [.name, .text, .varchar],
    ]
    let keepsValue = groups.contains { $0.contains(type.id) && $0.contains(operand.type.id) }
    return keepsValue ? operand.withoutKeyCasts : self
  }
}
