import EngineAPI
import EngineHost

extension Workbench {
  /// Everything is in memory, and gone at the end.
  public var isInMemory: Bool { disks.isInMemory }

  /// Writes what is there now into a new folder, and goes on there. If it fails, all is as it was.
  package func save(into folder: DataFolder) throws(EngineError) {
    var moved: [(familyIndex: Int, host: EngineHost)] = []
    do throws(EngineError) {
      // In a folder, families that have not been opened yet can have data too.
      if !isInMemory { for index in families.indices { _ = try ownHost(index) } }
      try expectSettled()
      for (index, slot) in slots.enumerated() {
        guard let host = slot.main else { continue }
        let disk = try openDisk(of: host.family, on: folder.disks)
        let recipe = recipe(for: host.family, on: folder.disks)
        moved.append((index, try host.moved(to: disk, as: recipe)))
      }
      do throws(DiskError) { try folder.finish() } catch { throw .cannotOpen(error) }
    } catch {
      folder.discard()
      throw error
    }
    try resume(in: folder, with: moved, from: slots)
  }

  /// Says which of the families are in a cluster or a fork, whose writes the folder does not get.
  /// - Returns: one line for each; none if there is no folder.
  package func unsavedWarnings(of familyIndexes: some Sequence<Int>) -> String {
    guard let folderPath else { return "" }
    return familyIndexes.filter { slots[$0].currentName != Self.mainFork }.map { index in
      "The \(families[index].name) \(isReplicated(index) ? "cluster" : "fork") is a copy in "
        + "memory: writes to it are not saved in \(folderPath).\n"
    }.joined()
  }

  /// Goes on with what a folder holds.
  /// - Throws: `conflict` if something would be lost that is in memory only.
  package func open(_ folder: DataFolder) throws(EngineError) {
    guard folder.path != folderPath else { throw .usage("\(folder.path) is open already") }
    try expectSettled()
    let unsaved = slots.flatMap(\.forks).map(\.host)
    if isInMemory, let host = unsaved.first(where: { $0.engine.changeCount != 0 }) {
      throw .onlyInMemory(host.family.name)
    }
    var opened: [(familyIndex: Int, host: EngineHost)] = []
    for (index, family) in families.enumerated() where folder.familyNames.contains(family.name) {
      let disk = try openDisk(of: family, on: folder.disks)
      opened.append((index, try EngineHost(recipe(for: family, on: folder.disks), disk: disk)))
    }
    try resume(in: folder, with: opened, from: families.map { _ in FamilySlot() })
  }

  /// - Throws: `conflict` for a session that waits or has an open transaction.
  private func expectSettled() throws(EngineError) {
    for host in slots.compactMap(\.main) {
      if let conversation = host.unsettledSession { throw .unsettled(conversation) }
    }
  }

  /// Leaves the engines that are open, and takes others in their place.
  private func resume(
    in folder: DataFolder, with hosts: [(familyIndex: Int, host: EngineHost)],
    from kept: [FamilySlot]
  ) throws(EngineError) {
    let left = slots.compactMap(\.main)
    let wasInMemory = isInMemory
    slots = kept
    for (index, host) in hosts { slots[index].replaceMain(with: host) }
    disks = folder.disks
    folderPath = folder.path
    didChangeFolder?()
    forgetPlaces()
    for host in left {
      host.forgetSessions()
      if !wasInMemory { try host.closeEngine() }
    }
  }
}
