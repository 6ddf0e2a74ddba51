import EngineAPI
import POSIX

/// An open directory of the real file system.
///
/// All access goes through the directory's descriptor, so it remains usable if the directory is
/// moved. New directories get mode 0700 and new files 0600.
final class Folder {
  enum Kind { case file, folder, link, other }

  static let fileMode: mode_t = 0o600
  static let folderMode: mode_t = 0o700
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

  /// Opens a subdirectory.
  /// - Parameter creates: whether to create it if it is missing.
  init(_ name: String, in parent: Folder, creates: Bool = true) throws(DiskError) {
    path = parent.path(of: name)
    var opened = openat(parent.descriptor, name, Self.openFlags)
    if opened < 0, errno == ENOENT, creates {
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
  static func makeFolders(_ path: String) throws(DiskError) {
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

  /// The directory's entries, in no particular order.
  func entries() throws(DiskError) -> [(name: String, kind: Kind)] {
    let copy = openat(descriptor, ".", Self.openFlags)
    guard copy >= 0 else { throw .system(errno, .list, path) }
    guard let stream = fdopendir(copy) else {
      let number = errno
      systemClose(copy)
      throw .system(number, .list, path)
    }
    defer { closedir(stream) }
    var entries: [(name: String, kind: Kind)] = []
    while true {
      errno = 0
      guard let entry = readdir(stream) else { break }
      let name = DirectoryEntry.name(of: entry)
      guard name != ".", name != ".." else { continue }
      let kind = entry.pointee.d_type == UInt8(DT_REG) ? .file : try kind(of: name)
      if let kind { entries.append((name, kind)) }
    }
    guard errno == 0 else { throw .system(errno, .list, path) }
    return entries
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
    guard errno == ENOENT else { throw .system(errno, .size, path(of: name)) }
    return nil
  }

  /// The kind of an entry, without following a symbolic link; nil if there is none.
  func kind(of name: String) throws(DiskError) -> Kind? {
    var status = stat()
    guard fstatat(descriptor, name, &status, AT_SYMLINK_NOFOLLOW) == 0 else {
      guard errno == ENOENT || errno == ENOTDIR else { throw .system(errno, .size, path(of: name)) }
      return nil
    }
    switch status.st_mode & S_IFMT {
    case S_IFREG: return .file
    case S_IFDIR: return .folder
    case S_IFLNK: return .link
    default: return .other
    }
  }

  /// Truncates and syncs a file. A missing file is not an error.
  func truncate(_ name: String, toSizeBytes size: Int, _ operation: DiskError.Operation)
    throws(DiskError)
  {
    let file = openat(descriptor, name, O_RDWR | O_CLOEXEC | O_NOFOLLOW)
    guard file >= 0 else {
      guard errno == ENOENT else { throw .system(errno, operation, path(of: name)) }
      return
    }
    defer { systemClose(file) }
    guard ftruncate(file, off_t(size)) == 0, systemSync(file) == 0 else {
      throw .system(errno, operation, path(of: name))
    }
  }

  /// Removes a file. A missing file is not an error.
  func remove(_ name: String, _ operation: DiskError.Operation) throws(DiskError) {
    guard unlinkat(descriptor, name, 0) == 0 || errno == ENOENT else {
      throw .system(errno, operation, path(of: name))
    }
  }

  /// Removes a subdirectory, unless it has entries or is a symbolic link.
  func removeIfEmpty(_ name: String) throws(DiskError) {
    guard unlinkat(descriptor, name, AT_REMOVEDIR) != 0,
      ![ENOENT, ENOTEMPTY, EEXIST, ENOTDIR].contains(errno)
    else { return }
    throw .system(errno, .remove, path(of: name))
  }

  func path(of name: String) -> String { Self.join(path, name) }

  static func join(_ path: String, _ name: String) -> String {
    path == "." ? name : path + (path.hasSuffix("/") ? "" : "/") + name
  }
}
