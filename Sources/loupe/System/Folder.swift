import EngineAPI
#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif

/// An open directory of the real file system.
///
/// All access goes through the directory's descriptor, so it remains usable if the directory is
/// moved. New directories get mode 0700 and new files 0600.
final class Folder {
  static let fileMode: mode_t = 0o600
  private static let folderMode: mode_t = 0o700
  private static let openFlags = O_RDONLY | O_DIRECTORY | O_CLOEXEC

  let descriptor: Int32
  /// The directory's path when it was opened, for error messages.
  let path: String

  /// Opens a directory, creating it and its parents if necessary.
  /// - Parameter finalPath: the path that the directory will be renamed to; nil if it will not be
  ///   renamed.
  init(path: String, finalPath: String? = nil) throws(DiskError) {
    self.path = finalPath ?? path
    var opened = systemOpen(path, Self.openFlags)
    if opened < 0, errno == ENOENT {
      try Self.makeFolders(path)
      opened = systemOpen(path, Self.openFlags)
    }
    guard opened >= 0 else { throw .system(errno, .open, path) }
    descriptor = opened
  }

  /// Opens a subdirectory, creating it if necessary.
  init(_ name: String, in parent: Folder) throws(DiskError) {
    path = "\(parent.path)/\(name)"
    var opened = openat(parent.descriptor, name, Self.openFlags)
    if opened < 0, errno == ENOENT {
      if mkdirat(parent.descriptor, name, Self.folderMode) == 0 {
        try parent.sync()
      } else if errno != EEXIST {
        throw .system(errno, .open, path)
      }
      opened = openat(parent.descriptor, name, Self.openFlags)
    }
    guard opened >= 0 else { throw .system(errno, .open, path) }
    descriptor = opened
  }

  deinit { systemClose(descriptor) }

  /// Creates each missing directory in `path`, and syncs its parent.
  private static func makeFolders(_ path: String) throws(DiskError) {
    var made = path.hasPrefix("/") ? "/" : ""
    for part in path.split(separator: "/") {
      let parent = made.isEmpty ? "." : made
      made += part
      if mkdir(made, folderMode) == 0 {
        try syncParent(parent)
      } else if errno != EEXIST {
        throw .system(errno, .open, made)
      }
      made += "/"
    }
  }

  private static func syncParent(_ path: String) throws(DiskError) {
    let parent = systemOpen(path, openFlags)
    // A directory can be writable but not readable, in which case it cannot be opened for fsync.
    guard parent >= 0 else { return }
    defer { systemClose(parent) }
    guard fsync(parent) == 0 || errno == EINVAL else { throw .system(errno, .syncNames, path) }
  }

  /// The names of the directory's entries, in no particular order.
  func names() throws(DiskError) -> [String] {
    let copy = openat(descriptor, ".", Self.openFlags)
    guard copy >= 0 else { throw .system(errno, .list, path) }
    guard let stream = fdopendir(copy) else {
      let number = errno
      systemClose(copy)
      throw .system(number, .list, path)
    }
    defer { closedir(stream) }
    var names: [String] = []
    while true {
      errno = 0
      guard let entry = readdir(stream) else { break }
      let name = DirectoryEntry.name(of: entry)
      if name != ".", name != ".." { names.append(name) }
    }
    guard errno == 0 else { throw .system(errno, .list, path) }
    return names
  }

  /// Syncs the directory, making its entries durable.
  func sync() throws(DiskError) {
    while fsync(descriptor) != 0 {
      guard errno == EINTR else { throw .system(errno, .syncNames, path) }
    }
  }

  /// The size of a file in the directory; nil if it does not exist.
  func size(of name: String) throws(DiskError) -> Int? {
    var status = stat()
    if fstatat(descriptor, name, &status, 0) == 0 { return Int(status.st_size) }
    guard errno == ENOENT else { throw .system(errno, .size, name) }
    return nil
  }

  /// Truncates and syncs a file. A missing file is not an error.
  func truncate(_ name: String, toSizeBytes size: Int, _ operation: DiskError.Operation)
    throws(DiskError)
  {
    let file = openat(descriptor, name, O_RDWR | O_CLOEXEC)
    guard file >= 0 else {
      guard errno == ENOENT else { throw .system(errno, operation, name) }
      return
    }
    defer { systemClose(file) }
    guard ftruncate(file, off_t(size)) == 0, systemSync(file) == 0 else {
      throw .system(errno, operation, name)
    }
  }

  /// Removes a file, or a folder with its contents. Symbolic links are not followed.
  func removeTree(_ name: String) throws(DiskError) {
    guard unlinkat(descriptor, name, 0) != 0, errno != ENOENT else { return }
    guard errno == EISDIR || errno == EPERM else { throw .system(errno, .remove, name) }
    let inner = try Folder(name, in: self)
    for entry in try inner.names() { try inner.removeTree(entry) }
    guard unlinkat(descriptor, name, AT_REMOVEDIR) == 0 else { throw .system(errno, .remove, name) }
  }

  /// Removes a file. A missing file is not an error.
  func remove(_ name: String, _ operation: DiskError.Operation) throws(DiskError) {
    guard unlinkat(descriptor, name, 0) == 0 || errno == ENOENT else {
      throw .system(errno, operation, name)
    }
  }
}
