import EngineAPI
import POSIX

/// Atomically restores a directory from a disk image.
///
///     loupe-restoring/   staging area for the image; if left over, removed at the next open
///        │
///        │ renamed once all its files are synced: this is the commit point
///        ▼
///     loupe-restored/    its files are moved into the directory, at the next open after a crash
///       .list            Loupe's files that the directory contains after the restore
///
/// Each line of the list is either `keep SIZE NAME`, for a file that has only been appended to
/// since the image and is truncated to SIZE, or `put SIZE NAME`, for a file that comes from
/// the staging area. The last line is `end`. Sizes are checked before any file is modified, so an
/// incomplete copy of a directory in this state is rejected.
extension PosixDisk {
  static let restoringName = "loupe-restoring"
  static let restoredName = "loupe-restored"
  /// The name that releases up to 0.3.0 used. Without a list in it, the folder is the user's.
  private static let earlierRestoredName = "restored"
  private static let listName = ".list"

  func restore(_ image: DiskImage) throws(DiskError) {
    let present = try names()
    for name in image.files.keys.sorted() { try expectOwn(name, .restore) }
    var kept: Set<String> = []
    for name in present {
      if let bytes = image.files[name], try fileStarts(name, with: bytes) { kept.insert(name) }
    }
    let isSame =
      kept.count == present.count && kept.count == image.files.count
      && kept.allSatisfy { states[$0]?.cachedContents?.count == image.files[$0]?.count }
    for name in kept.sorted() where states[name]?.isSynced == false {
      try open(name, create: false).sync()
    }
    if !isSame { try commitRestore(to: image, keeping: kept) }
    generation += 1
    states = image.files.mapValues { bytes in
      let state = PosixFileState()
      state.syncedSizeBytes = bytes.count
      state.cacheContents(bytes)
      return state
    }
    if !isSame { try finishRestoring() }
  }

  /// Whether a file starts with `bytes`. Comparing is cheaper than rewriting, and data that is
  /// unchanged since the last image is not read again.
  private func fileStarts(_ name: String, with bytes: BlockedBytes) throws(DiskError) -> Bool {
    guard let size = try folder.size(of: name), size >= bytes.count,
      size <= Self.imageSizeBytesMax
    else { return false }
    var known = try contents(of: name, sizeBytesMax: size)
    if known.count > bytes.count { known.resize(to: bytes.count) }
    return known == bytes
  }

  /// Stages and commits a restore. On error, the directory is unchanged.
  func commitRestore(to image: DiskImage, keeping kept: Set<String>) throws(DiskError) {
    do throws(DiskError) { try stage(image, keeping: kept) } catch {
      let failure = error
      // Free the staged files' space, since the disk may be full. If this fails, the next open
      // removes them.
      do throws(DiskError) { try removeStaged() } catch {}
      throw failure
    }
  }

  /// Writes the files that differ to the staging directory, then renames it to commit.
  private func stage(_ image: DiskImage, keeping kept: Set<String>) throws(DiskError) {
    try removeStaged()
    let staged = try Folder(Self.restoringName, in: folder)
    var list = ""
    for name in image.files.keys.sorted() {
      guard let bytes = image.files[name] else { continue }
      if kept.contains(name) {
        list += "keep \(bytes.count) \(name)\n"
      } else {
        list += "put \(bytes.count) \(name)\n"
        try Self.write(bytes, to: name, in: staged)
      }
    }
    try Self.write(BlockedBytes(Array((list + "end\n").utf8)), to: Self.listName, in: staged)
    try staged.sync()
    guard
      renameat(folder.descriptor, Self.restoringName, folder.descriptor, Self.restoredName) == 0
    else { throw .system(errno, .restore, path(of: Self.restoredName)) }
    isRestoring = true
  }

  private static func write(_ bytes: BlockedBytes, to name: String, in folder: Folder)
    throws(DiskError)
  {
    let descriptor = openat(
      folder.descriptor, name, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW,
      Folder.fileMode)
    guard descriptor >= 0 else { throw .system(errno, .restore, folder.path(of: name)) }
    defer { systemClose(descriptor) }
    var offset = 0
    while offset < bytes.count {
      let piece = bytes.read(at: offset, count: BlockedBytes.blockSizeBytes)
      var written = 0
      while written < piece.count {
        let count = piece.withUnsafeBytes {
          systemWrite(descriptor, $0.baseAddress.map { $0 + written }, piece.count - written)
        }
        if count >= 0 {
          written += count
        } else if errno != EINTR {
          throw .system(errno, .restore, folder.path(of: name))
        }
      }
      offset += piece.count
    }
    guard systemSync(descriptor) == 0 else { throw .system(errno, .restore, folder.path(of: name)) }
  }

