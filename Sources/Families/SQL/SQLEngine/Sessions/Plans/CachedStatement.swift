import EngineAPI

/// A bound statement that runs repeatedly, and the choice between its generic and custom plans.
/// Repeated texts, prepared statements and routines all get their plans here.
///
/// The first five runs get custom plans. From then on, one generic plan serves all values if it is
/// about as cheap as each of those was, and if no other value could do much better. The choice is
/// made again when a table has grown substantially or has been analyzed.
///
/// A plan that stops early needs to know its LIMIT. If the generic plan fails the comparison, one
/// is tried that has the LIMIT and OFFSET values of all five runs. It serves only those values.
///
/// **Source:** PostgreSQL 15, plancache.c (`choose_custom_plan`). **Differs:** PostgreSQL compares
/// with the average cost, and does not consider values that it has not seen.
final class CachedStatement<Plan: ReusablePlan> {
  private static var trialCount: Int { 5 }
  /// Above this cost, planning time is negligible, so a guessed selectivity is not worth its risk.
  private static var genericCostMax: Double { 2_000 }

  let bound: BoundStatement
  private var generic: Plan?
  /// The generic plan's locks on partitions and inheritance children.
  private var memberLocks: [BoundStatement.Lock] = []
  private var trials: [Estimate] = []
  /// The parameters of LIMIT and OFFSET that had the same value in every trial.
  private var steadyLimits: [LimitValue] = []
  /// Whether ``generic`` has ``steadyLimits`` built in.
  private var hasFixedLimits = false
  /// The state of the scanned tables when the choice was made; nil until then.
  private var tables: [(heap: ObjectID, versionCount: Int, analyzeCount: Int)]?

  private struct Estimate {
    var cost: Double
    /// The nodes, with the tables and indexes that they scan.
    var labels: [String]

    init(_ node: PlanNode, _ planner: Planner) {
      let roots = [node] + planner.subplans.map(\.node)
      cost = roots.reduce(0) { $0 + $1.facts.cost }
      labels = roots.flatMap(\.subtree).map(\.label)
    }

    /// The same nodes do the same work, whatever was estimated for them.
    func isAboutAsCheap(as custom: Estimate) -> Bool {
      labels == custom.labels || cost <= 1.1 * custom.cost + 10
    }
  }

  init(_ bound: BoundStatement) { self.bound = bound }

  func isCurrent(for session: SQLSession) -> Bool { bound.context == session.planContext }

  func isGeneric(_ plan: Plan) -> Bool { plan === generic && !hasFixedLimits }

  /// Takes the statement's locks. Call it before taking the snapshot, because it may wait.
  /// - Returns: nil if the statement must be bound again.
  func planIfCurrent(for values: [SQLValue], _ session: SQLSession) throws(EngineError) -> Plan? {
    guard isCurrent(for: session), try lock(bound.bindings.locks, session) else { return nil }
    return try plan(for: values, session)
  }

  /// - Precondition: the statement has just been bound, or its locks taken.
  func plan(for values: [SQLValue], _ session: SQLSession) throws(EngineError) -> Plan {
    if haveTablesChanged(session) { (generic, trials, tables) = (nil, [], nil) }
    if tables == nil { try chooseIfDue(session) }
    if let generic, !hasFixedLimits || steadyLimits.allSatisfy({ $0.isAmong(values) }) {
      if memberLocks.isEmpty { return generic }
      if try lock(memberLocks, session) { return generic }
    }
    let custom = bound.inlining(values, session)
    let planner = custom.planner(session)
    let plan = try Plan(custom, planner)
    guard tables == nil else { return plan }
    steadyLimits =
      trials.isEmpty ? bound.limitValues(in: values) : steadyLimits.filter { $0.isAmong(values) }
    trials.append(Estimate(plan.node, planner))
    return plan
  }

  /// - Returns: false if the catalog has changed during a wait.
  private func lock(_ locks: [BoundStatement.Lock], _ session: SQLSession) throws(EngineError)
    -> Bool
  {
    for lock in locks { try session.lockWithIndexes(lock.relation, lock.mode) }
    return bound.context.catalogVersion == session.catalogVersion
  }

  private func haveTablesChanged(_ session: SQLSession) -> Bool {
    tables?.contains { before in
      guard let heap = session.estimatedDatabase(of: before.heap).heaps[before.heap] else {
        return true
      }
      return heap.versionCount > before.versionCount * 4 + 1000
        || heap.usage.analyzeCount != before.analyzeCount
    } == true
  }

  private func chooseIfDue(_ session: SQLSession) throws(EngineError) {
    let mode = session.settings.values["plan_cache_mode"]
    let isForced =
      mode == "force_generic_plan" || trials.isEmpty && !bound.hasParameters
      || session.engine.environment.budget.forces(.cachedPlans)
    guard isForced || trials.count >= Self.trialCount else { return }
    hasFixedLimits = false
    try adoptIfGood(bound, isForced: isForced, session)
    guard generic == nil, !steadyLimits.isEmpty else { return }
    hasFixedLimits = true
    try adoptIfGood(bound.fixing(steadyLimits, session), isForced: false, session)
  }

  private func adoptIfGood(_ bound: BoundStatement, isForced: Bool, _ session: SQLSession)
    throws(EngineError)
  {
    let planner = bound.planner(session)
    planner.isTentative = true
    let plan = try Plan(bound, planner)
    let estimate = Estimate(plan.node, planner)
    tables = ([plan.node] + planner.subplans.map(\.node)).flatMap(\.subtree).compactMap { node in
      node.scanned.flatMap(session.estimatedHeap(of:)).map {
        ($0.id, $0.versionCount, $0.usage.analyzeCount)
      }
    }
    let isGood =
      session.settings.values["plan_cache_mode"] != "force_custom_plan" && !planner.dependsOnValues
      && estimate.cost <= Self.genericCostMax && trials.allSatisfy(estimate.isAboutAsCheap)
    guard isForced || isGood else { return }
    (generic, memberLocks) = (plan, Array(planner.locks.dropFirst(bound.bindings.locks.count)))
  }
}
