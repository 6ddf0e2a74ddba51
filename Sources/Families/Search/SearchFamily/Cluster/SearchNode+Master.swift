import EngineAPI
import SearchEngine
import Simulation
import Topologies

/// A cluster state update that is queued on the master.
struct MasterTask {
  var editCatalog: ((NodeCatalog) -> Void)?
  var editState: ((inout ClusterState) -> Void)?
  /// Called with whether the change was committed.
  var done: (Bool) -> Void = { _ in }
}

/// The in-memory state of the elected master.
struct MasterState {
  var tasks: [MasterTask] = []
  var isPublishing = false
  var isChangingVoters = false
  var heldUntil: Tick = 0
  /// The time of each node's last response. `leftAt` is the time at which each node left.
  var lastResponseAt: [Int: Tick] = [:]
  var leftAt: [Int: Tick] = [:]
}

/// The master computes one new cluster state at a time, and publishes it through Raft.
extension SearchNode {
  var isIdle: Bool {
    masterState.tasks.isEmpty && !masterState.isPublishing && !masterState.isChangingVoters
  }

  func becomeMaster() {
    for node in cluster.nodes {
      (masterState.lastResponseAt[node.id], masterState.leftAt[node.id]) = (
        network.now, network.now
      )
    }
    // The previous master has already been silent for a whole timeout.
    if let previousLeader {
      masterState.lastResponseAt[previousLeader] =
        network.now - model.faultTimeout + model.checkInterval
    }
    let outer = network.activity
    network.activity = nil
    checkFollowers()
    network.activity = outer
    masterState.tasks.append(MasterTask())
  }

  /// Runs once per check interval on the leader.
  func runMasterChecks() {
    checkFollowers()
    guard master == id else { return runTasks() }
    let isDue =
      !state.nodes.allSatisfy(isResponsive)
      || state.indices.values.contains { $0.shards.contains { !$0.departed.isEmpty } }
    if isDue, masterState.tasks.isEmpty { masterState.tasks.append(MasterTask()) }
    runTasks()
    runDueLifecycles {}
  }

  /// On the master, runs the lifecycle policies that are due. Requests call it too, because
  /// `\clock` moves the date without running the nodes' timers.
  /// - Parameter next: runs when they have finished, or after a second.
  func runDueLifecycles(then next: @escaping () -> Void) {
    let steps = master == id ? catalog.takeLifecycleRequests() : []
    guard !steps.isEmpty else { return next() }
    var isFinished = false
    runLifecycle(steps[...]) { [self] in
      isFinished = true
      wakeWaiters()
    }
    wait(atMost: Ticks.second, until: { isFinished }, done: { _ in next() })
  }

  private func runLifecycle(
    _ steps: ArraySlice<(index: String, request: RESTRequest)>, done: @escaping () -> Void
  ) {
    guard let step = steps.first else { return done() }
    Coordination(DistributedRequest(step.request), on: self) { [self] result in
      var remaining = steps.dropFirst()
      if case .success(let response) = result, response.status >= 400 {
        catalog.recordLifecycleFailure(response, of: step.index)
        remaining = remaining.drop { $0.index == step.index }
      }
      network.after(0, on: id) { [self, remaining] in runLifecycle(remaining, done: done) }
    }.start()
  }

  func submit(_ task: MasterTask) {
    masterState.tasks.append(task)
    runTasks()
  }

  func submit<Reply>(
    edit: @escaping (NodeCatalog, ClusterView) -> Reply, done: @escaping (Reply?) -> Void
  ) {
    var reply: Reply?
    submit(
      MasterTask(
        editCatalog: { [self] in reply = edit($0, view) }, done: { done($0 ? reply : nil) }))
  }

  func runTasks() {
    while !isStopped, !masterState.isPublishing, let first = masterState.tasks.first {
      guard leader == id else {
        masterState.tasks.removeFirst().done(false)
        continue
      }
      guard model.raft.isReadyLeader(id), network.now >= masterState.heldUntil else { return }
      let count =
        first.editCatalog == nil ? masterState.tasks.prefix { $0.editCatalog == nil }.count : 1
      let batch = Array(masterState.tasks.prefix(count))
      masterState.tasks.removeFirst(count)
      publish(batch)
    }
    updateVoters()
  }

