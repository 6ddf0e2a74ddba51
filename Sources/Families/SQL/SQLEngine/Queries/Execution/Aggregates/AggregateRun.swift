import EngineAPI

/// Aggregates one grouping set, consuming the input batch by batch.
///
/// Memory: each group's key and state, the distinct values of DISTINCT aggregates, and all input
/// rows if an aggregate needs them sorted.
final class AggregateRun {
  private let grouping: CompiledGrouping
  private let keys: [any Evaluator]
  private let types: [SQLType]
  private let set: [Int]
  private let calls: [CompiledAggregate]
  private let context: ExecutionContext
  private var table: KeyTable
  private var states: [(any GroupedAccumulator)?]
  /// For each hash-based DISTINCT aggregate, the (group, value) pairs seen so far.
  private var seen: [KeyTable?]
  /// The buffered input rows and their group numbers, for aggregates that need all rows.
  private var rows: [Batch] = []
  private var groups: [Int32] = []
  private let keepsRows: Bool
  /// Whether several calls have side effects, whose order shows if a batch has several rows.
  private let stepsRowByRow: Bool
  /// Reused for every batch: the identity selection, and the group numbers when there are no keys.
  private var allRows: [Int32] = []
  private var onlyGroup: [Int32] = []

  /// - Parameter set: the indexes of the grouping keys in this set.
  init(_ grouping: CompiledGrouping, set: [Int], _ context: ExecutionContext) throws(EngineError) {
    self.grouping = grouping
    keys = grouping.keys
    types = grouping.types
    calls = grouping.calls
    self.set = set
    self.context = context
    table = KeyTable(types: set.map { grouping.types[$0].comparedAs })
    states = Array(repeating: nil, count: calls.count)
    seen = calls.map { call in
      call.usesHashDistinct
        ? KeyTable(types: (set.isEmpty ? [] : [.int4]) + call.call.arguments.map(\.type.comparedAs))
        : nil
    }
    keepsRows = calls.contains { $0.needsAllRows || !$0.direct.isEmpty }
    stepsRowByRow = calls.flatMap(\.call.expressions).count { $0.effectCount > 0 } > 1
    // Without keys there is one group, even if the input is empty.
    if set.isEmpty { _ = table.insert([], count: 1) }
    for (index, call) in calls.enumerated() where !call.needsAllRows && call.direct.isEmpty {
      let definition = call.call.definition
      var state = try context.accumulator(of: definition, call.call.types)
      state.reserve(groupCount: table.count)
      states[index] = state
    }
  }

  func add(_ batch: Batch) throws(EngineError) {
    guard stepsRowByRow else { return try step(batch) }
    for row in 0..<batch.count { try step(batch.gathering([row])) }
  }

  private func step(_ batch: Batch) throws(EngineError) {
    while allRows.count < batch.count {
      allRows.append(Int32(truncatingIfNeeded: allRows.count))
      onlyGroup.append(0)
    }
    let isWhole = allRows.count == batch.count
    let selected = isWhole ? allRows : Array(allRows[..<batch.count])
    let groups = try number(batch, isWhole ? onlyGroup : Array(onlyGroup[..<batch.count]))
    for (index, compiled) in calls.enumerated() {
      guard var state = states[index] else { continue }
      states[index] = nil
      state.reserve(groupCount: table.count)
      let filtered = try compiled.filter?.trueRows(batch, context)
      let arguments = try compiled.arguments.values(batch, passing: filtered, context)
      if filtered == nil, !compiled.usesHashDistinct {
        try context.withEvaluation(for: compiled.call.definition) {
          (evaluation) throws(EngineError) in
          try state.step(arguments, rows: selected, groups: groups, &evaluation)
        }
      } else {
        var passing = filtered?.map { Int32($0) } ?? selected
        if compiled.usesHashDistinct {
          passing = try distinctRows(passing, groups, arguments, index)
        }
        let members = passing.map { groups[Int($0)] }
        try context.withEvaluation(for: compiled.call.definition) {
          (evaluation) throws(EngineError) in
          try state.step(arguments, rows: passing, groups: members, &evaluation)
        }
      }
      states[index] = state
    }
    guard keepsRows else { return }
    self.groups += groups
    rows.append(batch)
  }

  /// Filters `rows` to those whose arguments are new in their group.
  private func distinctRows(
    _ rows: [Int32], _ groups: [Int32], _ arguments: [ColumnVector], _ index: Int
  ) throws(EngineError) -> [Int32] {
    guard var table = seen[index] else { return rows }
    seen[index] = nil
    defer { seen[index] = table }
    try context.budget.check(taking: table.growthBytes(rowCount: rows.count))
    let isWhole = rows.count == groups.count
    let indexes = isWhole ? [] : rows.map { Int($0) }
    var columns = isWhole ? arguments : arguments.map { $0.gathering(indexes) }
    if !set.isEmpty {
      columns.insert(ColumnVector(.ints(rows.map { Int64(groups[Int($0)]) })), at: 0)
    }
    return table.insertNew(columns, count: rows.count).map { rows[$0] }
  }

  private func number(_ batch: Batch, _ none: [Int32]) throws(EngineError) -> [Int32] {
    guard !set.isEmpty else { return none }
    var columns: [ColumnVector] = []
    for index in set { columns.append(try keys[index].evaluate(batch, context)) }
    try context.budget.check(taking: table.growthBytes(rowCount: batch.count))
    return table.insert(columns, count: batch.count).mapped { Int32(truncatingIfNeeded: $0) }
  }

