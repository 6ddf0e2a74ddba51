import EngineAPI
#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif

/// A `Disk` backed by a real directory, used by one engine in one process.
///
///     DIR/kv/lock          held with `flock` while the disk is open, to exclude other processes
///     DIR/kv/<name>        the engine's files
///     DIR/kv/restored/     exists only while an image is being restored (`PosixDisk+Restoring`)
///
/// Invariants:
/// 1. Data is on stable storage when ``DiskFile/sync()`` returns (`fdatasync`), and directory
///    entries are when ``syncNames()`` returns (`fsync` of the directory).
/// 2. ``crash()`` simulates a power failure: it truncates each file to its last synced size and
///    removes files whose names were never synced. Overwrites and renames survive, although a real
///    power failure might lose them.
/// 3. ``restore(_:)`` is atomic: after a crash at any point, the next process finds either the old
///    state or the image.
final class PosixDisk: Disk {
  /// The size limit for a disk image. Undo is unavailable for larger directories.
  static let imageSizeBytesMax = 256 << 20
  static let lockName = "lock"

  let folder: Folder
  private var lockDescriptor: Int32 = -1
  var states: [String: PosixFileState] = [:]
  var generation = 0
  /// Whether a restore has committed but has not yet installed all its files.
  var isRestoring = false

  /// Opens a directory, creating it if necessary.
  /// - Throws: `.locked` if another process holds the lock.
  convenience init(path: String) throws(DiskError) { try self.init(Folder(path: path)) }

  /// Takes over an open directory, and completes any restore that the previous process left
  /// unfinished.
  /// - Parameter isLocking: false if another directory's lock already protects this one.
  /// - Throws: `.locked` if another process holds the lock.
  init(_ folder: Folder, isLocking: Bool = true) throws(DiskError) {
    self.folder = folder
    if isLocking { try lock() }
    try finishRestoring()
  }

  private func lock() throws(DiskError) {
    let lockPath = "\(folder.path)/\(Self.lockName)"
    lockDescriptor = openat(
      folder.descriptor, Self.lockName, O_RDWR | O_CREAT | O_CLOEXEC, Folder.fileMode)
    guard lockDescriptor >= 0 else { throw .system(errno, .open, lockPath) }
    guard flock(lockDescriptor, LOCK_EX | LOCK_NB) == 0 else {
      // `deinit` closes the lock descriptor.
      guard errno == EWOULDBLOCK else { throw .system(errno, .open, lockPath) }
      throw DiskError(
        .locked, .open, file: folder.path,
        reason: "another loupe process is using it; close that process or use another folder")
    }
  }

  deinit { if lockDescriptor >= 0 { systemClose(lockDescriptor) } }

  func names() throws(DiskError) -> [String] {
    if isRestoring { try finishRestoring() }
    let own = [Self.lockName, Self.restoringName, Self.restoredName]
    return try folder.names().filter { !own.contains($0) }
      .sorted { Array($0.utf8).lexicographicallyPrecedes(Array($1.utf8)) }
  }

  func open(_ name: String, create: Bool) throws(DiskError) -> any DiskFile {
    if isRestoring { try finishRestoring() }
    let flags = O_RDWR | O_CLOEXEC
    var descriptor = openat(folder.descriptor, name, flags)
    var isNew = false
    if descriptor < 0, errno == ENOENT, create {
      descriptor = openat(folder.descriptor, name, flags | O_CREAT, Folder.fileMode)
      isNew = true
    }
    guard descriptor >= 0 else { throw .system(errno, .open, name) }
    let state = states[name] ?? PosixFileState()
    if states[name] == nil {
      state.isNameSynced = !isNew
      state.syncedSizeBytes = isNew ? 0 : PosixFile.size(of: descriptor) ?? 0
      states[name] = state
    }
    return PosixFile(
      descriptor: descriptor, name: name, state: state, disk: self, generation: generation)
  }

