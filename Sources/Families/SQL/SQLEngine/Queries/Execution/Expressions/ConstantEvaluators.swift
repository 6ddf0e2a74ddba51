import EngineAPI

/// Evaluates a constant expression once per execution and caches the result.
final class OnceEvaluator: Evaluator {
  private let inner: any Evaluator

  /// Whether single rows share the result too. A write may change what a stable function returns.
  private let cachesValue: Bool

  init(_ inner: any Evaluator, cachesValue: Bool) {
    (self.inner, self.cachesValue) = (inner, cachesValue)
  }

  func evaluate(_ batch: Batch, _ context: ExecutionContext) throws(EngineError)
    -> ColumnVector
  {
    let key = ObjectIdentifier(self)
    if let known = context.operatorState.constants[key], known.count >= batch.count {
      return known.slice(0..<batch.count)
    }
    guard batch.count > 0 else { return try inner.evaluate(batch, context) }
    let value = try inner.value([], context)
    var count = max(batch.count, batch.count > 1 ? ColumnVector.batchRowCountMax : 1)
    if case .text(let text) = value, text.count > 1024 {
      count = batch.count
      try context.budget.check(taking: 2 * count * text.count)
    }
    var column = ColumnVector(after: 0, nullsThen: value)
    if count > 1 { column = column.gathering(Array(repeating: 0, count: count)) }
    context.operatorState.constants[key] = column
    return column.slice(0..<batch.count)
  }

  func value(_ row: [SQLValue], _ context: ExecutionContext) throws(EngineError) -> SQLValue {
    try cachesValue && !row.isEmpty ? evaluate(.single, context)[0] : inner.value(row, context)
  }
}

/// Evaluates `x IN (a, b, …)` with a hash table, when the list is constant for the execution.
final class InListEvaluator: Evaluator {
  private let operand: any Evaluator
  private let elements: [any Evaluator]
  private let type: TypeID
  private let isNegated: Bool

  init(
    _ operand: any Evaluator, _ elements: [any Evaluator], type: TypeID, isNegated: Bool
  ) {
    self.operand = operand
    self.elements = elements
    self.type = type
    self.isNegated = isNegated
  }

  /// The lookup structure for the list, built once per execution.
  final class List: Sendable {
    let table: KeyTable
    let hasNull: Bool
    /// A short list of strings for linear search; nil if the hash table is used.
    private let texts: ColumnVector.TextArena?

    init(_ table: KeyTable, _ values: ColumnVector, hasNull: Bool, type: TypeID) {
      self.table = table
      self.hasNull = hasNull
      guard case .texts(let arena) = values.storage, (1...12).contains(arena.count) else {
        texts = nil
        return
      }
      texts = type == .bpchar ? arena.unpadded : arena
    }

    /// The rows whose string is in the list, or is not in it if `isNegated`.
    /// - Parameter rows: the rows to test; nil for all.
    /// - Returns: nil if the caller must use the hash table.
    func rows(
      _ arena: ColumnVector.TextArena, among rows: [Int]?, isPadded: Bool, isNegated: Bool
    ) -> [Int]? {
      guard let texts, !hasNull else { return nil }
      return texts.bytes.withUnsafeBufferPointer { list in
        texts.ends.withUnsafeBufferPointer { ends in
          arena.rows(among: rows) { bytes, range in
            var start = 0
            for end in ends {
              let text = UnsafeBufferPointer(rebasing: list[start..<Int(end)])
              if TextBytes.areEqual(bytes, range, text, isPadded: isPadded) { return !isNegated }
              start = Int(end)
            }
            return isNegated
          }
        }
      }
    }
  }

  private func list(_ context: ExecutionContext) throws(EngineError) -> List {
    let key = ObjectIdentifier(self)
    if let known = context.operatorState.lists[key] { return known }
    var values = ColumnVector(emptyFor: type)
    var hasNull = false
    for element in elements {
      let value = try element.value([], context)
      if value.isNull { hasNull = true } else { values.append(value) }
    }
    var table = KeyTable(types: [type])
    _ = table.insert([values], count: values.count)
    let list = List(table, values, hasNull: hasNull, type: type)
    context.operatorState.lists[key] = list
    return list
  }

