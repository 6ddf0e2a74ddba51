import EngineAPI
import SQLSyntax

/// Evaluates a subquery in an expression. An uncorrelated subquery runs once; a correlated one runs
/// once per distinct set of outer values.
final class SubqueryEvaluator: Evaluator {
  /// The maximum number of results cached for repeated outer values.
  static let cachedResultCountMax = 4096

  let subquery: BoundSubquery
  let plan: PlanNode
  let test: (any Evaluator)?
  /// The outer columns that the subquery references, each with its index in the layout, or nil if
  /// it belongs to a query further out.
  let outerReferences: [(id: ColumnID, position: Int?)]
  let isVolatile: Bool
  /// Whether every test must see the rows of the first run.
  private let keepsRows: Bool
  /// True if the subquery has no outer references, so one result is valid for the whole execution.
  let isUncorrelated: Bool
  let elementType: TypeID

  init(
    _ subquery: BoundSubquery, _ plan: PlanNode, test: (any Evaluator)?,
    outerReferences: [(id: ColumnID, position: Int?)], isVolatile: Bool,
    isUncorrelated: Bool, access: any CatalogAccess
  ) {
    self.subquery = subquery
    self.plan = plan
    self.test = test
    self.outerReferences = outerReferences
    self.isVolatile = isVolatile && !isUncorrelated
    keepsRows = self.isVolatile && subquery.isClosed
    self.isUncorrelated = isUncorrelated
    elementType = access.typeInfo(subquery.type.id)?.elementID ?? .text
  }

  /// The cached result of a subquery.
  enum CachedResult {
    case value(SQLValue)
    case rows(Batch)
    /// The set of values in the subquery's output column.
    case set(KeyTable, hasNull: Bool)
  }

  func evaluate(_ batch: Batch, _ context: ExecutionContext) throws(EngineError)
    -> ColumnVector
  {
    guard batch.count > 0 else { return ColumnVector([], type: subquery.type) }
    let local = outerReferences.compactMap(\.position)
    if local.isEmpty, !isVolatile {
      let value = try cachedValue(context)
      return try context.column(repeating: value, count: batch.count, type: subquery.type)
    }
    var results: [SQLValue] = []
    var remembered: [[UInt8]: SQLValue] = [:]
    for row in 0..<batch.count {
      for case (let id, let position?) in outerReferences {
        context.setOuter(id, to: batch.columns[position][row])
      }
      let key = isVolatile ? [] : local.flatMap { Self.key(of: batch.columns[$0][row]) }
      if !isVolatile, let known = remembered[key] {
        results.append(known)
        continue
      }
      let value = try run(context)
      if !isVolatile, remembered.count < Self.cachedResultCountMax { remembered[key] = value }
      results.append(value)
    }
    return ColumnVector(results, type: subquery.type)
  }

  func value(_ row: [SQLValue], _ context: ExecutionContext) throws(EngineError) -> SQLValue {
    for case (let id, let position?) in outerReferences { context.setOuter(id, to: row[position]) }
    return try isVolatile ? run(context) : cachedValue(context)
  }

  private func cachedValue(_ context: ExecutionContext) throws(EngineError) -> SQLValue {
    guard isUncorrelated else { return try run(context) }
    // A condition may be compiled twice, as an index condition and as a recheck. Both must see the
    // same result.
    let key = ObjectIdentifier(subquery.plan)
    if case .value(let value)? = context.operatorState.subqueryResults[key] { return value }
    let value = try run(context)
    context.operatorState.subqueryResults[key] = .value(value)
    return value
  }

  private static func key(of value: SQLValue) -> [UInt8] {
    switch value {
    case .int(let number): Array("\(number);".utf8)
    case .text(let bytes): Array("'\(bytes.count)'".utf8) + bytes
    default: Array("\(value);".utf8)
    }
  }

  private func keptRows(_ context: ExecutionContext) throws(EngineError) -> BatchStream? {
    guard keepsRows else { return nil }
    let key = ObjectIdentifier(plan)
    if case .rows(let rows)? = context.operatorState.subqueryResults[key] { return .over(rows) }
    let rows = try plan.collect(context)
    context.operatorState.subqueryResults[key] = .rows(rows)
    return .over(rows)
  }

