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
    var unordered: String?
    var lostCount = 0
    /// The number of epochs in which both shards accepted writes.
    var disputedCount = 0
    var isMoved = false
    /// The unavailability window, from fencing the source until the target starts serving.
    var pause: Tick = 0
    /// The time from the start of the migration until the source is fenced.
    var copying: Tick = 0
    /// The times at which a shard or the directory processed an event during the migration.
    var steps: [Tick] = []
    var recording: Recording?
  }

  private static let begin = 100 * Ticks.millisecond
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
    (workload.place, workload.keyCount, workload.swapShare) = (.front(MoveNode.fronts), 3, 0)
    (workload.writeShare, workload.patience) = (0.5, 300 * Ticks.millisecond)
    workload.pause = .uniform(2 * Ticks.millisecond, 20 * Ticks.millisecond)
    var steps: [Schedule.Step] = []
    if let crash {
      steps = [
        .init(crash.time, .stop(crash.node)), .init(crash.time + Self.downTime, .start(crash.node)),
      ]
    }
    var trial = SimulationRun(
      World(nodes, latency: .constant(latency), seed: seed), workload, steps)
    trial.lastCall = Self.begin + Self.settlingTime
    trial.start()
    var (result, watch) = (Result(), MoveWatch())
    _ = trial.run(until: Self.begin)
    if isRecorded { trial.record("a migration with fencing") { $0.migrationDescription } }
    trial.begin(at: MoveNode.directory)
    _ = trial.run(until: Self.begin + Self.settlingTime + Ticks.second) { world, node in
      watch.look(at: node, in: world)
      return nil
    }
    let target = trial.world.members[MoveNode.target]
    result.isMoved = trial.world.members[MoveNode.directory].node.phase == .moved
    result.unordered = trial.history.unorderedRead
    let (old, new) = (
      trial.world.members[MoveNode.source].disk.records, target.disk.records
    )
    // The surviving writes: those in the copied image, plus those that the target logged after it.
    let imageCount = new.lazy.compactMap(\.imageCount).first ?? old.count
    let kept = Set(old.compactMap(\.command).prefix(imageCount) + new.compactMap(\.command))
    result.lostCount = trial.history.operations.count {
      !$0.command.isRead && $0.hasSucceeded && !kept.contains($0.command)
    }
    result.disputedCount = watch.disputedCount(trial.world)
    (result.steps, result.recording) = (watch.steps, trial.recording)
    result.copying = (watch.fenced ?? 0) - Self.begin
    result.pause = (watch.served ?? 0) - (watch.fenced ?? 0)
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
private struct MoveWatch {
  var steps: [Tick] = []
  var fenced: Tick?
  var served: Tick?

  mutating func look(at node: Int, in world: World<MoveNode>) {
    guard node <= MoveNode.directory, served == nil else { return }
    if steps.last != world.now { steps.append(world.now) }
    for record in world.effects.records {
      switch record {
      case .fenced: fenced = fenced ?? world.now
      case .serves: served = world.now
      default: break
      }
    }
  }

  /// The number of epochs in which both shards accepted client writes.
  func disputedCount(_ world: World<MoveNode>) -> Int {
    let epochs = [MoveNode.source, MoveNode.target].map { node in
      Set(
        world.members[node].disk.records.compactMap { record -> Int? in
          if case .did(_, let epoch) = record, epoch > 0 { epoch } else { nil }
        })
    }
    return epochs[0].intersection(epochs[1]).count
  }
}
