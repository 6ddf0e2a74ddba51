import EngineAPI

/// Chooses among candidate plans by running them side by side.
///
/// The candidate that first reaches its end, or fills a first batch, wins. Work is measured in
/// keys examined. If none finishes within the limit, the one with the most results wins.
///
/// **Source:** MongoDB 7.0, db/exec/multi_plan.cpp and db/query/plan_ranker.h.
struct PlanTrial {
  private static let resultCountMax = 101
  private static let workMax = 10_000

  let planner: Planner

  /// The work that a candidate did during the trial, for `allPlansExecution`.
  struct Result {
    let path: AccessPath
    let counts: ExecutionCounts
    let hasUnfinishedSort: Bool
  }

  /// One candidate's progress.
  private final class Run {
    let path: AccessPath
    let producer: IndexProducer
    let counts = ExecutionCounts()
    let results = CountingStage()
    /// Whether the plan sorts in memory, and so returns nothing until it has read all its input.
    let isBlocking: Bool
    let isCovered: Bool
    /// The work that the plan needed to finish, or nil while it is still running.
    var totalWork: Int?

    init(_ path: AccessPath, _ planner: Planner, _ test: DocumentTest?) {
      var scans = path.scans
      for position in scans.indices where scans[position].order == .keys {
        scans[position].order = .none
      }
      self.path = if case .index = path { .index(scans[0]) } else { path }
      isBlocking = !planner.sort.isEmpty && scans[0].order == .none
      isCovered = scans[0].isCovered
      producer = IndexProducer(planner.collection, scans, planner.context, test, counts)
    }

    func advance(to workMax: Int, goal: Int) throws(EngineError) {
      guard totalWork == nil else { return }
      func isFull() -> Bool { !isBlocking && results.count >= goal }
      let hasMore = try producer.run(into: results) { isFull() || counts.keysExamined > workMax }
      if isFull() {
        totalWork = counts.keysExamined
      } else if !hasMore {
        // Finding the end of a single range takes a step that examines no key.
        totalWork =
          counts.keysExamined + (producer.examinesLastKey ? 0 : 1)
          + (isBlocking ? min(results.count, goal) : 0)
      }
    }

    /// Smaller is better. Ties go to plans without a fetch or a sort.
    var rank: (Int, Int, Int) {
      (
        totalWork ?? .max, isBlocking && totalWork == nil ? 0 : -results.count,
        (isCovered ? 0 : 1) + (isBlocking ? 1 : 0)
      )
    }
  }

  /// - Returns: the winner's position, and each candidate's result, the winner's first. A single
  ///   candidate needs no trial, and has no result.
  func run(_ candidates: [AccessPath]) throws(EngineError) -> (winner: Int, results: [Result]) {
    guard candidates.count > 1 else { return (0, []) }
    let test = FilterCompiler(planner.context).compile(
      .and(planner.conjuncts.map(\.trialFilter)))
    let runs = candidates.map { Run($0, planner, test) }
    let options = planner.options
    let goal = min(options.limit, Self.resultCountMax).saturatingAdd(options.skip)
    var (limit, best) = (0, Self.workMax)
    while limit < best {
      limit = min(2 * limit + 4, best)
      for run in runs {
        try run.advance(to: min(limit, best), goal: goal)
        best = min(best, run.totalWork ?? .max)
      }
    }
    let winner = runs.indices.min { runs[$0].rank < runs[$1].rank } ?? 0
    var results = runs.map {
      Result(
        path: $0.path, counts: $0.counts, hasUnfinishedSort: $0.isBlocking && $0.totalWork == nil)
    }
    results.insert(results.remove(at: winner), at: 0)
    return (winner, results)
  }
}
