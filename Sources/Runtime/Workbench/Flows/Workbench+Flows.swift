import ChangeCapture
import EngineAPI
import EngineHost
import Topologies

/// A running flow, which propagates changes to other families between statements.
package struct LiveFlow {
  /// The state that a flow last saw, for detecting new changes.
  package struct SourceVersion: Equatable {
    var changeCount: Int?
    /// A reopened engine may have lost data.
    var engines: [Int?]
    /// The epoch of the source's shard map; nil if it is not sharded.
    var shardEpoch: Int?
  }

  package var flow: ChangeFlow
  /// Its index in ``FlowHistory/started``.
  var number: Int
  /// The data that it belongs to, for each of ``ChangeFlow/families``.
  var lineages: [Int]
  /// Why it cannot continue; nil if it can.
  var stopReason: String?
  package var isPaused = false
  package var lastSourceVersion: SourceVersion?
  /// The source's ``EngineHost/catalogVersion`` after the last advance.
  var lastCatalogVersion: Int?
  /// Whether its last advance applied all changes.
  var isComplete = false
  /// Whether it has stalled during a fault in a cluster, and is retried once that has settled.
  var awaitsCluster = false
  /// The stream's engine and change count when the flow last used its topic.
  var lastStreamVersion: [Int?] = []
  /// The view of a flow that is behind, and the state for which its backlog was counted.
  var backlog: (version: SourceVersion, viewModel: FlowViewModel)?

  var name: String { "the flow of \(flow.sourceFamily) \(flow.table)" }
  /// The lineages of the source and of the stream.
  var upstream: ArraySlice<Int> { lineages.prefix(2) }

  /// A trigger must follow a new definition before the next write, which it might otherwise fail.
  /// Changes that are pending when rows move between shards arrive only as their net effect, so
  /// none are deferred around a move.
  fileprivate func canDefer(on source: EngineHost) -> Bool {
    if flow.usesTrigger, source.catalogVersion != lastCatalogVersion { return false }
    guard let cluster = source.shardedCluster else { return true }
    return !cluster.isMovingRows && cluster.map.epoch == lastSourceVersion?.shardEpoch
  }
}

extension Workbench {
  /// The name of the session that flows use in each family.
  static let flowSession = CaptureCommand.sessionName

  /// Starts a flow, or resumes one that another process started.
  package func begin(_ flow: ChangeFlow, isPaused: Bool = false) throws(EngineError) {
    try expectLocalEngine(try familyIndex(named: flow.sourceFamily))
    if let other = flows.first(where: { $0.flow.collides(with: flow) })?.flow {
      throw EngineError(
        "flow", .conflict,
        "\(flow.table) would be written under the same names as \(other.table) of "
          + other.sourceFamily, hint: "Rename one of the two.")
    }
    for index in flows.indices { stopIfTopicIsLost(index) }
    advanceFlows()
    let hosts = try flow.families.map { (name) throws(EngineError) in
      try localHost(familyIndex(named: name))
    }
    steps.hold(as: "\\flow \(flow.sourceFamily) \(flow.table)")
    defer { steps.release() }
    var live = LiveFlow(
      flow: flow, number: flowHistory.started.count, lineages: hosts.map(\.lineage))
    let earlier = flows.first { $0.name == live.name }
    let hasMoved = earlier.map { $0.stopReason != nil || $0.upstream != live.upstream } ?? false
    let databases = HostedDatabases(self, live)
    try live.flow.begin(
      databases, startsOver: hasMoved || earlier == nil && flow.needsNewSnapshot(databases),
      staleTargets: hosts.filter { flowHistory.staleLineages.contains($0.lineage) }.map(
        \.family.name))
    flowHistory.staleLineages.subtract(live.lineages)
    flowHistory.started.append(live)
    record(.begin(live.number), on: hosts[0])
    if isPaused { record(.pause(true, family: flow.sourceFamily), on: hosts[0]) }
  }

  /// Pauses or resumes all flows.
  package func setFlowsPaused(_ isPaused: Bool) throws(EngineError) {
    if isPaused { advanceFlows() }
    steps.hold(as: isPaused ? "\\flow pause" : "\\flow resume")
    defer { steps.release() }
    while let live = flows.first(where: { $0.isPaused != isPaused }) {
      record(.pause(isPaused, family: live.flow.sourceFamily), on: try source(of: live))
    }
  }

  /// Ends all flows, also if their source is not the current fork.
  package func endFlows() throws(EngineError) {
    advanceFlows()
    steps.hold(as: "\\flow off")
    defer { steps.release() }
    while let first = flows.first {
      for live in flows where live.flow.sourceFamily == first.flow.sourceFamily {
        let host = try source(of: live)
        guard host.lineage == live.lineages[0] else { continue }
        try live.flow.end(HostedDatabases(self, live, only: host))
        try host.flushBuffers()
      }
      record(.end(family: first.flow.sourceFamily), on: try source(of: first))
    }
    try endCapturesBelowSavedClusters()
  }

