import EngineAPI

/// A shard migration while clients write, optionally with a crash.
struct MoveSimulation {
  /// Crashes `node` at `time` and restarts it after `downTime`.
  struct Crash: Equatable, Sendable {
    var node: Int
    var time: Tick
  }

  struct Result {
    /// The linearizability violation that the checker found; nil if there is none.
    var linearizabilityViolation: String?
    var lostCount = 0
    /// The number of epochs in which both shards accepted writes.
    var splitBrainEpochCount = 0
    var isMoved = false
    /// The unavailability window, from fencing the source until the target starts serving.
    var pause: Tick = 0
    /// The time from the start of the migration until the source is fenced.
    var copyDuration: Tick = 0
    /// The times at which a shard or the directory processed an event during the migration.
    var steps: [Tick] = []
    var recording: Recording?
  }

  private static let startTime = 100 * Ticks.millisecond
  private static let downTime = 60 * Ticks.millisecond
  private static let settlingTime = 600 * Ticks.millisecond

  var seed: UInt64
  var fences = true
  var crash: Crash?
  var latency = 5 * Ticks.millisecond
  var copyingTime = 100 * Ticks.millisecond

  func run(isRecorded: Bool = false) -> Result {
    let nodes = (0..<MoveNode.fronts.upperBound).map {
      MoveNode(id: $0, fences: fences, copyingTime: copyingTime)
    }
    var workload = Workload(clientCount: 4)
    (workload.routing, workload.keyCount, workload.swapShare) = (.front(MoveNode.fronts), 3, 0)
    (workload.writeShare, workload.timeout) = (0.5, 300 * Ticks.millisecond)
    workload.pause = .uniform(2 * Ticks.millisecond, 20 * Ticks.millisecond)
    var steps: [Schedule.Step] = []
    if let crash {
      steps = [
        .init(crash.time, .stop(crash.node)), .init(crash.time + Self.downTime, .start(crash.node)),
      ]
    }
    var trial = SimulationRun(
      World(nodes, latency: .constant(latency), seed: seed), workload, steps)
    trial.lastCall = Self.startTime + Self.settlingTime
    trial.start()
    var (result, watch) = (Result(), MigrationObserver())
    _ = trial.run(until: Self.startTime)
    if isRecorded { trial.record("a migration with fencing") { $0.migrationDescription } }
    trial.begin(at: MoveNode.directory)
    _ = trial.run(until: Self.startTime + Self.settlingTime + Ticks.second) { world, node in
      watch.observe(at: node, in: world)
      return nil
    }
    let target = trial.world.members[MoveNode.target]
    result.isMoved = trial.world.members[MoveNode.directory].node.phase == .moved
    result.linearizabilityViolation = trial.history.linearizabilityViolation
    let (old, new) = (
      trial.world.members[MoveNode.source].disk.records, target.disk.records
    )
    // The surviving writes: those in the copied image, plus those that the target logged after it.
    let imageCount = new.lazy.compactMap(\.imageCount).first ?? old.count
    let kept = Set(old.compactMap(\.command).prefix(imageCount) + new.compactMap(\.command))
    result.lostCount = trial.history.operations.count {
      !$0.command.isRead && $0.hasSucceeded && !kept.contains($0.command)
    }
    result.splitBrainEpochCount = watch.splitBrainEpochCount(trial.world)
    (result.steps, result.recording) = (watch.steps, trial.recording)
    result.copyDuration = (watch.fencedTime ?? 0) - Self.startTime
    result.pause = (watch.servingTime ?? 0) - (watch.fencedTime ?? 0)
    return result
  }
}

extension MoveNode {
  fileprivate var migrationDescription: FigureText {
    if id == Self.directory { return "directory: \(String(describing: phase), .accent)" }
    if Self.fronts.contains(id) { return "router" }
    let name = id == Self.source ? "source" : "target"
    guard let epoch else {
      return "\(name), \("not serving", .warning), \(counted(count, "write"))"
    }
    return "\(name), \("serving epoch \(epoch)", .good)"
  }
}

/// Observes the shards' logs during a migration.
private struct MigrationObserver {
  var steps: [Tick] = []
  var fencedTime: Tick?
  var servingTime: Tick?

  mutating func observe(at node: Int, in world: World<MoveNode>) {
    guard node <= MoveNode.directory, servingTime == nil else { return }
    if steps.last != world.now { steps.append(world.now) }
    for record in world.effects.records {
      switch record {
      case .fenced: fencedTime = fencedTime ?? world.now
      case .serves: servingTime = world.now
      default: break
      }
    }
  }

  /// The number of epochs in which both shards accepted client writes.
  func splitBrainEpochCount(_ world: World<MoveNode>) -> Int {
    let epochs = [MoveNode.source, MoveNode.target].map { node in
      Set(
        world.members[node].disk.records.compactMap { record -> Int? in
          if case .executed(_, let epoch) = record, epoch > 0 { epoch } else { nil }
        })
    }
    return epochs[0].intersection(epochs[1]).count
  }
}
