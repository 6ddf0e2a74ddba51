import EngineAPI
import EngineHost
import Topologies

/// One subfolder of a data folder, together with the rule for its files.
struct Subfolder {
  let tree: any FolderTree
  let path: String
  let rule: FileRule

  /// The subfolder of a family's standalone data.
  init(of family: Family, in tree: any FolderTree) {
    self.init(family.name, StoredFiles(engineOf: family), in: tree)
  }

  init(_ path: String, _ files: StoredFiles, in tree: any FolderTree) {
    (self.tree, self.path, rule) = (tree, path, FileRule(files))
  }

  /// Whether it has files of Loupe's. Creates nothing.
  var hasFiles: Bool {
    tree.contains(path) && (try? open(for: .reading).names().isEmpty) == false
  }

  /// Whether nothing shows that data should be here: neither a file of data nor an inventory.
  var isBlank: Bool {
    // A subfolder that cannot be listed reports its own error when it is opened.
    let names = tree.contains(path) ? try? open(for: .reading).names() : []
    return names?.allSatisfy { rule.role(of: $0) == .optional } == true
  }

  /// Checks that a family's subfolder has files if the ``FolderInventory`` lists it.
  func requireListedFiles() throws(EngineError) {
    guard FolderInventory(tree: tree).lists(path), isBlank else { return }
    throw missingFiles
  }

  var missingFiles: EngineError {
    let name = "'\(tree.fullPath(of: path))'"
    return EngineError(
      "open", .corruption,
      tree.contains(path) ? "the files in \(name) are missing" : "the folder \(name) is missing")
  }

  func addToInventory() { FolderInventory(tree: tree).add(path) }

  func open(for access: FolderAccess) throws(EngineError) -> any Disk {
    try opening { () throws(DiskError) in try tree.open(path, for: access, owns: rule.owns) }
  }

  /// The disk for an engine.
  func inventoried(_ disk: any Disk) throws(EngineError) -> InventoryDisk {
    try opening { () throws(DiskError) in try InventoryDisk(disk, rule) }
  }

  func remove() throws(EngineError) {
    do throws(DiskError) { try tree.remove(path, owns: rule.owns) } catch { throw .device(error) }
  }

  /// Copies the files without their inventory, in constant memory.
  /// - Parameter salvage: if set, a file is copied up to its first read error.
  /// - Returns: the source, and its files that are missing or have changed.
  func copy(to target: any Disk, salvage: Salvage? = nil) throws(EngineError)
    -> (source: any Disk, damage: [DamageMarker])
  {
    let source = try inventoried(try open(for: .reading))
    do throws(DiskError) {
      for name in try source.names() where rule.role(of: name) != .damageMarker {
        let copy = try target.open(name, create: true)
        do throws(DiskError) { try Self.copy(try source.open(name, create: false), to: copy) } catch
        {
          guard let salvage, [.open, .read].contains(error.operation) else { throw error }
          salvage.note("the file '\(source.path(of: name))' cannot be read: \(error.reason)")
        }
      }
      try target.syncNames()
      let damage = try source.findDamage()
      for loss in source.findLosses(besides: damage).values.sorted() { salvage?.note(loss) }
      if let work = source.unfinishedWork { salvage?.note(work) }
      return (source, damage)
    } catch { throw .device(error) }
  }

  private static func copy(_ file: any DiskFile, to copy: any DiskFile) throws(DiskError) {
    for offset in stride(from: 0, to: try file.sizeBytes, by: 1 << 20) {
      try copy.write(try file.read(at: offset, count: 1 << 20), at: offset)
    }
    try copy.sync()
  }
}

/// Runs a disk operation without which a family does not open.
func opening<Value>(_ work: () throws(DiskError) -> Value) throws(EngineError) -> Value {
  do throws(DiskError) { return try work() } catch { throw .cannotOpen(error) }
}
