import EngineAPI
import Topologies

/// A subfolder that keeps its ``Inventory`` up to date, and hides it from the engine.
///
/// Invariants:
/// 1. Even after a power failure, every listed file exists: a name is listed after it is durable,
///    and its removal from the list is durable before the file's.
/// 2. A fingerprint is true: the closed inventory is gone before any file changes.
/// 3. A fingerprint describes only bytes that Loupe wrote, and never damage.
/// 4. The inventory never stops a write. If it cannot be written, it is removed.
final class InventoryDisk: Disk {
  private let disk: any Disk
  private let rule: FileRule
  private var inventory = Inventory()
  /// The name of the inventory that was read, if it is in use.
  private var storedName: String?
  /// The inventory's file while it is open for appending.
  private var log: (file: any DiskFile, sizeBytes: Int)?
  private var hasChanges = false
  /// The files that this process has written.
  private var changed: Set<String> = []
  /// The files that may have been created since the names were last synced.
  private var created: Set<String> = []
  var salvage: Salvage?
  /// In a salvage, the folder that the files come from, which messages name.
  var original: (any Disk)?

  init(_ disk: any Disk, _ rule: FileRule) throws(DiskError) {
    (self.disk, self.rule) = (disk, rule)
    let present = try disk.names()
    let own = present.filter { rule.role(of: $0) == .inventory }
    guard own.count == 1, let bytes = try? disk.bytes(of: own[0]),
      var found = Inventory(parsing: bytes)
    else { return }
    // An earlier release, which keeps no inventory, has used the folder since.
    let marked = Set(present.filter { rule.role(of: $0) == .damageMarker })
    let isOutdated = present.contains {
      isListable($0) && !found.names.contains($0) && !marked.contains($0 + DamageMarker.suffix)
    }
    guard !found.isClosed || !isOutdated else { return }
    // Removing a log's close marker is the way to accept a shorter log.
    if found.names.subtracting(present).contains(where: { rule.role(of: $0) == .closeMarker }) {
      found.fingerprints = [:]
    }
    (inventory, storedName) = (found, own[0])
  }

  private func isListable(_ name: String) -> Bool {
    [.required, .closeMarker].contains(rule.role(of: name))
  }

  // MARK: - Damage

  /// The files that are missing or have changed, in order. This writes nothing.
  func findDamage() throws(DiskError) -> [DamageMarker] {
    var expected: [String: Inventory.Fingerprint?] = [:]
    for name in inventory.names where rule.role(of: name) == .required {
      expected.updateValue(inventory.fingerprints[name], forKey: name)
    }
    for marker in try DamageMarker.all(on: disk) {
      expected.updateValue(Inventory.Fingerprint(parsing: marker.expectation), forKey: marker.name)
    }
    let present = Set(try disk.names())
    return expected.sorted { $0.key < $1.key }.compactMap { name, fingerprint in
      let problem = present.contains(name) ? change(of: name, from: fingerprint) : Self.missing
      return problem.map {
        DamageMarker(name: name, problem: $0, expectation: fingerprint?.text ?? "")
      }
    }
  }

  static let missing = "is missing"

  /// Bytes after the known end are left to recovery, which discards a torn write.
  private func change(of name: String, from expected: Inventory.Fingerprint?) -> String? {
    guard let expected else { return nil }
    do throws(DiskError) {
      let found = try Inventory.Fingerprint(
        of: try disk.open(name, create: false), before: expected.sizeBytes)
      guard found != expected else { return nil }
      let lostCount = expected.sizeBytes - found.sizeBytes
      return lostCount > 0
        ? "is damaged: it has lost its last \(counted(lostCount, "byte"))"
        : "is damaged: it has changed since Loupe closed it"
    } catch { return "cannot be read: \(error.reason)" }
  }

  /// Where the inventory is; nil if none is in use.
  var inventoryPath: String? { storedName.map(disk.path) }

  /// Makes these the only ``DamageMarker``s. They take over from the inventory.
  func mark(_ damage: [DamageMarker]) throws(DiskError) {
    let stored = try DamageMarker.all(on: disk)
    for marker in damage where !stored.contains(marker) {
      // A marker must exist before the next inventory omits its file.
      try marker.write(to: disk)
    }
    for marker in stored where !damage.contains(where: { $0.name == marker.name }) {
      inventory.fingerprints[marker.name] = Inventory.Fingerprint(parsing: marker.expectation)
      try willChange()
      try marker.remove(from: disk)
    }
    for marker in damage { inventory.fingerprints[marker.name] = nil }
  }

  // MARK: - The inventory's file

  private func willChange(_ name: String) throws(DiskError) {
    try willChange()
    changed.insert(name)
  }

  private func willChange() throws(DiskError) {
    if !hasChanges { try rewrite(isClosed: false) }
  }