  /// Installs the files of a committed restore, if there is one. Safe to repeat after a crash at
  /// any point.
  func finishRestoring() throws(DiskError) {
    guard let stagedName = try committedName() else {
      try removeStaged()
      return isRestoring = false
    }
    let staged = try Folder(stagedName, in: folder)
    // The rename that committed the restore may not be durable yet.
    try folder.sync()
    // An earlier release listed the user's files too.
    let files = try restoredFiles(staged).filter { owns($0.name) }
    for file in files { try check(file, staged) }
    for file in files { try install(file, staged) }
    let kept = Set(files.map(\.name))
    for name in try ownFiles(in: folder) where !kept.contains(name) {
      try folder.remove(name, .restore)
    }
    try folder.sync()
    try revoke(stagedName)
  }

  /// Removes all of Loupe's files, even those of a restore that cannot be completed.
  func erase() throws(DiskError) {
    if let name = try committedName() { try revoke(name) }
    try removeStaged()
    for name in try ownFiles(in: folder) { try folder.remove(name, .remove) }
    try folder.sync()
  }

  private func committedName() throws(DiskError) -> String? {
    if try folder.kind(of: Self.restoredName) == .folder { return Self.restoredName }
    let earlier = Self.earlierRestoredName
    guard try folder.kind(of: earlier) == .folder else { return nil }
    return (try? folder.kind(of: "\(earlier)/\(Self.listName)")) == .file ? earlier : nil
  }

  /// Renames the staging area back before any new write, so that it cannot be applied again.
  private func revoke(_ stagedName: String) throws(DiskError) {
    guard renameat(folder.descriptor, stagedName, folder.descriptor, Self.restoringName) == 0 else {
      throw .system(errno, .restore, path(of: Self.restoringName))
    }
    try folder.sync()
    isRestoring = false
    try removeStaged()
  }

  /// One line of the restore's file list.
  private struct RestoredFile {
    var isStaged: Bool
    var sizeBytes: Int
    var name: String
  }

  private func restoredFiles(_ staged: Folder) throws(DiskError) -> [RestoredFile] {
    let descriptor = openat(staged.descriptor, Self.listName, O_RDONLY | O_CLOEXEC)
    guard descriptor >= 0 else { throw incompleteRestoreError("its file list is missing", staged) }
    let input = PosixFile(
      descriptor: descriptor, name: Self.listName, state: PosixFileState(), disk: self,
      generation: generation)
    let text = String(decoding: try input.read(at: 0, count: .max), as: UTF8.self)
    var lines = text.split(separator: "\n")
    guard lines.popLast() == "end", text.hasSuffix("\n") else {
      throw incompleteRestoreError("its file list is truncated", staged)
    }
    var files: [RestoredFile] = []
    for line in lines {
      let parts = line.split(separator: " ", maxSplits: 2)
      // Reject names that escape the directory, because the list may come from an untrusted source.
      guard parts.count == 3, let size = Int(parts[1]), size >= 0, !parts[2].contains("/"),
        parts[2] != ".", parts[2] != ".."
      else { throw incompleteRestoreError("its file list is unreadable", staged) }
      files.append(
        RestoredFile(isStaged: parts[0] == "put", sizeBytes: size, name: String(parts[2])))
    }
    return files
  }

  /// Checks that a listed file exists with the expected size, either staged or already installed.
  private func check(_ file: RestoredFile, _ staged: Folder) throws(DiskError) {
    try expectOwn(file.name, .restore)
    let here = try folder.size(of: file.name)
    if file.isStaged {
      if try staged.size(of: file.name) ?? here == file.sizeBytes { return }
    } else if let here, here >= file.sizeBytes {
      return
    }
    throw incompleteRestoreError("'\(file.name)' is missing or truncated", staged)
  }

  private func install(_ file: RestoredFile, _ staged: Folder) throws(DiskError) {
    if file.isStaged {
      let isMoved =
        renameat(staged.descriptor, file.name, folder.descriptor, file.name) == 0 || errno == ENOENT
      guard isMoved else { throw .system(errno, .restore, path(of: file.name)) }
    } else if try folder.size(of: file.name) != file.sizeBytes {
      try folder.truncate(file.name, toSizeBytes: file.sizeBytes, .restore)
    }
  }

  private func incompleteRestoreError(_ what: String, _ staged: Folder) -> DiskError {
    DiskError(
      .damaged, .restore, file: staged.path,
      reason: "\(what); the folder was copied in the middle of \\undo: copy it again")
  }

  /// Removes an uncommitted or finished staging directory.
  private func removeStaged() throws(DiskError) {
    guard try folder.kind(of: Self.restoringName) == .folder else { return }
    let staged = try Folder(Self.restoringName, in: folder)
    for name in try ownFiles(in: staged) + [Self.listName] { try staged.remove(name, .restore) }
    try folder.removeIfEmpty(Self.restoringName)
  }
}
