import EngineAPI
import EngineHost
import Topologies

/// `\topology`, which moves a family between one node and a cluster. Its flows, clients and saved
/// files follow.
extension Workbench {
  /// Runs a family on several nodes. The fork that the cluster starts from stays unchanged.
  ///
  /// A cluster that starts from the main fork of a data folder is saved there. If the folder has a
  /// cluster with this topology already, that one resumes with its data.
  /// - Returns: message lines that say where the cluster's data is stored; empty without a folder.
  @discardableResult
  package func replicate(_ familyIndex: Int, on topology: Topology) throws(EngineError) -> String {
    let family = try hub.clusterFamily(familyIndex, on: topology)
    let active = try engines.host(familyIndex)
    flows.advance()
    steps.hold(as: "\\topology \(family.name) \(topology.settings.joined(separator: " "))")
    defer { steps.release() }
    let slot = engines[familyIndex]
    let source = engines.isReplicated(familyIndex) ? slot.clusterSource ?? active : active
    if let hosted = source.unmovableSession { throw .unmovableSession(hosted) }
    try slot.mainCluster?.flushBuffers()
    if source === slot.main, let saved = store.clusters(of: families[familyIndex]) {
      return try replicate(familyIndex, from: source, as: family, on: topology, in: saved)
    }
    let configuration = engines.factory.configuration(for: family)
    let host = try source.moved(to: MemoryDisk(), as: configuration, reseeds: false)
    try enterCluster(host, of: familyIndex, on: topology, copying: source)
    return folders.unsavedWarnings(of: [familyIndex])
  }

  private func replicate(
    _ familyIndex: Int, from source: EngineHost, as family: Family, on topology: Topology,
    in saved: ClusterStore
  ) throws(EngineError) -> String {
    let entries = try saved.entries()
    let found = entries.last { $0.topology?.describesSameCluster(as: topology) == true }
    let (name, folder) = (family.name, store.folderPath ?? "")
    let host: EngineHost
    if let found, found == entries.last, let running = engines[familyIndex].mainCluster {
      host = running
      // Restart a resumed cluster so that, like a new one, it starts without faults.
      if host.engine.changeCount != 0 { try host.restartKeepingSessions() }
    } else if let found {
      host = try store.openCluster(family, found, in: saved)
      host.copySessions(from: engines[familyIndex].current ?? source)
      try saved.write(entries.filter { $0 != found } + [found])
    } else {
      let configuration = engines.factory.configuration(for: family, isInMemory: false)
      host = try saved.add(topology.settings) { (disk) throws(EngineError) in
        let host = try source.moved(to: disk, as: configuration, reseeds: false)
        // If the folder opened in a cluster, the user's sessions are there.
        if source.hostedSessions.isEmpty, let current = engines[familyIndex].current {
          host.copySessions(from: current)
        }
        try host.flushBuffers()
        return host
      }
    }
    try enterCluster(host, of: familyIndex, on: topology, copying: found == nil ? source : nil)
    var lines =
      found == nil
      ? "The \(name) cluster is saved in \(folder).\n"
      : "Resumed the \(name) cluster saved in \(folder), with its data.\n"
        + "To start over, delete it with `\\fork drop \(engines[familyIndex].currentName)`.\n"
    if let previous = entries.last, previous != found {
      lines +=
        "The previous cluster keeps its own data; "
        + "`\\topology \(name) \(previous.settings.joined(separator: " "))` resumes it.\n"
    }
    return lines
  }

  private func enterCluster(
    _ host: EngineHost, of familyIndex: Int, on topology: Topology, copying source: EngineHost?
  ) throws(EngineError) {
    let previous = engines[familyIndex].mainCluster
    changeTopology(of: familyIndex, copying: source) { slot in
      guard previous !== host else { return slot.layout.selection.current = host.lineage }
      slot.leaveCluster()
      slot.addCluster(host, on: topology)
    }
    current.switchTo(family: familyIndex)
    try clusters.alignClocks()
    hub.didChangeCluster?()
    if !store.isInMemory, let previous, previous !== host { try previous.closeEngine() }
  }

