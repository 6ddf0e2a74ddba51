import EngineAPI
import EngineHost
import Topologies

/// Takes and restores a ``Snapshot``.
///
/// Invariant: restoring is atomic. After an error, the engines, flows and clock are unchanged.
struct Snapshots {
  let engines: Engines
  let flows: Flows
  let timekeeper: Timekeeper

  /// A snapshot of the hosts on the timeline, for moving along it.
  func take() -> Snapshot {
    var snapshot = emptySnapshot(engines.slots.map(\.layout))
    for (_, host) in engines.tracks { snapshot.hosts[host.lineage] = host.snapshot() }
    return snapshot
  }

  /// A snapshot for a copy. Each current fork becomes a main one, unless it is a cluster.
  func take(forCopy part: (EngineHost) throws(EngineError) -> EngineHost.Snapshot)
    throws(EngineError) -> Snapshot
  {
    var snapshot = emptySnapshot(
      engines.slots.map { $0.layout.reduced(replicatedOn: $0.current?.cluster?.topology) })
    for (slot, layout) in zip(engines.slots, snapshot.layouts) {
      for host in layout.forks.compactMap({ slot.hosts[$0.lineage] }) {
        var state = try part(host)
        for change in slot.layout.changes { state.journal.hideCommand(ofStep: change.step) }
        snapshot.hosts[host.lineage] = state
      }
    }
    return snapshot
  }

  private func emptySnapshot(_ layouts: [ForkLayout]) -> Snapshot {
    Snapshot(
      layouts: layouts, flows: flows.snapshot(),
      clockMovedMilliseconds: engines.clock.movedMilliseconds)
  }

  /// Brings the existing hosts into the state of a snapshot. All of them are replayed and checked
  /// before any is changed.
  func move(to edited: Snapshot) throws(EngineError) {
    var snapshot = edited
    snapshot.followJournals()
    var restorations:
      [(host: EngineHost, before: EngineHost.Snapshot, after: EngineHost.Restoration)] = []
    for (slot, layout) in zip(engines.slots, snapshot.layouts) {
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
    _ = engines.steps.next()
    adopt(snapshot, engines.slots)
  }

  /// Replaces all hosts with new ones. After an error, nothing has changed.
  func restore(
    _ snapshot: Snapshot, starting start: (EngineHost.Snapshot) throws(EngineError) -> EngineHost
  ) throws(EngineError) {
    var restored = engines.families.map { _ in FamilySlot() }
    defer { engines.discard(restored) }
    for (index, layout) in snapshot.layouts.enumerated() {
      for state in layout.forks.compactMap({ snapshot.hosts[$0.lineage] }) {
        restored[index].put(try start(state))
      }
    }
    adopt(snapshot, restored)
  }

  private func adopt(_ snapshot: Snapshot, _ slots: [FamilySlot]) {
    let before = engines.openHosts
    var adopted = slots
    for (index, layout) in snapshot.layouts.enumerated() {
      adopted[index].layout = layout
      adopted[index].releaseHosts()
    }
    engines.replaceSlots(with: adopted)
    flows.restore(snapshot.flows)
    timekeeper.setClock(moved: snapshot.clockMovedMilliseconds)
    if !before.elementsEqual(engines.openHosts, by: ===) { engines.reattachPrompt() }
  }

  func noteRestart(of family: Family) {
    engines.notices.append(
      Notice(
        "the \(family.name) cluster's history is too long to replay, so it restarts from its "
          + "files, without faults, open transactions or data that is not durable"))
  }

  /// Without a journal, a copy starts from the files. No transaction may be open, and a cluster
  /// starts without its faults.
  func takeForCopy(of host: EngineHost) throws(EngineError) -> EngineHost.Snapshot {
    var snapshot = host.snapshot()
    if !snapshot.journal.isRecording {
      if let hosted = host.unmovableSession, !Topology.isReplicated(host.engine) {
        throw .unmovableSession(hosted)
      }
      snapshot = try host.snapshotOfFiles()
    }
    if snapshot.journal.endsAfterRestartImage, engines.factory.options.keepsJournal {
      noteRestart(of: host.family)
    }
    return snapshot
  }
}
