import EngineAPI
import EngineHost
import Topologies

/// `\fork` and `\reset`, which add, select and delete a family's data.
extension Workbench {
  /// Copies a family's current state into a new fork and switches to it.
  package func fork(_ familyIndex: Int, named name: String) throws(EngineError) {
    try flushBeforeLeaving(familyIndex)
    let source = try engines.localHost(familyIndex)
    let fork: EngineHost
    do throws(EngineError) { fork = try makeFork(of: source, in: familyIndex) } catch {
      guard source.abandonReplay(after: error) else { throw error }
      fork = try makeFork(of: source, in: familyIndex)
    }
    engines.update(familyIndex) { $0.add(fork, named: name) }
    engines.forkLinks.append((steps.next(), [source.lineage, fork.lineage]))
    flows.noteFork(fork, of: source)
    current.cachedSession = nil
  }

  private func makeFork(of source: EngineHost, in familyIndex: Int) throws(EngineError)
    -> EngineHost
  {
    var snapshot = try snapshots.takeForCopy(of: source)
    // The cluster and the flows stay with the original.
    for step in engines[familyIndex].layout.changes.map(\.step) + flows.history.entries.map(\.step)
    {
      snapshot.journal.hideCommand(ofStep: step)
    }
    snapshot.lineage = steps.nextEngineNumber()
    return try engines.factory.start(snapshot)
  }

  /// Switches to an existing fork; returns false if there is none with that name.
  package func switchFork(_ familyIndex: Int, to name: String) throws(EngineError) -> Bool {
    if name == Self.mainFork, let error = engines[familyIndex].main?.openingError { throw error }
    try flushBeforeLeaving(familyIndex)
    current.cachedSession = nil
    let before = engines[familyIndex]
    guard engines.update(familyIndex, { $0.select(name) }) else { return false }
    let lineages = [before, engines[familyIndex]].map(\.layout.selection.current)
    engines.forkLinks.append((steps.next(), lineages))
    if before.hosts.contains(where: { $1.holdsChanges && engines.host(ofLineage: $0) == nil }) {
      notices.append(
        "\\undo can no longer restore the earlier \(families[familyIndex].name) clusters")
    }
    return true
  }

  /// Flows and ``Engines/flushBuffers()`` reach only the current fork.
  private func flushBeforeLeaving(_ familyIndex: Int) throws(EngineError) {
    flows.advance()
    if !store.isInMemory { try engines[familyIndex].current?.flushBuffers() }
  }

  /// Drops a fork and everything in it. Dropping a saved cluster deletes its files.
  /// - Returns: message lines that say which files were deleted; nil if there is no such fork.
  package func dropFork(_ familyIndex: Int, named name: String, confirm: ((String) -> Bool)? = nil)
    throws(EngineError) -> String?
  {
    current.cachedSession = nil
    if let saved = store.clusters(of: families[familyIndex]),
      let deleted = try deleteClusters(named: name, of: familyIndex, in: saved, confirm: confirm)
    {
      return deleted
    }
    let slot = engines[familyIndex]
    let lineage = slot.layout.forks.first { $0.name == name }?.lineage
    // Dropping the current fork leads to the main one, unless that does not open.
    if slot.main?.openingError != nil, name == slot.currentName, let cluster = slot.cluster {
      engines.update(familyIndex) { $0.select(cluster.name) }
    }
    guard let lineage, engines.update(familyIndex, { $0.remove(name) }) else { return nil }
    for live in flows.running where live.lineages.contains(lineage) {
      notices.append("\(live.name) has stopped, because it used this fork")
    }
    return ""
  }

  /// Deletes all of a family's data, which stops the flows that read from it.
  package func reset(_ familyIndex: Int) throws(EngineError) {
    do throws(EngineError) { _ = try engines.host(familyIndex) } catch {
      guard !engines.isOpen(familyIndex),
        try store.resetFiles(of: families[familyIndex], after: error)
      else { throw error }
    }
    let host = try engines.host(familyIndex)
    flows.advance()
    try host.reset()
    samples.noteReset(of: host)
    flows.stop(readingFrom: host, because: "\(host.family.name) was reset")
  }
}
