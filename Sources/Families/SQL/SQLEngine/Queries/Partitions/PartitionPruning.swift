import EngineAPI

/// Partition pruning: skips partitions that cannot contain rows matching the scan's conditions.
///
/// Comparisons of a partition key column with constants prune while planning. Those with
/// parameters, stable functions, subqueries and outer columns prune when a scan starts.
///
/// **Source:** PostgreSQL 15, partitioning/partprune.c.
struct PartitionPruning {
  private let scan: TableScan
  private let conditions: [BoundExpression]
  private let session: any PlanningContext

  init(_ scan: TableScan, _ conditions: [BoundExpression], _ session: any PlanningContext) {
    self.scan = scan
    self.conditions = session.setting("enable_partition_pruning") == "off" ? [] : conditions
    self.session = session
  }

  /// The tables that remain to be scanned after pruning.
  func members(of relation: Relation) -> [Relation] {
    guard !conditions.isEmpty, relation.isPartitioned else {
      return session.catalog.hierarchy(of: relation.id).filter {
        $0.id == relation.id || !session.names.belongsToOtherSession($0)
      }
    }
    return members(of: relation) { key in
      let steps = PruningSteps(conditions, on: [key], of: scan)
      return (steps.root, steps.values.map(session.immutableValue))
    }
  }

  /// - Parameter steps: gives the tests of a key, and their values where they are known.
  private func members(of root: Relation, steps: (ColumnID) -> (PruningSteps.Step, [SQLValue?]))
    -> [Relation]
  {
    var (members, next) = ([root], 0)
    while next < members.count {
      let table = members[next]
      next += 1
      guard let partitioning = table.partitioning else { continue }
      let found: Set<ObjectID>? = column(partitioning: table, in: root).flatMap { key in
        let (step, values) = steps(key)
        return partitions(matching: step, values, on: key, table, partitioning)
      }
      members += (found?.sorted() ?? session.catalog.children(of: table.id)).compactMap(
        session.catalog.relation)
    }
    return members
  }

  /// The scan's column that is a table's first partition key.
  private func column(partitioning table: Relation, in root: Relation) -> ColumnID? {
    guard let key = table.partitioning?.keys.first, let attribute = key.attribute,
      key.bound.type.hasCollation(of: table.columns[attribute].type, forEquality: false)
    else { return nil }
    let scanned = root.attribute(named: table.columns[attribute].name)
    return scan.outputs.first { $0.attribute == scanned }?.id
  }

  /// - Returns: nil if the step rules out no partition.
  private func partitions(
    matching step: PruningSteps.Step, _ values: [SQLValue?], on key: ColumnID, _ table: Relation,
    _ partitioning: Partitioning
  ) -> Set<ObjectID>? {
    func each(_ parts: [PruningSteps.Step]) -> [Set<ObjectID>?] {
      parts.map { partitions(matching: $0, values, on: key, table, partitioning) }
    }
    switch step {
    case .all(let parts):
      return each(parts).compactMap { $0 }.reduce(nil) { $0?.intersection($1) ?? $1 }
    case .any(let parts):
      return each(parts).reduce([]) { all, next in next.flatMap { all?.union($0) } }
    case .isNull(key)
    where partitioning.keys.count == 1
      && !session.typeCatalog.isRow(partitioning.keys[0].bound.type.id):
      let index = session.writePlans.partitionIndex(of: table, partitioning, session)
      return (index.partition(of: [.null]) ?? index.defaultID).map { [$0] } ?? []
    case .comparison(key, let symbol, let position, let isList):
      guard let value = values[position] else { return nil }
      guard !value.isNull else { return [] }
      return partitions(
        where: symbol, anyOf: isList ? value.array.elements : [value], table, partitioning)
    default: return nil
    }
  }

  private func partitions(
    where symbol: String, anyOf values: [SQLValue], _ table: Relation, _ partitioning: Partitioning
  ) -> Set<ObjectID> {
    if symbol == "=", partitioning.keys.count == 1 {
      let index = session.writePlans.partitionIndex(of: table, partitioning, session)
      return Set(
        values.compactMap { $0.isNull ? nil : index.partition(of: [$0]) ?? index.defaultID })
    }
    let type = partitioning.types[0]
    return Set(session.catalog.children(of: table.id)).filter { id in
      values.contains { value in
        switch session.catalog.relation(id)?.partitionBound {
        case .list(let held): held.contains { Self.satisfies($0, symbol, value, type) }
        case .range(let from, let to):
          Self.rangeMayMatch(from[0], to[0], isSingleColumn: from.count == 1, symbol, value, type)
        case .hash, .isDefault, nil: true
        }
      }
    }
  }

  private static func satisfies(
    _ value: SQLValue, _ symbol: String, _ constant: SQLValue, _ type: TypeID
  ) -> Bool {
    if value.isNull || constant.isNull { return false }
    return KeyComparison.holds(symbol, for: ValueOrder.compare(value, constant, as: type))
  }

  /// Whether a range contains any value that satisfies the comparison with a constant.
  private static func rangeMayMatch(
    _ from: Partitioning.Limit, _ to: Partitioning.Limit, isSingleColumn: Bool, _ symbol: String,
    _ constant: SQLValue, _ type: TypeID
  ) -> Bool {
    if constant.isNull { return false }
    func order(_ limit: Partitioning.Limit) -> Int {
      switch limit {
      case .minimum: -1
      case .maximum: 1
      case .value(let value): ValueOrder.compare(value, constant, as: type)
      }
    }
    // With a multicolumn key, the upper bound is inclusive for the first column.
    let isBelowEnd = isSingleColumn ? order(to) > 0 : order(to) >= 0
    return switch symbol {
    case "=": order(from) <= 0 && isBelowEnd
    case "<>": true
    case "<": order(from) < 0
    case "<=": order(from) <= 0
    default: isBelowEnd
    }
  }
}

/// Pruning during execution.
extension PartitionPruning {
  /// Lets the partitions' scans skip their work if the values of an execution rule them out.
  func attach(to node: PlanNode, scanning root: Relation, _ planner: Planner) throws(EngineError) {
    guard root.isPartitioned, node.inputs.count > 1, planner.session.shardMap == nil else { return }
    let keys = Set(members(of: root).compactMap { column(partitioning: $0, in: root) })
    let (scan, steps) = (scan, PruningSteps(conditions, on: keys, of: scan))
    guard steps.values.contains(where: { session.immutableValue(of: $0) == nil }) else { return }
    let evaluators = try ExpressionCompiler([], planner).compile(steps.values)
    var last: (values: [SQLValue], kept: Set<ObjectID>)?
    for member in node.subtree {
      guard let id = member.detail.target?.relation else { continue }
      member.isPruned = { (context) throws(EngineError) in
        let values: [SQLValue]
        do throws(EngineError) { values = try evaluators.values([], context) } catch {
          // Another condition may guard the value, so the scan decides whether it fails.
          guard error.code.hasPrefix("22") else { throw error }
          return false
        }
        if last?.values.elementsEqual(values, by: { $0.isIdentical(to: $1) }) != true {
          let kept = PartitionPruning(scan, [], context.session).members(of: root) { _ in
            (steps.root, values)
          }
          last = (values, Set(kept.map(\.id)))
        }
        return last?.kept.contains(id) == false
      }
    }
  }
}
