import ChangeCapture
import EngineAPI
import EngineHost
import Topologies

/// The flows of a workbench, which propagate table changes to other families between statements.
///
/// Invariants:
/// 1. ``running`` has the flows that the applied entries of ``history`` give. Only their progress
///    changes without an entry.
/// 2. A flow's writes belong to the step that caused them, and are undone with it.
/// 3. No flow advances while a statement is paused.
package final class Flows {
  /// The name of the session that flows use in each family.
  static let sessionName = CaptureCommand.sessionName

  package private(set) var running: [LiveFlow] = []
  private(set) var history = FlowHistory()
  private let engines: Engines

  init(_ engines: Engines) { self.engines = engines }

  /// The history with each flow's latest counters.
  func snapshot() -> FlowHistory {
    history.store(running)
    return history
  }

  /// Runs the flows of another history. An empty one ends them all, and changes no data.
  func restore(_ snapshot: FlowHistory) {
    history = snapshot
    running = snapshot.running
  }

  /// A new fork has the stale writes of its source.
  func noteFork(_ fork: EngineHost, of source: EngineHost) {
    if history.staleLineages.contains(source.lineage) { history.staleLineages.insert(fork.lineage) }
  }

  /// Stops the flows that read from a host, as a part of the last step.
  func stop(readingFrom host: EngineHost, because reason: String) {
    for live in running where live.stopReason == nil && live.upstream.contains(host.lineage) {
      let stop = FlowHistory.Action.stop(live.number, reason: reason)
      apply(.init(step: engines.steps.last, lineage: host.lineage, action: stop))
    }
  }

  /// Starts a flow, or resumes one that another process started.
  package func begin(_ flow: ChangeFlow, isPaused: Bool = false) throws(EngineError) {
    try engines.servers.expectLocalEngine(
      try engines.families.requireIndex(named: flow.sourceFamily))
    if let other = running.first(where: { $0.flow.collides(with: flow) })?.flow {
      throw EngineError(
        "flow", .conflict,
        "\(flow.table) would be written under the same names as \(other.table) of "
          + other.sourceFamily, hint: "Rename one of the two.")
    }
    for index in running.indices { stopIfTopicIsLost(index) }
    advance()
    let hosts = try flow.families.map(engines.localHost(named:))
    engines.steps.hold(as: "\\flow \(flow.sourceFamily) \(flow.table)")
    defer { engines.steps.release() }
    var live = LiveFlow(flow: flow, number: history.started.count, lineages: hosts.map(\.lineage))
    let earlier = running.first { $0.name == live.name }
    let hasMoved = earlier.map { $0.stopReason != nil || $0.upstream != live.upstream } ?? false
    let databases = HostedDatabases(engines, live)
    try live.flow.begin(
      databases, startsOver: hasMoved || earlier == nil && flow.needsNewSnapshot(databases),
      staleTargets: hosts.filter { history.staleLineages.contains($0.lineage) }.map(\.family.name))
    history.staleLineages.subtract(live.lineages)
    history.started.append(live)
    record(.begin(live.number), on: hosts[0])
    if isPaused { record(.pause(true, family: flow.sourceFamily), on: hosts[0]) }
  }

  /// Pauses or resumes all flows.
  package func setPaused(_ isPaused: Bool) throws(EngineError) {
    if isPaused { advance() }
    engines.steps.hold(as: isPaused ? "\\flow pause" : "\\flow resume")
    defer { engines.steps.release() }
    while let live = running.first(where: { $0.isPaused != isPaused }) {
      record(.pause(isPaused, family: live.flow.sourceFamily), on: try source(of: live))
    }
  }

  /// Ends all flows, also if their source is not the current fork.
  package func endAll() throws(EngineError) {
    advance()
    engines.steps.hold(as: "\\flow off")
    defer { engines.steps.release() }
    while let first = running.first {
      for live in running where live.flow.sourceFamily == first.flow.sourceFamily {
        let host = try source(of: live)
        guard host.lineage == live.lineages[0] else { continue }
        try live.flow.end(HostedDatabases(engines, live, only: host))
        try host.flushBuffers()
      }
      record(.end(family: first.flow.sourceFamily), on: try source(of: first))
    }
    try endCapturesBelowSavedClusters()
  }

  /// A later process that returns to the standalone data cannot know which flows have ended.
  func endCapturesBelowSavedClusters() throws(EngineError) {
    for slot in engines.slots where !engines.store.isInMemory && slot.mainCluster != nil {
      guard let main = slot.main, main.openingError == nil else { continue }
      endStaleCaptures(on: main)
      try main.flushBuffers()
    }
  }

  /// The fork that a flow reads, or the current one if that is gone.
  private func source(of live: LiveFlow) throws(EngineError) -> EngineHost {
    let index = try engines.families.requireIndex(named: live.flow.sourceFamily)
    let current = try engines.localHost(index)
    return engines[index].forks.first { $0.host.lineage == live.lineages[0] }?.host ?? current
  }

  private func record(_ action: FlowHistory.Action, on host: EngineHost) {
    apply(.init(step: host.record(command: "\\flow"), lineage: host.lineage, action: action))
    let current = engines.openHosts.first { $0.family.name == host.family.name }
    if let current, current !== host {
      engines.forkLinks.append((engines.steps.last, [current.lineage, host.lineage]))
    }
  }

  private func apply(_ entry: FlowHistory.Entry) {
    guard !history.started.isEmpty else { return }
    if case .stop(let number, let reason) = entry.action {
      engines.notices.append("\(history.started[number].name) has stopped, because \(reason)")
    }
    history.store(running)
    history.entries.append(entry)
    running = history.running
  }

  /// Lets the flows follow `\topology`. If the data is not the same, a source is copied again. A
  /// stream cannot be, because only its topics know what the targets hold.
  func move(from old: EngineHost, to new: EngineHost, isCopy: Bool, in step: UInt64) {
    func entry(_ action: FlowHistory.Action) -> FlowHistory.Entry {
      .init(step: step, lineage: old.lineage, action: action, isOfTopology: true)
    }
    for (index, var live) in running.enumerated()
    where !isCopy && live.stopReason == nil && live.upstream.contains(old.lineage) {
      let isSource = live.lineages[0] == old.lineage
      live.lineages[0] = new.lineage
      guard isSource,
        (try? live.flow.begin(HostedDatabases(engines, live), startsOver: true)) != nil
      else {
        apply(entry(.stop(live.number, reason: "the data of \(old.family.name) was replaced")))
        continue
      }
      running[index].flow = live.flow
    }
    if !isCopy { endStaleCaptures(on: new) }
    apply(entry(.move(to: new.lineage)))
  }

  /// Removes the slots and triggers of flows that were ended while a cluster replaced this data.
  private func endStaleCaptures(on host: EngineHost) {
    for entry in history.entries where entry.isApplied {
      guard case .begin(let number) = entry.action, case let live = history.started[number],
        live.flow.sourceFamily == host.family.name,
        !running.contains(where: { $0.name == live.name })
      else { continue }
      // This data may never have had the table.
      try? live.flow.end(HostedDatabases(engines, live, only: host))
    }
  }

  /// Propagates pending changes, as part of the undo step that made them.
  /// - Parameter host: the host about to be used. Flows from that host are deferred until another
  ///   family is accessed, so that a long script is not slowed down.
  package func advance(before host: EngineHost? = nil) {
    guard !engines.hasPausedStatements else { return }
    for index in running.indices where !running[index].isPaused {
      let family = running[index].flow.sourceFamily
      if let host, host.family.name == family, running[index].canDefer(on: host) { continue }
      let hasRecovered = running[index].awaitsCluster && areClustersSettled(of: running[index])
      if hasRecovered || sourceVersion(of: family) != running[index].lastSourceVersion {
        _ = advanceFlow(index)
      }
    }
  }

  /// Propagates one flow's pending changes.
  /// - Returns: whether all changes have been applied.
  private func advanceFlow(_ index: Int) -> Bool {
    let hosts: [EngineHost] = running[index].lineages.compactMap(engines.host(ofLineage:))
    let (redoStacks, movedCount) = (hosts.map(\.redoStack), running[index].flow.movedCount)
    stopIfTopicIsLost(index)
    engines.steps.holdLast()
    let databases = HostedDatabases(engines, running[index])
    let isComplete = running[index].flow.advance(databases)
    engines.steps.release()
    // Polling a cluster takes time, in which other requests commit. Unless the flow has passed a
    // change on, no other host depends on them, so a redo can still replace them.
    if !running[index].flow.hasRelayFault, running[index].flow.movedCount == movedCount {
      for (host, stack) in zip(hosts, redoStacks) { host.redoStack = stack }
    }
    running[index].lastSourceVersion = sourceVersion(of: running[index].flow.sourceFamily)
    if running[index].flow.usesTrigger {
      running[index].lastCatalogVersion =
        engines.host(ofLineage: running[index].lineages[0])?.catalogVersion
    }
    running[index].isComplete = isComplete
    running[index].backlog = nil
    running[index].awaitsCluster = !isComplete && !areClustersSettled(of: running[index])
    running[index].lastStreamVersion = isComplete ? streamVersion(of: running[index]) : []
    return isComplete
  }

  private func areClustersSettled(of live: LiveFlow) -> Bool {
    live.lineages.allSatisfy {
      (engines.host(ofLineage: $0)?.engine as? ClusterEngine)?.model.isSettled != false
    }
  }

  private func streamVersion(of live: LiveFlow) -> [Int?] {
    let stream = engines.host(ofLineage: live.lineages[1])
    return [stream?.engineNumber, stream?.engine.changeCount]
  }

  /// Targets would skip the changes that a new topic stores below their offsets.
  private func stopIfTopicIsLost(_ index: Int) {
    let live = running[index]
    guard live.stopReason == nil, streamVersion(of: live) != live.lastStreamVersion,
      let stream = engines.host(ofLineage: live.lineages[1])
    else { return }
    engines.steps.holdLast()
    defer { engines.steps.release() }
    guard live.flow.hasLostTopic(HostedDatabases(engines, live)) else { return }
    // Undoing the stream's last change lets the flow try again.
    let step = stream.journal.newestChange ?? 0
    let stop = FlowHistory.Action.stop(live.number, reason: "its topic has lost changes")
    apply(.init(step: step, lineage: stream.lineage, action: stop))
  }

  private func sourceVersion(of family: String) -> LiveFlow.SourceVersion {
    let source = engines.families.firstIndex { $0.name == family }.flatMap { engines[$0].current }
    return LiveFlow.SourceVersion(
      changeCount: source?.engine.changeCount,
      engines: engines.slots.map { $0.current?.engineNumber },
      shardEpoch: source?.shardedCluster?.map.epoch)
  }

  /// The state of all flows. A pane asks for it in every frame, so the engines are queried only for
  /// a flow that is behind, and only after a change.
  func viewModel() -> FlowsViewModel {
    advance()
    for (index, live) in running.enumerated() where !engines.hasPausedStatements {
      let version = sourceVersion(of: live.flow.sourceFamily)
      guard !live.isComplete || version != live.lastSourceVersion, version != live.backlog?.version
      else { continue }
      engines.steps.holdLast()
      let viewModel = live.flow.viewModel(HostedDatabases(engines, live))
      engines.steps.release()
      running[index].backlog = (sourceVersion(of: live.flow.sourceFamily), viewModel)
    }
    return status { $0.backlog?.viewModel ?? $0.flow.completeViewModel }
  }

  /// Advances all flows, including those that were refused before, and reports their state.
  package func retry() -> any ViewModel {
    for index in running.indices { running[index].lastSourceVersion = nil }
    let isComplete = running.indices.map {
      !engines.hasPausedStatements && !running[$0].isPaused && advanceFlow($0)
    }
    // The target of one flow may be the source of another.
    if isComplete == [true] { return FlowsViewModel(flows: [running[0].flow.completeViewModel]) }
    engines.steps.holdLast()
    defer { engines.steps.release() }
    return status { $0.flow.viewModel(HostedDatabases(engines, $0)) }
  }

  private func status(_ progress: (LiveFlow) -> FlowViewModel) -> FlowsViewModel {
    var viewModels = running.map(progress)
    for (index, live) in running.enumerated() {
      viewModels[index].isPaused = live.isPaused
      viewModels[index].obstacle =
        live.flow.families.compactMap(HostedDatabases(engines, live).obstacle).first
    }
    return FlowsViewModel(flows: viewModels)
  }
}

/// A view of all flows, stacked vertically.
struct FlowsViewModel: ViewModel {
  var flows: [FlowViewModel]

  var claim: Claim? { flows.count == 1 ? flows[0].claim : nil }

  func figure() -> Figure { .stack(flows.map { $0.figure() }) }
}
