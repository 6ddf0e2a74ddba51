import EngineAPI
#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif
import EngineHost
import Shell
import Workbench

/// A data directory with one subdirectory per family. It is opened, and created if necessary, when
/// the first family needs it.
final class Workspace {
  private let path: String
  private let finalPath: String?
  private var folder: Folder?

  /// - Parameter finalPath: the path that the directory will be renamed to; nil if it will not be
  ///   renamed.
  init(path: String, finalPath: String? = nil) {
    self.path = path
    self.finalPath = finalPath
  }

  var disks: DiskProvider {
    let subfolders = DiskProvider.Subfolders(
      open: { (path) throws(DiskError) in try self.subfolder(at: path) },
      contains: { self.contains($0) },
      remove: { (path) throws(DiskError) in try self.opened().removeTree(path) })
    return DiskProvider(isInMemory: false, subfolders: subfolders) { (family) throws(DiskError) in
      try self.disk(of: family)
    }
  }

  private func subfolder(at path: String) throws(DiskError) -> PosixDisk {
    var folder = try opened()
    for name in path.split(separator: "/") { folder = try Folder(String(name), in: folder) }
    return try PosixDisk(folder, isLocking: false)
  }

  /// An entry that cannot be examined counts as present, so that opening it reports the error.
  private func contains(_ entry: String) -> Bool {
    guard folder != nil || PathKind(of: path) == .folder else { return false }
    do throws(DiskError) { return try opened().size(of: entry) != nil } catch { return true }
  }

  /// Opens a family's subdirectory as its disk.
  func disk(of family: String) throws(DiskError) -> PosixDisk {
    try PosixDisk(Folder(family, in: try opened()))
  }

  private func opened() throws(DiskError) -> Folder {
    if let folder { return folder }
    let opened = try Folder(path: path, finalPath: finalPath)
    folder = opened
    return opened
  }
}

/// `\open` and `\save`.
extension Workspace {
  /// Opens an existing data directory.
  static func open(_ typed: String) throws(EngineError) -> DataFolder {
    let path = expanded(typed)
    guard let names = try names(in: path) else { throw .file(path, ENOENT) }
    let familyNames = Set(families.map(\.name)).intersection(names)
    guard !familyNames.isEmpty else {
      throw EngineError(
        "folder", .usage, "\(path) is not a Loupe data folder",
        hint: "`\\save DIR` creates one.")
    }
    return DataFolder(
      path: path, disks: Workspace(path: path).disks, familyNames: familyNames)
  }

  /// Creates a data directory. It is written under a temporary name and then renamed atomically.
  static func create(_ typed: String) throws(EngineError) -> DataFolder {
    let path = expanded(typed)
    if let names = try names(in: path), !names.isEmpty {
      let isData = families.contains { names.contains($0.name) }
      throw EngineError(
        "folder", .usage, "\(path) is not empty",
        hint: isData ? "`\\open \(typed)` opens the existing data." : "Name a new folder.")
    }
    guard !isCurrentFolder(path) else {
      throw EngineError(
        "folder", .usage, "\(path) is the working directory and cannot be replaced",
        hint: "Use a subfolder, as in `\\save data`.")
    }
    let partPath = "\(path).part-\(getpid())"
    let workspace = Workspace(path: partPath, finalPath: path)
    do throws(DiskError) { _ = try workspace.opened() } catch {
      throw .cannotWrite(path, error)
    }
    return DataFolder(
      path: path, disks: workspace.disks,
      finish: { () throws(DiskError) in
        try workspace.opened().sync()
        guard rename(partPath, path) == 0 else { throw .system(errno, .rename, path) }
        try Folder(path: parent(of: path)).sync()
      }, discard: { remove(partPath) })
  }

  private static func isCurrentFolder(_ path: String) -> Bool {
    var (named, current) = (stat(), stat())
    return stat(path, &named) == 0 && stat(".", &current) == 0 && named.st_ino == current.st_ino
      && named.st_dev == current.st_dev
  }

  /// The names of a directory's entries; nil if it does not exist.
  private static func names(in path: String) throws(EngineError) -> [String]? {
    guard access(path, F_OK) == 0 else {
      guard errno == ENOENT else { throw .file(path, errno) }
      return nil
    }
    do throws(DiskError) { return try Folder(path: path).names() } catch {
      throw .cannotWrite(path, error)
    }
  }

  /// Expands `~` and removes trailing slashes.
  static func expanded(_ typed: String) -> String {
    var path = TerminalState.expandingTilde(typed)
    while path.count > 1, path.hasSuffix("/") { path.removeLast() }
    return path
  }

  private static func parent(of path: String) -> String {
    guard let slash = path.lastIndex(of: "/") else { return "." }
    return slash == path.startIndex ? "/" : String(path[..<slash])
  }

  /// Recursively removes a directory that this process created.
  private static func remove(_ path: String) {
    var status = stat()
    guard lstat(path, &status) == 0 else { return }
    guard status.st_mode & S_IFMT == S_IFDIR else {
      unlink(path)
      return
    }
    let names = (try? Folder(path: path).names()) ?? []
    for name in names { remove("\(path)/\(name)") }
    rmdir(path)
  }
}

extension EngineError {
  fileprivate static func cannotWrite(_ path: String, _ error: DiskError) -> EngineError {
    EngineError("file", .device, "\(path): \(error.reason)")
  }
}