  func rename(_ name: String, to newName: String) throws(DiskError) {
    guard renameat(folder.descriptor, name, folder.descriptor, newName) == 0 else {
      throw .system(errno, .rename, name)
    }
    let state = states.removeValue(forKey: name)
    // The new name may have existed before, so a simulated crash must not remove it.
    state?.isNameSynced = true
    states[newName] = state
  }

  func remove(_ name: String) throws(DiskError) {
    guard unlinkat(folder.descriptor, name, 0) == 0 else { throw .system(errno, .remove, name) }
    states[name] = nil
  }

  func syncNames() throws(DiskError) {
    try folder.sync()
    for state in states.values { state.isNameSynced = true }
  }

  func image() throws(DiskError) -> DiskImage {
    var files: [String: BlockedBytes] = [:]
    var room = Self.imageSizeBytesMax
    for name in try names() {
      let contents = try contents(of: name, sizeBytesMax: room)
      room -= contents.count
      files[name] = contents
    }
    return DiskImage(files: files)
  }

  /// The contents of a file. Only the part that changed since the last image is read from disk.
  func contents(of name: String, sizeBytesMax: Int) throws(DiskError) -> BlockedBytes {
    if let state = states[name], let known = state.cachedContents, state.changedFrom == .max {
      return known
    }
    let file = try open(name, create: false)
    let size = try file.sizeBytes
    guard size <= sizeBytesMax else {
      throw DiskError(
        .tooLarge, .image, file: folder.path,
        reason: "the folder holds more than \(Self.imageSizeBytesMax >> 20) MiB")
    }
    let state = states[name]
    var bytes = state?.cachedContents ?? BlockedBytes()
    bytes.resize(to: min(size, bytes.count, state?.changedFrom ?? 0))
    while bytes.count < size {
      let rest = BlockedBytes.blockSizeBytes - bytes.count % BlockedBytes.blockSizeBytes
      let piece = try file.read(at: bytes.count, count: rest)
      if piece.isEmpty { break }
      piece.withUnsafeBytes { bytes.write($0, at: bytes.count) }
    }
    state?.cacheContents(bytes)
    return bytes
  }

  func crash() throws(DiskError) {
    generation += 1
    for name in states.keys.sorted() {
      guard let state = states[name] else { continue }
      if state.isNameSynced {
        try folder.truncate(name, toSizeBytes: state.syncedSizeBytes, .crash)
      } else {
        try folder.remove(name, .crash)
      }
    }
    states = [:]
  }

  func imageAfterCrash() throws(DiskError) -> DiskImage {
    var image = try image()
    for (name, state) in states {
      if state.isNameSynced {
        image.files[name]?.resize(to: state.syncedSizeBytes)
      } else {
        image.files[name] = nil
      }
    }
    return image
  }

  func isCurrent(_ openGeneration: Int) -> Bool { openGeneration == generation }
}

/// The sync and cache state of a file, shared by all its descriptors.
final class PosixFileState {
  /// The size that would survive a power failure.
  var syncedSizeBytes = 0
  var isNameSynced = true
  /// Whether the file is unchanged since its last sync.
  var isSynced = true
  /// The file's contents at the last image; nil before the first image.
  private(set) var cachedContents: BlockedBytes?
  /// The lowest offset that has changed since the last image; `.max` if nothing has.
  private(set) var changedFrom = Int.max

  func cacheContents(_ bytes: BlockedBytes) {
    cachedContents = bytes
    changedFrom = .max
  }

  func noteChange(from offset: Int) {
    changedFrom = min(changedFrom, offset)
    isSynced = false
  }
}

extension DiskError {
  /// Converts an `errno` value to a `DiskError`.
  static func system(_ number: Int32, _ operation: Operation, _ file: String) -> DiskError {
    let code: Code =
      switch number {
      case ENOENT: .missing
      case EEXIST: .exists
      case ENOSPC, EDQUOT, EFBIG: .full
      default: .refused
      }
    return DiskError(code, operation, file: file, reason: SystemMessage.text(of: number))
  }
}
