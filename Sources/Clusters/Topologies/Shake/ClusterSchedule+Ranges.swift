import EngineAPI
import Simulation

/// Random clocks, splits and leader moves for a ``RangeCluster``.
extension ClusterSchedule {
  /// Puts one clock ahead by `bound`, one behind, and the others in between. Each clock jumps once,
  /// so that removing steps cannot increase its error.
  mutating func addClockErrors(upTo bound: Tick) {
    var (random, nodes) = (random(stream: 102), Array(0..<nodeCount))
    random.shuffle(&nodes)
    for (index, node) in nodes.enumerated() {
      let error = index < 2 ? bound * (1 - 2 * index) : bound * (random.below(21) - 10) / 10
      let time = random.chance(1, in: 4) ? duringBurst(&random) : 0
      if error != 0 { add([.init(time, .skew(node, by: error))]) }
    }
  }

  mutating func addRangeCommands(on table: String, keys: [Int]) {
    var random = random(stream: 103)
    for key in keys.dropFirst() {
      let time = random.chance(1, in: 3) ? 0 : duringBurst(&random)
      steps.append(Step(time: time, command: .split(table, at: "\(key)")))
      guard random.chance(1, in: 3) else { continue }
      let node = Fault.name(of: random.below(nodeCount))
      let command = ClusterCommand.lead(table: table, at: "\(key)", on: node)
      steps.append(Step(time: duringBurst(&random), command: command))
    }
    add([])
  }

  func duringBurst(_ random: inout SeededRandom) -> Tick {
    let starts = bursts
    return starts[random.below(starts.count)] + random.below(20) * Ticks.millisecond
  }

  /// Whether a clock can be further than a bound from true time.
  func exceedsClockError(_ bound: Tick) -> Bool {
    var errors: [Int: Tick] = [:]
    return steps.contains { step in
      if case .drift = step.fault { return true }
      guard case .skew(let node, let jump) = step.fault else { return false }
      errors[node, default: 0] += jump
      return abs(errors[node, default: 0]) > bound
    }
  }
}
