import EngineAPI
import EngineHost
import Topologies

/// Copies of the whole workbench, and forks of one family.
extension Workbench {
  /// A workbench of its own that stands where this one does, open sessions with their transactions
  /// too. It lives in memory under a virtual clock, and nothing that happens to it is felt here. Of
  /// each family it has the current fork, and of one that runs on several nodes what it began from.
  /// - Throws: `history` if a journal does not tell how things came to be as they are.
  package func copied() throws(EngineError) -> Workbench {
    try expectOwnEngine(currentFamilyIndex)
    let now = VirtualClock(startMilliseconds: clock.nowMilliseconds)
    var options = options
    options.keepsJournal = true
    let copy = Workbench(
      families: families, disks: .memory, clock: WorkbenchClock(virtual: now), budget: budget,
      options: options)
    // The copied journals go on counting.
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

  /// Without a journal, a copy starts from the files. That needs no open transaction, and a cluster
  /// comes up without its faults.
  private func copied(_ host: EngineHost, for copy: Workbench) throws(EngineError) -> EngineHost {
    let recipe = copy.recipe(for: host.family, on: copy.disks)
    guard !options.keepsJournal else { return try host.copied(as: recipe) }
    return try Topology.isReplicated(host.engine)
      ? host.restarted(on: MemoryDisk(), as: recipe) : host.moved(to: MemoryDisk(), as: recipe)
  }

  // Forks.

  /// A separate engine that starts from a family's current state.
  func copyOfHost(_ familyIndex: Int) throws(EngineError) -> EngineHost {
    let source = try ownHost(familyIndex)
    return try source.copied(as: recipe(for: source.family, on: disks))
  }

  /// Copies the current state of a family into a fork and goes there.
  package func fork(_ familyIndex: Int, named name: String) throws(EngineError) {
    try settleBeforeLeaving(familyIndex)
    slots[familyIndex].add(try copyOfHost(familyIndex), named: name)
    currentFound = nil
  }

  /// Goes to a fork that exists; false if there is none of that name.
  package func switchFork(_ familyIndex: Int, to name: String) throws(EngineError) -> Bool {
    try settleBeforeLeaving(familyIndex)
    currentFound = nil
    return slots[familyIndex].select(name)
  }

  /// ``settle()`` reaches only the current fork, so the log of another one would stay buffered.
  private func settleBeforeLeaving(_ familyIndex: Int) throws(EngineError) {
    if !isInMemory { try slots[familyIndex].current?.settle() }
  }

  /// Drops a fork and everything in it. Dropping a cluster is the same as leaving it.
  /// - Returns: whole lines that say which files were deleted; nil if there is no such fork.
  package func dropFork(_ familyIndex: Int, named name: String) throws(EngineError) -> String? {
    currentFound = nil
    if !isInMemory, let cluster = slots[familyIndex].cluster, cluster.isFromMain,
      cluster.name == name
    {
      return try leaveCluster(familyIndex)
    }
    return slots[familyIndex].remove(name) ? "" : nil
  }
}
