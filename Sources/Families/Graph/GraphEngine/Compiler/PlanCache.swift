import EngineAPI

/// Plans of queries that may come again, by their text.
///
/// A plan is taken only if it is the one that would be made now (``PlanStatistics``).
final class PlanCache {
  static let countMax = 256
  /// Longer texts hold their data, and come once.
  static let textSizeBytesMax = 4096

  final class Plan {
    let query: CompiledQuery
    let slotCount: Int
    let readsServers: Bool
    let snapshot: PlanSnapshot
    let remarks: [QueryNotification]
    fileprivate let statistics: PlanStatistics
    fileprivate var lastUse = 0
    /// One that has run to its end, and can run again.
    private var idle: Run?

    /// The stages of a query, linked to where its rows go.
    struct Run {
      let flow: Flow
      let rows: AnswerRows
    }

    init(
      _ query: CompiledQuery, _ compiler: QueryCompiler, _ snapshot: PlanSnapshot,
      remarks: [QueryNotification]
    ) {
      self.query = query
      slotCount = compiler.slotCount
      readsServers = compiler.readsServers
      statistics = compiler.statistics
      self.snapshot = snapshot
      self.remarks = remarks
    }

    /// To link the stages anew takes a good part of a short query's time.
    func takeRun(_ store: GraphStore) -> Run {
      if let run = idle {
        idle = nil
        return run
      }
      let rows = AnswerRows(of: query, store)
      let end = Flow(
        push: { (frame) throws(EngineError) in try rows.take(frame) },
        finish: { (_) throws(EngineError) in }, restart: { rows.forget() })
      return Run(flow: Flow.through(query.stages, to: end), rows: rows)
    }

    /// - Parameter run: nothing has failed in it, and no row was left behind.
    func giveBack(_ run: Run) {
      guard let restart = run.flow.restart else { return }
      restart()
      idle = run
    }
  }

  private var plans: [[UInt8]: Plan] = [:]
  /// A program asks the same again and again.
  private var last: (text: [UInt8], plan: Plan)?
  private var clock = 0

  func plan(for text: [UInt8]) -> Plan? {
    if let last, last.text == text, last.plan.statistics.isCurrent { return last.plan }
    guard text.count <= Self.textSizeBytesMax, let plan = plans[text] else { return nil }
    guard plan.statistics.isCurrent else {
      plans[text] = nil
      return nil
    }
    clock += 1
    plan.lastUse = clock
    last = (text, plan)
    return plan
  }

  func remove(_ text: [UInt8]) { (plans[text], last) = (nil, nil) }

  func keep(_ plan: Plan, for text: [UInt8]) {
    guard text.count <= Self.textSizeBytesMax else { return }
    if plans.count >= Self.countMax {
      // The half that was not used for longest goes at once, so that this is rare.
      let middle = plans.values.map(\.lastUse).sorted()[Self.countMax / 2]
      plans = plans.filter { $0.value.lastUse >= middle }
    }
    clock += 1
    plan.lastUse = clock
    plans[text] = plan
  }
}
