import EngineAPI

/// Short-circuit AND and OR: later operands are evaluated only for rows that are still undecided.
final class LogicEvaluator: Evaluator {
  let isAnd: Bool
  let parts: [NarrowEvaluator]

  init(isAnd: Bool, _ parts: [NarrowEvaluator]) {
    self.isAnd = isAnd
    self.parts = parts
  }

  func evaluate(_ batch: Batch, _ context: ExecutionContext) throws(EngineError)
    -> ColumnVector
  {
    var values = [Bool](repeating: isAnd, count: batch.count)
    var nulls = [Bool](repeating: false, count: batch.count)
    var open = Array(0..<batch.count)
    for part in parts where !open.isEmpty {
      let column = try part.evaluate(batch, rows: open, context)
      if !column.hasNulls, case .bools(let flags) = column.storage {
        open = narrowed(open, flags, &values, &nulls)
        continue
      }
      var left: [Int] = []
      for (position, row) in open.enumerated() {
        if column.isNull(at: position) {
          nulls[row] = true
          left.append(row)
        } else if column.isTrue(at: position) == isAnd {
          left.append(row)
        } else {
          values[row] = !isAnd
          nulls[row] = false
        }
      }
      open = left
    }
    return ColumnVector(.bools(values), nulls: nulls.contains(true) ? nulls : [])
  }

  func trueRows(_ batch: Batch, _ context: ExecutionContext) throws(EngineError) -> [Int] {
    guard isAnd, let first = parts.first else {
      return try trueRows(batch, among: Array(0..<batch.count), context) ?? []
    }
    let rows = try first.evaluator.trueRows(batch, context)
    return try Self.rows(trueForAll: parts.dropFirst(), batch, among: rows, context)
  }

  func trueRows(_ batch: Batch, among rows: [Int], _ context: ExecutionContext)
    throws(EngineError) -> [Int]?
  {
    if isAnd { return try Self.rows(trueForAll: parts[...], batch, among: rows, context) }
    return try RowTest.rows(among: rows, of: batch.count, trueForAny: parts) {
      (part, open) throws(EngineError) in try part.trueRows(batch, among: open, context)
    }
  }

  func test(_ context: ExecutionContext) throws(EngineError) -> RowTest? {
    var tests: [RowTest] = []
    for part in parts {
      guard let test = try part.evaluator.test(context) else { return nil }
      tests.append(test)
    }
    return isAnd ? RowTest(all: tests) : RowTest(any: tests)
  }

  private static func rows(
    trueForAll parts: ArraySlice<NarrowEvaluator>, _ batch: Batch, among rows: [Int],
    _ context: ExecutionContext
  ) throws(EngineError) -> [Int] {
    var rows = rows
    for part in parts where !rows.isEmpty { rows = try part.trueRows(batch, among: rows, context) }
    return rows
  }

  /// The rows that remain undecided after an operand that has no NULLs.
  private func narrowed(
    _ open: [Int], _ flags: [Bool], _ values: inout [Bool], _ nulls: inout [Bool]
  ) -> [Int] {
    [Int](uninitializedCapacity: open.count) { left, count in
      for position in open.indices {
        let row = open[position]
        // Branch-free: always write the row, and advance `count` only if it is still undecided.
        left[count] = row
        let isOpen = flags[position] == isAnd
        count += Int(counting: isOpen)
        if !isOpen {
          values[row] = !isAnd
          nulls[row] = false
        }
      }
    }
  }

  func value(_ row: [SQLValue], _ context: ExecutionContext) throws(EngineError) -> SQLValue {
    var result = SQLValue.bool(isAnd)
    for part in parts {
      let value = try part.evaluator.value(row, context)
      if value.isNull { result = .null } else if value.boolean != isAnd { return value }
    }
    return result
  }

  func isTrue(_ row: [SQLValue], _ context: ExecutionContext) throws(EngineError) -> Bool {
    for part in parts where try part.evaluator.isTrue(row, context) != isAnd { return !isAnd }
    return isAnd
  }
}

/// Evaluates an expression for a subset of a batch's rows.
final class NarrowEvaluator {
  let evaluator: any Evaluator
  /// The input columns that the expression reads.
  let columns: [Int]

  init(_ evaluator: any Evaluator, columns: [Int]) {
    self.evaluator = evaluator
    self.columns = columns
  }

  func evaluate(_ batch: Batch, rows: [Int], _ context: ExecutionContext) throws(EngineError)
    -> ColumnVector
  {
    if rows.count == batch.count { return try evaluator.evaluate(batch, context) }
    return try evaluator.evaluate(batch.gathering(rows, only: columns), context)
  }

  /// The subset of `rows` for which the expression is true.
  func trueRows(_ batch: Batch, among rows: [Int], _ context: ExecutionContext)
    throws(EngineError) -> [Int]
  {
    if rows.count == batch.count { return try evaluator.trueRows(batch, context) }
    if let found = try evaluator.trueRows(batch, among: rows, context) { return found }
    let positions = try evaluator.trueRows(batch.gathering(rows, only: columns), context)
    return positions.count == rows.count ? rows : positions.map { rows[$0] }
  }
}

/// Evaluates NOT, IS NULL and IS TRUE, which map one column to a boolean column.
final class TestEvaluator: Evaluator {
  enum Test {
    case not
    case isNull(isNegated: Bool)
    case isTruth(Bool?, isNegated: Bool)
  }

  let operand: any Evaluator
  let kind: Test
  let isRecord: Bool

  init(_ operand: any Evaluator, _ test: Test, isRecord: Bool = false) {
    self.operand = operand
    kind = test
    self.isRecord = isRecord
  }

