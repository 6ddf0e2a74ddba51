import EngineAPI
import SQLSyntax

/// Runs EXPLAIN. With ANALYZE it also executes the statement and measures each plan node.
struct ExplainCommand {
  let session: SQLSession

  func explain(_ statement: ExplainStatement, _ values: [SQLValue]) throws(EngineError) -> Outcome {
    let options = try ExplainOptions(statement.options)
    let time = session.engine.environment.time
    let start = time.monotonicNanoseconds
    let (plan, parameters) = try planToExplain(statement.statement, values, isRun: options.analyzes)
    let planned = time.monotonicNanoseconds
    let logBefore = session.database.log.model.usage
    let meter = options.analyzes ? PlanMeter(time, isExact: true) : nil
    let context = plan.context(parameters, session)
    context.meter = meter
    var rowCount = 0
    if let meter {
      WorkMemory(plan, meter, session).prepare()
      try plan.write?.check(in: session)
      session.plannedPasses.note(plan.node, plan.subplans)
      session.indirectWork.clock = time
      let stream = try plan.node.open(context)
      while let batch = try stream.next() {
        rowCount += batch.count
        try context.checkInterrupt()
      }
      if !plan.statement.isQuery { rowCount = context.affectedCount }
    }
    let ended = time.monotonicNanoseconds - UInt64(meter?.overheadNanoseconds ?? 0)
    session.engine.lastPlanned = session.number
    session.recorder.last.hasPlan = true
    session.recorder.lastPlan = LastPlan(
      plan: plan, meter: meter, rowCount: rowCount,
      work: context.work + exchange(&session.indirectWork.counts, with: WorkCounts()),
      nanoseconds: Int64(ended - planned), step: session.recorder.last.step, isExplained: true,
      pageCount: session.bufferUsage.accessCount - context.earlierPageCount,
      parts: session.indirectWork.parts, parameters: parameters)
    var tree = PlanTreeBuilder(plan, session, meter: meter, isVerbose: options.isVerbose).tree()
    if options.showsLog {
      tree.details += Self.logDetails(session.database.log.model.usage - logBefore)
    }
    return Self.result(
      tree, options,
      ExplainSummary(
        planningNanoseconds: planned - start,
        executionNanoseconds: options.analyzes ? ended - planned : nil,
        settings: options.showsSettings ? changedPlannerSettings : nil,
        triggers: session.indirectWork.parts.filter { $0.kind != .function }.map {
          ($0, session.catalog.relation($0.table)?.name ?? "")
        }))
  }

  /// Plans the statement being explained and returns the plan with its parameter values.
  private func planToExplain(_ statement: Statement, _ values: [SQLValue], isRun: Bool)
    throws(EngineError) -> (StatementPlan, [SQLValue])
  {
    switch statement {
    case .query, .insert, .update, .delete, .merge:
      guard let inputs = session.routines.utilityInputs.take() else {
        return try session.plan(statement, values)
      }
      let binder = Binder(session: session, parameterTypes: inputs.types)
      binder.variables = inputs.scope
      return (try StatementPlan(BoundStatement(statement, binder), for: values, session), values)
    case .execute(let execute):
      return try session.prepared.plan(execute)
    case .declareCursor(let declare):
      return try planToExplain(.query(declare.query), values, isRun: isRun)
    case .createTableAs(let table):
      if isRun { throw .unsupported("EXPLAIN ANALYZE of CREATE TABLE AS") }
      return try planToExplain(table.source, values, isRun: false)
    default: throw .unsupported("EXPLAIN of \(statement.commandName)")
    }
  }

  /// The planner settings that differ from their defaults, sorted by name.
  private var changedPlannerSettings: [(name: String, value: String)] {
    session.settings.values.sorted { $0.key < $1.key }.compactMap { name, value in
      SettingNames.isPlannerSetting(name) && SettingNames.defaults[name] != value
        ? (name, value) : nil
    }
  }

  private static func logDetails(_ usage: WALUsage) -> [PlanTree.Detail] {
    guard usage.recordCount > 0 else { return [] }
    let images = usage.imageCount > 0 ? " fpi=\(usage.imageCount)" : ""
    let text = "records=\(usage.recordCount)\(images) bytes=\(usage.sizeBytes)"
    return [.init(name: "WAL", value: .text(text))]
  }

