import EngineAPI
import SQLSyntax

/// Executes INSERT, UPDATE, DELETE, or MERGE row by row. This is the general path that handles
/// every table and transaction.
final class RowChanges: RowOperator {
  private let node: ModifyNode
  private let input: PlanNode
  /// Whether each row is written before the next is read, so that a function that runs queries sees
  /// the rows written before its call.
  let isInterleaved: Bool
  private let returnsEachRow: Bool
  private let operations: [Trigger.Operation]
  private let changedColumns: Set<Int>
  private let returning: [any Evaluator]
  private let returnsSystemColumns: Bool
  private let conflict: CompiledConflict?
  private let merge: CompiledMerge?
  private let checks: CompiledChecks?
  private let policies: CompiledPolicies?
  private let ruleTargets: [RuleSet.Target]
  /// See ``ModifyNode/RuleSource``.
  private let ruleSource: (any Evaluator)?

  /// Decides whether an input row is written.
  private typealias RowGate = (ModifiedRow) throws(EngineError) -> Bool

  init(_ node: ModifyNode, _ input: PlanNode, isInterleaved: Bool, _ planner: Planner)
    throws(EngineError)
  {
    self.node = node
    self.input = input
    self.isInterleaved = isInterleaved
    returnsEachRow = node.returnsEachRow
    operations = node.operations
    changedColumns = node.changedColumns
    let items = node.returning?.map(\.expression) ?? []
    returnsSystemColumns = !Planner.referencedColumns(in: items).isDisjoint(
      with: node.systemColumns)
    let layout = node.rowColumns + input.outputs + (returnsSystemColumns ? node.systemColumns : [])
    returning = try ExpressionCompiler(layout, planner).compile(items)
    conflict = try CompiledConflict(node, planner)
    merge = try CompiledMerge(node, input.outputs, planner)
    checks = try CompiledChecks(node, planner)
    policies = try CompiledPolicies(node, planner)
    ruleTargets = try node.ruleTargets.map { (target) throws(EngineError) -> RuleSet.Target in
      guard let columns = target.columns else {
        return (target.relation, nil, target.isFiltered, target.volatileAttributes)
      }
      let compiler = ExpressionCompiler(node.rowColumns, planner)
      return (
        target.relation, try compiler.compile(columns), target.isFiltered, target.volatileAttributes
      )
    }
    if let expression = node.ruleSource.expression {
      ruleSource = try ExpressionCompiler([], planner).compile(expression)
    } else {
      ruleSource = nil
    }
  }