  private func forEachRow(_ context: ExecutionContext, _ take: RowConsumer) throws(EngineError) {
    guard let kept = try keptRows(context) else { return try plan.forEachRow(context, take) }
    try kept.push(to: take)
  }

  private func run(_ context: ExecutionContext) throws(EngineError) -> SQLValue {
    var values: [SQLValue] = []
    switch subquery.kind {
    case .any, .all:
      if let kept = try keptRows(context) { return try quantify(kept, context) }
      return try quantify(plan.open(context), context)
    case .exists:
      var exists = false
      try plan.forEachRow(context) { _ in
        exists = true
        return false
      }
      return .bool(exists)
    case .scalar, .row, .array:
      let position = subquery.columns.first.flatMap(plan.outputs.firstIndex)
      try forEachRow(context) { (row) throws(EngineError) in
        guard values.isEmpty || subquery.kind == .array else {
          throw .sql(
            .cardinalityViolation, "more than one row returned by a subquery used as an expression")
        }
        values.append(try test?.value(row, context) ?? position.map { row[$0] } ?? .null)
        return true
      }
    }
    guard subquery.kind == .array else { return values.first ?? .null }
    // The values of a domain over an array are elements, not further dimensions.
    let isNested =
      context.session.typeCatalog.typeInfo(
        context.session.typeCatalog.baseType(of: SQLType(elementType)).id)?
      .isArray != true && values.contains { if case .array = $0 { true } else { false } }
    return try ValueConstructors.array(values, element: elementType, isNested: isNested)
  }

  private func quantify(_ stream: BatchStream, _ context: ExecutionContext)
    throws(EngineError) -> SQLValue
  {
    let isAll = subquery.kind == .all
    var hasNull = false
    while let batch = try stream.next() {
      guard let results = try test?.evaluate(batch, context) else { continue }
      for row in 0..<batch.count {
        if results.isNull(at: row) {
          hasNull = true
        } else if results.isTrue(at: row) != isAll {
          return .bool(!isAll)
        }
      }
    }
    return hasNull ? .null : .bool(isAll)
  }
}

/// Evaluates an uncorrelated `x IN (SELECT …)` by loading the subquery's values into a hash table.
final class HashedSubqueryEvaluator: Evaluator {
  private let operand: any Evaluator
  private let plan: PlanNode
  private let columnIndex: Int
  private let type: TypeID

  init(_ operand: any Evaluator, _ plan: PlanNode, columnIndex: Int, type: TypeID) {
    self.operand = operand
    self.plan = plan
    self.columnIndex = columnIndex
    self.type = type
  }

  private func set(_ context: ExecutionContext) throws(EngineError) -> (KeyTable, Bool) {
    let key = ObjectIdentifier(plan)
    if case .set(let table, let hasNull)? = context.operatorState.subqueryResults[key] {
      return (table, hasNull)
    }
    var table = KeyTable(types: [type])
    var hasNull = false
    let stream = try plan.open(context)
    while let batch = try stream.next() {
      try context.budget.check(taking: table.growthBytes(rowCount: batch.count))
      let column = batch.columns[columnIndex]
      let present = (0..<batch.count).filter { !column.isNull(at: $0) }
      hasNull = hasNull || present.count < batch.count
      _ = table.insert([column.gathering(present)], count: present.count)
    }
    context.operatorState.subqueryResults[key] = .set(table, hasNull: hasNull)
    return (table, hasNull)
  }

  func evaluate(_ batch: Batch, _ context: ExecutionContext) throws(EngineError)
    -> ColumnVector
  {
    guard batch.count > 0 else { return ColumnVector(.bools([])) }
    let column = try operand.evaluate(batch, context)
    let (table, hasNull) = try set(context)
    let numbers = table.find([column], count: batch.count)
    let isEmpty = table.count == 0 && !hasNull
    var nulls: [Bool] = []
    if !isEmpty {
      for row in 0..<batch.count
      where numbers[row] < 0 && (hasNull || column.isNull(at: row)) {
        if nulls.isEmpty { nulls = Array(repeating: false, count: batch.count) }
        nulls[row] = true
      }
    }
    return ColumnVector(.bools(numbers.map { $0 >= 0 }), nulls: nulls)
  }
}
