import EngineAPI

/// Partition pruning: skips partitions that cannot contain rows matching the scan's conditions.
///
/// Only comparisons of a partition key column with a constant are used. Other conditions prune
/// nothing.
///
/// **Source:** PostgreSQL 15, partitioning/partprune.c. **Differs from the source:** partitions are
/// pruned only at plan time, never during execution.
struct PartitionPruning {
  private let scan: TableScan
  private let conditions: [BoundExpression]
  private let session: SQLSession

  init(_ scan: TableScan, _ conditions: [BoundExpression], _ session: SQLSession) {
    self.scan = scan
    self.conditions = conditions
    self.session = session
  }

  /// The tables that remain to be scanned after pruning.
  func members(of relation: Relation) -> [Relation] {
    let limits = self.comparisons(relation)
    guard !limits.isEmpty, relation.isPartitioned else {
      return session.catalog.hierarchy(of: relation.id)
    }
    var members = [relation]
    var next = 0
    while next < members.count {
      members += partitions(of: members[next], limits)
      next += 1
    }
    return members
  }

  /// The direct partitions that may contain matching rows, oldest first.
  private func partitions(of table: Relation, _ limits: [Comparison]) -> [Relation] {
    guard let partitioning = table.partitioning else { return [] }
    var own: [Comparison] = []
    if let key = partitioning.keys.first, let attribute = key.attribute,
      key.bound.type.hasCollation(of: table.columns[attribute].type, forEquality: false)
    {
      own = limits.filter { $0.column == table.columns[attribute].name }
    }
    var candidates: Set<ObjectID>?
    for limit in own where limit.symbol == "=" && partitioning.keys.count == 1 {
      let index = session.writePlans.partitionIndex(of: table, partitioning, session)
      let found = limit.values.compactMap {
        $0.isNull ? nil : index.partition(of: [$0]) ?? index.defaultID
      }
      candidates = candidates?.intersection(found) ?? Set(found)
    }
    return (candidates?.sorted() ?? session.catalog.children(of: table.id))
      .compactMap(session.catalog.relation)
      .filter { !excludes($0.partitionBound, own, partitioning.types[0]) }
  }

  /// A comparison of a named column with constants, extracted from a condition.
  private struct Comparison {
    var column: String
    var symbol: String
    var values: [SQLValue]
  }

  private func comparisons(_ relation: Relation) -> [Comparison] {
    var names: [ColumnID: String] = [:]
    for output in scan.outputs where output.attribute >= 0 {
      names[output.id] = relation.columns[output.attribute].name
    }
    var result: [Comparison] = []
    for condition in conditions {
      guard let (column, symbol, values) = condition.columnComparison, let name = names[column]
      else { continue }
      result.append(Comparison(column: name, symbol: symbol, values: values))
    }
    return result
  }

  /// Whether a partition's bound rules out all matching rows.
  private func excludes(_ bound: Partitioning.Bound?, _ limits: [Comparison], _ type: TypeID)
    -> Bool
  {
    for limit in limits {
      switch bound {
      case .list(let values):
        let isHeld = values.contains { value in
          limit.values.contains { Self.satisfies(value, limit.symbol, $0, type) }
        }
        if !isHeld { return true }
      case .range(let from, let to):
        if !limit.values.contains(where: {
          Self.rangeMayMatch(
            from[0], to[0], isSingleColumn: from.count == 1, limit.symbol, $0, type)
        }) {
          return true
        }
      case .hash, .isDefault, nil: continue
      }
    }
    return false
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
  /// Matches `column op constant`, in either operand order, and `column = ANY (constants)`.
  fileprivate var columnComparison: (ColumnID, String, [SQLValue])? {
    switch self {
    case .call(let call) where call.isOperator && call.arguments.count == 2:
      let symbols = ["=": "=", "<": ">", ">": "<", "<=": ">=", ">=": "<="]
      guard let flipped = symbols[call.name] else { return nil }
      switch (call.arguments[0], call.arguments[1]) {
      case (.column(let id, let type), .constant(let value, let other)) where type.id == other.id:
        return (id, call.name, [value])
      case (.constant(let value, let other), .column(let id, let type)) where type.id == other.id:
        return (id, flipped, [value])
      default: return nil
      }
    case .quantified(let quantified) where !quantified.isAll && quantified.call.name == "=":
      guard case .column(let id, let type) = quantified.left,
        case .constant(.array(let array), _) = quantified.array, array.elementType == type.id
      else { return nil }
      return (id, "=", array.elements)
    default: return nil
    }
  }
}