  /// True if the statement has no RETURNING, ON CONFLICT, MERGE actions, view checks, or row
  /// security policies.
  var isPlain: Bool {
    node.returning == nil && conflict == nil && merge == nil && checks == nil && policies == nil
  }

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    .over(Batch(rows: try run(context), columnCount: returning.count))
  }

  func push(_ context: ExecutionContext, to take: RowConsumer) throws(EngineError) {
    for row in try run(context) where try !take(row) { return }
  }

  /// - Returns: the rows of RETURNING.
  private func run(_ context: ExecutionContext) throws(EngineError) -> [[SQLValue]] {
    guard ruleTargets.isEmpty else { return try runWithRules([context])[0] }
    return try write(context) { _ in true }
  }

  var hasRules: Bool { !ruleTargets.isEmpty }

  /// - Parameter calls: one context for a statement. A rule's action has one for each row of its
  ///   own write, and each command runs for all of them before the next one starts.
  /// - Returns: the rows of RETURNING for each call.
  func runWithRules(_ calls: [ExecutionContext]) throws(EngineError) -> [[[SQLValue]]] {
    let statement = calls[0]
    let rules = try RuleSet(ruleTargets, operations[0], statement)
    try rules.validate(hasReturning: node.returning != nil)
    let isInsert = operations[0] == .insert
    var (sources, isRead) = ([(call: Int, row: ModifiedRow)](), false)
    var rows = calls.map { _ in [[SQLValue]]() }
    func writeRemainder() throws(EngineError) {
      guard !rules.replacesWrite else { return }
      let command = rules.nextCommand()
      (command.meter, isRead) = (statement.meter, true)
      try command.asOneWrite { () throws(EngineError) in
        for (number, call) in calls.enumerated() {
          let context = rules.context(of: call, in: command)
          rows[number] = try write(context) { (source) throws(EngineError) in
            if isInsert { sources.append((number, source)) }
            return try !rules.diverts(proposedChange(source), context)
          }
          if context !== call { call.affectedCount += context.affectedCount }
        }
      }
    }
    if isInsert { try writeRemainder() }
    let wantsRows = rules.replacesWrite && node.returning != nil
    rules.needsSourceRows = wantsRows && returnsInputColumns
    var returningSources = sources
    func countRows(_ command: ExecutionContext) throws(EngineError) -> Int? {
      try unjoinedCount(calls.map { rules.context(of: $0, in: command) })
    }
    try rules.runActions(wantsRows: wantsRows, unjoinedCount: countRows) {
      (command) throws(EngineError) in
      if !isInsert || !isRead {
        (sources, isRead) = ([], true)
        for (number, call) in calls.enumerated() {
          try forEachSource(rules.context(of: call, in: command), isInterleaved: false) {
            sources.append((number, $0))
          }
        }
      }
      if rules.returned.isEmpty { returningSources = sources }
      return sources.map { proposedChange($0.row) }
    }
    if !isInsert { try writeRemainder() }
    guard rules.replacesWrite else { return rows }
    if node.isCounted { statement.affectedCount += rules.affectedCount }
    return try returnedRows(of: rules, returningSources, calls)
  }

  private var returnsInputColumns: Bool {
    !Planner.referencedColumns(in: node.returning?.map(\.expression) ?? [])
      .isDisjoint(with: input.outputs)
  }

  /// Evaluates RETURNING on the rows that an INSTEAD action has supplied.
  private func returnedRows(
    of rules: RuleSet, _ sources: [(call: Int, row: ModifiedRow)], _ calls: [ExecutionContext]
  ) throws(EngineError) -> [[[SQLValue]]] {
    var rows = calls.map { _ in [[SQLValue]]() }
    let system = [SQLValue](repeating: .null, count: node.systemColumns.count)
    let absent = [SQLValue](repeating: .null, count: input.outputs.count)
    let needsSource = returnsInputColumns
    for (number, values) in rules.returned {
      let source = number.map { sources[$0] }
      guard source != nil || !needsSource else {
        throw .unsupported("RETURNING a column of FROM or USING through this rule")
          .withHint("Return only the columns of the target, or replace the rule with a trigger.")
      }
      let call = source?.call ?? 0
      let row = returningInput(values, source?.row.row ?? absent, system)
      rows[call].append(try returning.values(row, calls[call]))
    }
    return rows
  }

  /// See ``RuleSet/UnjoinedCount``.
  private func unjoinedCount(_ calls: [ExecutionContext]) throws(EngineError) -> Int? {
    guard let ruleSource else { return nil }
    var count = 0
    for call in calls {
      if case .count = node.ruleSource {
        if case .int(let rowCount) = try ruleSource.value([], call) { count += Int(rowCount) }
      } else if try ruleSource.isTrue([], call) {
        count += 1
      }
    }
    return count
  }

  /// A row before and after the statement's own assignments.
  private func proposedChange(_ source: ModifiedRow) -> RuleSet.Change {
    var old = [SQLValue](repeating: .null, count: node.rowColumns.count)
    for item in node.oldRow { old[item.attribute] = source[item.value] }
    switch node.action {
    case .insert(let items, _), .update(_, let items):
      var new = old
      for item in items { new[item.attribute] = source[item.value] }
      return (operations[0] == .insert ? nil : old, new)
    case .delete, .merge: return (old, nil)
    }
  }

  private func write(_ context: ExecutionContext, where accepts: RowGate) throws(EngineError)
    -> [[SQLValue]]
  {
    if let columns = node.viewRow { return try runOnView(columns, context, accepts) }
    let writer = try TableWriter(
      node.relation, operations, changed: changedColumns, policies, context)
    var (touched, written, number) = (Set<Int>(), [[SQLValue]](), 0)
    try forEachSource(context, isInterleaved: isInterleaved) { (source) throws(EngineError) in
      context.writtenRow = number
      if try accepts(source), let values = try change(source, writer, &touched) {
        if let checks, !values.isEmpty { try checks.run(values, writer) }
        if node.returning != nil {
          let row = returningInput(
            values, source.row, returnsSystemColumns ? writer.systemValues : [])
          written.append(returnsEachRow ? try returning.values(row, context) : row)
        }
        if node.isCounted { context.affectedCount += 1 }
      }
      (context.writtenRow, number) = (nil, number + 1)
    }
    try writer.finish()
    try context.endWrite()
    for index in written.indices where !returnsEachRow {
      try context.checkInterrupt(atRow: index)
      written[index] = try returning.values(written[index], context)
    }
    return written
  }

  private func forEachSource(
    _ context: ExecutionContext, isInterleaved: Bool,
    _ body: (ModifiedRow) throws(EngineError) -> Void
  ) throws(EngineError) {
    var recheck = RowRecheck(input, context, node.joined)
    recheck.sourceColumns = node.sourceColumns
    var count = 0
    func take(_ row: [SQLValue]) throws(EngineError) -> Bool {
      if count % ColumnVector.batchRowCountMax == 0 {
        try context.budget.check(taking: count == 0 ? 0 : StatementBudget.batchSizeBytes)
      }
      count += 1
      try body(ModifiedRow(row, recheck))
      return true
    }
    if isInterleaved { return try input.forEachRow(context, take) }
    guard input.prefersRows(context) else {
      return try BatchStream.over(input.collect(context)).push(to: take)
    }
    var rows: [[SQLValue]] = []
    try input.push(context) {
      rows.append($0)
      return true
    }
    for row in rows { _ = try take(row) }
  }

  /// The row on which RETURNING is evaluated. A view may have fewer columns than the written row.
  private func returningInput(
    _ values: [SQLValue], _ source: [SQLValue], _ system: [SQLValue] = []
  ) -> [SQLValue] {
    node.rowColumns.indices.map { $0 < values.count ? values[$0] : .null } + source + system
  }

  /// Passes each row to a view's INSTEAD OF triggers.
  private func runOnView(_ columns: [ColumnID], _ context: ExecutionContext, _ accepts: RowGate)
    throws(EngineError)
    -> [[SQLValue]]
  {
    guard let view = context.session.catalog.relation(node.relation),
      let triggers = try TriggerSet(view, changed: changedColumns, context),
      triggers.has(.insteadOf, operations[0])
    else {
      let name = context.session.catalog.relation(node.relation)?.name ?? ""
      throw .sql(
        .objectNotInPrerequisiteState, "cannot change view \"\(name)\"",
        hint: "Provide an INSTEAD OF trigger or an unconditional DO INSTEAD rule.")
    }
    try triggers.begin(operations)
    var written: [[SQLValue]] = []
    try forEachSource(context, isInterleaved: false) { (source) throws(EngineError) in
      guard try accepts(source) else { return }
      let old = columns.isEmpty ? nil : columns.map { source[$0] }
      var new = old ?? [SQLValue](repeating: .null, count: view.columns.count)
      switch node.action {
      case .insert(let items, _), .update(_, let items):
        for item in items { new[item.attribute] = source[item.value] }
      case .delete: break
      case .merge: throw .unsupported("MERGE into a view with INSTEAD OF triggers")
      }
      let values = try triggers.fireRow(
        .insteadOf, operations[0], old: old, new: operations[0] == .delete ? nil : new)
      guard let values else { return }
      if node.returning != nil { written.append(returningInput(values, source.row)) }
      if node.isCounted { context.affectedCount += 1 }
    }
    try triggers.end(operations)
    try context.endWrite()
    return try written.map { (row) throws(EngineError) in try returning.values(row, context) }
  }

  /// - Parameter touched: the row versions that MERGE has already updated or deleted.
  /// - Returns: the resulting row, or nil if no action was taken.
  private func change(_ source: ModifiedRow, _ writer: TableWriter, _ touched: inout Set<Int>)
    throws(EngineError) -> [SQLValue]?
  {
    if let merge { return try merge.apply(source, writer, touched: &touched) }
    switch node.action {
    case .insert(let given, _):
      var values = [SQLValue](repeating: .null, count: writer.relation.columns.count)
      for item in given { values[item.attribute] = source[item.value] }
      return try writer.insert(values, conflict: conflict)
    case .update(let id, let changes):
      guard let version = source.version(id) else { return nil }
      return try writer.update(version, changes.map { ($0.attribute, source[$0.value]) }) {
        (newest) throws(EngineError) in
        guard try source.advance(to: newest, id) else { return nil }
        return changes.map { ($0.attribute, source[$0.value]) }
      }
    case .delete(let id):
      guard let version = source.version(id) else { return nil }
      return try writer.delete(version) { (newest) throws(EngineError) in
        try source.advance(to: newest, id)
      }
    case .merge: throw .internalError("a merge out of place")
    }
  }

}
