import EngineAPI

/// Generates random fault schedules.
///
/// Each seed enables a random subset of the fault kinds (swarm testing): one run may have only
/// partitions, another only crashes, and a third a mix. Runs with all kinds at once rarely make
/// progress.
///
/// **Source:** A. Groce et al., "Swarm Testing", 2012.
package struct FaultGenerator {
  private enum FaultKind: CaseIterable {
    case partitions, bridges, oneWayCuts, crashes, restarts, pauses, delays, losses, duplicates
  }

  let nodeCount: Int
  /// The time by which all faults have been healed.
  let end: Tick
  private var random: SeededRandom
  private var steps: [Schedule.Step] = []

  package init(nodeCount: Int, duration: Tick, seed: UInt64) {
    self.nodeCount = nodeCount
    end = duration / 4 * 3
    random = RandomStreams.stream("faults", seed)
  }

  /// Generates the faults, sorted by time.
  package mutating func steps(meanPause: Tick) -> [Schedule.Step] {
    var kinds = FaultKind.allCases.filter { _ in random.chance(2, in: 5) }
    if kinds.isEmpty { kinds = [.partitions, .crashes] }
    var time = 0
    while true {
      time += Latency.exponential(mean: meanPause).draw(&random) + Ticks.millisecond
      // Round to milliseconds, so that the schedule is easier to read.
      time -= time % Ticks.millisecond
      guard time < end else { break }
      add(kinds[random.below(kinds.count)], at: time)
    }
    return steps.enumerated().sorted { ($0.element.time, $0.offset) < ($1.element.time, $1.offset) }
      .map(\.element)
  }

  private mutating func add(_ kind: FaultKind, at time: Tick) {
    let node = random.below(nodeCount)
    var other = random.below(nodeCount)
    if other == node { other = (node + 1) % nodeCount }
    let later = min(end, time + Ticks.millisecond * (20 + random.below(800)))
    switch kind {
    case .partitions: add([.partition(halves())], until: [.heal], time, later)
    case .bridges: add([.partition(bridgeSides())], until: [.heal], time, later)
    case .oneWayCuts: add([.cut(from: node, to: other)], until: [.heal], time, later)
    case .crashes:
      // Half of the crashed nodes restart quickly, in time to receive messages sent before the
      // crash.
      let soon = random.chance(1, in: 2) ? time + Ticks.millisecond * (1 + random.below(30)) : later
      add([.stop(node)], until: [.start(node)], time, soon)
    case .restarts:
      // Restart repeatedly, to expose state that the node failed to persist.
      var start = time
      for _ in 0..<10 + random.below(20) where start + 10 * Ticks.millisecond < end {
        add([.stop(node)], until: [.start(node)], start, start + Ticks.millisecond)
        start += Ticks.millisecond * (3 + random.below(12))
      }
    case .pauses: add([.pause(node)], until: [.start(node)], time, later)
    case .delays:
      let delay = Ticks.millisecond * (1 + random.below(200))
      add([.slow(node, by: delay)], until: [.slow(node, by: 0)], time, later)
    case .losses:
      add([.lose(percent: Double(1 + random.below(40)))], until: [.lose(percent: 0)], time, later)
    case .duplicates:
      add(
        [.duplicate(percent: Double(1 + random.below(50)))], until: [.duplicate(percent: 0)],
        time, later)
    }
  }

  private mutating func add(_ faults: [Fault], until repairs: [Fault], _ start: Tick, _ end: Tick) {
    steps += faults.map { .init(start, $0) } + repairs.map { .init(end, $0) }
  }

  private mutating func shuffledNodes() -> [Int] {
    var nodes = Array(0..<nodeCount)
    random.shuffle(&nodes)
    return nodes
  }

  private mutating func halves() -> [[Int]] {
    let nodes = shuffledNodes()
    let count = 1 + random.below(max(1, nodeCount - 1))
    return [nodes.prefix(count).sorted(), nodes.dropFirst(count).sorted()].filter { !$0.isEmpty }
  }

  /// Two groups of nodes, omitting one bridge node that stays connected to both.
  private mutating func bridgeSides() -> [[Int]] {
    let nodes = shuffledNodes().dropLast()
    let count = nodes.count / 2
    return [nodes.prefix(count).sorted(), nodes.dropFirst(count).sorted()].filter { !$0.isEmpty }
  }
}