  /// Lists the files that exist now.
  private func rewrite(isClosed: Bool) throws(DiskError) {
    let present = try disk.names()
    inventory.names = Set(present.filter(isListable))
    // If this fails midway, the next change rewrites the inventory first (invariant 2).
    (inventory.isClosed, log, hasChanges) = (isClosed, nil, false)
    let bytes = inventory.bytes
    var kept: String?
    do throws(DiskError) {
      if !inventory.names.isEmpty { try disk.syncNames() }
      let name = Inventory.fileName(for: bytes)
      let file = try disk.open(name, create: true)
      try file.truncate(toSizeBytes: 0)
      try file.write(bytes, at: 0)
      try file.sync()
      (kept, log) = (name, (file, bytes.count))
    } catch {
      // Invariant 4.
    }
    try removeInventories(except: kept)
    hasChanges = !isClosed
  }

  private func removeInventories(except kept: String?) throws(DiskError) {
    for name in try disk.names() where name != kept && rule.role(of: name) == .inventory {
      try disk.remove(name)
    }
    try disk.syncNames()
  }

  private func append(_ bytes: [UInt8], syncs: Bool) throws(DiskError) {
    guard let (file, size) = log else { return }
    do throws(DiskError) {
      try file.write(bytes, at: size)
      if syncs { try file.sync() }
      log = (file, size + bytes.count)
    } catch {
      try removeInventories(except: nil)
      log = nil
    }
  }

  private func unlist(_ name: String) throws(DiskError) {
    try willChange(name)
    guard inventory.names.contains(name) else { return }
    try append(Inventory.line("- " + name), syncs: true)
    inventory.names.remove(name)
  }

  /// Gives the files that this process has written new fingerprints.
  func close() throws(DiskError) {
    guard hasChanges else { return }
    let present = Set(try disk.names())
    for name in changed.sorted() {
      inventory.fingerprints[name] = nil
      guard present.contains(name), rule.role(of: name) == .required,
        !present.contains(name + DamageMarker.suffix)
      else { continue }
      let file = try disk.open(name, create: false)
      try file.sync()
      inventory.fingerprints[name] = try Inventory.Fingerprint(of: file)
    }
    (changed, created) = ([], [])
    try rewrite(isClosed: true)
  }

  // MARK: - Disk

  func names() throws(DiskError) -> [String] {
    try disk.names().filter { rule.role(of: $0) != .inventory }
  }

  func open(_ name: String, create: Bool) throws(DiskError) -> any DiskFile {
    do throws(DiskError) {
      let file = try disk.open(name, create: false)
      return WatchedFile(file) { (_) throws(DiskError) in try self.willChange(name) }
    } catch {
      guard create, error.code == .missing else { throw error }
    }
    try willChange(name)
    let file = try disk.open(name, create: true)
    created.insert(name)
    return WatchedFile(file) { (_) throws(DiskError) in try self.willChange(name) }
  }

  func rename(_ name: String, to newName: String) throws(DiskError) {
    try unlist(name)
    try disk.rename(name, to: newName)
    created.remove(name)
    created.insert(newName)
    changed.remove(name)
    changed.insert(newName)
  }

  func remove(_ name: String) throws(DiskError) {
    try unlist(name)
    try disk.remove(name)
    created.remove(name)
    changed.remove(name)
    inventory.fingerprints[name] = nil
  }

  func syncNames() throws(DiskError) {
    try disk.syncNames()
    let new = created.filter { isListable($0) && !inventory.names.contains($0) }.sorted()
    created = []
    guard !new.isEmpty else { return }
    // Most lines of a long inventory are about files that are gone.
    if let log, log.sizeBytes > 256 * (inventory.names.count + 256) {
      return try rewrite(isClosed: false)
    }
    inventory.names.formUnion(new)
    try append(new.flatMap { Inventory.line("+ " + $0) }, syncs: false)
  }

  func image() throws(DiskError) -> DiskImage { withoutInventory(try disk.image()) }

  func imageAfterCrash() throws(DiskError) -> DiskImage {
    withoutInventory(try disk.imageAfterCrash())
  }

  private func withoutInventory(_ image: DiskImage) -> DiskImage {
    DiskImage(files: image.files.filter { rule.role(of: $0.key) != .inventory })
  }

  /// The image's inventory is a part of the same atomic change.
  func restore(_ image: DiskImage) throws(DiskError) {
    var (new, whole) = (Inventory(), image)
    new.names = Set(image.files.keys.filter(isListable))
    let bytes = new.bytes
    let name = Inventory.fileName(for: bytes)
    whole.files[name] = BlockedBytes(bytes)
    // Whether or not this fails, the next change starts from the files that are there.
    (hasChanges, log, inventory.fingerprints) = (false, nil, [:])
    try disk.restore(whole)
    (inventory, changed, created) = (new, new.names, [])
    (hasChanges, log) = (true, (try disk.open(name, create: false), bytes.count))
  }

  func crash() throws(DiskError) {
    try willChange()
    try disk.crash()
    (hasChanges, created) = (false, [])
    try willChange()
  }

  func path(of name: String) -> String { (original ?? disk).path(of: name) }
}
