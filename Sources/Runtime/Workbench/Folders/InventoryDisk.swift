import EngineAPI
import EngineHost
import Topologies

/// A subfolder that keeps its ``Inventory`` up to date, and hides it from the engine.
///
/// Invariants:
/// 1. Even after a power failure, every listed file exists: a name is listed after it is durable,
///    and its removal from the list is durable before the file's.
/// 2. A synced fingerprint is true, even after a power failure: it is withdrawn durably before its
///    bytes change. An unsynced one is true after a kill.
/// 3. A fingerprint describes only bytes that Loupe wrote, and never damage.
/// 4. The inventory never stops a write. If it cannot be written, it is removed.
final class InventoryDisk: RecordingDisk {
  /// Most lines of a longer inventory are outdated.
  private static let logSizeBytesMax = 1 << 20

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
  private var links: [String: InventoryFile.Link] = [:]
  /// The fingerprints that are newer than the inventory's.
  private var unrecorded: [String: NewestWrites] = [:]
  /// While an engine recovers, the log that it shortens has a torn or damaged tail.
  private var isRecovering = false
  private(set) var losses: [String: String] = [:]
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
      found.writes = [:]
    }
    (inventory, storedName) = (found, own[0])
  }

  private func isListable(_ name: String) -> Bool {
    [.required, .closeMarker].contains(rule.role(of: name))
  }

  // MARK: - Damage

  /// The files that are missing or have changed, in order. This writes nothing.
  func findDamage() throws(DiskError) -> [DamageMarker] {
    var expected: [String: Fingerprint?] = [:]
    for name in inventory.names where rule.role(of: name) == .required {
      expected.updateValue(inventory.writes[name]?.synced, forKey: name)
    }
    for marker in try DamageMarker.all(on: disk) {
      expected.updateValue(Fingerprint(parsing: marker.expectation), forKey: marker.name)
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
  private func change(of name: String, from expected: Fingerprint?) -> String? {
    guard let expected else { return nil }
    do throws(DiskError) {
      let file = try disk.open(name, create: false)
      let lostCount = expected.range.upperBound - (try file.sizeBytes)
      if lostCount > 0 { return "is damaged: it has lost its last \(counted(lostCount, "byte"))" }
      return try Fingerprint(of: file, in: expected.range) == expected
        ? nil : "is damaged: it has changed since Loupe wrote it"
    } catch { return "cannot be read: \(error.reason)" }
  }

  /// Describes the files whose unsynced writes are gone or have changed, by name. A power failure
  /// does that too, so they still open. This writes nothing.
  func findLosses(besides damage: [DamageMarker]) -> [String: String] {
    var found: [String: String] = [:]
    for (name, writes) in inventory.writes where !damage.contains(where: { $0.name == name }) {
      guard let unsynced = writes.unsynced, change(of: name, from: unsynced) != nil else {
        continue
      }
      let size = (try? disk.open(name, create: false).sizeBytes) ?? 0
      found[name] =
        "'\(path(of: name))' has lost up to "
        + "\(counted(unsynced.range.upperBound - min(size, unsynced.range.lowerBound), "byte")) of "
        + "its newest writes, through damage or a power failure"
    }
    return found
  }

  /// Runs an engine's recovery, and collects the ``losses`` that it accepts.
  func recovering<Value>(besides damage: [DamageMarker], _ open: () throws(EngineError) -> Value)
    throws(EngineError) -> Value
  {
    losses = findLosses(besides: damage)
    for name in losses.keys.sorted() {
      let start = inventory.writes[name]?.unsynced?.range.lowerBound ?? 0
      try opening { () throws(DiskError) in try withdrawFingerprints(of: name, from: start) }
    }
    isRecovering = true
    defer { isRecovering = false }
    return try open()
  }

  /// What the last process was doing when it was killed; nil if that left nothing unfinished.
  var unfinishedWork: String? { inventory.unfinishedWork.isEmpty ? nil : inventory.unfinishedWork }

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
      inventory.writes[marker.name] = NewestWrites(synced: Fingerprint(parsing: marker.expectation))
      try willChange()
      try marker.remove(from: disk)
    }
    for marker in damage {
      if hasChanges { try withdrawFingerprints(of: marker.name) }
      inventory.writes[marker.name] = nil
    }
  }

  // MARK: - Fingerprints

  private func writes(of name: String) -> NewestWrites {
    unrecorded[name] ?? inventory.writes[name] ?? NewestWrites()
  }

  func willChange(_ name: String, from offset: Int = 0) throws(DiskError) {
    try withdrawFingerprints(of: name, from: offset)
    changed.insert(name)
  }

  private func withdrawFingerprints(of name: String, from offset: Int = 0) throws(DiskError) {
    try willChange()
    unrecorded[name] = unrecorded[name]?.before(offset)
    guard let old = inventory.writes[name], case let kept = old.before(offset), kept != old else {
      return
    }
    try append(Inventory.lines(of: name, kept), syncs: true)
    inventory.writes[name] = kept
  }

  func willTruncate(_ file: any DiskFile, named name: String, to size: Int) throws(DiskError) {
    let isLog = name.suffix(17).first == "-" && UInt64(name.suffix(16), radix: 16) != nil
    // A tail after the acknowledged writes is a torn write, and no loss.
    if isRecovering, isLog, size > 0, losses[name] == nil,
      !inventory.isTracked || writes(of: name).before(size) != writes(of: name),
      case let count = try file.sizeBytes - size, count > 0
    {
      losses[name] =
        "'\(path(of: name))' has lost its last \(counted(count, "byte")), which "
        + "\(agreeing(count, "was", "were")) torn or damaged"
    }
    try willChange(name, from: size)
  }

  func didWrite(_ bytes: UnsafeRawBufferPointer, to name: String, at offset: Int) {
    var writes = writes(of: name)
    writes.add(bytes, at: offset)
    unrecorded[name] = writes
  }

  func didSync(_ file: any DiskFile, named name: String) {
    let writes = writes(of: name)
    if let unsynced = writes.unsynced {
      unrecorded[name] = NewestWrites(synced: unsynced)
    } else if writes.synced == nil, changed.contains(name) {
      unrecorded[name] = NewestWrites(synced: try? Fingerprint(of: file))
    }
  }

  func recordWrites() {
    guard !unrecorded.isEmpty else { return }
    let ready = unrecorded.filter {
      inventory.names.contains($0.key) && !created.contains($0.key)
        && rule.role(of: $0.key) == .required
    }
    guard !ready.isEmpty, (try? willChange()) != nil else { return }
    let lines = ready.sorted { $0.key < $1.key }.flatMap {
      Inventory.lines(of: $0.key, $0.value, after: inventory.writes[$0.key])
    }
    guard appendIfPossible(lines) else { return }
    for (name, writes) in ready { (inventory.writes[name], unrecorded[name]) = (writes, nil) }
    if isLogTooLong { try? rewrite(isClosed: false) }
  }

  func record(unfinishedWork text: String?) {
    let text = String(String.UnicodeScalarView((text ?? "").unicodeScalars.filter { $0 != "\n" }))
    let old = inventory.unfinishedWork
    guard text != old, (try? willChange()) != nil else { return }
    inventory.unfinishedWork = text
    // An outdated line would report work that has finished.
    guard (try? append(Inventory.line("! " + text), syncs: old.isEmpty)) == nil else { return }
    hasChanges = false
  }

  // MARK: - The inventory's file

  private func willChange() throws(DiskError) {
    if !hasChanges { try rewrite(isClosed: false) }
  }

  /// Lists the files that exist now.
  private func rewrite(isClosed: Bool) throws(DiskError) {
    let present = try disk.names()
    inventory.names = Set(present.filter(isListable))
    inventory.writes = inventory.writes.filter { inventory.names.contains($0.key) }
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

  /// Keeps the inventory if the disk has no room for these lines.
  private func appendIfPossible(_ bytes: [UInt8]) -> Bool {
    guard let (file, size) = log else { return false }
    guard (try? file.write(bytes, at: size)) != nil else {
      if (try? file.truncate(toSizeBytes: size)) == nil { (log, hasChanges) = (nil, false) }
      return false
    }
    log = (file, size + bytes.count)
    return true
  }

  private var isLogTooLong: Bool {
    log?.sizeBytes ?? 0 > Self.logSizeBytesMax + 256 * inventory.names.count
  }

  private func unlist(_ name: String) throws(DiskError) {
    try willChange()
    changed.insert(name)
    guard inventory.names.contains(name) else { return }
    try append(Inventory.line("- " + name), syncs: true)
    inventory.names.remove(name)
    inventory.writes[name] = nil
  }

  /// Gives the files that this process has written new fingerprints.
  func close() throws(DiskError) {
    guard hasChanges else { return }
    let present = Set(try disk.names())
    // Those of a killed process can be unsynced, or take long to check.
    let inherited = inventory.writes.filter { $1.unsynced != nil || $1.synced?.isTail == false }
    var fresh: [String: NewestWrites] = [:]
    for name in changed.union(inherited.keys).sorted() {
      fresh[name] = NewestWrites()
      guard present.contains(name), rule.role(of: name) == .required,
        !present.contains(name + DamageMarker.suffix)
      else { continue }
      let file = try disk.open(name, create: false)
      try file.sync()
      fresh[name]?.synced = try Fingerprint(of: file)
    }
    inventory.writes.merge(fresh) { $1 }
    (changed, created, unrecorded, hasChanges) = ([], [], [:], false)
    try rewrite(isClosed: true)
  }

  // MARK: - Disk

  func names() throws(DiskError) -> [String] {
    try disk.names().filter { rule.role(of: $0) != .inventory }
  }

  func open(_ name: String, create: Bool) throws(DiskError) -> any DiskFile {
    do throws(DiskError) {
      return handle(of: try disk.open(name, create: false), named: name)
    } catch {
      guard create, error.code == .missing else { throw error }
    }
    try willChange(name)
    let file = try disk.open(name, create: true)
    created.insert(name)
    return handle(of: file, named: name)
  }

  private func handle(of file: any DiskFile, named name: String) -> InventoryFile {
    let link = links[name] ?? InventoryFile.Link(name)
    links[name] = link
    return InventoryFile(file, link, on: self)
  }

  func rename(_ name: String, to newName: String) throws(DiskError) {
    let writes = writes(of: name)
    try unlist(name)
    try withdrawFingerprints(of: newName)
    try disk.rename(name, to: newName)
    let link = links.removeValue(forKey: name)
    links[newName]?.name = nil
    link?.name = newName
    (links[newName], unrecorded[name], unrecorded[newName]) = (link, nil, writes)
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
    links.removeValue(forKey: name)?.name = nil
    unrecorded[name] = nil
  }

  func syncNames() throws(DiskError) {
    try disk.syncNames()
    let new = created.filter { isListable($0) && !inventory.names.contains($0) }.sorted()
    created = []
    guard !new.isEmpty else { return }
    if isLogTooLong { return try rewrite(isClosed: false) }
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
    for (name, bytes) in image.files where rule.role(of: name) == .required {
      new.writes[name] = NewestWrites(synced: Fingerprint(of: bytes))
    }
    for marker in image.files.keys where rule.role(of: marker) == .damageMarker {
      new.writes[String(marker.dropLast(DamageMarker.suffix.count))] = nil
    }
    new.unfinishedWork = inventory.unfinishedWork
    let bytes = new.bytes
    let name = Inventory.fileName(for: bytes)
    whole.files[name] = BlockedBytes(bytes)
    // Whether or not this fails, the next change starts from the files that are there.
    (hasChanges, log, inventory.writes, unrecorded) = (false, nil, [:], [:])
    try disk.restore(whole)
    (inventory, changed, created) = (new, new.names, [])
    links = [:]
    (hasChanges, log) = (true, (try disk.open(name, create: false), bytes.count))
  }

  func crash() throws(DiskError) {
    try willChange()
    for (name, writes) in inventory.writes.sorted(by: { $0.key < $1.key }) {
      guard let start = writes.unsynced?.range.lowerBound else { continue }
      try withdrawFingerprints(of: name, from: start)
    }
    unrecorded = unrecorded.filter { inventory.names.contains($0.key) && !created.contains($0.key) }
      .mapValues { NewestWrites(synced: $0.synced) }
    try disk.crash()
    (hasChanges, created) = (false, [])
    try willChange()
  }

  func path(of name: String) -> String { (original ?? disk).path(of: name) }
}
