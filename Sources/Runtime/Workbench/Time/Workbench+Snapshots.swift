import EngineAPI
import EngineHost
import Topologies

/// Taking and restoring a ``Snapshot``.
extension Workbench {
  /// A host on the timeline.
  typealias Track = (familyIndex: Int, host: EngineHost)

  /// Each family's current host, and those that `\topology` has replaced.
  var tracks: [Track] {
    slots.enumerated().flatMap { index, slot in
      slot.layout.timeline.compactMap { slot.hosts[$0].map { (index, $0) } }
    }
  }

  func host(ofLineage lineage: Int) -> EngineHost? {
    slots.lazy.compactMap { $0.hosts[lineage] }.first
  }

  /// A snapshot of the hosts on the timeline, for moving along it.
  func snapshot() -> Snapshot {
    var snapshot = emptySnapshot(slots.map(\.layout))
    for (_, host) in tracks { snapshot.hosts[host.lineage] = host.snapshot() }
    return snapshot
  }

  /// A snapshot for a copy. Each current fork becomes a main one, unless it is a cluster.
  func snapshot(taking part: (EngineHost) throws(EngineError) -> EngineHost.Snapshot)
    throws(EngineError) -> Snapshot
  {
    var snapshot = emptySnapshot(
      slots.map {
        $0.layout.reduced(replicatedOn: ($0.current?.engine as? ClusterEngine)?.cluster.topology)
      })
    for (slot, layout) in zip(slots, snapshot.layouts) {
      for host in layout.forks.compactMap({ slot.hosts[$0.lineage] }) {
        var state = try part(host)
        for change in slot.layout.changes {
          state.journal.hideCommand(ofStep: change.step)

        }
        snapshot.hosts[host.lineage] = state
      }
    }
    return snapshot
  }

  private func emptySnapshot(_ layouts: [ForkLayout]) -> Snapshot {
    flowHistory.store(flows)
    return Snapshot(
      layouts: layouts, flows: flowHistory, clockMovedMilliseconds: clock.movedMilliseconds)
  }

  /// Brings the existing hosts into the state of a snapshot. All of them are replayed and checked
  /// before any is changed.
  func move(to edited: Snapshot) throws(EngineError) {
    var snapshot = edited
    snapshot.followJournals()
    var restorations:
      [(host: EngineHost, before: EngineHost.Snapshot, after: EngineHost.Restoration)] = []
    for (slot, layout) in zip(slots, snapshot.layouts) {
      for (lineage, host) in slot.hosts.sorted(by: { $0.key < $1.key }) {
        let (before, runs) = (host.snapshot(), layout.name(of: lineage) != nil)
        restorations.append(
          (host, before, try host.prepare(snapshot.hosts[lineage] ?? before, runs: runs)))
      }
    }
    for (index, (host, _, restoration)) in restorations.enumerated() {
      if restoration.restarts { noteRestart(of: host.family) }
      do throws(EngineError) { try restoration.commit() } catch {
        for (host, var before, _) in restorations[..<index] {
          before.isMoved = snapshot.hosts[host.lineage]?.isMoved ?? false
          try host.prepare(before, runs: before.isMoved).commit()
        }
        throw error
      }
    }
    // Anything that views and flows record from now on must not count as part of an undone step.
    _ = steps.next()
    adopt(snapshot, slots)
  }

  /// Replaces all hosts with new ones. After an error, nothing has changed.
  func restore(
    _ snapshot: Snapshot, starting start: (EngineHost.Snapshot) throws(EngineError) -> EngineHost
  ) throws(EngineError) {
    var restored = families.map { _ in FamilySlot() }
    let old = slots
    defer {
      for host in (old + restored).flatMap(\.hosts.values)
      where host !== self.host(ofLineage: host.lineage) {
        host.dropSessions()
      }
    }
    for (index, layout) in snapshot.layouts.enumerated() {
      for state in layout.forks.compactMap({ snapshot.hosts[$0.lineage] }) {
        restored[index].put(try start(state))
      }
    }
    adopt(snapshot, restored)
  }

  private func adopt(_ snapshot: Snapshot, _ hosts: [FamilySlot]) {
    let before = openHosts
    slots = zip(hosts, snapshot.layouts).map { slot, layout in
      var slot = slot
      slot.layout = layout
      slot.releaseHosts()
      return slot
    }
    (flowHistory, flows) = (snapshot.flows, snapshot.flows.running)
    setClock(moved: snapshot.clockMovedMilliseconds)
    guard !before.elementsEqual(openHosts, by: ===) else { return }
    clearCachedState()
    returnTo(family: currentFamilyIndex, session: currentSessionName)
  }

  /// Starts a host in memory.
  func start(_ snapshot: EngineHost.Snapshot) throws(EngineError) -> EngineHost {
    try EngineHost(snapshot, as: hostConfiguration(for: snapshot.family, on: .memory))
  }

  func noteRestart(of family: Family) {
    notices.append(
      Notice(
        "the \(family.name) cluster's history is too long to replay, so it restarts from its "
          + "files, without faults, open transactions or data that is not durable"))
  }

  func setClock(moved total: Int64) {
    guard total != clock.movedMilliseconds else { return }
    clock.restore(movedMilliseconds: total)
    clockMoves.note(step: steps.next(), total: total)
  }
}
