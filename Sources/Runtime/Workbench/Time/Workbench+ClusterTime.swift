import EngineAPI
import EngineHost
import Simulation
import Topologies

extension Workbench {
  /// The simulated time of the cluster that commands act on; nil if none is open.
  package var clusterTime: ClusterTime? {
    let hosts = openHostsByFamily.filter { isReplicated($0.familyIndex) && !$0.host.isBusy }
    let current = hosts.first { $0.familyIndex == currentFamilyIndex }
    return (current ?? (hosts.count == 1 ? hosts[0] : nil)).flatMap { ClusterTime($0.host.engine) }
  }

  /// Runs a cluster command as a statement, so that it can be undone.
  /// - Parameter continuesStep: whether it is undone together with the last step.
  package func runClusterCommand(
    _ command: ClusterCommand, continuesStep: Bool = false, in chosen: EngineHost? = nil
  ) throws(EngineError) -> Outcome {
    let host = if let chosen { chosen } else { try clusterHost() }
    let before = ClusterTime(host.engine)?.advanced ?? 0
    // A `\settle` that fails has moved time too.
    let result = Result { () throws(EngineError) in
      try host.runClusterCommand(command, continuesStep: continuesStep)
    }
    let duration = (ClusterTime(host.engine)?.advanced ?? 0) - before
    guard duration > 0 else { return try result.get() }
    // The other clusters run for the same time, in the same step.
    let wasDeferred = interrupt.setDeferred(true)
    defer { interrupt.setDeferred(wasDeferred) }
    let time = min(duration, ClusterCommand.advanceMax)
    var following = ClusterCommand.run(time)
    if case .run(_, _, let isPreview, let holdsClocks) = command {
      following = .run(time, isPreview: isPreview, holdsClocks: holdsClocks)
    }
    for other in try clusterHosts() where other !== host {
      if steps.name(of: steps.last) == nil {
        steps.rename(steps.last, to: "\\" + command.words.joined(separator: " "))
      }
      steps.holdLast()
      defer { steps.release() }
      _ = try other.runClusterCommand(following, continuesStep: continuesStep)
    }
    try alignClusterClocks()
    return try result.get()
  }

  /// Runs `\advance`.
  /// - Parameter text: the duration as typed, which names the step.
  package func advanceCluster(by total: Tick, spelled text: String? = nil) throws(EngineError)
    -> Outcome
  {
    let duration = ClusterCommand.Amount(total, spelled: text)
    if total > ClusterCommand.advanceMax { return try advanceBeyondAnHour(by: duration) }
    guard try clusterHost().loadRunner?.isRunning == true else {
      return try runClusterCommand(.advance(duration))
    }
    // Between the slices, memory is checked and the trailing copy follows.
    return try advance(by: duration, inSlicesOf: Ticks.second) {
      (slice, isFirst) throws(EngineError) in
      try clusterHost().requireRoomForLoad()
      return try runClusterCommand(.run(slice), continuesStep: !isFirst)
    }
  }

  /// Simulating the heartbeats of a day can take minutes. Instead, the workbench's clock, which the
  /// nodes' clocks follow, moves by the whole duration, while the clusters run for an hour. Both
  /// take turns, so that replicas learn of expired keys and other effects of the clock.
  private func advanceBeyondAnHour(by duration: ClusterCommand.Amount) throws(EngineError)
    -> Outcome
  {
    guard !openHosts.contains(where: { $0.loadRunner?.isRunning == true }) else {
      throw .advanceUnderLoad
    }
    try waitForStatements()
    let turnCount = 60
    let turn = (duration.value / (turnCount * Ticks.millisecond) + 1) * Ticks.millisecond
    return try advance(by: duration, inSlicesOf: turn) { (slice, isFirst) throws(EngineError) in
      if isFirst { _ = steps.next() }
      steps.holdLast()
      defer { steps.release() }
      try moveClock(byMilliseconds: Int64(slice / Ticks.millisecond))
      let command = ClusterCommand.run(ClusterCommand.advanceMax / turnCount, holdsClocks: true)
      return try runClusterCommand(command, continuesStep: !isFirst)
    }
  }

  /// Runs `\advance` as one step of many slices, between which it can be interrupted.
  private func advance(
    by total: ClusterCommand.Amount, inSlicesOf length: Tick,
    run: (_ slice: Tick, _ isFirst: Bool) throws(EngineError) -> Outcome
  ) throws(EngineError) -> Outcome {
    var lines: [Substring] = []
    var done: Tick = 0
    var step: UInt64?
    defer {
      if let step, !steps.isHeld {
        let text = done == total.value ? total.text : Ticks.argumentText(done)
        steps.rename(step, to: "\\advance \(text)")
      }
    }
    repeat {
      if interrupt.isSet { throw .interrupted() }
      let slice = min(length, total.value - done)
      let outcome = try run(slice, step == nil)
      assert(step == nil || step == steps.last, "all slices belong to one step")
      step = steps.last
      done += slice
      if case .tag(let events, _) = outcome, events != ClusterTime.noEventsMessage {
        lines = (lines + events.split(separator: "\n")).suffix(20)
      }
    } while done < total.value
    return .tag(
      lines.isEmpty ? ClusterTime.noEventsMessage : lines.joined(separator: "\n"), notices: [])
  }

  /// Sets the clocks of a cluster that started later to those of the others.
  func alignClusterClocks() throws(EngineError) {
    let hosts = try clusterHosts()
    let elapsed = hosts.map(\.clusterElapsed).max() ?? 0
    for host in hosts where host.clusterElapsed < elapsed {
      _ = try host.runClusterCommand(.setClocks(ahead: elapsed), continuesStep: true)
    }
  }

  func clusterHosts() throws(EngineError) -> [EngineHost] {
    try families.indices.filter(isReplicated).map(localHost)
  }
}

extension EngineHost {
  fileprivate var clusterElapsed: Int { ClusterTime(engine)?.elapsed ?? 0 }

  func runClusterCommand(_ command: ClusterCommand, continuesStep: Bool) throws(EngineError)
    -> Outcome
  {
    let hosted = try hostedSession(for: .control)
    if continuesStep { return try continueStep(with: .request(command), in: hosted) }
    return try execute(.request(command), in: hosted)
  }
}
