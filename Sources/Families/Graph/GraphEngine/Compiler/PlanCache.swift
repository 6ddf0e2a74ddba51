import EngineAPI

/// A cache of compiled query plans, keyed by query text.
///
/// A cached plan is reused only if the planner would choose it again (see ``PlanStatistics``).
final class PlanCache {
  static let countMax = 256
  /// Longer queries are not cached: they usually inline their data and run only once.
  static let textSizeBytesMax = 4096

  final class Plan {
    let query: CompiledQuery
    let slotCount: Int
    let readsServers: Bool
    let viewModel: PlanViewModel
    let branches: [PlanBranch]
    let notifications: [QueryNotification]
    fileprivate let statistics: PlanStatistics
    fileprivate var lastUse = 0
    /// A pipeline that has run to completion and can be reused.
    private var idle: Run?

    /// A query's stages, linked to the collector of its result rows.
    struct Run {
      let flow: Flow
      let rows: ResultCollector
    }

    init(
      _ query: CompiledQuery, _ compiler: QueryCompiler, _ viewModel: PlanViewModel,
      notifications: [QueryNotification]
    ) {
      self.query = query
      slotCount = compiler.slotCount
      readsServers = compiler.readsServers
      statistics = compiler.statistics
      self.viewModel = viewModel
      branches = compiler.branches
      self.notifications = notifications
    }

    /// Reuses the idle pipeline if there is one, because linking stages is a large part of a short
    /// query's time.
    func takeRun(_ store: GraphStore) -> Run {
      if let run = idle {
        idle = nil
        return run
      }
      let rows = ResultCollector(of: query, store)
      let end = Flow(
        push: { (frame) throws(EngineError) in try rows.append(frame) },
        finish: { (_) throws(EngineError) in }, restart: { rows.reset() })
      return Run(flow: Flow.through(query.stages, to: end), rows: rows)
    }

    /// - Parameter run: must have completed without errors and with no buffered rows.
    func recycle(_ run: Run) {
      guard let restart = run.flow.restart else { return }
      restart()
      idle = run
    }
  }

  private var plans: [[UInt8]: Plan] = [:]
  /// The most recently used plan: a fast path for clients that repeat one query.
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

  func removeAll() { (plans, last) = ([:], nil) }

  func insert(_ plan: Plan, for text: [UInt8]) {
    guard text.count <= Self.textSizeBytesMax else { return }
    if plans.count >= Self.countMax {
      // Evict the least recently used half at once, so that eviction is rare.
      let middle = plans.values.map(\.lastUse).sorted()[Self.countMax / 2]
      plans = plans.filter { $0.value.lastUse >= middle }
    }
    clock += 1
    plan.lastUse = clock
    plans[text] = plan
  }
}
