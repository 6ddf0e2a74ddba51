import EngineAPI

/// Runs a fleet through one failure while clients write, and checks the result.
struct FleetSimulation {
  enum Failure: Sendable {
    case none
    case primaryCrash
    case primaryAndOrchestratorCrash
    /// The primary and one client lose contact with the orchestrators and the store, but the
    /// primary still reaches its replicas.
    case partition
  }

  /// One step of the run.
  struct Step {
    var time: Tick
    var frame: Playback.Frame
    /// Whether the step only shows progress, such as that of a copy, rather than an event.
    var isProgress = false
  }

  let options: FleetOptions
  private(set) var world: World<FleetNode>
  private(set) var failureTime: Tick = 0
  /// When the shard was back at its replication factor, without the first primary.
  private(set) var repairTime: Tick?
  private(set) var steps: [Step] = []

  /// - Parameter isRecorded: whether to keep ``steps``.
  init(_ options: FleetOptions, _ failure: Failure, seed: UInt64, isRecorded: Bool = false) {
    self.options = options
    let first = options.firstConfiguration
    var processes: [any FleetProcess] = options.machines.map { FleetMachine(id: $0, options) }
    processes.append(FleetStore(options: options, configuration: first))
    for isStandby in [false, true] {
      processes.append(FleetOrchestrator(options, isStandby: isStandby))
    }
    for write in 1...2 { processes.append(FleetClient(nextWrite: write, configuration: first)) }
    world = World(
      processes.map { FleetNode(process: $0) },
      latency: .uniform(Ticks.millisecond, 3 * Ticks.millisecond), seed: seed)
    world.trace.isEnabled = isRecorded
    world.apply(.lose(percent: options.lossPercent))
    world.start()
    if !options.hasStandby { world.stop(options.standby) }
    failureTime = Ticks.second / 2 + world.random.network.below(options.heartbeatInterval)
    world.run(until: failureTime)
    record("Two clients write to the primary, n\(configuration.primary + 1).")
    inject(failure)
    run(isFailing: failure != .none)
  }

  private mutating func inject(_ failure: Failure) {
    let primary = configuration.primary
    switch failure {
    case .none: break
    case .primaryCrash:
      world.stop(primary)
      record("n\(primary + 1) crashes.", isFault: true)
    case .primaryAndOrchestratorCrash:
      for node in [primary, options.orchestrator] { world.stop(node) }
      record("n\(primary + 1) and the orchestrator crash.", isFault: true)
    case .partition:
      let controlPlane = [options.store, options.orchestrator, options.standby]
      world.apply(.partition([[primary, options.clients[0]], controlPlane]))
      record("A partition cuts n\(primary + 1) and c1 off from the orchestrators.", isFault: true)
    }
  }

  /// Runs until the shard is repaired, or for twice as long as that should take.
  private mutating func run(isFailing: Bool) {
    let copyTime = options.chunkCount * FleetOptions.chunkTime
    let detection = options.timeout + 5 * options.heartbeatInterval
    var end = failureTime + 2 * (detection + (isFailing ? copyTime : 0))
    var (nextFrame, isResumed) = (failureTime + options.timeout / 2, !isFailing)
    let failed = configuration.primary
    while let result = world.next(until: end) {
      guard case .step(let node) = result else { continue }
      for remark in world.effects.remarks { record(remark) }
      if !isResumed, let last = process(node, as: FleetClient.self)?.acknowledgments.last,
        last.machine != failed, last.time > failureTime
      {
        isResumed = true
        record("n\(last.machine + 1) acknowledges its first write.")
      }
      if node == options.store, isFailing, repairTime == nil,
        configuration.members.count == options.replicationFactor,
        !configuration.members.contains(failed)
      {
        repairTime = world.now
        end = world.now + options.heartbeatInterval
      }
      guard world.now >= nextFrame, repairTime == nil else { continue }
      nextFrame = world.now + max(options.timeout, copyTime / 4)
      if let joiner = configuration.joiner {
        let chunkCount = process(configuration.primary, as: FleetMachine.self)?.copiedChunkCount
        let share = Double(chunkCount ?? 0) / Double(options.chunkCount)
        record("n\(joiner + 1) has received \(share.percent) of the snapshot.", isProgress: true)
      } else if !isResumed {
        record("The orchestrator waits for the heartbeat timeout.", isProgress: true)
      }
    }
    record(
      "The shard has \(counted(completeCopyCount, "complete copy", "complete copies")); "
        + "\(counted(lostCount, "acknowledged write is", "acknowledged writes are")) lost.",
      isFault: lostCount > 0)
  }

  private mutating func record(
    _ caption: String, isFault: Bool = false, isProgress: Bool = false
  ) {
    guard world.trace.isEnabled else { return }
    let frame = Playback.Frame(caption, figure(), isFault: isFault)
    steps.append(Step(time: world.now - failureTime, frame: frame, isProgress: isProgress))
  }

  // Measurements.

  func process<Process>(_ node: Int, as type: Process.Type) -> Process? {
    world.members[node].node.process as? Process
  }

  var configuration: FleetConfiguration {
    process(options.store, as: FleetStore.self)?.configuration ?? options.firstConfiguration
  }

  var acknowledgments: [(write: Int, time: Tick, machine: Int)] {
    options.clients.flatMap { process($0, as: FleetClient.self)?.acknowledgments ?? [] }
  }

  private func missingCount(on machine: Int) -> Int {
    let log = Set(process(machine, as: FleetMachine.self)?.log ?? [])
    return acknowledgments.count { !log.contains($0.write) }
  }

  /// Acknowledged writes that the current primary does not have.
  var lostCount: Int { missingCount(on: configuration.primary) }

  /// Running members of the configuration that have every acknowledged write.
  var completeCopyCount: Int {
    configuration.members.count { world.members[$0].state == .running && missingCount(on: $0) == 0 }
  }

  /// The longest time without an acknowledged write, from the failure on.
  var outage: Tick {
    let times = acknowledgments.map(\.time).filter { $0 > failureTime }.sorted()
    return zip([failureTime] + times, times + [world.now]).map { $1 - $0 }.max() ?? 0
  }
}
