import EngineAPI
import EngineHost
import Topologies

/// Other workbenches like this one, for comparisons, experiments and replays.
extension Workbench {
  /// Returns an independent in-memory copy of the workbench with a virtual clock, including open
  /// sessions and their transactions. It has each family's current fork or, for a cluster, the fork
  /// that the cluster started from.
  /// - Throws: a `history` error if a journal cannot reproduce its engine's state.
  package func copied() throws(EngineError) -> Workbench { try copier()() }

  /// Captures the present state for later copies. No engine runs until a copy is made.
  package func copier() throws(EngineError) -> () throws(EngineError) -> Workbench {
    try servers.expectLocalEngine(current.familyIndex)
    // In a folder, families that have not been opened yet can have data too.
    for (index, family) in families.enumerated() where !engines.isOpen(index) {
      if store.hasData(of: family) { _ = try engines.openedHost(index) }
    }
    let startMilliseconds = clock.nowMilliseconds
    let steps = steps.copied()
    var options = options
    options.keepsJournal = true
    options.expectsGoingBack = false
    var snapshot = try snapshots.take(forCopy: snapshots.takeForCopy)
    snapshot.clockMovedMilliseconds = 0
    let last = current.lastSession.map { (lineage: $0.host.lineage, name: $0.name) }
    let (route, failure) = (current.route, current.lastFailure)
    return { [families, budget, saved = baselines.saved] () throws(EngineError) in
      let clock = WorkbenchClock(virtual: VirtualClock(startMilliseconds: startMilliseconds))
      // The copied journals continue the same step numbering.
      let factory = HostFactory(families, clock, budget, options, steps: steps.copied())
      let copy = Workbench(factory, baselines: saved)
      try copy.snapshots.restore(snapshot, starting: factory.start)
      copy.current.lastSession = last.flatMap {
        copy.engines.host(ofLineage: $0.lineage)?.existingSession(named: $0.name)
      }
      copy.current.lastFailure = failure
      copy.current.switchTo(family: route.family, session: route.session)
      return copy
    }
  }

  /// A workbench with the same families and limits, and no data.
  package func blank() -> Workbench {
    let now = VirtualClock(startMilliseconds: clock.nowMilliseconds)
    return Workbench(HostFactory(families, WorkbenchClock(virtual: now), budget, options))
  }

  // Replaying a sitting, which needs its seed and its time besides its statements.

  /// A workbench like this one, but in memory, empty, and without a network.
  package func emptyCopy() -> Workbench {
    var options = options
    options.keepsJournal = true
    options.expectsGoingBack = false
    options.servesClients = false
    let own = clock.isVirtual ? WorkbenchClock(virtual: VirtualClock()) : .init(clock.stopwatch)
    return Workbench(HostFactory(families, own, budget, options))
  }

  /// Whether nothing has happened that starting over would lose.
  package var isUnused: Bool {
    store.isInMemory && servers.connected.isEmpty && !options.servesClients
      && baselines.saved.isEmpty && !folders.hasUnsavedChanges
      && engines.slots.allSatisfy { $0.hosts.count <= 1 }
      && timeline.lastStep == nil && timeline.nextStep == nil
  }

  /// Closes the engines of an unused workbench, so that they open with another seed and time.
  package func startOver(seed: UInt64, nowMilliseconds: Int64) {
    assert(isUnused, "nothing is lost")
    engines.replaceSlots(with: families.map { _ in FamilySlot() })
    current.forgetEngines()
    engines.factory.options.seed = seed
    clock.release()
    clock.pass(milliseconds: nowMilliseconds - clock.nowMilliseconds)
  }

  /// Lets time pass as it does at an idle prompt, without sleeping. It is not a step.
  package func pause(milliseconds: Int64) throws(EngineError) {
    let end = min(clock.nowMilliseconds + max(0, milliseconds), WorkbenchClock.lastMilliseconds)
    flows.advance()
    try engines.flushBuffers()
    var last = Int64.min
    while let deadline = timekeeper.nextDeadlineMilliseconds, deadline <= end, deadline > last {
      try budget.checkLimits()
      clock.pass(milliseconds: max(0, deadline - clock.nowMilliseconds))
      try timekeeper.advanceDue()
      last = deadline
    }
    clock.pass(milliseconds: max(0, end - clock.nowMilliseconds))
  }
}