  func evaluate(_ batch: Batch, _ context: ExecutionContext) throws(EngineError)
    -> ColumnVector
  {
    let column = try operand.evaluate(batch, context)
    let rows = 0..<batch.count
    switch kind {
    case .not:
      return ColumnVector(
        .bools(rows.map { !column.isTrue(at: $0) }),
        nulls: rows.contains { column.isNull(at: $0) } ? rows.map { column.isNull(at: $0) } : [])
    case .isNull(let isNegated):
      return ColumnVector(
        .bools(
          rows.map {
            isRecord ? Self.isNull(column[$0], isNegated) : column.isNull(at: $0) != isNegated
          }))
    case .isTruth(let truth, let isNegated):
      let values = rows.map { column.isNull(at: $0) ? nil : column.isTrue(at: $0) }
      return ColumnVector(.bools(values.map { ($0 == truth) != isNegated }))
    }
  }

  func test(_ context: ExecutionContext) -> RowTest? {
    guard case .isNull(let isNegated) = kind, !isRecord, let columnIndex = operand.columnIndex
    else { return nil }
    return RowTest { page, rows in
      let column = page.column(columnIndex)
      return SelectionVector.rows(among: rows ?? Array(0..<page.count)) {
        column.isNull(at: $0) != isNegated
      }
    }
  }

  /// A row IS NULL if all its fields are NULL, and IS NOT NULL if none is.
  private static func isNull(_ value: SQLValue, _ isNegated: Bool) -> Bool {
    guard case .record(let record) = value else { return value.isNull != isNegated }
    return record.values.allSatisfy { $0.isNull != isNegated }
  }

  func value(_ row: [SQLValue], _ context: ExecutionContext) throws(EngineError) -> SQLValue {
    let value = try operand.value(row, context)
    switch kind {
    case .not: return value.isNull ? .null : .bool(!value.boolean)
    case .isNull(let isNegated):
      return .bool(isRecord ? Self.isNull(value, isNegated) : value.isNull != isNegated)
    case .isTruth(let truth, let isNegated):
      return .bool(((value.isNull ? nil : value.boolean) == truth) != isNegated)
    }
  }
}

/// Evaluates CASE: each row takes the first branch whose condition is true.
final class ConditionalEvaluator: Evaluator {
  let branches: [(condition: NarrowEvaluator, result: NarrowEvaluator)]
  let otherwise: NarrowEvaluator
  let type: SQLType

  init(
    _ branches: [(condition: NarrowEvaluator, result: NarrowEvaluator)],
    otherwise: NarrowEvaluator, type: SQLType
  ) {
    self.branches = branches
    self.otherwise = otherwise
    self.type = type
  }

  func evaluate(_ batch: Batch, _ context: ExecutionContext) throws(EngineError)
    -> ColumnVector
  {
    var open = Array(0..<batch.count)
    var parts: [(rows: [Int], values: ColumnVector)] = []
    for branch in branches where !open.isEmpty {
      let condition = try branch.condition.evaluate(batch, rows: open, context)
      var taken: [Int] = []
      var left: [Int] = []
      for (position, row) in open.enumerated() {
        if condition.isTrue(at: position) { taken.append(row) } else { left.append(row) }
      }
      if !taken.isEmpty {
        parts.append((taken, try branch.result.evaluate(batch, rows: taken, context)))
      }
      open = left
    }
    if !open.isEmpty {
      parts.append((open, try otherwise.evaluate(batch, rows: open, context)))
    }
    if let integers = Self.integers(parts, count: batch.count) {
      return ColumnVector(.ints(integers))
    }
    var results = [SQLValue](repeating: .null, count: batch.count)
    for (rows, values) in parts {
      for (position, row) in rows.enumerated() { results[row] = values[position] }
    }
    return ColumnVector(results, type: type)
  }

  /// Merges the branch results if they are all non-NULL integers; nil otherwise.
  private static func integers(_ parts: [(rows: [Int], values: ColumnVector)], count: Int)
    -> [Int64]?
  {
    var result = [Int64](repeating: 0, count: count)
    for (rows, values) in parts {
      guard case .ints(let numbers) = values.storage, !values.hasNulls else { return nil }
      for (position, row) in rows.enumerated() { result[row] = numbers[position] }
    }
    return result
  }

  func value(_ row: [SQLValue], _ context: ExecutionContext) throws(EngineError) -> SQLValue {
    for branch in branches where try branch.condition.evaluator.isTrue(row, context) {
      return try branch.result.evaluator.value(row, context)
    }
    return try otherwise.evaluator.value(row, context)
  }
}

final class CoalesceEvaluator: Evaluator {
  let parts: [NarrowEvaluator]
  let type: SQLType

  init(_ parts: [NarrowEvaluator], type: SQLType) {
    self.parts = parts
    self.type = type
  }

  func evaluate(_ batch: Batch, _ context: ExecutionContext) throws(EngineError)
    -> ColumnVector
  {
    var results = [SQLValue](repeating: .null, count: batch.count)
    var open = Array(0..<batch.count)
    for part in parts where !open.isEmpty {
      let values = try part.evaluate(batch, rows: open, context)
      var left: [Int] = []
      for (position, row) in open.enumerated() {
        results[row] = values[position]
        if results[row].isNull { left.append(row) }
      }
      open = left
    }
    return ColumnVector(results, type: type)
  }

  func value(_ row: [SQLValue], _ context: ExecutionContext) throws(EngineError) -> SQLValue {
    var value = SQLValue.null
    for part in parts where value.isNull { value = try part.evaluator.value(row, context) }
    return value
  }
}
