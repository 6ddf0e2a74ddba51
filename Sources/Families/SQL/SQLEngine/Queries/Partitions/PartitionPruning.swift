import EngineAPI

/// Partition pruning: skips partitions that cannot contain rows matching the scan's conditions.
///
/// Only comparisons of a partition key column with constants are used, also under AND and OR.
/// Other conditions prune nothing.
///
/// **Source:** PostgreSQL 15, partitioning/partprune.c. **Differs from the source:** partitions are
/// pruned only at plan time, never during execution.
struct PartitionPruning {
  private let scan: TableScan
  private let conditions: [BoundExpression]
  private let session: any PlanningContext

  init(_ scan: TableScan, _ conditions: [BoundExpression], _ session: any PlanningContext) {
    self.scan = scan
    self.conditions = conditions
    self.session = session
  }

  /// The tables that remain to be scanned after pruning.
  func members(of relation: Relation) -> [Relation] {
    guard !conditions.isEmpty, relation.isPartitioned else {
      return session.catalog.hierarchy(of: relation.id)
    }
    var members = [relation]
    var next = 0
    while next < members.count {
      members += partitions(of: members[next], in: relation)
      next += 1
    }
    return members
  }

  /// The direct partitions that may contain matching rows, oldest first.
  private func partitions(of table: Relation, in root: Relation) -> [Relation] {
    guard let partitioning = table.partitioning else { return [] }
    var found: Set<ObjectID>?
    if let key = partitioning.keys.first, let attribute = key.attribute,
      key.bound.type.hasCollation(of: table.columns[attribute].type, forEquality: false),
      case let scanned = root.attribute(named: table.columns[attribute].name),
      let column = scan.outputs.first(where: { $0.attribute == scanned })?.id
    {
      found = partitions(matching: .and(conditions), on: column, table, partitioning)
    }
    return (found?.sorted() ?? session.catalog.children(of: table.id)).compactMap(
      session.catalog.relation)
  }

  /// - Returns: nil if the condition rules out no partition.
  private func partitions(
    matching condition: BoundExpression, on key: ColumnID, _ table: Relation,
    _ partitioning: Partitioning
  ) -> Set<ObjectID>? {
    func each(_ parts: [BoundExpression]) -> [Set<ObjectID>?] {
      parts.map { partitions(matching: $0, on: key, table, partitioning) }
    }
    switch condition {
    case .and(let parts):
      return each(parts).compactMap { $0 }.reduce(nil) { $0?.intersection($1) ?? $1 }
    case .or(let parts):
      return each(parts).reduce([]) { all, next in next.flatMap { all?.union($0) } }
    case .call(let call) where call.isStrict && call.arguments.contains(where: \.isNullConstant):
      return []
    default: break
    }
    guard let (column, symbol, values) = condition.columnComparison, column == key else {
      return nil
    }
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
    let order = ValueOrder.compare(value, constant, as: type)
    return switch symbol {
    case "=": order == 0
    case "<": order < 0
    case "<=": order <= 0
    case ">": order > 0
    default: order >= 0
    }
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
    case "<": order(from) < 0
    case "<=": order(from) <= 0
    default: isBelowEnd
    }
  }
}

extension BoundExpression {
  fileprivate var isNullConstant: Bool {
    if case .constant(.null, _) = self { true } else { false }
  }

  /// Matches `column op constant`, in either operand order, and `column = ANY (constants)`.
  fileprivate var columnComparison: (ColumnID, String, [SQLValue])? {
    switch self {
    case .call(let call) where call.isOperator && call.arguments.count == 2:
      let symbols = ["=": "=", "<": ">", ">": "<", "<=": ">=", ">=": "<="]
      guard let flipped = symbols[call.name] else { return nil }
      switch (call.arguments[0], call.arguments[1]) {
      case (.column(let id, let type), .constant(let value, let other))
      where KeyEncoding.areKeyCompatible(type.id, other.id):
        return (id, call.name, [value])
      case (.constant(let value, let other), .column(let id, let type))
      where KeyEncoding.areKeyCompatible(type.id, other.id):
        return (id, flipped, [value])
      default: return nil
      }
    case .quantified(let quantified) where !quantified.isAll && quantified.call.name == "=":
      guard case .column(let id, let type) = quantified.left else { return nil }
      if case .constant(.array(let array), _) = quantified.array, array.elementType == type.id {
        return (id, "=", array.elements)
      }
      guard case .array(let parts, _, isNested: false) = quantified.array else { return nil }
      let values = parts.compactMap { part -> SQLValue? in
        if case .constant(let value, let other) = part, other.id == type.id { value } else { nil }
      }
      return values.count == parts.count ? (id, "=", values) : nil
    default: return nil
    }
  }
}
