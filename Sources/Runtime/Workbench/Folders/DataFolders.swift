import Experiments
import EngineAPI
import EngineHost
import Topologies

/// `\save`, `\open` and `\salvage`, which move all families to another data folder, or copy them.
///
/// Invariant: every family has opened in the new folder before any engine is replaced, so a failure
/// changes nothing.
package struct DataFolders {
  let engines: Engines
  let flows: Flows

  private var store: DataStore { engines.store }

  /// Whether statements have changed data that is lost on exit, because no folder is open.
  package var hasUnsavedChanges: Bool {
    store.isInMemory && engines.slots.contains { $0.hosts.values.contains(where: \.holdsChanges) }
  }

  /// Whether a data folder is open, and there are forks, which it does not store.
  package var hasUnsavedForks: Bool {
    !store.isInMemory && engines.slots.contains { $0.forks.count > $0.savedHosts.count }
  }

  /// Saves the current data to a new folder and continues there. On failure, nothing changes.
  /// - Returns: message lines that say what was not saved.
  package func save(into folder: DataFolder) throws(EngineError) -> String {
    var moved: [FamilySlot]

    do throws(EngineError) {
      // In a folder, families that have not been opened yet can have data too.
      if !store.isInMemory {
        for index in engines.families.indices { _ = try engines.localHost(index) }
      }
      try expectMovableSessions()
      moved = engines.slots
      for (index, slot) in engines.slots.enumerated() {
        guard let host = slot.main else { continue }
        let subfolder = Subfolder(of: host.family, in: folder.tree)
        let disk = try subfolder.inventoried(try subfolder.open(for: .locking))
        let configuration = engines.factory.configuration(for: host.family, isInMemory: false)
        moved[index].put(try host.moved(to: disk, as: configuration))
        subfolder.addToInventory()
        try saveClusters(of: &moved[index], host.family, in: folder.tree)
      }
      try opening(folder.finish)
    } catch {
      folder.discard()
      throw error
    }
    endHistories(of: &moved)
    try resume(in: folder, with: moved)
    try flows.endCapturesBelowSavedClusters()
    let restarts = engines.slots.compactMap(\.mainCluster).map { host in
      "The \(host.family.name) cluster restarted from its saved files, without faults or "
        + "unfinished moves.\n"
    }
    return restarts.joined() + unsavedWarnings(of: engines.families.indices)
  }

  /// The moved engines cannot go back, and run no load. They keep only its figures.
  private func endHistories(of moved: inout [FamilySlot]) {
    for (index, slot) in engines.slots.enumerated() {
      for host in slot.savedHosts {
        guard let runner = host.loadRunner, !runner.isEmpty else { continue }
        var figures = runner.viewModel(audits: true)
        for load in figures.loads.indices { figures.loads[load].isSending = false }
        moved[index].savedLoads[host.lineage] = figures
        guard runner.isRunning else { continue }
        engines.notices.append("the \(host.family.name) load has stopped; \\load starts a new one")
      }
      moved[index].forgetChanges()
    }
    for host in moved.flatMap(\.savedHosts) { host.journal.barrier = (engines.steps.last, nil) }
  }

  /// Copies a family's saved clusters, and replaces the running one with its copy.
  private func saveClusters(of slot: inout FamilySlot, _ family: Family, in target: any FolderTree)
    throws(EngineError)
  {
    let new = ClusterStore(family, in: target)
    if let old = store.clusters(of: family) {
      for entry in try old.entries().dropLast(slot.mainCluster == nil ? 0 : 1) {
        try new.add(entry.settings) { (disk) throws(EngineError) in
          let damage = try old.folder(of: entry).copy(to: disk).damage
          do throws(DiskError) {
            try disk.mark(damage)
            try disk.close()
          } catch { throw .device(error) }
        }
      }
      if old.isStandalone { try new.leave() }
    }
    guard let host = slot.mainCluster, let topology = slot.cluster?.topology else { return }
    let copy = try new.add(topology.settings) { (disk) throws(EngineError) in
      try host.moved(
        to: disk, as: engines.factory.configuration(for: host.family, isInMemory: false))
    }
    slot.put(copy)
  }

  /// Says which of the families are in a fork that the folder will not open in.
  /// - Returns: one line for each; none if there is no folder.
  package func unsavedWarnings(of familyIndexes: some Sequence<Int>) -> String {
    guard let folderPath = store.folderPath else { return "" }
    return familyIndexes.map { index in
      let (slot, name) = (engines[index], engines.families[index].name)
      guard let current = slot.current, current !== slot.mainCluster else { return "" }
      if current !== slot.main {
        let kind =
          slot.currentName == slot.cluster?.name ? "cluster started from a fork and" : "fork"
        return "The \(name) \(kind) is a copy in memory: writes to it are not saved in "
          + "\(folderPath).\n"
      }
      guard (try? store.clusters(of: engines.families[index])?.current()) != nil else { return "" }
      return
        "This is the standalone \(name) data. \(folderPath) still opens in its saved cluster.\n"
    }.joined()
  }

  /// Switches to the data in an existing folder.
  /// - Returns: the families that have data there. A damaged one stays closed.
  /// - Throws: `conflict` if data that exists only in memory would be lost.
  package func open(_ folder: DataFolder) throws(EngineError) -> [String] {
    let stored = engines.families.filter(folder.tree.hasData).map(\.name)
    guard !stored.isEmpty else {
      throw EngineError(
        "folder", .usage, "\(folder.path) is not a Loupe data folder",
        hint: "`\\save DIR` creates one.")
    }
    guard folder.path != store.folderPath else { throw .usage("\(folder.path) is already open") }
    try expectMovableSessions()
    let unsaved = engines.slots.flatMap(\.forks).map(\.host)
    if store.isInMemory,
      let host = unsaved.first(where: { $0.holdsChanges || $0.engine.changeCount != 0 })
    {
      throw .onlyInMemory(host.family.name)
    }
    store.beginOpening()

    let opened = try engines.families.map { (family) throws(EngineError) in
      guard stored.contains(family.name) else { return FamilySlot() }
      do throws(EngineError) { return try store.openSlot(of: family, in: folder.tree) } catch {
        guard error.category == .corruption else { throw error }
        engines.notices.append(
          .warning("\(family.name) does not open: \(error.message)", hint: error.hint))
        return FamilySlot()
      }
    }
    flows.advance()
    for slot in engines.slots {
      for (name, host) in slot.forks where host !== slot.main && host !== slot.mainCluster {
        engines.notices.append(
          "discarded the fork \(name) of \(host.family.name), which was only in memory")
      }
    }
    for live in flows.running {
      engines.notices.append("\(live.name) stays with its data, and has stopped")
    }
    flows.restore(FlowHistory())
    try resume(in: folder, with: opened)
    return stored.sorted()
  }

  /// Checks that all sessions can be moved to another disk.
  /// - Throws: `conflict` if a session is blocked or has an open transaction.
  private func expectMovableSessions() throws(EngineError) {
    for host in engines.slots.flatMap(\.savedHosts) {
      if let hosted = host.unmovableSession { throw .unmovableSession(hosted) }
    }
  }

  /// Replaces the open engines with those opened from `folder`.
  private func resume(in folder: DataFolder, with opened: [FamilySlot]) throws(EngineError) {
    let left = store.isInMemory ? [] : engines.slots.flatMap(\.savedHosts)
    engines.replaceSlots(with: opened)
    store.move(to: folder)
    engines.reattachPrompt()
    for host in left { try host.closeEngine() }
  }

  /// Copies all that is readable in the data folder into a new one.
  /// - Returns: message lines that say what was left behind.
  package func salvage(into folder: DataFolder) throws(EngineError) -> String {
    do throws(EngineError) {
      guard let source = store.disks.folder else {
        throw .usage(
          "no data folder is open", hint: "Open the damaged one first, with `\\open DIR`.")
      }
      var lines = ""
      for (family, slot) in zip(engines.families, engines.slots) where source.hasData(of: family) {
        lines += try FamilySalvage(
          family: family, source: source, target: folder.tree, factory: engines.factory
        ).run(beside: slot)
      }
      try opening(folder.finish)
      return lines
    } catch {
      folder.discard()
      throw error
    }
  }
}