  func evaluate(_ batch: Batch, _ context: ExecutionContext) throws(EngineError)
    -> ColumnVector
  {
    let column = try operand.evaluate(batch, context)
    guard batch.count > 0 else { return ColumnVector(.bools([])) }
    let list = try list(context)
    if case .texts(let arena) = column.storage,
      let found = list.rows(arena, among: nil, isPadded: type == .bpchar, isNegated: isNegated)
    {
      var values = [Bool](repeating: false, count: batch.count)
      for row in found { values[row] = true }
      return ColumnVector(.bools(values), nulls: column.nulls)
    }
    let numbers = list.table.find([column], count: batch.count)
    var values = [Bool](repeating: false, count: batch.count)
    var nulls: [Bool] = []
    for row in 0..<batch.count {
      values[row] = (numbers[row] >= 0) != isNegated
      guard numbers[row] < 0, list.hasNull || column.isNull(at: row) else { continue }
      if nulls.isEmpty { nulls = Array(repeating: false, count: batch.count) }
      nulls[row] = true
    }
    return ColumnVector(.bools(values), nulls: nulls)
  }

  func test(_ context: ExecutionContext) throws(EngineError) -> RowTest? {
    guard let columnIndex = operand.columnIndex else { return nil }
    let list = try list(context)
    return RowTest(ofColumnAt: columnIndex) { [type, isNegated] column, rows in
      if case .texts(let arena) = column.storage,
        let found = list.rows(arena, among: rows, isPadded: type == .bpchar, isNegated: isNegated)
      {
        return found
      }
      guard !column.isMixed else { return nil }
      if isNegated, list.hasNull { return [] }
      let wanted = rows.map(column.gathering) ?? column
      let numbers = list.table.find([wanted], count: wanted.count)
      let matches = SelectionVector.rows(below: numbers.count) { (numbers[$0] >= 0) != isNegated }
      return rows.map { rows in matches.map { rows[$0] } } ?? matches
    }
  }

  func value(_ row: [SQLValue], _ context: ExecutionContext) throws(EngineError) -> SQLValue {
    guard elements.count <= 8 else { return try evaluate(Batch(row: row), context)[0] }
    let (value, list) = (try operand.value(row, context), try elements.values(row, context))
    if value.isNull, !list.isEmpty { return .null }
    let isFound = list.contains { !$0.isNull && ValueOrder.compare(value, $0, as: type) == 0 }
    return !isFound && list.contains(where: \.isNull) ? .null : .bool(isFound != isNegated)
  }
}

extension BoundExpression {
  /// Whether the expression is constant for the duration of one execution.
  var isFixed: Bool {
    switch self {
    case .constant, .parameter: true
    case .column, .subquery: false
    case .call(let call):
      call.volatility != .volatile && !call.returnsSet && call.arguments.allSatisfy(\.isFixed)
    case .cast(let operand, _, _): operand.isFixed
    default: false
    }
  }

  var hasCall: Bool { contains { if case .call = $0 { true } else { false } } }

  /// The operand and elements of an IN whose list is constant for the execution.
  var fixedList: (operand: BoundExpression, elements: [BoundExpression], isNegated: Bool)? {
    guard case .quantified(let quantified) = self, quantified.call.vectorBody != nil,
      quantified.call.isOperator, quantified.call.name == (quantified.isAll ? "<>" : "="),
      case .array(let elements, _, isNested: false) = quantified.array,
      elements.allSatisfy(\.isFixed), quantified.call.types.arguments.count == 2
    else { return nil }
    let left = quantified.left.type.id
    let integers: [TypeID] = [.int2, .int4, .int8]
    guard
      elements.allSatisfy({ element in
        element.type.id == left
          || integers.contains(left) && integers.contains(element.type.id)
      })
    else { return nil }
    return (quantified.left, elements, quantified.isAll)
  }
}

extension ExecutionContext {
  /// Repeats a value in a column. A string is copied for each row, so check the memory budget.
  func column(repeating value: SQLValue, count: Int, type: SQLType) throws(EngineError)
    -> ColumnVector
  {
    if case .text(let text) = value, text.count > 1024 {
      try budget.check(taking: 2 * count * text.count)
    }
    return ColumnVector(repeating: value, count: count, type: type)
  }
}
