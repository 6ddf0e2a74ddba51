import EngineAPI

/// Finds the shard keys with which a plan would need less traffic.
struct ShardAdvice {
  private typealias Column = (table: Relation, attribute: Int)

  private let session: any PlanningContext
  /// The plan's columns that are those of sharded tables.
  private var columns: [ColumnID: Column] = [:]
  private var equalities: [(BoundExpression, BoundExpression)] = []

  init(_ plan: LogicalPlan, _ session: any PlanningContext) {
    self.session = session
    add(plan)
  }

  private mutating func add(_ plan: LogicalPlan) {
    for input in plan.inputs { add(input) }
    switch plan {
    case .scan(let scan):
      guard let table = session.catalog.relation(scan.relation), session.shardKey(of: table) != nil
      else { return }
      for output in scan.outputs where output.attribute >= 0 {
        columns[output.id] = (table, output.attribute)
      }
    case .project(_, let items): for item in items { columns[item.id] = column(item.expression) }
    case .filter, .join:
      for case .call(let call) in plan.expressions.flatMap(\.conjuncts).filter(\.isEquality) {
        equalities.append((call.arguments[0], call.arguments[call.arguments.count - 1]))
      }
    default: break
    }
  }

  private func column(_ expression: BoundExpression) -> Column? {
    if case .column(let id, _) = expression.withoutRelabeling { columns[id] } else { nil }
  }

  var forJoin: String? {
    equalities.lazy.compactMap { left, right in
      guard let one = column(left), let other = column(right),
        one.table.id != other.table.id || one.attribute == other.attribute,
        ShardKeyType(left.type, session) == ShardKeyType(right.type, session)
      else { return nil }
      let keys = one.table.id == other.table.id ? [one] : [one, other]
      return advice(keys, "each shard could join its own rows")
    }.first
  }

  var forFilter: String? {
    equalities.lazy.compactMap { left, right in
      let key = right.columns.isEmpty ? column(left) : left.columns.isEmpty ? column(right) : nil
      return key.flatMap { advice([$0], "one shard would have all matching rows") }
    }.first
  }

  func forGroups(of node: AggregateNode) -> String? {
    guard node.sets == nil, let key = node.keys.first.flatMap({ column($0.expression) }) else {
      return nil
    }
    return advice([key], "each shard could compute its own groups")
  }

  private func advice(_ keys: [Column], _ benefit: String) -> String? {
    guard keys.contains(where: { session.shardKey(of: $0.table)?.attribute != $0.attribute }) else {
      return nil
    }
    let names = keys.map { "\($0.table.name).\($0.table.columns[$0.attribute].name)" }
    let unsafe = zip(keys, names).filter { key, _ in
      session.firstSafeShardKey(of: [key.attribute], in: key.table) == nil
    }.map(\.1)
    return "With by=\(names.joined(separator: ",")), \(benefit)."
      + (unsafe.isEmpty
        ? "" : " The unique keys would have to include \(unsafe.joined(separator: " and ")).")
  }
}
