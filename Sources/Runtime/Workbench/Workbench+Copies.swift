import EngineAPI
import EngineHost
import Topologies

/// Copies of the whole workbench, and forks of one family.
extension Workbench {
  /// Returns an independent in-memory copy of the workbench with a virtual clock, including open
  /// sessions and their transactions. It has each family's current fork or, for a cluster, the fork
  /// that the cluster started from.
  /// - Throws: a `history` error if a journal cannot reproduce its engine's state.
  package func copied() throws(EngineError) -> Workbench { try copier()() }

  /// Captures the present state for later copies. No engine runs until a copy is made.
  package func copier() throws(EngineError) -> () throws(EngineError) -> Workbench {
    try expectLocalEngine(currentFamilyIndex)
    // In a folder, families that have not been opened yet can have data too.
    for index in families.indices where !isOpen(index) {
      if disks.folder?.hasData(of: families[index]) == true { _ = try openedHost(index) }
    }
    let (startMilliseconds, steps) = (clock.nowMilliseconds, steps.copied())
    var options = options
    (options.keepsJournal, options.expectsGoingBack) = (true, false)
    var snapshot = try snapshot(taking: snapshotForCopy)
    snapshot.clockMovedMilliseconds = 0
    let last = lastSession.map { (lineage: $0.host.lineage, name: $0.name) }
    let current = (family: currentFamilyIndex, session: currentSessionName)
    return { [families, budget, lastFailure, baselines] () throws(EngineError) in
      let clock = WorkbenchClock(virtual: VirtualClock(startMilliseconds: startMilliseconds))
      let copy = Workbench(
        families: families, disks: .memory, clock: clock, budget: budget, options: options)
      // The copied journals continue the same step numbering.
      copy.steps = steps.copied()
      try copy.restore(snapshot, starting: copy.start)
      copy.lastSession = last.flatMap {
        copy.host(ofLineage: $0.lineage)?.existingSession(named: $0.name)
      }
      (copy.lastFailure, copy.baselines) = (lastFailure, baselines)
      copy.switchTo(family: current.family, session: current.session)
      return copy
    }
  }

  /// A workbench with the same families and limits, and no data.
  package func blank() -> Workbench {
    let now = VirtualClock(startMilliseconds: clock.nowMilliseconds)
    return Workbench(
      families: families, disks: .memory, clock: WorkbenchClock(virtual: now), budget: budget,
      options: options)
  }

  /// Without a journal, a copy starts from the files. No transaction may be open, and a cluster
  /// starts without its faults.
  private func snapshotForCopy(of host: EngineHost) throws(EngineError) -> EngineHost.Snapshot {
    var snapshot = host.snapshot()
    if !snapshot.journal.isRecording {
      if let hosted = host.unmovableSession, !Topology.isReplicated(host.engine) {
        throw .unmovableSession(hosted)
      }
      snapshot = try host.snapshotOfFiles()
    }
    if snapshot.journal.endsAfterRestartImage, options.keepsJournal { noteRestart(of: host.family) }
    return snapshot
  }

  // Fork management.

  /// Copies a family's current state into a new fork and switches to it.
  package func fork(_ familyIndex: Int, named name: String) throws(EngineError) {
    try flushBeforeLeaving(familyIndex)
    let source = try localHost(familyIndex)
    let fork: EngineHost
    do throws(EngineError) { fork = try makeFork(of: source, in: familyIndex) } catch {
      guard source.abandonReplay(after: error) else { throw error }
      fork = try makeFork(of: source, in: familyIndex)
    }
    slots[familyIndex].add(fork, named: name)
    forkLinks.append((steps.next(), [source.lineage, fork.lineage]))
    if flowHistory.staleLineages.contains(source.lineage) {
      flowHistory.staleLineages.insert(fork.lineage)
    }
    cachedSession = nil
  }

  private func makeFork(of source: EngineHost, in familyIndex: Int) throws(EngineError)
    -> EngineHost
  {
    var snapshot = try snapshotForCopy(of: source)
    // The cluster and the flows stay with the original.
    for step in slots[familyIndex].layout.changes.map(\.step) + flowHistory.entries.map(\.step) {
      snapshot.journal.hideCommand(ofStep: step)
    }
    snapshot.lineage = steps.nextEngineNumber()
    return try start(snapshot)
  }

  /// Switches to an existing fork; returns false if there is none with that name.
  package func switchFork(_ familyIndex: Int, to name: String) throws(EngineError) -> Bool {
    if name == Self.mainFork, let error = slots[familyIndex].main?.openingError { throw error }
    try flushBeforeLeaving(familyIndex)
    cachedSession = nil
    let before = slots[familyIndex].hosts.values
    let left = slots[familyIndex].layout.selection.current
    guard slots[familyIndex].select(name) else { return false }
    forkLinks.append((steps.next(), [left, slots[familyIndex].layout.selection.current]))
    if before.contains(where: { $0.holdsChanges && host(ofLineage: $0.lineage) == nil }) {
      notices.append(
        Notice("\\undo can no longer restore the earlier \(families[familyIndex].name) clusters"))
    }
    return true
  }

  /// Flows and ``flushBuffers()`` reach only the current fork.
  private func flushBeforeLeaving(_ familyIndex: Int) throws(EngineError) {
    advanceFlows()
    if !isInMemory { try slots[familyIndex].current?.flushBuffers() }
  }

  /// Drops a fork and everything in it. Dropping a saved cluster deletes its files.
  /// - Returns: message lines that say which files were deleted; nil if there is no such fork.
  package func dropFork(_ familyIndex: Int, named name: String, confirm: ((String) -> Bool)? = nil)
    throws(EngineError) -> String?
  {
    cachedSession = nil
    if let store = ClusterStore(families[familyIndex], on: disks),
      let deleted = try deleteClusters(named: name, of: familyIndex, in: store, confirm: confirm)
    {
      return deleted
    }
    let lineage = slots[familyIndex].layout.forks.first { $0.name == name }?.lineage
    // Dropping the current fork leads to the main one, unless that does not open.
    if slots[familyIndex].main?.openingError != nil, name == slots[familyIndex].currentName,
      let cluster = slots[familyIndex].cluster
    {
      _ = slots[familyIndex].select(cluster.name)
    }
    guard let lineage, slots[familyIndex].remove(name) else { return nil }
    for live in flows where live.lineages.contains(lineage) {
      notices.append(Notice("\(live.name) has stopped, because it used this fork"))
    }
    return ""
  }
}
