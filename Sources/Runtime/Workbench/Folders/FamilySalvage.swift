import EngineAPI
import EngineHost
import Topologies

/// The part of `\salvage` for one family. It copies each subfolder, and recovers the copy with
/// ``Disk/salvage`` set.
///
/// Invariants:
/// 1. The original is only read.
/// 2. Every copy has opened normally before it counts as salvaged.
struct FamilySalvage {
  let family: Family
  let source: any FolderTree
  let target: any FolderTree
  let factory: HostFactory

  /// - Parameter slot: the family's hosts on the source, if it is open.
  /// - Returns: message lines that say what was left behind.
  func run(beside slot: FamilySlot) throws(EngineError) -> String {
    for host in slot.savedHosts { try host.flushBuffers() }
    let lock = slot.current == nil ? try lock() : nil
    defer { withExtendedLifetime(lock) {} }
    let lines = try salvageStandalone(after: Self.salvage(after: slot.main))
    Subfolder(of: family, in: target).addToInventory()
    return try lines + salvageClusters(running: slot.mainCluster)
  }

  /// Starts a salvage with the losses that the opening of the files has accepted.
  private static func salvage(after host: EngineHost?) -> Salvage {
    let salvage = Salvage()
    for loss in (host?.recordingDisk as? InventoryDisk)?.losses.values.sorted() ?? [] {
      salvage.note(loss)
    }
    return salvage
  }

  /// Keeps other processes out of a family that is not open.
  /// - Returns: nil if the folder cannot be written, so that no other process changes it either.
  private func lock() throws(EngineError) -> (any Disk)? {
    do throws(DiskError) { return try source.open(family.name, for: .locking) { _ in false } } catch
    {
      guard error.code == .locked else { return nil }
      throw .cannotOpen(error)
    }
  }

  private func salvageStandalone(after salvage: Salvage) throws(EngineError) -> String {
    let (old, new) = (Subfolder(of: family, in: source), Subfolder(of: family, in: target))
    let disk = try new.inventoried(try new.open(for: .locking))
    do throws(EngineError) {
      guard old.hasFiles else {
        throw EngineError("open", .corruption, "'\(source.fullPath(of: old.path))' has no files")
      }
      for marker in try copy(old, to: disk, salvage) {
        salvage.note(marker.error(on: disk).message)
      }
      try recover(family, on: disk, salvage)
    } catch {
      guard !Self.stopsSalvage(error) else { throw error }
      disk.salvage = nil
      disk.original = nil
      try opening { () throws(DiskError) in try disk.restore(DiskImage()) }
      try openCopy(of: family, on: disk).closeEngine()
      return Self.report("nothing could be copied", of: family.name, [error.message])
    }
    return Self.report(of: family.name, salvage)
  }

  private func salvageClusters(running: EngineHost?) throws(EngineError) -> String {
    let (old, new) = (ClusterStore(family, in: source), ClusterStore(family, in: target))
    let entries = old.readableEntries
    var lines = ""
    for entry in entries ?? [] {
      let salvage = Self.salvage(after: entry == entries?.last ? running : nil)
      let subject = ([family.name] + entry.settings).joined(separator: " ")
      do throws(EngineError) {
        let (clustered, topology) = try old.clustered(as: entry)
        try new.add(entry.settings) { (disk) throws(EngineError) in
          let damage = try copy(try old.folder(of: entry), to: disk, salvage)
          let hasOneCopy = topology.storesOneCopy(of: family)
          for marker in damage where !marker.belongsToNode {
            salvage.note(marker.error(on: disk).message)
            // The cluster may be able to rebuild its own file, but could misread a changed one.
            if !hasOneCopy { try? disk.remove(marker.name) }
          }
          try opening { () throws(DiskError) in try disk.mark(damage.filter(\.belongsToNode)) }
          if hasOneCopy { try recover(family, on: disk, salvage) }
          do throws(EngineError) { try recover(clustered, on: disk, salvage) } catch {
            guard !Self.stopsSalvage(error), let node = try keepLargestNode(on: disk)
            else { throw error }
            salvage.note(error.message)
            salvage.note("no node could start, so a new cluster has the data of \(node) only")
            try recover(family, on: disk, salvage)
            try recover(clustered, on: disk, salvage)
          }
        }
        lines += Self.report(of: subject, salvage)
      } catch {
        guard !Self.stopsSalvage(error) else { throw error }
        lines += Self.report(
          "nothing could be copied", of: subject, salvage.losses + [error.message])
      }
    }
    if old.isStandalone, new.exists { try new.leave() }
    for number in old.storedNumbers where entries?.contains(where: { $0.folder == number }) != true
    {
      let reason = "topology.json does not list it, so its settings are unknown"
      lines += Self.report("not copied", of: source.fullPath(of: old.folder(number).path), [reason])
    }
    return lines
  }

