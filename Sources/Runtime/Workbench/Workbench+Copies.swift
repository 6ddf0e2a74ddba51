import EngineAPI
import EngineHost
import Topologies

/// Copies of the whole workbench, and forks of one family.
extension Workbench {
  /// Returns an independent in-memory copy of the workbench with a virtual clock, including open
  /// sessions and their transactions. It has each family's current fork or, for a cluster, the fork
  /// that the cluster started from.
  /// - Throws: a `history` error if a journal cannot reproduce its engine's state.
  package func copied() throws(EngineError) -> Workbench {
    try expectLocalEngine(currentFamilyIndex)
    let now = VirtualClock(startMilliseconds: clock.nowMilliseconds)
    var options = options
    options.keepsJournal = true
    let copy = Workbench(
      families: families, disks: .memory, clock: WorkbenchClock(virtual: now), budget: budget,
      options: options)
    // The copied journals continue the same step numbering.
    copy.steps = steps
    for (index, host) in openHostsByFamily {
      var name = Self.mainFork
      if isReplicated(index), let source = slots[index].clusterSource {
        let copied = try self.copied(source, for: copy)
        copy.slots[index].add(copied, named: name)
        name = slots[index].currentName
      }
      let copied = try self.copied(host, for: copy)
      if let cluster = slots[index].cluster, cluster.name == name {
        copy.slots[index].addCluster(copied, on: cluster.topology)
      } else {
        copy.slots[index].add(copied, named: name)
      }
      if lastSession?.host === host, let name = lastSession?.name {
        copy.lastSession = copied.existingSession(named: name)
      }
    }
    copy.lastFailure = lastFailure
    (copy.flows, copy.baselines) = (flows, baselines)
    copy.switchTo(family: currentFamilyIndex, session: currentSessionName)
    return copy
  }

  /// Without a journal, a copy starts from the files. No transaction may be open, and a cluster
  /// starts without its faults.
  private func copied(_ host: EngineHost, for copy: Workbench) throws(EngineError) -> EngineHost {
    let configuration = copy.hostConfiguration(for: host.family, on: copy.disks)
    guard !options.keepsJournal else { return try host.copied(as: configuration) }
    return try Topology.isReplicated(host.engine)
      ? host.restarted(on: MemoryDisk(), as: configuration)
      : host.moved(to: MemoryDisk(), as: configuration)
  }

  // Fork management.

  /// A separate engine that starts from a family's current state.
  func copyOfHost(_ familyIndex: Int) throws(EngineError) -> EngineHost {
    let source = try localHost(familyIndex)
    return try source.copied(as: hostConfiguration(for: source.family, on: disks))
  }

  /// Copies a family's current state into a new fork and switches to it.
  package func fork(_ familyIndex: Int, named name: String) throws(EngineError) {
    try flushBeforeLeaving(familyIndex)
    slots[familyIndex].add(try copyOfHost(familyIndex), named: name)
    cachedSession = nil
  }

  /// Switches to an existing fork; returns false if there is none with that name.
  package func switchFork(_ familyIndex: Int, to name: String) throws(EngineError) -> Bool {
    try flushBeforeLeaving(familyIndex)
    cachedSession = nil
    return slots[familyIndex].select(name)
  }

  /// ``flushBuffers()`` reaches only the current fork, so the log of the fork being left would stay
  /// buffered.
  private func flushBeforeLeaving(_ familyIndex: Int) throws(EngineError) {
    if !isInMemory { try slots[familyIndex].current?.flushBuffers() }
  }

  /// Drops a fork and everything in it. Dropping a cluster is the same as leaving it.
  /// - Returns: message lines that say which files were deleted; nil if there is no such fork.
  package func dropFork(_ familyIndex: Int, named name: String) throws(EngineError) -> String? {
    cachedSession = nil
    if !isInMemory, let cluster = slots[familyIndex].cluster, cluster.isFromMain,
      cluster.name == name
    {
      return try leaveCluster(familyIndex)
    }
    return slots[familyIndex].remove(name) ? "" : nil
  }
}
