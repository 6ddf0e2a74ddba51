import EngineAPI

/// Finds the fewest candidates that make a statement read much less, by running it on a copy.
///
///     build together ─► drop those whose absence helps ─► drop those that save little ─► advice
///
/// They are built together because a join or an OR may need two. An index that the planner
/// overrates can hide a better one, so those go first. Expensive builds get a second round, which
/// runs only if the cheap ones leave much to gain.
///
/// Invariants:
/// 1. The advised indexes were measured together, without any other candidate.
/// 2. The budget counts estimates and polls, never time, so the advice is the same everywhere.
struct IndexAdviser {
  /// The budget of `\why`: about three seconds.
  static let budgetMicroseconds = 3_000_000
  /// Advice must reduce the reads by this factor.
  static let gainMin = 3
  private static let firstRoundMicroseconds = 700_000
  /// After this gain in the first round, there is no second.
  private static let sufficientGain = 50
  private static let pollMicroseconds = 100

  /// One run of the statement.
  private struct Run {
    var candidates: Set<Int>
    var used: Set<Int>
    var readCount: Int
  }

  private enum Stop: Error {
    case overBudget
    case failed(EngineError)
  }

  private let search: IndexSearch
  private let trial: any IndexTrial
  private let budget: StatementBudget
  private var remainingMicroseconds: Int
  /// The candidates that have not been measured yet, the cheapest first.
  private var pending: [Int]
  private var advice: IndexAdvice

  init(_ search: IndexSearch, _ trial: any IndexTrial, _ budget: StatementBudget, microseconds: Int)
  {
    (self.search, self.trial, self.budget) = (search, trial, budget)
    remainingMicroseconds = microseconds
    pending = search.candidates.indices.sorted {
      (search.candidates[$0].buildMicroseconds, $0) < (search.candidates[$1].buildMicroseconds, $1)
    }
    advice = IndexAdvice(unit: search.unit, premise: search.premise)
  }

  /// - Returns: nil if the statement turns out to read too little to need an index.
  mutating func advise() -> IndexAdvice? {
    do throws(Stop) {
      let known = search.readCount
      let before = if let known { known } else { try run([], readCountMax: .max)?.readCount ?? 0 }
      guard before >= search.readCountMin else { return nil }
      advice.readCountBefore = before
      let built = try round(adding: [], microseconds: Self.firstRoundMicroseconds, before)
      if let after = advice.readCountAfter, after <= before / Self.sufficientGain { return advice }
      _ = try round(adding: built, microseconds: .max, before)
    } catch {
      if case .failed(let cause) = error { advice.obstacle = Self.obstacle(cause) }
    }
    advice.untried = pending.sorted().map { search.candidates[$0].summary }
    return advice
  }

  /// Whether a build leaves a tenth of the budget for the runs.
  static func affords(_ microseconds: Int, within remaining: Int) -> Bool {
    microseconds <= remaining - budgetMicroseconds / 10
  }

  static func obstacle(_ error: EngineError) -> String {
    error.category == .interrupted
      ? "the trial was interrupted" : "the trial failed: \(error.message)"
  }

  /// - Returns: all candidates that have been built.
  private mutating func round(adding earlier: Set<Int>, microseconds: Int, _ before: Int)
    throws(Stop) -> Set<Int>
  {
    var (built, allowance) = (earlier, microseconds)
    for position in pending {
      let cost = search.candidates[position].buildMicroseconds
      guard cost <= allowance, Self.affords(cost, within: remainingMicroseconds) else { break }
      (allowance, remainingMicroseconds) = (allowance - cost, remainingMicroseconds - cost)
      if try build(position) {
        built.insert(position)
      } else {
        pending.removeAll { $0 == position }
      }
    }
    guard built != earlier else { return built }
    let best = try reduce(built, before)
    pending.removeAll(where: built.contains)
    advice.triedCount = built.count
    guard let best, !best.candidates.isEmpty, best.readCount * Self.gainMin <= before,
      best.readCount < advice.readCountAfter ?? .max
    else { return built }
    advice.indexes = best.candidates.sorted().map { search.candidates[$0] }
    advice.readCountAfter = best.readCount
    return built
  }

  /// - Returns: false if the engine refuses the index, as for a type that has no order.
  private func build(_ position: Int) throws(Stop) -> Bool {
    let memoryStopCount = budget.memoryStopCount
    do throws(EngineError) { try trial.build(position) } catch {
      guard error.category != .interrupted, budget.memoryStopCount == memoryStopCount else {
        throw .failed(error)
      }
      return false
    }
    return true
  }

  private mutating func reduce(_ built: Set<Int>, _ before: Int) throws(Stop) -> Run? {
    var best =
      try run(built, readCountMax: before)
      ?? Run(candidates: built, used: built, readCount: before)
    var tested: Set<Int> = []
    while let position = best.used.subtracting(tested).max() {
      tested.insert(position)
      let others = best.candidates.subtracting([position])
      if !others.isEmpty, let better = try run(others, readCountMax: best.readCount / 2) {
        best = better
      }
    }
    guard best.readCount * Self.gainMin <= before else { return nil }
    let tolerated = min(best.readCount * 3 / 2 + 4, before / Self.gainMin)
    var measured = best.candidates
    for position in best.candidates.sorted(by: >) {
      let others = best.candidates.subtracting([position])
      if !best.used.contains(position) {
        best.candidates = others
      } else if !others.isEmpty, let simpler = try run(others, readCountMax: tolerated),
        simpler.used.count <= best.used.count
      {
        (best, measured) = (simpler, others)
      }
    }
    return measured == best.candidates ? best : try run(best.candidates, readCountMax: before)
  }

  /// - Returns: nil if the run reads more than the limit, at which it is stopped.
  private mutating func run(_ candidates: Set<Int>, readCountMax: Int) throws(Stop) -> Run? {
    let (trial, budget, start) = (trial, budget, budget.pollCount)
    let pollCountMax = remainingMicroseconds / Self.pollMicroseconds
    budget.isOverLimit = {
      trial.readCount > readCountMax || budget.pollCount &- start > pollCountMax
    }
    defer {
      budget.isOverLimit = nil
      remainingMicroseconds -= (budget.pollCount &- start) * Self.pollMicroseconds
    }
    let used: Set<Int>
    do throws(EngineError) { used = try trial.run(with: candidates) } catch {
      if budget.interrupt.isSet { throw .failed(.interrupted()) }
      if trial.readCount > readCountMax { return nil }
      throw budget.pollCount &- start > pollCountMax ? .overBudget : .failed(error)
    }
    guard trial.readCount <= readCountMax else { return nil }
    return Run(candidates: candidates, used: used, readCount: trial.readCount)
  }
}
