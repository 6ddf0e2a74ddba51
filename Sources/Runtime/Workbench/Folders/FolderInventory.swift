import EngineAPI
import EngineHost

/// The subfolders that a data folder must have, so that a missing one never looks like an empty
/// database.
///
///     DIR/loupe-inventory/kv           an empty file: DIR/kv has had data files
///     DIR/loupe-inventory/kv.cluster   DIR/kv.cluster lists a cluster
///
/// Each name is a file of its own, because different processes can use different families. A name
/// is added after its subfolder's files are durable, and removed before them. A folder of an
/// earlier release has no inventory, and gets its entries as the families open.
struct FolderInventory {
  private static let folderName = "loupe-inventory"

  let tree: any FolderTree

  func lists(_ name: String) -> Bool { tree.contains("\(Self.folderName)/\(name)") }

  /// If the disk refuses, the data is still usable, and the next opening tries again.
  func add(_ name: String) {
    guard !lists(name), let disk = try? open(name), (try? disk.open(name, create: true)) != nil
    else { return }
    try? disk.syncNames()
  }

  func remove(_ name: String) throws(EngineError) {
    guard lists(name) else { return }
    do throws(DiskError) {
      let disk = try open(name)
      try disk.remove(name)
      try disk.syncNames()
    } catch { throw .device(error) }
  }

  private func open(_ name: String) throws(DiskError) -> any Disk {
    try tree.open(Self.folderName, for: .writing) { $0 == name }
  }
}
