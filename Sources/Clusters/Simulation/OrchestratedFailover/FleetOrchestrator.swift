import EngineAPI

/// The control loop: it compares the machines that send heartbeats with the configuration, and
/// proposes one correction at a time.
///
/// The standby receives the same heartbeats, and runs the loop while the orchestrator is silent.
struct FleetOrchestrator: FleetProcess {
  let options: FleetOptions
  let isStandby: Bool
  private(set) var isActive: Bool
  private var configuration: FleetConfiguration
  private var lastHeartbeats: [Tick]
  /// The epoch in which the primary reported that the joining machine has caught up.
  private var caughtUpEpoch = 0
  private var announcedEpoch = 0

  init(_ options: FleetOptions, isStandby: Bool) {
    (self.options, self.isStandby, isActive) = (options, isStandby, !isStandby)
    configuration = options.firstConfiguration
    lastHeartbeats = Array(repeating: 0, count: options.standby)
  }

  var period: Tick { options.heartbeatInterval }

  func silence(of node: Int, at now: Tick) -> Tick { now - lastHeartbeats[node] }

  mutating func receive(
    _ message: FleetMessage, from sender: Int, _ effects: inout FleetNode.Changes
  ) {
    switch message {
    case .heartbeat(let epoch, let hasJoinerCaughtUp):
      lastHeartbeats[sender] = effects.now
      if hasJoinerCaughtUp { caughtUpEpoch = max(caughtUpEpoch, epoch) }
    case .configuration(let new) where new.epoch > configuration.epoch: configuration = new
    default: break
    }
  }

  mutating func tick(_ effects: inout FleetNode.Changes) {
    if isStandby {
      let wasActive = isActive
      isActive = silence(of: options.orchestrator, at: effects.now) > options.timeout
      if isActive, !wasActive {
        effects.trace("The orchestrator is silent; its standby takes over.")
      }
    } else {
      effects.send(
        .heartbeat(epoch: configuration.epoch, hasJoinerCaughtUp: false), to: options.standby)
    }
    guard isActive, let (next, reason) = correction(at: effects.now) else { return }
    if next.epoch > announcedEpoch { effects.trace(reason) }
    announcedEpoch = next.epoch
    effects.send(.propose(next), to: options.store)
  }

  /// The most urgent change, with its reason; nil if none is needed or possible.
  private func correction(at now: Tick) -> (FleetConfiguration, String)? {
    func isAlive(_ machine: Int) -> Bool { silence(of: machine, at: now) <= options.timeout }
    func suspicion(_ machine: Int) -> String {
      "No heartbeat from n\(machine + 1) for \(Ticks.text(silence(of: machine, at: now)))"
    }
    let name = isStandby ? "the standby" : "the orchestrator"
    var next = configuration
    next.epoch += 1
    if !isAlive(next.primary) {
      guard let successor = next.replicas.first(where: isAlive) else { return nil }
      (next.primary, next.joiner) = (successor, nil)
      next.replicas.removeAll { $0 == successor }
      return (next, "\(suspicion(configuration.primary)): \(name) promotes n\(successor + 1).")
    }
    if let dead = (next.replicas + [next.joiner].compactMap { $0 }).first(where: { !isAlive($0) }) {
      next.replicas.removeAll { $0 == dead }
      if next.joiner == dead { next.joiner = nil }
      return (next, "\(suspicion(dead)): \(name) removes it.")
    }
    if let joiner = next.joiner {
      guard caughtUpEpoch == configuration.epoch else { return nil }
      (next.replicas, next.joiner) = (next.replicas + [joiner], nil)
      return (next, "n\(joiner + 1) has caught up: \(name) makes it a replica.")
    }
    guard next.members.count < options.replicationFactor,
      let spare = options.machines.first(where: { !next.members.contains($0) && isAlive($0) })
    else { return nil }
    next.joiner = spare
    let copies = "\(next.members.count) of \(options.replicationFactor) copies"
    return (next, "The shard has \(copies): \(name) starts a copy to the spare n\(spare + 1).")
  }
}

/// Holds the configuration, and accepts only a proposal for the next epoch.
struct FleetStore: FleetProcess {
  let options: FleetOptions
  var configuration: FleetConfiguration

  var period: Tick { options.heartbeatInterval }

  func tick(_ effects: inout FleetNode.Changes) {
    for node in options.machines + [options.orchestrator, options.standby] + options.clients {
      effects.send(.configuration(configuration), to: node)
    }
  }

  mutating func receive(
    _ message: FleetMessage, from sender: Int, _ effects: inout FleetNode.Changes
  ) {
    guard case .propose(let next) = message, next.epoch == configuration.epoch + 1 else { return }
    configuration = next
    tick(&effects)
  }
}
