import EngineAPI
import EngineHost
import Topologies

extension Workbench {
  /// Runs a family on several nodes. The fork that the cluster starts from stays unchanged.
  ///
  /// A cluster that starts from the main fork of a data folder is saved there. If the folder has a
  /// cluster with this topology already, that one resumes with its data.
  /// - Returns: message lines that say where the cluster's data is stored; empty without a folder.
  @discardableResult
  package func replicate(_ familyIndex: Int, on topology: Topology) throws(EngineError) -> String {
    let family = try clusterFamily(familyIndex, on: topology)
    let current = try host(familyIndex)
    advanceFlows()
    steps.hold(as: "\\topology \(family.name) \(topology.settings.joined(separator: " "))")
    defer { steps.release() }
    let source = isReplicated(familyIndex) ? slots[familyIndex].clusterSource ?? current : current
    if let hosted = source.unmovableSession { throw .unmovableSession(hosted) }
    try slots[familyIndex].mainCluster?.flushBuffers()
    if source === slots[familyIndex].main,
      let store = ClusterStore(families[familyIndex], on: disks)
    {
      return try replicate(familyIndex, from: source, as: family, on: topology, in: store)
    }
    let host = try source.moved(
      to: MemoryDisk(), as: hostConfiguration(for: family, on: .memory), reseeds: false)
    try enterCluster(host, of: familyIndex, on: topology, copying: source)
    return unsavedWarnings(of: [familyIndex])
  }

  /// The family on a new cluster, whose terms and IDs exceed those that clients have seen.
  func clusterFamily(_ familyIndex: Int, on topology: Topology) throws(EngineError) -> Family {
    noteEpochs(of: familyIndex)
    return try topology.replicating(
      families[familyIndex], among: families, after: clusterEpochs[familyIndex] ?? [])
  }

  func noteEpochs(of familyIndex: Int) {
    guard hasHadClients,
      let epochs = (slots[familyIndex].current?.engine as? ClusterEngine)?.capabilities.replication?
        .epochs,
      !epochs.isEmpty
    else { return }
    clusterEpochs[familyIndex] = zip(epochs, clusterEpochs[familyIndex] ?? epochs).map {
      max($0, $1)
    }
  }

