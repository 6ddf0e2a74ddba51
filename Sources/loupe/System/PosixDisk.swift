import EngineAPI
import EngineHost
import POSIX

/// A `Disk` backed by a real directory, used by one engine in one process.
///
///     DIR/kv/lock              held with `flock` to exclude other processes
///     DIR/kv/<name>            the engine's files, and any of the user's
///     DIR/kv/loupe-restored/   exists only while an image is being restored
///
/// Invariants:
/// 1. Data is on stable storage when ``DiskFile/sync()`` returns (`fdatasync`), and directory
///    entries are when ``syncNames()`` returns (`fsync` of the directory).
/// 2. ``crash()`` simulates a power failure: it truncates each file to its last synced size and
///    removes files whose names were never synced. Overwrites and renames survive, although a real
///    power failure might lose them.
/// 3. ``restore(_:)`` is atomic: after a crash at any point, the next process finds either the old
///    state or the image.
/// 4. Only regular files whose names ``owns`` accepts are listed, read, changed or removed.
final class PosixDisk: Disk {
  /// The size limit for a disk image. Undo is unavailable for larger directories.
  static let imageSizeBytesMax = 256 << 20
  static let lockName = "lock"

  let folder: Folder
  let access: FolderAccess
  /// Whether a name is one of Loupe's.
  let owns: (String) -> Bool
  private var lockDescriptor: Int32 = -1
  var states: [String: PosixFileState] = [:]
  var generation = 0
  /// Whether a restore may have committed without installing all its files. The first access
  /// completes one that the previous process left unfinished.
  var isRestoring: Bool
  private var hasCheckedLinks = false

  /// Takes over an open directory.
  /// - Throws: `.locked` if another process holds the lock.
  init(_ folder: Folder, for access: FolderAccess, owns: @escaping (String) -> Bool)
    throws(DiskError)
  {
    (self.folder, self.access, self.owns) = (folder, access, owns)
    isRestoring = access != .reading
    if access == .locking { try lock() }
  }

  /// The file is never written, so it may be the user's too.
  private func lock() throws(DiskError) {
    // A symbolic link must not create a file elsewhere.
    let creation = try folder.kind(of: Self.lockName) == nil ? O_CREAT | O_NOFOLLOW : 0
    lockDescriptor = openat(
      folder.descriptor, Self.lockName, O_RDWR | O_CLOEXEC | creation, Folder.fileMode)
    guard lockDescriptor >= 0 else { throw .system(errno, .open, path(of: Self.lockName)) }
    guard flock(lockDescriptor, LOCK_EX | LOCK_NB) == 0 else {
      // `deinit` closes the lock descriptor.
      guard errno == EWOULDBLOCK else { throw .system(errno, .open, path(of: Self.lockName)) }
      throw DiskError(
        .locked, .open, file: folder.path,
        reason: "another loupe process is using it; close that process or use another folder")
    }
  }

  deinit { if lockDescriptor >= 0 { systemClose(lockDescriptor) } }

  func path(of name: String) -> String { folder.path(of: name) }

  /// The names of Loupe's files in this directory or in a staging one.
  func ownFiles(in folder: Folder) throws(DiskError) -> [String] {
    try folder.entries().filter { entry in
      (entry.kind == .file || entry.kind == .link && access == .reading) && owns(entry.name)
    }.map(\.name)
  }

  func names() throws(DiskError) -> [String] {
    if isRestoring { try finishRestoring() }
    if access != .reading, !hasCheckedLinks {
      // A link may stand for a data file, and without that the database could look empty.
      for (name, kind) in try folder.entries() where kind == .link && owns(name) {
        try expectOwn(name, .open)
      }
      hasCheckedLinks = true
    }
    return try ownFiles(in: folder).sorted { $0.utf8.lexicographicallyPrecedes($1.utf8) }
  }

  /// Checks that a name is Loupe's, and that no link or folder has it.
  func expectOwn(_ name: String, _ operation: DiskError.Operation) throws(DiskError) {
    let reason: String
    if !owns(name) {
      reason = "it is not one of Loupe's files"
    } else if let kind = try folder.kind(of: name), kind != .file {
      reason =
        "Loupe needs this name, but a \(kind == .link ? "symbolic link" : "folder or device") has "
        + "it; move that away, or replace it with the file that it stands for"
    } else {
      return
    }
    throw DiskError(.refused, operation, file: path(of: name), reason: reason)
  }

  func open(_ name: String, create: Bool) throws(DiskError) -> any DiskFile {
    if isRestoring { try finishRestoring() }
    guard owns(name) || create else { throw .system(ENOENT, .open, path(of: name)) }
    let flags = O_CLOEXEC | (access == .reading ? O_RDONLY : O_RDWR | O_NOFOLLOW)
    if create { try expectOwn(name, .open) }
    var descriptor = openat(folder.descriptor, name, flags)
    var isNew = false
    if descriptor < 0, errno == ENOENT, create {
      descriptor = openat(folder.descriptor, name, flags | O_CREAT, Folder.fileMode)
      isNew = true
    }
    guard descriptor >= 0 else { throw .system(errno, .open, path(of: name)) }
    let state = states[name] ?? PosixFileState()
    if states[name] == nil {
      state.isNameSynced = !isNew
      state.syncedSizeBytes = isNew ? 0 : PosixFile.size(of: descriptor) ?? 0
      states[name] = state
    }
    return PosixFile(
      descriptor: descriptor, name: path(of: name), state: state, disk: self, generation: generation
    )
  }

  func rename(_ name: String, to newName: String) throws(DiskError) {
    for name in [name, newName] { try expectOwn(name, .rename) }
    guard renameat(folder.descriptor, name, folder.descriptor, newName) == 0 else {
      throw .system(errno, .rename, path(of: name))
    }
    let state = states.removeValue(forKey: name)
    // The new name may have existed before, so a simulated crash must not remove it.
    state?.isNameSynced = true
    states[newName] = state
  }

  func remove(_ name: String) throws(DiskError) {
    try expectOwn(name, .remove)
    guard unlinkat(folder.descriptor, name, 0) == 0 else {
      throw .system(errno, .remove, path(of: name))
    }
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
      guard try folder.kind(of: name) == .file else { continue }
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
