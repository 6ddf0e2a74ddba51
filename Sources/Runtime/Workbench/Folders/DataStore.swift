import EngineAPI
import EngineHost
import Topologies

/// Knows where the data is stored, in memory or in a data folder, and opens a family's files there.
///
/// Invariants:
/// 1. An opening that fails leaves every file as it was.
/// 2. Files that the ``Inventory`` finds missing or changed are never used: standalone data does
///    not open, and a cluster's node stays stopped.
/// 3. Data moves only into a folder, and never back into memory.
package final class DataStore {
  private(set) var disks: DiskProvider
  /// The data folder's path as the user specified it; nil if the data is in memory.
  package private(set) var folderPath: String?
  /// Called when `\save` or `\open` has changed the data folder.
  package var didChangeFolder: (() -> Void)?
  /// Notifies the user of damage that opening has found. After a repair, the engine has a
  /// `FAMILY.repair` topic.
  package var reportDamage: ((Notice) -> Void)?
  /// The error from the last failure to open a family. It ends a script with a distinct exit
  /// status.
  package private(set) var openingError: EngineError?
  /// The number of times that `\open` or `\recover` has run. It is a part of the engines' seeds.
  private(set) var openCount: UInt64 = 0
  private let factory: HostFactory

  init(_ factory: HostFactory, disks: DiskProvider, folderPath: String?) {
    self.factory = factory
    self.disks = disks
    self.folderPath = folderPath
  }

  /// Whether all data is in memory and is lost on exit.
  package var isInMemory: Bool { disks.isInMemory }

  /// Whether the data folder holds anything.
  package var hasStoredData: Bool { factory.families.contains(where: hasData) }

  func hasData(of family: Family) -> Bool { disks.folder?.hasData(of: family) == true }

  /// The saved clusters of a family; nil without a data folder.
  func clusters(of family: Family) -> ClusterStore? { disks.folder.map { .init(family, in: $0) } }

  /// Gives the engines that open from now on other seeds.
  func beginOpening() { openCount += 1 }

  /// Continues in another folder.
  func move(to folder: DataFolder) {
    disks = DiskProvider(folder.tree)
    folderPath = folder.path
    didChangeFolder?()
  }

  // Opening a family's files.

  /// Opens a family where the data is stored now, and reports a repair.
  func openOnFirstUse(_ family: Family) throws(EngineError) -> FamilySlot {
    var slot = FamilySlot()
    do throws(EngineError) {
      if let tree = disks.folder {
        slot = try openSlot(of: family, in: tree)
      } else {
        let disk = try opening { () throws(DiskError) in try disks.makeMemoryDisk(family.name) }
        slot.add(try openHost(of: family, disk, isInMemory: true), named: Workbench.mainFork)
      }
    } catch {
      openingError = error
      throw error
    }
    if let engine = slot.main?.engine,
      engine.topics.contains(where: { $0.name == family.name + ".repair" })
    {
      reportDamage?(Notice(engine.recovery.claim?.words ?? ""))
    }
    return slot
  }

  /// Opens a family's standalone data and, if there is one, its saved cluster. A cluster opens even
  /// if the standalone data does not.
  func openSlot(of family: Family, in tree: any FolderTree) throws(EngineError) -> FamilySlot {
    var slot = FamilySlot()
    let (folder, store) = (Subfolder(of: family, in: tree), ClusterStore(family, in: tree))
    let wasOpened = tree.contains(folder.path + "/lock")
    if !store.exists || store.isStandalone {
      try suggestingRemedies(for: family, isCluster: false, folder.requireListedFiles)
    }
    let disk = try folder.open(for: .locking)
    if wasOpened, !store.exists { warnIfBlank(folder) }
    let entry = try suggestingRemedies(for: family, isCluster: true, store.current)
    do throws(EngineError) {
      guard entry == nil || folder.hasFiles else { throw folder.missingFiles }
      slot.add(try openStandalone(family, folder, disk), named: Workbench.mainFork)
    } catch {
      guard entry != nil, error.category == .corruption else { throw error }
      let configuration = factory.configuration(for: family, isInMemory: false)
      let host = try EngineHost(configuration, disk: disk, failedWith: Self.besideCluster(error))
      slot.add(host, named: Workbench.mainFork)
    }
    defer { if slot.mainCluster != nil || entry == nil { store.addToInventory() } }
    guard let entry else { return slot }
    let (clustered, topology) = try store.clustered(as: entry)
    slot.addCluster(try openCluster(clustered, entry, in: store), on: topology)
    if let error = slot.main?.openingError {
      warn(
        "the standalone \(family.name) data, which the cluster does not need, is unavailable: "
          + error.message, hint: error.hint)
    }
    return slot
  }

  /// The error for standalone data beside a cluster, which `\reset` would delete instead.
  static func besideCluster(_ error: EngineError) -> EngineError {
    guard error.category == .corruption else { return error }
    var error = error
    error.hint =
      "Restore the files and open the folder again, or copy all that is readable with "
      + "`\\salvage DIR`."
    return error
  }

  func openStandalone(_ family: Family, _ folder: Subfolder, _ disk: any Disk) throws(EngineError)
    -> EngineHost
  {
    let host = try attempt(family, folder, disk, isCluster: false) {
      (disk, damage) throws(EngineError) in
      let missing = damage.first { $0.problem == InventoryDisk.missing }
      do throws(EngineError) {
        let host = try openHost(of: family, disk)
        if damage.isEmpty { return host }
      } catch {
        // The engine knows the offset of the damage, or that a newer release wrote the file.
        guard error.category == .corruption, missing != nil else { throw error }
      }
      throw (missing ?? damage[0]).error(on: disk)
    }
    folder.addToInventory()
    return host
  }

  /// Opens a saved cluster, and reports the nodes that stay stopped.
  /// - Parameter family: the family as the cluster runs it.
  func openCluster(_ family: Family, _ entry: ClusterStore.Entry, in store: ClusterStore)
    throws(EngineError) -> EngineHost
  {
    let folder = try suggestingRemedies(for: family, isCluster: true) { () throws(EngineError) in
      try store.folder(of: entry)
    }
    warnIfBlank(folder)
    let host = try attempt(family, folder, try folder.open(for: .writing), isCluster: true) {
      (disk, damage) throws(EngineError) in
      try opening { () throws(DiskError) in try disk.mark(damage) }
      do throws(EngineError) { return try openHost(of: family, disk) } catch {
        // The nodes read copies in memory, so their errors have no paths.
        if damage.isEmpty, error.category == .corruption,
          entry.topology?.storesOneCopy(of: family) == true
        {
          let index = try factory.families.requireIndex(named: family.name)
          _ = try openHost(of: factory.families[index], disk)
        }
        throw error
      }
    }
    guard let cluster = host.cluster else { return host }
    for (node, reason) in cluster.damagedNodes {
      warn(
        "\(node.name) of the \(family.name) cluster stays stopped: \(reason.message)",
        hint: cluster.remedy(for: node.id))
    }
    for node in cluster.heldNodes {
      warn(
        "\(node.name) stays stopped too, because it may lack writes that a damaged node has",
        hint: "`\\start \(node.name)` starts it. If it takes over, those writes are lost.")
    }
    return host
  }

  /// Without an inventory, a folder that has lost all its files cannot be told from an unused one.
  private func warnIfBlank(_ folder: Subfolder) {
    guard folder.isBlank else { return }
    warn(
      "'\(folder.tree.fullPath(of: folder.path))' has been used before but has no data files, "
        + "so it starts empty", hint: "If files are missing, quit and restore them.")
  }

  private func attempt(
    _ family: Family, _ folder: Subfolder, _ disk: any Disk, isCluster: Bool,
    open: (InventoryDisk, _ damage: [DamageMarker]) throws(EngineError) -> EngineHost
  ) throws(EngineError) -> EngineHost {
    let revertible = RevertibleDisk(disk)
    return try suggestingRemedies(for: family, isCluster: isCluster) { () throws(EngineError) in
      let disk = try folder.inventoried(revertible)
      let damage = try opening(disk.findDamage)
      do throws(EngineError) {
        let host = try disk.recovering(besides: damage) { () throws(EngineError) in
          try open(disk, damage)
        }
        revertible.keepChanges()
        reportLosses(on: disk)
        return host
      } catch {
        try opening(revertible.revert)
        var error = error
        let changed = damage.filter { $0.problem != InventoryDisk.missing }
        if let path = disk.inventoryPath, changed.contains(where: { $0.error(on: disk) == error }) {
          error.detail = "If you have replaced the file on purpose, delete '\(path)' to accept it."
        }
        throw error
      }
    }
  }

  private func warn(_ text: String, hint: String?) { reportDamage?(.warning(text, hint: hint)) }

  /// Reports once what the last process has lost or left unfinished.
  private func reportLosses(on disk: InventoryDisk) {
    for loss in disk.losses.values.sorted() {
      warn(loss, hint: "Check the data that was written last.")
    }
    guard let work = disk.unfinishedWork else { return }
    warn(work, hint: "Remove the partial data before you import again.")
    disk.record(unfinishedWork: nil)
  }

  private func suggestingRemedies<Value>(
    for family: Family, isCluster: Bool, _ open: () throws(EngineError) -> Value
  ) throws(EngineError) -> Value {
    do throws(EngineError) { return try open() } catch {
      guard error.category == .corruption else { throw error }
      var error = error
      let choice =
        isCluster
        ? "leave the cluster with `\\topology \(family.name) standalone`"
        : "delete the data with `\\reset \(family.name)`"
      error.hint =
        "Restore the file from a backup, copy all that is readable with `\\salvage DIR`, or "
        + "\(choice)."
      throw error
    }
  }

  /// Existing files change the seed. Otherwise, a fixed seed would generate their IDs again.
  private func openHost(of family: Family, _ disk: any Disk, isInMemory: Bool = false)
    throws(EngineError) -> EngineHost
  {
    var configuration = factory.configuration(for: family, isInMemory: isInMemory)
    for name in (try? disk.names()) ?? [] {
      let size = (try? disk.open(name, create: false).sizeBytes) ?? 0
      configuration.seed = StableHash.hash("\(name) \(size) \(openCount)", seed: configuration.seed)
    }
    return try EngineHost(configuration, disk: disk)
  }

  /// Does what `\reset` does to an open family, for one whose files do not open.
  /// - Returns: false if its files are not the reason.
  func resetFiles(of family: Family, after error: EngineError) throws(EngineError) -> Bool {
    guard let tree = disks.folder, error == openingError,
      [.corruption, .unsupported].contains(error.category), family.support(StoredFiles.self) != nil
    else { return false }
    let (folder, store) = (Subfolder(of: family, in: tree), ClusterStore(family, in: tree))
    let lock = try folder.open(for: .locking)
    defer { withExtendedLifetime(lock) {} }
    let keepsClusters = store.isStandalone
    guard !keepsClusters, let entries = store.readableEntries, let current = entries.last,
      let (clustered, _) = try? store.clustered(as: current)
    else {
      if keepsClusters { try store.leave() } else if store.exists { try store.removeAll() }
      try folder.remove()
      try openStandalone(family, folder, try folder.open(for: .writing)).closeEngine()
      return true
    }
    try store.add(current.settings, after: entries.dropLast()) { (disk) throws(EngineError) in
      try opening { () throws(DiskError) in try disk.restore(DiskImage()) }
      try openHost(of: clustered, disk).closeEngine()
    }
    try store.folder(current.folder).remove()
    return true
  }
}