  func finish() throws(EngineError) -> Batch {
    let groupCount = table.count
    var columns = keys.indices.map { index -> ColumnVector in
      guard let position = set.firstIndex(of: index) else {
        return ColumnVector(repeating: .null, count: groupCount, type: types[index])
      }
      return table.columns[position]
    }
    let all =
      try Batch(joining: &rows, context.budget) ?? .empty(columnCount: grouping.inputColumnCount)
    for (index, call) in calls.enumerated() {
      let values: [SQLValue]
      if var state = states[index] {
        state.reserve(groupCount: groupCount)
        if let column = state.column(groupCount: groupCount) {
          columns.append(column)
          continue
        }
        values = try results(of: state, call.call.definition, groupCount)
      } else {
        values = try aggregate(call, all, groupCount)
      }
      columns.append(ColumnVector(values, type: call.call.types.result))
    }
    for keys in grouping.groupings {
      var mask: Int64 = 0
      for key in keys { mask = mask << 1 | (set.contains(key) ? 0 : 1) }
      columns.append(ColumnVector(repeating: .int(mask), count: groupCount, type: .int4))
    }
    return Batch(columns: columns, count: groupCount)
  }

  private func results(
    of state: any GroupedAccumulator, _ definition: AggregateDefinition, _ groupCount: Int
  ) throws(EngineError) -> [SQLValue] {
    var results: [SQLValue] = []
    results.reserveCapacity(groupCount)
    for group in 0..<groupCount {
      if group % ColumnVector.batchRowCountMax == 0 { try context.checkInterrupt() }
      results.append(
        try context.withEvaluation(for: definition) { (evaluation) throws(EngineError) in
          try state.finish(group: group, &evaluation)
        })
    }
    return results
  }

  /// Computes an aggregate over the fully buffered input.
  private func aggregate(_ compiled: CompiledAggregate, _ rows: Batch, _ groupCount: Int)
    throws(EngineError) -> [SQLValue]
  {
    let call = compiled.call
    var selected = Array(0..<rows.count)
    if let filter = compiled.filter { selected = try filter.trueRows(rows, context) }
    let arguments = try compiled.arguments.values(rows, passing: selected, context)
    if !call.orderBy.isEmpty {
      let columns = try compiled.order.values(rows, passing: selected, context)
      selected = try sorted(selected, columns, KeyOrder(terms: call.orderBy.map(\.keyTerm)))
    } else if call.isDistinct {
      selected = try sorted(
        selected, arguments,
        KeyOrder(terms: call.arguments.map { KeyOrder.Term(type: $0.type.comparedAs) }))
    }
    if call.isDistinct {
      var seen = KeyTable(types: [.int4] + call.arguments.map(\.type.comparedAs))
      let columns =
        [ColumnVector(.ints(selected.map { Int64(groups[$0]) }))]
        + arguments.map { $0.gathering(selected) }
      selected = try seen.insertNew(columns, count: selected.count, context.budget)
        .map { selected[$0] }
    }
    if call.isOrderedSet {
      return try orderedSet(
        compiled, rows, selected, groups, groupCount, arguments)
    }
    var state = try context.accumulator(of: call.definition, call.types)
    state.reserve(groupCount: groupCount)
    for start in stride(from: 0, to: selected.count, by: ColumnVector.batchRowCountMax) {
      try context.checkInterrupt()
      let part = selected[start..<min(start + ColumnVector.batchRowCountMax, selected.count)]
      try context.withEvaluation(for: call.definition) { (evaluation) throws(EngineError) in
        try state.step(
          arguments, rows: part.map { Int32($0) }, groups: part.map { groups[$0] }, &evaluation)
      }
    }
    return try results(of: state, call.definition, groupCount)
  }

  /// Computes an ordered-set or hypothetical-set aggregate. Its direct arguments can vary by group.
  private func orderedSet(
    _ compiled: CompiledAggregate, _ rows: Batch, _ selected: [Int], _ groups: [Int32],
    _ groupCount: Int, _ arguments: [ColumnVector]
  ) throws(EngineError) -> [SQLValue] {
    let directs = try compiled.direct.evaluate(rows.count > 0 ? rows : .single, context)
    var firstRows = [Int](repeating: 0, count: groupCount)
    for row in groups.indices.reversed() { firstRows[Int(groups[row])] = row }
    var members = [[Int]](repeating: [], count: groupCount)
    for row in selected { members[Int(groups[row])].append(row) }
    var results: [SQLValue] = []
    for group in 0..<groupCount {
      try context.checkInterrupt()
      let direct = directs.map { $0[firstRows[group]] }
      if case .hypothetical(let function) = compiled.call.definition.kind {
        let order = KeyOrder(terms: compiled.call.orderBy.map(\.keyTerm))
        let keys = members[group].map { row in arguments.map { $0[row] } }
        let run = HypotheticalRun(function: function, order: order)
        results.append(run.value(among: keys, of: direct))
        continue
      }
      var state = try compiled.call.definition.makeAccumulator(
        compiled.call.types, direct, &context.session.evaluation)
      state.reserve(groupCount: 1)
      try state.step(
        arguments, rows: members[group].map { Int32($0) },
        groups: [Int32](repeating: 0, count: members[group].count), &context.session.evaluation)
      results.append(try state.finish(group: 0, &context.session.evaluation))
    }
    return results
  }

  private func sorted(_ rows: [Int], _ columns: [ColumnVector], _ order: KeyOrder)
    throws(EngineError) -> [Int]
  {
    try RowSorter(order: order)
      .sortedIndexes(columns.map { $0.gathering(rows) }, count: rows.count, context.budget)
      .map { rows[$0] }
  }
}
