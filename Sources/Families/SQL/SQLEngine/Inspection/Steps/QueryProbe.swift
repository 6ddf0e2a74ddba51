import EngineAPI
import SQLSyntax

/// Runs the queries of ``QueryTracer`` in a user's session, and keeps their counts and first rows.
struct QueryProbe {
  /// The result of one query.
  struct Sample {
    struct Column {
      var name: String
      /// The table that it comes from; empty if it is computed.
      var table: String
    }

    var columns: [Column]
    /// The first rows with each tag, in their order. A nil cell is NULL.
    var rows: [(tag: Int, cells: [String?])] = []
    /// The number of rows with each tag.
    var counts: [Int: Int] = [:]
    var rowCount = 0
    /// Whether the query has more rows than were counted.
    var isCapped = false
    var rounds: [String: [Int]] = [:]
  }

  static let rowCountMax = 1_000_000
  static let keptRowCountMax = 12
  private static let cellLengthMax = 60
  /// The volatile functions whose only effects ``silently(_:)`` takes back.
  private static let harmlessFunctions: Set = [
    "clock_timestamp", "gen_random_uuid", "random", "timeofday",
  ]

  let session: SQLSession

  /// Runs work that must leave the session and the database as they were.
  func silently<Result>(_ body: () throws(EngineError) -> Result) throws(EngineError) -> Result {
    let (engine, times) = (session.engine, session.recorder.lastQuery.times)
    let saved = (session.evaluation, session.notices, session.sentNotices, engine.lastClockReading)
    let (wasReadOnly, effects) = (session.transaction?.isReadOnly == true, engine.effectsHash)
    (session.evaluation.statementTime, session.evaluation.transactionTime) = times
    session.stack = StackMeter(sizeBytes: engine.environment.stackSizeBytes)
    session.transaction?.isReadOnly = true
    defer {
      (session.evaluation, session.notices, session.sentNotices, engine.lastClockReading) = saved
      session.transaction?.isReadOnly = wasReadOnly
      assert(engine.effectsHash == effects, "a view's query has no effects")
    }
    return try session.database.observing(body)
  }

  /// Whether a query calls a function whose results vary; nil if running it may have effects.
  func isVolatile(_ query: Query) throws(EngineError) -> Bool? {
    let binder = Binder(session: session)
    let plan = try BoundStatement(.query(query), binder).query.plan
    guard plan.onlyReads(orCalls: Self.harmlessFunctions), !binder.callsRoutines else { return nil }
    return !plan.onlyReads(orCalls: [])
  }

  func isAggregate(_ call: FunctionCall) -> Bool {
    let candidates = try? Binder(session: session).calls.functions(named: call.name)
    return call.over == nil && candidates?.contains(where: \.isAggregate) == true
  }

  /// - Parameters:
  ///   - isTagged: the last column is a number that classifies the row.
  ///   - countsRounds: fills ``Sample/rounds``, which is slow.
  func run(_ query: Query, isTagged: Bool = false, countsRounds: Bool = false) throws(EngineError)
    -> Sample
  {
    let binder = Binder(session: session)
    let bound = try BoundStatement(.query(query), binder)
    let node = try bound.planner(session).plan(bound.query.plan)
    let positions = try node.positions(of: bound.query.columns)
    let columns = bound.query.columns.dropLast(isTagged ? 1 : 0)
    var sample = Sample(columns: columns.map { describe($0, binder.planColumns) })
    let context = session.plainContext()
    if countsRounds { context.meter = PlanMeter(session.engine.environment.time, isExact: true) }
    defer { context.keptCommonTables.close() }
    let countMax = Self.rowCountMax / (countsRounds ? 100 : 1)
    let stream = try node.open(context)
    while !sample.isCapped, let batch = try stream.next() {
      try context.checkInterrupt()
      let count = min(batch.count, countMax - sample.rowCount)
      for row in 0..<count {
        var tag = 0
        if isTagged, case .int(let number) = batch.columns[positions[columns.count]][row] {
          tag = Int(number)
        }
        sample.counts[tag, default: 0] += 1
        guard sample.rows.count < 8 * Self.keptRowCountMax,
          sample.counts[tag, default: 0] <= Self.keptRowCountMax
        else { continue }
        let cells = try zip(columns, positions).map { (column, position) throws(EngineError) in
          try text(of: batch.columns[position][row], column.type)
        }
        sample.rows.append((tag, cells))
      }
      (sample.rowCount, sample.isCapped) = (sample.rowCount + count, count < batch.count)
    }
    sample.rounds = context.meter?.rounds ?? [:]
    return sample
  }

  private func describe(_ column: PlanColumn, _ registry: ColumnRegistry) -> Sample.Column {
    let source = registry.copiedColumns.first { $0.id == column.id }?.source
    return Sample.Column(
      name: column.name, table: source.flatMap { registry.columnNames[$0]?.table } ?? "")
  }

  private func text(of value: SQLValue, _ type: SQLType) throws(EngineError) -> String? {
    guard !value.isNull else { return nil }
    let bytes = try session.results.cell(value, type, at: 0, nil)
    let text = String(decoding: bytes.prefix(4 * Self.cellLengthMax + 4), as: UTF8.self)
    return text.count > Self.cellLengthMax ? text.prefix(Self.cellLengthMax - 1) + "…" : text
  }
}