  /// Returns to the fork that a family's cluster started from. A saved cluster keeps its files.
  /// - Returns: message lines that say where they are; nil if there was no cluster.
  package func leaveCluster(_ familyIndex: Int) throws(EngineError) -> String? {
    let family = families[familyIndex]
    flows.advance()
    let isFromFork = engines[familyIndex].cluster?.isFromMain == false
    if let error = engines[familyIndex].main?.openingError { throw error }
    guard !isFromFork, let tree = store.disks.folder, let saved = store.clusters(of: family),
      saved.exists, Result(catching: saved.current) != .success(nil)
    else { return dropCluster(familyIndex) ? "" : nil }
    // Takes the lock without opening the cluster, which may be damaged.
    let folder = Subfolder(of: family, in: tree)
    var opened: EngineHost?
    if !engines.isOpen(familyIndex) {
      do throws(EngineError) {
        try folder.requireListedFiles()
        opened = try store.openStandalone(family, folder, try folder.open(for: .locking))
      } catch { throw DataStore.besideCluster(error) }
    }
    let running = engines[familyIndex].mainCluster
    try running?.flushBuffers()
    try saved.leave()
    if let opened { engines.update(familyIndex) { $0.add(opened, named: Self.mainFork) } }
    dropCluster(familyIndex)
    try running?.closeEngine()
    guard let last = try saved.entries().last else {
      return saved.exists ? "The cluster's files stay in \(saved.fullPath).\n" : ""
    }
    return "The cluster keeps its data in \(saved.fullPath); "
      + "`\\topology \(family.name) \(last.settings.joined(separator: " "))` resumes it.\n"
  }

  /// Deletes the open saved cluster if it has this name, or else the others that have it.
  /// - Parameter confirm: asks the user first.
  /// - Returns: a message line that says what was deleted; nil if there is no such cluster.
  func deleteClusters(
    named name: String, of familyIndex: Int, in saved: ClusterStore, confirm: ((String) -> Bool)?
  ) throws(EngineError) -> String? {
    let running = engines[familyIndex].cluster.flatMap { $0.name == name ? $0 : nil }
    guard name.hasPrefix("@"), running?.isFromMain != false else { return nil }
    let named = try saved.entries().filter { $0.topology.map { "@" + $0.name } == name }
    let deleted = running == nil ? named : named.suffix(1)
    guard !deleted.isEmpty else { return nil }
    flows.advance()
    if let error = engines[familyIndex].main?.openingError { throw error }
    let kind = "\(families[familyIndex].name) \(name.dropFirst()) cluster"
    let clusters = deleted.count > 1 ? counted(deleted.count, kind) : kind
    let subject = "the \(clusters) saved in \(store.folderPath ?? "")"
    if confirm?("Delete \(subject)? \\undo cannot restore the data.") == false {
      throw .usage("nothing was deleted", hint: "`\\topology off` keeps the cluster's files.")
    }
    try saved.remove(deleted)
    if running != nil { dropCluster(familyIndex) }
    return "Deleted \(subject).\n"
  }

  /// Drops a family's running cluster. A copy of it is an ordinary fork and is kept.
  /// - Returns: whether there was a cluster, or the current fork was a copy of one.
  @discardableResult
  private func dropCluster(_ familyIndex: Int) -> Bool {
    guard engines.isReplicated(familyIndex) || engines[familyIndex].cluster != nil
    else { return false }
    steps.hold(as: "\\topology \(families[familyIndex].name) standalone")
    defer { steps.release() }
    changeTopology(of: familyIndex, copying: nil) { $0.leaveCluster() }
    if current.sessionName.contains("@") { current.switchTo(family: current.familyIndex) }
    return true
  }

  /// Changes a family's selection as a step, which the caller holds.
  /// - Parameter source: the host whose data the new current one has just copied, if any.
  private func changeTopology(
    of index: Int, copying source: EngineHost?, _ change: (inout FamilySlot) -> Void
  ) {
    guard let left = engines[index].current else { return }
    let before = engines[index].layout.selection
    let hadLoad = left.loadRunner?.isRunning == true
    let cluster = before.cluster.flatMap { engines[index].hosts[$0.lineage] }
    hub.noteEpochs(of: index)
    let step = left.record(command: "\\topology")
    let canUndo =
      store.isInMemory && left.journal.isRecording
      && cluster?.snapshot().journal.isRecording != false
    engines.update(index, change)
    current.forgetEngines()
    guard let entered = engines[index].current else { return }
    if canUndo {
      engines.update(index) { $0.noteChange(step, from: before) }
    } else {
      engines.update(index) { $0.forgetChanges() }
      left.journal.hideCommand(ofStep: step)
      entered.redoStack = []
      let inFolder = "in a data folder, `\\topology` cannot be undone"
      entered.journal.barrier = (step, store.isInMemory ? left.journal.unavailableReason : inFolder)
    }
    if hadLoad, entered !== left {
      notices.append("the load stays with the previous topology; \\load starts a new one")
    }
    // The reply to `standalone` says so itself.
    if cluster?.holdsChanges == true, engines[index].cluster != nil,
      store.isInMemory || before.cluster?.isFromMain == false
    {
      let remedy = canUndo ? "; \\undo restores them" : ""
      notices.append("discarded the writes to the previous \(left.family.name) cluster\(remedy)")
    }
    if entered !== left { flows.move(from: left, to: entered, isCopy: source === left, in: step) }
    if let cluster, cluster !== left, cluster !== entered {
      flows.move(from: cluster, to: entered, isCopy: false, in: step)
    }
  }
}
