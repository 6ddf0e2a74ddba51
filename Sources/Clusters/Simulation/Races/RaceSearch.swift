/// Enumerates the orders of concurrent actors, those with the fewest forced switches first.
///
/// ```swift
/// while var run = search.nextRun() {
///   reset()
///   while let index = run.choose(from: readyActors) { step(index) }
///   search.finish(run)
/// }
/// ```
///
/// The search knows nothing about the actors in advance. Each finished run shows which other actors
/// were ready at each step, and each of those choices starts a later run.
///
/// Invariants, for actors that behave the same whenever their order is the same:
/// 1. Every order within the bound runs exactly once.
/// 2. The number of forced switches never decreases, so the serial orders come first, and the first
///    order that fails is a smallest one.
///
/// **Source:** iterative context bounding; M. Musuvathi and S. Qadeer, PLDI 2007 (CHESS).
public struct RaceSearch: Sendable {
  private struct Branch: Sendable {
    /// The steps before the choice. The branches of one run share their storage.
    var prefix: ArraySlice<Int>
    var actorIndex: Int?
  }

  /// The number of finished runs.
  public private(set) var runCount = 0
  /// The untried branches, by their number of forced switches.
  private var queues: [ArraySlice<Branch>] = [[Branch(prefix: [], actorIndex: nil)]]
  private var level = 0
  private let forcedSwitchCountMax: Int

  public init(forcedSwitchCountMax: Int = .max) { self.forcedSwitchCountMax = forcedSwitchCountMax }

  /// Between runs: whether every order has run, with any number of forced switches.
  public var isExhaustive: Bool { queues.allSatisfy(\.isEmpty) }

  /// Between runs: every order with at most this many forced switches has run. Nil if a serial
  /// order remains.
  public var completedBound: Int? {
    guard let open = queues.firstIndex(where: { !$0.isEmpty }) else { return level }
    return open == 0 ? nil : open - 1
  }

  /// - Returns: nil when every order within the bound has run.
  public mutating func nextRun() -> RaceRun? {
    guard let open = queues.firstIndex(where: { !$0.isEmpty }), open <= forcedSwitchCountMax,
      let branch = queues[open].popFirst()
    else { return nil }
    level = open
    let steps = Array(branch.prefix) + (branch.actorIndex.map { [$0] } ?? [])
    return RaceRun(following: RaceSchedule(steps: steps))
  }

  /// Queues the orders that branch off the last run from ``nextRun()``.
  /// - Parameter mayConflict: whether the step with this index may affect, or depend on, any step
  ///   of another actor. If not, a forced switch before it is skipped, because one after it has the
  ///   same effect.
  public mutating func finish(_ run: RaceRun, mayConflict: (Int) -> Bool = { _ in true }) {
    runCount += 1
    if queues.count == level + 1 { queues.append([]) }
    let steps = run.steps
    // A run that left its schedule could queue its own branch again, without end.
    guard !run.hasDiverged else { return }
    for index in run.scheduledCount..<steps.count {
      let isForced = run.canContinue(at: index)
      guard !isForced || mayConflict(index) else { continue }
      for other in run.choices[index].ready where other != steps[index] {
        queues[level + (isForced ? 1 : 0)].append(
          Branch(prefix: steps[..<index], actorIndex: other))
      }
    }
  }
}
