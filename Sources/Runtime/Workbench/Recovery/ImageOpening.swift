import ChangeCapture
import EngineAPI
import EngineHost
import Topologies

/// Replaces the data of a workbench in memory with that of a ``WorkbenchImage``.
package struct ImageOpening {
  private let workbench: Workbench
  private let image: WorkbenchImage

  package init(_ image: WorkbenchImage, in workbench: Workbench) {
    self.image = image
    self.workbench = workbench
  }

  /// After an error, nothing has changed. What does not return is in ``Workbench/notices``.
  package func run() throws(EngineError) {
    assert(workbench.store.isInMemory, "a data folder is never replaced")
    try workbench.engines.waitForStatements()
    let clock = workbench.clock
    let time =
      image.clockMilliseconds &+ (image.isClockVirtual ? 0 : clock.stopwatch.nowMilliseconds)
    // An engine discards expired data as it starts, so the clock has to be set first.
    let shift = min(max(0, time), WorkbenchClock.lastMilliseconds) - clock.nowMilliseconds
    clock.pass(milliseconds: shift)
    workbench.store.beginOpening()
    var slots = workbench.families.map { _ in FamilySlot() }
    do throws(EngineError) {
      for stored in image.slots {
        let index = try workbench.families.requireIndex(named: stored.family)
        try open(stored, of: index, into: &slots[index])
      }
    } catch {
      workbench.engines.discard(slots)
      clock.pass(milliseconds: -shift)
      throw error
    }
    adopt(slots)
  }

  private func open(_ stored: WorkbenchImage.Slot, of index: Int, into slot: inout FamilySlot)
    throws(EngineError)
  {
    var selection = ForkLayout.Selection()
    for fork in stored.forks {
      let topology = fork.topology.isEmpty ? nil : try Topology(parsing: fork.topology)
      var family = workbench.families[index]
      if let topology { family = try workbench.hub.clusterFamily(index, on: topology) }
      let host = try start(fork, of: family)
      slot.put(host)
      if fork.lineage == stored.cluster, let topology {
        selection.cluster = .init(
          lineage: host.lineage, topology: topology, isFromMain: stored.isClusterFromMain)
      } else {
        slot.layout.forks.append((fork.name, host.lineage))
      }
      if fork.lineage == stored.origin { selection.origin = host.lineage }
      if fork.lineage == stored.current { selection.current = host.lineage }
    }
    slot.layout.selection = selection
    guard selection.cluster != nil else { return }
    workbench.notices.append(
      Notice(
        "the \(stored.family) cluster has restarted from its files, without faults or data that "
          + "is not durable"))
  }

  private func start(_ fork: WorkbenchImage.Fork, of family: Family) throws(EngineError)
    -> EngineHost
  {
    var configuration = workbench.engines.factory.configuration(for: family)
    // Otherwise, a fixed seed would generate the IDs in the files again.
    configuration.seed = StableHash.hash(
      "\(fork.host.files.sizeBytes) \(workbench.store.openCount)", seed: configuration.seed)
    var host = fork.host
    if host.statements?.isEmpty == false {
      // Another release may have written them.
      do throws(EngineError) { return try host.start(as: configuration) } catch {
        guard error.category != .interrupted else { throw error }
        host.statements = nil
      }
    }
    if host.statements == nil, fork.topology.isEmpty {
      workbench.notices.append(
        .warning("\(family.name) has restarted from its files, without data that is not durable"))
    }
    return try host.start(as: configuration)
  }

  private func adopt(_ slots: [FamilySlot]) {
    workbench.engines.replaceSlots(with: slots)
    workbench.engines.forkLinks = []
    workbench.flows.restore(FlowHistory())
    workbench.timekeeper.forgetMoves()
    workbench.samples.noteRecoveredHosts()
    workbench.current.forgetEngines()
    workbench.engines.returnTo(
      family: workbench.families.index(named: image.currentFamily) ?? workbench.current.familyIndex,
      session: image.currentSession)
    workbench.hub.loseClients()
    // The data is complete without this, which only changes the times that views show.
    try? workbench.clusters.alignClocks()
    image.flows.forEach(resume)
    for host in slots.flatMap(\.hosts.values) {
      host.journal.barrier = (workbench.steps.last, "`\\recover` brings back no history")
    }
  }

  private func resume(_ stored: WorkbenchImage.Flow) {
    let (source, name) = (stored.families[0], "the flow of \(stored.families[0]) \(stored.table)")
    guard stored.canContinue else {
      return workbench.notices.append(Notice("\(name) was not running, and has not resumed"))
    }
    do throws(EngineError) {
      let flow = try ChangeFlow(
        from: source, stored.table, to: Array(stored.families[1...]), among: workbench.families)
      try workbench.flows.begin(flow, isPaused: stored.isPaused)
    } catch {
      workbench.notices.append(.warning("\(name) has not resumed: \(error.message)"))
    }
  }
}