  private static func result(
    _ tree: PlanTree, _ options: ExplainOptions, _ summary: ExplainSummary
  ) -> Outcome {
    var batch = RowBatch(columnCount: 1)
    let text = PlanText(options: options)
    switch options.format {
    case .text:
      for line in text.lines(of: tree) + summary.lines(options) { batch.append(line) }
    case .json:
      let query = StructuredText.group([("Plan", text.structured(tree))] + summary.members(options))
      batch.append(StructuredText.list([query]).json())
    case .yaml:
      let query = StructuredText.group([("Plan", text.structured(tree))] + summary.members(options))
      batch.append(StructuredText.list([query]).yaml())
    case .xml:
      let query = StructuredText.group([("Plan", text.structured(tree))] + summary.members(options))
      batch.append(
        "<explain xmlns=\"http://www.postgresql.org/2009/explain\">\n"
          + query.xml("Query", 1) + "\n</explain>")
    }
    return .rows(RowList(columns: [options.column], batch: batch, tag: "EXPLAIN"))
  }
}

extension ExplainOptions {
  /// The `QUERY PLAN` result column.
  var column: Column {
    let type: TypeID =
      switch format {
      case .text, .yaml: .text
      case .json: .json
      case .xml: .xml
      }
    return Column(
      "QUERY PLAN", type: BuiltinTypes.byID[type]?.name ?? "text",
      kind: format == .json ? .json : .text,
      typeIDs: ColumnTypeIDs(type: type.rawValue, sizeBytes: -1))
  }
}

/// The summary that EXPLAIN prints below the plan.
struct ExplainSummary {
  var planningNanoseconds: UInt64
  /// The execution time, or nil if the statement was not executed.
  var executionNanoseconds: UInt64?
  /// The changed settings, or nil without the SETTINGS option.
  var settings: [(name: String, value: String)]?
  /// The foreign keys and triggers that have fired, with their tables.
  var triggers: [(part: IndirectWork.Part, table: String)] = []

  func lines(_ options: ExplainOptions) -> [String] {
    var lines: [String] = []
    if let settings, !settings.isEmpty {
      lines.append(
        "Settings: " + settings.map { "\($0.name) = '\($0.value)'" }.joined(separator: ", "))
    }
    if options.showsSummary {
      lines.append("Planning Time: \(PlanText.milliseconds(Double(planningNanoseconds))) ms")
    }
    let namesTables = triggers.contains { $0.table != triggers[0].table }
    for (part, table) in triggers {
      let time = "time=\(PlanText.milliseconds(Double(part.nanoseconds))) "
      lines.append(
        "Trigger \(part.kind == .foreignKey ? "for constraint " : "")\(part.name)"
          + "\(namesTables ? " on \(table)" : ""): \(options.showsTiming ? time : "")"
          + "calls=\(part.callCount)")
    }
    if options.showsSummary, let executionNanoseconds {
      lines.append("Execution Time: \(PlanText.milliseconds(Double(executionNanoseconds))) ms")
    }
    return lines
  }

  func members(_ options: ExplainOptions) -> [(String, StructuredText)] {
    var members: [(String, StructuredText)] = []
    if let settings, !settings.isEmpty {
      members.append(("Settings", .group(settings.map { ($0.name, .text($0.value)) })))
    }
    if options.showsSummary {
      members.append(("Planning Time", .number(PlanText.milliseconds(Double(planningNanoseconds)))))
    }
    let fired = triggers.map { part, table -> StructuredText in
      let time = StructuredText.number(PlanText.milliseconds(Double(part.nanoseconds)))
      let name = part.kind == .foreignKey ? "Constraint Name" : "Trigger Name"
      return .group(
        [(name, .text(part.name)), ("Relation", .text(table))]
          + (options.showsTiming ? [("Time", time)] : []) + [
            ("Calls", .number("\(part.callCount)"))
          ])
    }
    if !fired.isEmpty { members.append(("Triggers", .list(fired))) }
    if options.showsSummary, let executionNanoseconds {
      members.append(
        ("Execution Time", .number(PlanText.milliseconds(Double(executionNanoseconds)))))
    }
    return members
  }
}
