import Experiments
import EngineAPI
import EngineHost
import Topologies

extension Workbench {
  /// Whether all data is in memory and is lost on exit.
  public var isInMemory: Bool { disks.isInMemory }

  /// Whether statements have changed data that is lost on exit, because no folder is open.
  public var hasUnsavedChanges: Bool {
    isInMemory && slots.contains { $0.hosts.values.contains(where: \.holdsChanges) }
  }

  /// Whether a data folder is open, and there are forks, which it does not store.
  public var hasUnsavedForks: Bool {
    !isInMemory && slots.contains { $0.forks.count > $0.savedHosts.count }
  }

  /// Saves the current data to a new folder and continues there. On failure, nothing changes.
  /// - Returns: message lines that say what was not saved.
  package func save(into folder: DataFolder) throws(EngineError) -> String {
    var moved: [FamilySlot]
    let target = DiskProvider(folder.tree)
    do throws(EngineError) {
      // In a folder, families that have not been opened yet can have data too.
      if !isInMemory { for index in families.indices { _ = try localHost(index) } }
      try expectMovableSessions()
      moved = slots
      for (index, slot) in slots.enumerated() {
        guard let host = slot.main else { continue }
        let subfolder = Subfolder(of: host.family, in: folder.tree)
        let disk = try subfolder.inventoried(try subfolder.open(for: .locking))
        let configuration = hostConfiguration(for: host.family, on: target)
        moved[index].put(try host.moved(to: disk, as: configuration))
        subfolder.addToInventory()
        try saveClusters(of: &moved[index], host.family, on: target)
      }
      try opening(folder.finish)
    } catch {
      folder.discard()
      throw error
    }
    endHistories(of: &moved)
    try resume(in: folder, with: moved)
    try endCapturesBelowSavedClusters()
    let restarts = slots.compactMap(\.mainCluster).map { host in
      "The \(host.family.name) cluster restarted from its saved files, without faults or "
        + "unfinished moves.\n"
    }
    return restarts.joined() + unsavedWarnings(of: families.indices)
  }

  /// The moved engines cannot go back, and run no load. They keep only its figures.
  private func endHistories(of moved: inout [FamilySlot]) {
    for (index, slot) in slots.enumerated() {
      for host in slot.savedHosts {
        guard let runner = host.loadRunner, !runner.isEmpty else { continue }
        var figures = runner.viewModel(audits: true)
        for load in figures.loads.indices { figures.loads[load].isSending = false }
        moved[index].savedLoads[host.lineage] = figures
        guard runner.isRunning else { continue }
        notices.append(Notice("the \(host.family.name) load has stopped; \\load starts a new one"))
      }
      moved[index].forgetChanges()
    }
    for host in moved.flatMap(\.savedHosts) { host.journal.barrier = (steps.last, nil) }
  }

  /// Copies a family's saved clusters, and replaces the running one with its copy.
  private func saveClusters(of slot: inout FamilySlot, _ family: Family, on target: DiskProvider)
    throws(EngineError)
  {
    guard let store = ClusterStore(family, on: target) else { return }
    if let old = ClusterStore(family, on: disks) {
      for entry in try old.entries().dropLast(slot.mainCluster == nil ? 0 : 1) {
        try store.add(entry.settings) { (disk) throws(EngineError) in
          let damage = try old.folder(of: entry).copy(to: disk).damage
          do throws(DiskError) {
            try disk.mark(damage)
            try disk.close()
          } catch { throw .device(error) }
        }
      }
      if old.isStandalone { try store.leave() }
    }
    guard let host = slot.mainCluster, let topology = slot.cluster?.topology else { return }
    let copy = try store.add(topology.settings) { (disk) throws(EngineError) in
      try host.moved(to: disk, as: hostConfiguration(for: host.family, on: target))
    }
    slot.put(copy)
  }

  /// Says which of the families are in a fork that the folder will not open in.
  /// - Returns: one line for each; none if there is no folder.
  package func unsavedWarnings(of familyIndexes: some Sequence<Int>) -> String {
    guard let folderPath else { return "" }
    return familyIndexes.map { index in
      let (slot, name) = (slots[index], families[index].name)
      guard let current = slot.current, current !== slot.mainCluster else { return "" }
      if current !== slot.main {
        let kind =
          slot.currentName == slot.cluster?.name ? "cluster started from a fork and" : "fork"
        return "The \(name) \(kind) is a copy in memory: writes to it are not saved in "
          + "\(folderPath).\n"
      }
      guard (try? ClusterStore(families[index], on: disks)?.current()) != nil else { return "" }
      return
        "This is the standalone \(name) data. \(folderPath) still opens in its saved cluster.\n"
    }.joined()
  }

  /// Switches to the data in an existing folder.
  /// - Returns: the families that have data there. A damaged one stays closed.
  /// - Throws: `conflict` if data that exists only in memory would be lost.
  package func open(_ folder: DataFolder) throws(EngineError) -> [String] {
    let stored = families.filter(folder.tree.hasData).map(\.name)
    guard !stored.isEmpty else {
      throw EngineError(
        "folder", .usage, "\(folder.path) is not a Loupe data folder",
        hint: "`\\save DIR` creates one.")
    }
    guard folder.path != folderPath else { throw .usage("\(folder.path) is already open") }
    try expectMovableSessions()
    let unsaved = slots.flatMap(\.forks).map(\.host)
    if isInMemory,
      let host = unsaved.first(where: { $0.holdsChanges || $0.engine.changeCount != 0 })
    {
      throw .onlyInMemory(host.family.name)
    }
    openCount += 1
    let source = DiskProvider(folder.tree)
    let opened = try families.map { (family) throws(EngineError) in
      guard stored.contains(family.name) else { return FamilySlot() }
      do throws(EngineError) { return try openSlot(of: family, on: source) } catch {
        guard error.category == .corruption else { throw error }
        notices.append(.warning("\(family.name) does not open: \(error.message)", hint: error.hint))
        return FamilySlot()
      }
    }
    advanceFlows()
    for slot in slots {
      for (name, host) in slot.forks where !slot.savedHosts.contains(where: { $0 === host }) {
        notices.append(
          Notice("discarded the fork \(name) of \(host.family.name), which was only in memory"))
        host.dropSessions()
      }
    }
    for live in flows {
      notices.append(Notice("\(live.name) stays with its data, and has stopped"))
    }
    (flows, flowHistory) = ([], FlowHistory())
    try resume(in: folder, with: opened)
    return stored.sorted()
  }

  /// Checks that all sessions can be moved to another disk.
  /// - Throws: `conflict` if a session is blocked or has an open transaction.
  private func expectMovableSessions() throws(EngineError) {
    for host in slots.flatMap(\.savedHosts) {
      if let hosted = host.unmovableSession { throw .unmovableSession(hosted) }
    }
  }

  /// Replaces the open engines with those opened from `folder`.
  private func resume(in folder: DataFolder, with opened: [FamilySlot]) throws(EngineError) {
    let left = slots.flatMap(\.savedHosts)
    let wasInMemory = isInMemory
    slots = opened
    disks = DiskProvider(folder.tree)
    folderPath = folder.path
    didChangeFolder?()
    clearCachedState()
    returnTo(family: currentFamilyIndex, session: currentSessionName)
    for host in left {
      host.dropSessions()
      if !wasInMemory { try host.closeEngine() }
    }
  }
}
