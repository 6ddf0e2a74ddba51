import EngineAPI

/// The files of a disk that share a name prefix, as a disk of their own. The nodes of a cluster
/// keep their files in one folder this way.
///
/// It tracks unsynced writes itself, so that one node can crash while the others keep running. A
/// node must therefore use one instance for all of its writes, syncs and crashes.
///
/// Invariants:
/// 1. ``crash()`` gives each file its last synced contents and removes files whose names were never
///    synced. Truncations, renames and removals remain, as on the real disk.
/// 2. ``crash()`` never destroys synced data, so the process can be killed at any point of it.
package final class FolderDisk: Disk {
  private let disk: any Disk
  private let prefix: String
  /// The files that this instance has opened. All others are durable.
  private var states: [String: SyncState] = [:]

  /// The total size beyond which no file can grow; nil for no limit.
  var capacityBytes: Int?
  var didSync: (() -> Void)?
  /// Whether the sync of a file has failed since the last ``crash()``.
  fileprivate(set) var hasFailedSync = false
  /// Once this returns false, changes are refused. A client can still hold a session of an engine
  /// whose node has crashed, and closing it must not write to the files of the node's next engine.
  var isAttached = { true }
  /// False for a node that must not start with a part of its data, even in a salvage.
  var isSalvageable = true

  package init(_ prefix: String, of disk: any Disk) { (self.prefix, self.disk) = (prefix, disk) }

  package func names() throws(DiskError) -> [String] {
    try disk.names().filter { $0.hasPrefix(prefix) }.map { String($0.dropFirst(prefix.count)) }
  }

  package func open(_ name: String, create: Bool) throws(DiskError) -> any DiskFile {
    try expectAttached(.open, name)
    if let state = states[name] {
      return TrackedFile(try disk.open(prefix + name, create: create), name, state, self)
    }
    let state = SyncState()
    let file: any DiskFile
    do throws(DiskError) { file = try disk.open(prefix + name, create: false) } catch {
      guard create, error.code == .missing else { throw error }
      file = try disk.open(prefix + name, create: true)
      state.isNameSynced = false
    }
    state.syncedSizeBytes = try file.sizeBytes
    states[name] = state
    return TrackedFile(file, name, state, self)
  }

  fileprivate func expectAttached(_ operation: DiskError.Operation, _ name: String)
    throws(DiskError)
  {
    if !isAttached() {
      throw DiskError(.refused, operation, file: name, reason: "the node has stopped")
    }
  }

  fileprivate func requireSpace(toGrow file: any DiskFile, named name: String, to size: Int)
    throws(DiskError)
  {
    guard let capacityBytes else { return }
    var total = size - (try file.sizeBytes)
    guard total > 0 else { return }
    for name in try names() { total += try disk.open(prefix + name, create: false).sizeBytes }
    guard total > capacityBytes else { return }
    throw DiskError(.full, .write, file: name, reason: "No space left on device")
  }

  package func rename(_ name: String, to newName: String) throws(DiskError) {
    try expectAttached(.rename, name)
    try disk.rename(prefix + name, to: prefix + newName)
    let state = states.removeValue(forKey: name)
    // The file may have replaced another one, so a crash must not remove it.
    state?.isNameSynced = true
    states[newName] = state
  }

  package func remove(_ name: String) throws(DiskError) {
    try expectAttached(.remove, name)
    try disk.remove(prefix + name)
    states[name] = nil
  }

  package func syncNames() throws(DiskError) {
    try expectAttached(.syncNames, "")
    try disk.syncNames()
    for state in states.values { state.isNameSynced = true }
  }

  package func path(of name: String) -> String { disk.path(of: prefix + name) }
  package var salvage: Salvage? { isSalvageable ? disk.salvage : nil }

  package func image() throws(DiskError) -> DiskImage { try disk.contents(withPrefix: prefix) }

  /// Not atomic: other nodes have files open, so the files are written one by one. Use it only for
  /// a node that the cluster's stored state does not list.
  package func restore(_ image: DiskImage) throws(DiskError) {
    for name in try names() where image.files[name] == nil { try remove(name) }
    for name in image.files.keys.sorted() {
      guard let content = image.files[name] else { continue }
      let file = try open(name, create: true)
      try file.truncate(toSizeBytes: 0)
      try file.write(content.read(at: 0, count: content.count), at: 0)
      try file.sync()
    }
    try syncNames()
  }

  package func crash() throws(DiskError) {
    hasFailedSync = false
    for (name, state) in states.sorted(by: { $0.key < $1.key }) {
      if !state.isNameSynced {
        try remove(name)
      } else if !state.isSynced {
        let file = try open(name, create: false)
        for (offset, bytes) in exchange(&state.overwritten, with: []).reversed() {
          try disk.open(prefix + name, create: false).write(bytes, at: offset)
        }
        try file.truncate(toSizeBytes: state.syncedSizeBytes)
        try file.sync()
      }
    }
    try syncNames()
  }

  package func imageAfterCrash() throws(DiskError) -> DiskImage {
    var image = try image()
    for (name, state) in states {
      if state.isNameSynced {
        for (offset, bytes) in state.overwritten.reversed() {
          bytes.withUnsafeBytes { image.files[name]?.write($0, at: offset) }
        }
        image.files[name]?.resize(to: state.syncedSizeBytes)
      } else {
        image.files[name] = nil
      }
    }
    return image
  }
}

/// How much of a file survives a crash.
private final class SyncState {
  var syncedSizeBytes = 0
  var isNameSynced = true
  /// Whether the file has no writes since its last sync.
  var isSynced = true
  /// The synced bytes that those writes have replaced, as in a recycled segment of a log.
  var overwritten: [(offset: Int, bytes: [UInt8])] = []
}

private final class TrackedFile: DiskFile {
  private let file: any DiskFile
  private let name: String
  private let state: SyncState
  private let disk: FolderDisk

  init(_ file: any DiskFile, _ name: String, _ state: SyncState, _ disk: FolderDisk) {
    (self.file, self.name, self.state, self.disk) = (file, name, state, disk)
  }

  var sizeBytes: Int { get throws(DiskError) { try file.sizeBytes } }

  func read(at offset: Int, count: Int) throws(DiskError) -> [UInt8] {
    try file.read(at: offset, count: count)
  }

  func write(_ bytes: UnsafeRawBufferPointer, at offset: Int) throws(DiskError) {
    try disk.expectAttached(.write, name)
    try disk.requireSpace(toGrow: file, named: name, to: offset + bytes.count)
    if case let count = min(bytes.count, state.syncedSizeBytes - offset), count > 0 {
      state.overwritten.append((offset, try file.read(at: offset, count: count)))
    }
    state.isSynced = false
    try file.write(bytes, at: offset)
  }

  func truncate(toSizeBytes size: Int) throws(DiskError) {
    try disk.expectAttached(.truncate, name)
    state.isSynced = false
    try file.truncate(toSizeBytes: size)
    state.syncedSizeBytes = min(state.syncedSizeBytes, size)
  }

  func sync() throws(DiskError) {
    try disk.expectAttached(.sync, name)
    do throws(DiskError) { try file.sync() } catch {
      disk.hasFailedSync = true
      throw error
    }
    state.syncedSizeBytes = try file.sizeBytes
    if !state.isSynced { disk.didSync?() }
    (state.isSynced, state.overwritten) = (true, [])
  }
}