  private func publish(_ batch: [MasterTask]) {
    var (next, current, metadata) = (state, catalog, [UInt8]())
    if let edit = batch.first?.editCatalog {
      let draft = cluster.attempt(on: id) { () throws(EngineError) in
        try catalog.draft(cluster.environment(of: id, disk: MemoryDisk()))
      }
      guard let draft else { return }
      edit(draft)
      metadata = catalog.takeChanges(from: draft)
      if !metadata.isEmpty {
        next.adopt(draft)
        current = draft
        cluster.changes += 1
      }
    }
    for task in batch { task.editState?(&next) }
    reroute(&next, current)
    guard next != state || !metadata.isEmpty else {
      for task in batch { task.done(true) }
      return
    }
    assertCanPublish(next)
    next.version += 1
    masterState.isPublishing = true
    let record = Self.record(metadata, next, since: state)
    model.raft.propose(record, at: id, timeout: Self.faultTimeout) { [self] verdict in
      masterState.isPublishing = false
      for task in batch { task.done(verdict == .applied(index: stateIndex)) }
      runTasks()
    }
  }

  private func reroute(_ next: inout ClusterState, _ catalog: NodeCatalog) {
    if hasQuorum {
      for node in next.nodes where !isResponsive(node) { next.remove(node) }
    }
    for node in state.nodes { masterState.leftAt[node] = network.now }
    let absences = masterState.leftAt.mapValues { (network.now - $0) / Ticks.millisecond }
    var allocator = ShardAllocator(catalog, absentMilliseconds: absences)
    allocator.reroute(&next)
  }

  /// Adds the nodes that have joined to the voters, and removes the retired ones.
  private func updateVoters() {
    guard !isStopped, !masterState.isChangingVoters, model.raft.isReadyLeader(id) else { return }
    let change: MembershipChange
    let voters = voters
    if let node = state.nodes.first(where: { !voters.contains($0) }) {
      change = MembershipChange(voters: NodeSet([node]))
    } else if let node = state.retired.first(where: voters.contains) {
      change = MembershipChange(removed: NodeSet([node]))
    } else {
      return
    }
    masterState.isChangingVoters = true
    model.raft.propose(change, at: id, timeout: Self.faultTimeout) { [self] _ in
      masterState.isChangingVoters = false
    }
  }

  /// Waits until every member has applied the current state.
  /// - Parameter done: called with false on timeout.
  func awaitAcknowledgments(atMost timeout: Tick, done: @escaping (Bool) -> Void) {
    let version = state.version
    var missing = Set(state.nodes.filter { $0 != id })
    for node in missing.sorted() {
      call(
        "commit_state", to: node,
        handle: { (node, respond: @escaping (Bool?) -> Void) in
          node.wait(forVersion: version, atMost: timeout) { respond($0) }
        },
        done: { [self] isApplied in
          if isApplied == true || state.members[node] == nil { missing.remove(node) }
          wakeWaiters()
        })
    }
    wait(atMost: timeout, until: { missing.isEmpty }, done: done)
  }

  /// Lists the notable changes for `\advance`.
  func report(changesSince old: ClusterState) {
    var lines = old.nodes.filter { state.members[$0] == nil }.map { "node-left: n\($0 + 1)" }
    lines += state.nodes.filter { old.members[$0] != state.members[$0] }.map {
      "node-join: n\($0 + 1)"
    }
    for shard in state.shards {
      guard let before = old[shard.id] else { continue }
      if let primary = shard.primary, shard.term > before.term {
        lines.append("\(shard.id) primary is n\(primary.node + 1), term \(shard.term)")
      }
      for copy in shard.copies where !copy.isPrimary && before.copy(on: copy.node)?.id != copy.id {
        let action = copy.source.map { "relocates from n\($0 + 1) to" } ?? "replica recovers on"
        lines.append("\(shard.id) \(action) n\(copy.node + 1)")
      }
      for node in before.inSync where !shard.inSync.contains(node) {
        lines.append("\(shard.id) removes n\(node + 1) from the in-sync set")
      }
    }
    let (before, after) = (old.health().status, state.health().status)
    if before != after { lines.append("health changes from \(before) to \(after)") }
    for line in lines { network.note(line, at: id) }
  }
}