  /// A later process that returns to the standalone data cannot know which flows have ended.
  func endCapturesBelowSavedClusters() throws(EngineError) {
    for slot in slots where !isInMemory && slot.mainCluster != nil {
      guard let main = slot.main, main.openingError == nil else { continue }
      endStaleCaptures(on: main)
      try main.flushBuffers()
    }
  }

  /// The fork that a flow reads, or the current one if that is gone.
  private func source(of live: LiveFlow) throws(EngineError) -> EngineHost {
    let index = try familyIndex(named: live.flow.sourceFamily)
    let current = try localHost(index)
    return slots[index].forks.first { $0.host.lineage == live.lineages[0] }?.host ?? current
  }

  private func record(_ action: FlowHistory.Action, on host: EngineHost) {
    apply(.init(step: host.record(command: "\\flow"), lineage: host.lineage, action: action))
    if let current = openHosts.first(where: { $0.family.name == host.family.name }),
      current !== host
    {
      forkLinks.append((steps.last, [current.lineage, host.lineage]))
    }
  }

  private func apply(_ entry: FlowHistory.Entry) {
    guard !flowHistory.started.isEmpty else { return }
    if case .stop(let number, let reason) = entry.action {
      notices.append(Notice("\(flowHistory.started[number].name) has stopped, because \(reason)"))
    }
    flowHistory.store(flows)
    flowHistory.entries.append(entry)
    flows = flowHistory.running
  }

  /// Deletes all of a family's data, which stops the flows that read from it.
  package func reset(_ familyIndex: Int) throws(EngineError) {
    do throws(EngineError) { _ = try host(familyIndex) } catch {
      guard try resetFiles(of: familyIndex, after: error) else { throw error }
    }
    let host = try host(familyIndex)
    advanceFlows()
    try host.reset()
    if !host.addedSamples.isEmpty { host.journal.samples.append((steps.last, [])) }
    for live in flows where live.stopReason == nil && live.upstream.contains(host.lineage) {
      let stop = FlowHistory.Action.stop(live.number, reason: "\(host.family.name) was reset")
      apply(.init(step: steps.last, lineage: host.lineage, action: stop))
    }
  }

  /// Lets the flows follow `\topology`. If the data is not the same, a source is copied again. A
  /// stream cannot be, because only its topics know what the targets hold.
  func moveFlows(from old: EngineHost, to new: EngineHost, isCopy: Bool, in step: UInt64) {
    func entry(_ action: FlowHistory.Action) -> FlowHistory.Entry {
      .init(step: step, lineage: old.lineage, action: action, isOfTopology: true)
    }
    for (index, var live) in flows.enumerated()
    where !isCopy && live.stopReason == nil && live.upstream.contains(old.lineage) {
      let isSource = live.lineages[0] == old.lineage
      live.lineages[0] = new.lineage
      guard isSource, (try? live.flow.begin(HostedDatabases(self, live), startsOver: true)) != nil
      else {
        apply(entry(.stop(live.number, reason: "the data of \(old.family.name) was replaced")))
        continue
      }
      flows[index].flow = live.flow
    }
    if !isCopy { endStaleCaptures(on: new) }
    apply(entry(.move(to: new.lineage)))
  }

  /// Removes the slots and triggers of flows that were ended while a cluster replaced this data.
  private func endStaleCaptures(on host: EngineHost) {
    for entry in flowHistory.entries where entry.isApplied {
      guard case .begin(let number) = entry.action, case let live = flowHistory.started[number],
        live.flow.sourceFamily == host.family.name, !flows.contains(where: { $0.name == live.name })
      else { continue }
      // This data may never have had the table.
      try? live.flow.end(HostedDatabases(self, live, only: host))
    }
  }

  /// Propagates pending changes, as part of the undo step that made them.
  /// - Parameter host: the host about to be used. Flows from that host are deferred until another
  ///   family is accessed, so that a long script is not slowed down.
  package func advanceFlows(before host: EngineHost? = nil) {
    guard !hasPausedStatements else { return }
    for index in flows.indices where !flows[index].isPaused {
      let family = flows[index].flow.sourceFamily
      if let host, host.family.name == family, flows[index].canDefer(on: host) { continue }
      let hasRecovered = flows[index].awaitsCluster && areClustersSettled(of: flows[index])
      if hasRecovered || sourceVersion(of: family) != flows[index].lastSourceVersion {
        _ = advanceFlow(index)
      }
    }
  }