  private func replicate(
    _ familyIndex: Int, from source: EngineHost, as family: Family, on topology: Topology,
    in store: ClusterStore
  ) throws(EngineError) -> String {
    let (entries, configuration) = (try store.entries(), hostConfiguration(for: family, on: disks))
    let found = entries.last { $0.topology?.describesSameCluster(as: topology) == true }
    let (name, folder) = (family.name, folderPath ?? "")
    let host: EngineHost
    if let found, found == entries.last, let running = slots[familyIndex].mainCluster {
      host = running
      // Restart a resumed cluster so that, like a new one, it starts without faults.
      if host.engine.changeCount != 0 { try host.restartKeepingSessions() }
    } else if let found {
      host = try openCluster(family, found, in: store, on: disks)
      host.copySessions(from: slots[familyIndex].current ?? source)
      try store.write(entries.filter { $0 != found } + [found])
    } else {
      host = try store.add(topology.settings) { (disk) throws(EngineError) in
        let host = try source.moved(to: disk, as: configuration, reseeds: false)
        // If the folder opened in a cluster, the user's sessions are there.
        if source.hostedSessions.isEmpty, let current = slots[familyIndex].current {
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
        + "To start over, delete it with "
        + "`\\fork drop \(slots[familyIndex].currentName)`.\n"
    if let previous = entries.last, previous != found {
      lines +=
        "The previous cluster keeps its own data; "
        + "`\\topology \(name) \(previous.settings.joined(separator: " "))` resumes it.\n"
    }
    return lines
  }

  private func enterCluster(
    _ host: EngineHost, of familyIndex: Int, on topology: Topology, copying source: EngineHost?
  )
    throws(EngineError)
  {
    let previous = slots[familyIndex].mainCluster
    changeTopology(of: familyIndex, copying: source) { slot in
      guard previous !== host else { return slot.layout.selection.current = host.lineage }
      slot.leaveCluster()
      slot.addCluster(host, on: topology)
    }
    switchTo(family: familyIndex)
    try alignClusterClocks()
    didChangeCluster?()
    if !isInMemory, let previous, previous !== host { try previous.closeEngine() }
  }

  /// Returns to the fork that a family's cluster started from. A saved cluster keeps its files.
  /// - Returns: message lines that say where they are; nil if there was no cluster.
  package func leaveCluster(_ familyIndex: Int) throws(EngineError) -> String? {
    let family = families[familyIndex]
    advanceFlows()
    let isFromFork = slots[familyIndex].cluster?.isFromMain == false
    if let error = slots[familyIndex].main?.openingError { throw error }
    guard !isFromFork, let tree = disks.folder, case let store = ClusterStore(family, in: tree),
      store.exists, Result(catching: store.current) != .success(nil)
    else {
      return dropCluster(familyIndex) ? "" : nil
    }
    // Takes the lock without opening the cluster, which may be damaged.
    let folder = Subfolder(of: family, in: tree)
    var opened: EngineHost?
    if !isOpen(familyIndex) {
      do throws(EngineError) {
        try folder.requireListedFiles()
        opened = try openStandalone(family, folder, try folder.open(for: .locking), on: disks)
      } catch { throw Self.besideCluster(error) }
    }
    let running = slots[familyIndex].mainCluster
    try running?.flushBuffers()
    try store.leave()
    if let opened { slots[familyIndex].add(opened, named: Self.mainFork) }
    dropCluster(familyIndex)
    try running?.closeEngine()
    guard let last = try store.entries().last else {
      return store.exists ? "The cluster's files stay in \(store.fullPath).\n" : ""
    }
    return "The cluster keeps its data in \(store.fullPath); "
      + "`\\topology \(family.name) \(last.settings.joined(separator: " "))` resumes it.\n"
  }

  /// Deletes the open saved cluster if it has this name, or else the others that have it.
  /// - Parameter confirm: asks the user first.
  /// - Returns: a message line that says what was deleted; nil if there is no such cluster.
  func deleteClusters(
    named name: String, of familyIndex: Int, in store: ClusterStore, confirm: ((String) -> Bool)?
  ) throws(EngineError) -> String? {
    let running = slots[familyIndex].cluster.flatMap { $0.name == name ? $0 : nil }
    guard name.hasPrefix("@"), running?.isFromMain != false else { return nil }
    let named = try store.entries().filter { $0.topology.map { "@" + $0.name } == name }
    let deleted = running == nil ? named : named.suffix(1)
    guard !deleted.isEmpty else { return nil }
    advanceFlows()
    if let error = slots[familyIndex].main?.openingError { throw error }
    let kind = "\(families[familyIndex].name) \(name.dropFirst()) cluster"
    let saved =
      "the \(deleted.count > 1 ? counted(deleted.count, kind) : kind) saved in \(folderPath ?? "")"
    if confirm?("Delete \(saved)? \\undo cannot restore the data.") == false {
      throw .usage("nothing was deleted", hint: "`\\topology off` keeps the cluster's files.")
    }
    try store.remove(deleted)
    if running != nil { dropCluster(familyIndex) }
    return "Deleted \(saved).\n"
  }

  /// Drops a family's running cluster. A copy of it is an ordinary fork and is kept.
  /// - Returns: whether there was a cluster, or the current fork was a copy of one.
  @discardableResult
  private func dropCluster(_ familyIndex: Int) -> Bool {
    guard isReplicated(familyIndex) || slots[familyIndex].cluster != nil else { return false }
    steps.hold(as: "\\topology \(families[familyIndex].name) standalone")
    defer { steps.release() }
    changeTopology(of: familyIndex, copying: nil) { $0.leaveCluster() }
    if currentSessionName.contains("@") { switchTo(family: currentFamilyIndex) }
    return true
  }

  /// Changes a family's selection as a step, which the caller holds.
  /// - Parameter source: the host whose data the new current one has just copied, if any.
  private func changeTopology(
    of index: Int, copying source: EngineHost?, _ change: (inout FamilySlot) -> Void
  ) {
    guard let left = slots[index].current else { return }
    let before = slots[index].layout.selection
    let hadLoad = left.loadRunner?.isRunning == true
    let cluster = before.cluster.flatMap { slots[index].hosts[$0.lineage] }
    noteEpochs(of: index)
    let step = left.record(command: "\\topology")
    let canUndo =
      isInMemory && left.journal.isRecording && cluster?.snapshot().journal.isRecording != false
    change(&slots[index])
    clearCachedState()
    guard let entered = slots[index].current else { return }
    if canUndo {
      slots[index].noteChange(step, from: before)
    } else {
      slots[index].forgetChanges()
      left.journal.hideCommand(ofStep: step)
      entered.redoStack = []
      entered.journal.barrier = (
        step,
        isInMemory
          ? left.journal.unavailableReason : "in a data folder, `\\topology` cannot be undone"
      )
    }
    if hadLoad, entered !== left {
      notices.append(Notice("the load stays with the previous topology; \\load starts a new one"))
    }
    // The reply to `standalone` says so itself.
    if cluster?.holdsChanges == true, slots[index].cluster != nil,
      isInMemory || before.cluster?.isFromMain == false
    {
      let remedy = canUndo ? "; \\undo restores them" : ""
      notices.append(
        Notice("discarded the writes to the previous \(left.family.name) cluster\(remedy)"))
    }
    if entered !== left { moveFlows(from: left, to: entered, isCopy: source === left, in: step) }
    if let cluster, cluster !== left, cluster !== entered {
      moveFlows(from: cluster, to: entered, isCopy: false, in: step)
    }

  }

  /// The engine of the current family; nil if it is not open.
  package var currentEngine: (any Engine)? { slots[currentFamilyIndex].current?.engine }

  /// Whether a family is open and runs on several nodes now.
  package func isReplicated(_ familyIndex: Int) -> Bool {
    slots[familyIndex].current.map { Topology.isReplicated($0.engine) } ?? false
  }

  /// Opens a family if the folder has a cluster for it, so that ``isReplicated(_:)`` and
  /// ``forks(of:)`` know about the cluster.
  package func openSavedCluster(_ familyIndex: Int) throws(EngineError) {
    guard !isOpen(familyIndex), ClusterStore(families[familyIndex], on: disks)?.exists == true
    else { return }
    _ = try localHost(familyIndex)
  }

  /// The cluster that commands act on: the current family's, or else the only one that exists.
  package func clusterHost() throws(EngineError) -> EngineHost {
    guard !families.isEmpty else { throw .noCluster("FAMILY") }
    try openSavedCluster(currentFamilyIndex)
    if isReplicated(currentFamilyIndex) { return try host(currentFamilyIndex) }
    for index in families.indices { try openSavedCluster(index) }
    let replicated = families.indices.filter(isReplicated)
    guard replicated.count == 1 else {
      try expectLocalEngine(currentFamilyIndex, for: "a simulated cluster")
      throw .noCluster(families[currentFamilyIndex].name)
    }
    return try host(replicated[0])
  }

  /// A view of the cluster's nodes.
  package func nodes() throws(EngineError) -> any ViewModel {
    let host = try clusterHost()
    try host.advance()
    return try host.engine.viewModel(of: "\(host.family.name).nodes", arguments: [])
  }

  /// Like ``nodes()``, and makes them the view that `\prove` tests.
  package func viewNodes() throws(EngineError) -> any ViewModel {
    let name = try clusterHost().family.name
    lastView = families.index(named: name).map {
      .topic("\(name).nodes", arguments: [], familyIndex: $0)
    }
    return try nodes()
  }
}
