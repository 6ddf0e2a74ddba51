import EngineAPI

/// The conditions that a GiST or SP-GiST index on a range applies: one range operator, and
/// equalities on any other keys.
struct RangePath {
  private static let commutators: [String: String] = [
    "&&": "&&", "@>": "<@", "<@": "@>", "=": "=", "-|-": "-|-", "<<": ">>", ">>": "<<",
  ]

  let index: IndexDefinition
  /// The position of the range among the index's keys.
  let keyPosition: Int
  private(set) var search: (symbol: String, value: BoundExpression)?
  private(set) var equalities: [(keyPosition: Int, value: BoundExpression)] = []
  /// The positions of those conditions.
  private(set) var served: [Int] = []

  static func all(_ table: ScannedTable, _ conditions: [BoundExpression]) -> [RangePath] {
    table.rangeIndexes.filter { table.conditions(implying: $0, among: conditions) != nil }.flatMap {
      index in
      table.session.rangeKeys(of: index).map { RangePath(index, $0, table, conditions) }
    }.filter { !$0.served.isEmpty }
  }

  private init(
    _ index: IndexDefinition, _ keyPosition: Int, _ table: ScannedTable,
    _ conditions: [BoundExpression]
  ) {
    (self.index, self.keyPosition) = (index, keyPosition)
    for (number, key) in index.keys.enumerated() {
      for (position, condition) in conditions.enumerated() {
        if number == keyPosition {
          search = Self.search(condition, key, table)
          if search == nil { continue }
        } else {
          guard let test = table.comparison(condition, key), test.symbol == "=" else { continue }
          equalities.append((number, test.value))
        }
        served.append(position)
        break
      }
    }
  }

  private static func search(
    _ condition: BoundExpression, _ key: IndexDefinition.Key, _ table: ScannedTable
  )
    -> (symbol: String, value: BoundExpression)?
  {
    guard case .call(let call) = condition, call.isOperator, call.routineID == nil,
      call.arguments.count == 2,
      commutators[call.name] != nil || call.name == "&<" || call.name == "&>",
      let side = call.arguments.firstIndex(where: { table.isKey($0, key) }),
      let symbol = side == 0 ? call.name : commutators[call.name],
      case let value = call.arguments[1 - side], table.isKnownAtStart(value),
      let subtype = table.session.rangeSubtype(of: key.bound.type),
      KeyEncoding.areKeyCompatible(
        table.session.rangeSubtype(of: value.type) ?? value.type.id, subtype)
    else { return nil }
    return (symbol, value)
  }
}

extension PlanningContext {
  /// The type of the bounds of a range or multirange; nil for other types.
  func rangeSubtype(of type: SQLType) -> TypeID? {
    switch typeCatalog.typeInfo(typeCatalog.baseType(of: type).id)?.kind {
    case .range(let subtype, _)?: subtype
    case .multirange(let range)?: rangeSubtype(of: SQLType(range))
    default: nil
    }
  }

  /// The keys of a GiST index that can be searched: ranges of numbers or times. A search computes
  /// the keys of new rows again, which must not run a user's function.
  func rangeKeys(of index: IndexDefinition) -> [Int] {
    let subtypes: [TypeID] = [
      .int2, .int4, .int8, .numeric, .float8, .date, .time, .timestamp, .timestamptz,
    ]
    guard index.method.hasSuffix("gist"), !index.expressions.contains(where: \.callsUserFunction)
    else { return [] }
    return index.keys.indices.filter {
      subtypes.contains(rangeSubtype(of: index.keys[$0].bound.type) ?? .unknown)
    }
  }
}

extension BoundExpression {
  var callsUserFunction: Bool {
    contains { if case .call(let call) = $0 { call.routineID != nil } else { false } }
  }
}

extension AccessPathSearch {
  func accessPath(_ path: RangePath) -> AccessPath {
    // The rows are fetched in heap order.
    let price = planner.settings.indexScan(
      size, share: planner.selectivity(path.served.map { conditions[$0] }), correlation: 0.9,
      conditionCount: path.served.count, filterCount: conditions.count - path.served.count,
      isIndexOnly: false, loops: loops)
    let penalty = PlannerSettings.penalty(planner.settings.allowsIndexScan)
    return AccessPath(
      method: .ranges(path), startupCost: price.start + penalty, totalCost: price.total + penalty)
  }
}

extension Planner {
  func rangeScan(_ path: RangePath, _ reading: TableReading) throws(EngineError) -> PlanNode {
    let source = try RangeSource(path, of: reading.table.relation, ExpressionCompiler([], self))
    let node = try candidateScan(
      "Index Scan", source, serving: path.served, reading, isSmall: false)
    node.detail.index = NodeDetail.IndexName(id: path.index.id, name: path.index.name)
    return node
  }

  /// Whether a range index or an expression index can look up a join's conditions in a table.
  func hasComputedLookup(in plan: LogicalPlan, for conditions: [BoundExpression]) -> Bool {
    if case .filter(let input, _) = plan { return hasComputedLookup(in: input, for: conditions) }
    guard case .scan(let scan) = plan, let relation = session.catalog.relation(scan.relation),
      relation.indexes.compactMap(session.catalog.index).contains(where: {
        $0.attributes == nil || !$0.isSearchable
      })
    else { return false }
    let table = ScannedTable(relation, scan, session)
    return !RangePath.all(table, conditions).isEmpty
      || IndexPath.all(table, conditions).contains { !$0.equal.isEmpty }
  }
}