  /// Propagates one flow's pending changes.
  /// - Returns: whether all changes have been applied.
  private func advanceFlow(_ index: Int) -> Bool {
    let hosts: [EngineHost] = flows[index].lineages.compactMap(host(ofLineage:))
    let (redoStacks, movedCount) = (hosts.map(\.redoStack), flows[index].flow.movedCount)
    stopIfTopicIsLost(index)
    steps.holdLast()
    let databases = HostedDatabases(self, flows[index])
    let isComplete = flows[index].flow.advance(databases)
    steps.release()
    // Polling a cluster takes time, in which other requests commit. Unless the flow has passed a
    // change on, no other host depends on them, so a redo can still replace them.
    if !flows[index].flow.hasRelayFault, flows[index].flow.movedCount == movedCount {
      for (host, stack) in zip(hosts, redoStacks) { host.redoStack = stack }
    }
    flows[index].lastSourceVersion = sourceVersion(of: flows[index].flow.sourceFamily)
    if flows[index].flow.usesTrigger {
      flows[index].lastCatalogVersion = host(ofLineage: flows[index].lineages[0])?.catalogVersion
    }
    (flows[index].isComplete, flows[index].backlog) = (isComplete, nil)
    flows[index].awaitsCluster = !isComplete && !areClustersSettled(of: flows[index])
    flows[index].lastStreamVersion = isComplete ? streamVersion(of: flows[index]) : []
    return isComplete
  }

  private func areClustersSettled(of live: LiveFlow) -> Bool {
    live.lineages.allSatisfy {
      (host(ofLineage: $0)?.engine as? ClusterEngine)?.model.isSettled != false
    }
  }

  private func streamVersion(of live: LiveFlow) -> [Int?] {
    let stream = host(ofLineage: live.lineages[1])
    return [stream?.engineNumber, stream?.engine.changeCount]
  }

  /// Targets would skip the changes that a new topic stores below their offsets.
  private func stopIfTopicIsLost(_ index: Int) {
    let live = flows[index]
    guard live.stopReason == nil, streamVersion(of: live) != live.lastStreamVersion,
      let stream = host(ofLineage: live.lineages[1])
    else { return }
    steps.holdLast()
    defer { steps.release() }
    guard live.flow.hasLostTopic(HostedDatabases(self, live)) else { return }
    // Undoing the stream's last change lets the flow try again.
    let step = stream.journal.newestChange ?? 0
    let stop = FlowHistory.Action.stop(live.number, reason: "its topic has lost changes")
    apply(.init(step: step, lineage: stream.lineage, action: stop))
  }

  private func sourceVersion(of family: String) -> LiveFlow.SourceVersion {
    let index = families.firstIndex { $0.name == family }
    return LiveFlow.SourceVersion(
      changeCount: index.flatMap { slots[$0].current?.engine.changeCount },
      engines: slots.map { $0.current?.engineNumber },
      shardEpoch: index.flatMap { slots[$0].current?.shardedCluster?.map.epoch })
  }

  /// The state of all flows. A pane asks for it in every frame, so the engines are queried only for
  /// a flow that is behind, and only after a change.
  func flowsViewModel() -> FlowsViewModel {
    advanceFlows()
    for (index, live) in flows.enumerated() where !hasPausedStatements {
      let version = sourceVersion(of: live.flow.sourceFamily)
      guard !live.isComplete || version != live.lastSourceVersion, version != live.backlog?.version
      else { continue }
      steps.holdLast()
      let viewModel = live.flow.viewModel(HostedDatabases(self, live))
      steps.release()
      flows[index].backlog = (sourceVersion(of: live.flow.sourceFamily), viewModel)
    }
    return status { $0.backlog?.viewModel ?? $0.flow.completeViewModel }
  }

  /// Advances all flows, including those that were refused before, and reports their state.
  package func retryFlows() -> any ViewModel {
    for index in flows.indices { flows[index].lastSourceVersion = nil }
    let isComplete = flows.indices.map {
      !hasPausedStatements && !flows[$0].isPaused && advanceFlow($0)
    }
    // The target of one flow may be the source of another.
    if isComplete == [true] { return FlowsViewModel(flows: [flows[0].flow.completeViewModel]) }
    steps.holdLast()
    defer { steps.release() }
    return status { $0.flow.viewModel(HostedDatabases(self, $0)) }
  }

  private func status(_ progress: (LiveFlow) -> FlowViewModel) -> FlowsViewModel {
    var viewModels = flows.map(progress)
    for index in flows.indices {
      viewModels[index].isPaused = flows[index].isPaused
      viewModels[index].obstacle =
        flows[index].flow.families.compactMap(HostedDatabases(self, flows[index]).obstacle).first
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