  private func copy(_ folder: Subfolder, to disk: InventoryDisk, _ salvage: Salvage)
    throws(EngineError) -> [DamageMarker]
  {
    let (source, damage) = try folder.copy(to: disk, salvage: salvage)
    disk.original = source
    return damage
  }

  /// Keeps only one node's engine files. A cluster starts from them as from standalone data.
  /// - Returns: the node's name; nil if no node has a whole engine.
  private func keepLargestNode(on disk: InventoryDisk) throws(EngineError) -> String? {
    let rule = FileRule(StoredFiles(engineOf: family))
    let nodes = NodeMachine.engineFiles(
      in: try opening { () throws(DiskError) in try disk.contents() }
    ).map { name, image in
      (
        name: name,
        image: DiskImage(files: image.files.filter { rule.role(of: $0.key) == .required })
      )
    }
    guard let best = nodes.max(by: { $0.image.sizeBytes < $1.image.sizeBytes }),
      best.image.sizeBytes > 0
    else { return nil }
    try opening { () throws(DiskError) in try disk.restore(best.image) }
    return best.name
  }

  /// Recovers a copy and stores the result. A file that stops recovery is left out.
  private func recover(_ family: Family, on disk: InventoryDisk, _ salvage: Salvage)
    throws(EngineError)
  {
    disk.salvage = salvage
    salvage.unreadablePath = nil
    do throws(EngineError) {
      let host = try openCopy(of: family, on: disk)
      do throws(EngineError) {
        if !salvage.losses.isEmpty { _ = try host.perform(.checkpoint) }
      } catch {
        // A cluster without a running leader may refuse, and has stored its repairs already.
        guard !Self.stopsSalvage(error) else { throw error }
      }
      try host.closeEngine()
    } catch {
      let names = try opening(disk.names)
      guard let name = names.first(where: { disk.path(of: $0) == salvage.unreadablePath }) else {
        throw error
      }
      salvage.note(error.message)
      try opening { () throws(DiskError) in try disk.remove(name) }
      return try recover(family, on: disk, salvage)
    }
    disk.salvage = nil
    let host = try openCopy(of: family, on: disk)
    for (node, reason) in host.cluster?.damagedNodes ?? [] {
      salvage.note("\(node.name) stays stopped: \(reason.message)")
    }
    try host.closeEngine()
  }

  private func openCopy(of family: Family, on disk: any Disk) throws(EngineError) -> EngineHost {
    var configuration = factory.configuration(for: family, isInMemory: false)
    configuration.journalDisabledReason = "this is a salvage"
    configuration.seed = StableHash.hash(
      "salvage \(factory.steps.nextEngineNumber())", seed: configuration.seed)
    return try EngineHost(configuration, disk: disk)
  }

  /// Whether the cause of an error is the machine or the user, and not the files.
  private static func stopsSalvage(_ error: EngineError) -> Bool {
    [.device, .limit, .interrupted].contains(error.category)
  }

  private static func report(of subject: String, _ salvage: Salvage) -> String {
    report(
      salvage.losses.isEmpty ? "copied completely" : "copied what is readable", of: subject,
      salvage.losses)
  }

  private static func report(_ result: String, of subject: String, _ reasons: [String]) -> String {
    "\(subject): \(result)\n" + reasons.map { "  - \($0)\n" }.joined()
  }
}
