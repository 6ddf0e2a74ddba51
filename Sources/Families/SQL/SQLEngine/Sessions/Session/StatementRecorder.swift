import EngineAPI
import SQLSyntax

/// Records a session's last statement and plan for `\why`, `\view sql.plan` and `\view sql.slow`.
///
/// Typed statements and newly made plans are measured node by node. A script that repeats a cached
/// plan is not, because measuring would cost as much as the statement.
final class StatementRecorder {
  var last = LastStatement()
  /// The last query or DML statement.
  var lastPlan: LastPlan?
  var lastQuery = LastQuery()
  let indirectWork = IndirectWork()
  /// Nil unless the statement changes the schema, locks a table, or is being rehearsed.
  var tableEffects: TableEffects?
  /// During the rehearsal of a migration, the catalog at its start.
  var rehearsedCatalog: Catalog?
  /// Whether the next plan is measured.
  private(set) var measuresRun = true
  /// Whether the plan that just ran exceeded ``SlowLimits``.
  private(set) var isSlow = false
  /// Whether a person typed the current statement.
  private var isInteractive = true

  func beginStatement(isInteractive: Bool) {
    measuresRun = true
    self.isInteractive = isInteractive
    indirectWork.reset()
    tableEffects = rehearsedCatalog.map(TableEffects.init)
  }

  /// Starts to record the locks and scans of a statement that has no plan to show them.
  func watchTables(during statement: Statement, _ session: SQLSession) {
    let isLock = if case .lock = statement { true } else { false }
    guard tableEffects == nil, isLock || statement.isDefinition else { return }
    tableEffects = TableEffects(on: session.database.catalog)
  }

  /// Adds the work that followed the plan, or that a statement without one has done.
  /// - Parameter pageCount: the session's page accesses when the plan ended.
  func noteRemainingWork(since pageCount: Int, _ session: SQLSession) {
    guard indirectWork.counts.units > 0 || tableEffects != nil else { return }
    if last.hasPlan, let plan = lastPlan {
      lastPlan?.work = plan.work + exchange(&indirectWork.counts, with: WorkCounts())
      lastPlan?.pageCount += session.bufferUsage.accessCount - pageCount
      lastPlan?.parts = indirectWork.parts
    }
    isSlow = isSlow || session.settings.slowLimits.isMet(units: units, nanoseconds: 0)
  }

  /// The whole work of the last statement, in the units of ``WorkCounts``.
  private var units: Int {
    last.hasPlan
      ? lastPlan?.work.units ?? 0 : indirectWork.counts.units + (tableEffects?.units ?? 0)
  }

  func noteCachedPlan(isRepeat: Bool = false) { measuresRun = isInteractive && !isRepeat }

  func meterIfMeasured(_ session: SQLSession) -> PlanMeter? {
    measuresRun ? PlanMeter(session.engine.environment.time) : nil
  }

  /// The monotonic time, or 0 if the run is not timed.
  func now(_ session: SQLSession) -> Int64 {
    guard measuresRun || session.settings.slowLimits.nanosecondsMin != nil else { return 0 }
    return Int64(clamping: session.engine.environment.time.monotonicNanoseconds)
  }

  func note(
    _ plan: StatementPlan, _ context: ExecutionContext, rowCount: Int, since start: Int64,
    _ session: SQLSession
  ) {
    context.work.written = context.affectedCount
    var work = context.work
    if indirectWork.counts.units > 0 {
      work = work + exchange(&indirectWork.counts, with: WorkCounts())
    }
    var noted = LastPlan(
      plan: plan, meter: context.meter, rowCount: rowCount, work: work,
      nanoseconds: now(session) - start, step: last.step)
    noted.pageCount = session.bufferUsage.accessCount - context.earlierPageCount
    noted.parts = indirectWork.parts
    isSlow = session.settings.slowLimits.isMet(units: work.units, nanoseconds: noted.nanoseconds)
    last.isCostly = noted.pageCount >= LastPlan.costlyPageCountMin
    if rowCount == 0 || context.meter != nil || last.isCostly {
      noted.parameters = context.parameters
    }
    if rowCount == 0 { noted.visibility = context.visibility }
    last.hasPlan = true
    lastPlan = noted
    session.engine.lastPlanned = session.number
  }

  func remember(_ result: Result<Outcome, EngineError>) {
    switch result {
    case .failure(let error): last.failure = error
    case .success(.blocked): last.hasWaited = true
    case .success: break
    }
  }

  func noteQuery(_ text: Span<UInt8>, of run: StatementRun, _ session: SQLSession) {
    // The values of a cached plan are the literals of the text.
    lastQuery.replace(
      with: text, hasParameters: run.cached == nil && !run.values.isEmpty,
      LastQuery.Circumstances(session), session, step: last.step)
  }

  /// Keeps the text of the last statement, so that it can be run again.
  func keep(_ text: Span<UInt8>, _ parameters: Parameters) {
    guard case .none = parameters, text.count <= LastStatement.textLengthMax else { return }
    last.text = text.withUnsafeBufferPointer { Array($0) }
  }

  /// Adds the statement that just ran to the engine's slow statements.
  func keepSlow(_ text: Span<UInt8>, _ session: SQLSession) {
    isSlow = false
    let bytes = text.withUnsafeBufferPointer { Array($0.prefix(SlowStatements.textLengthMax)) }
    let words = SlowStatements.normalized(String(decoding: bytes, as: UTF8.self))
    session.engine.slowStatements.record(
      words, last.hasPlan ? lastPlan : nil, units: units, session)
  }
}
