import EngineAPI
import EngineHost
import POSIX
import Shell
import Workbench

/// A data directory with one subdirectory per family. It is opened, and created if necessary, when
/// the first family needs it.
final class Workspace: FolderTree {
  private let path: String
  private let finalPath: String?
  private var folder: Folder?

  /// - Parameter finalPath: the path that the directory will be renamed to; nil if it will not be
  ///   renamed.
  init(path: String, finalPath: String? = nil) {
    self.path = path
    self.finalPath = finalPath
  }

  func open(_ path: String, for access: FolderAccess, owns: @escaping (String) -> Bool)
    throws(DiskError) -> any Disk
  {
    try PosixDisk(try subfolder(at: path, creates: access != .reading), for: access, owns: owns)
  }

  /// An entry that cannot be examined counts as present, so that opening it reports the error.
  func contains(_ entry: String) -> Bool {
    guard folder != nil || PathKind(of: path) == .folder else { return false }
    do throws(DiskError) { return try opened().kind(of: entry) != nil } catch { return true }
  }

  func folderNames(in path: String) throws(DiskError) -> [String] {
    guard contains(path) else { return [] }
    return try subfolder(at: path, creates: false).entries().filter { $0.kind == .folder }.map(
      \.name)
  }

  func remove(_ path: String, owns: @escaping (String) -> Bool) throws(DiskError) {
    guard contains(path) else { return }
    try PosixDisk(try subfolder(at: path, creates: false), for: .writing, owns: owns).erase()
    try opened().removeIfEmpty(path)
  }

  func fullPath(of entry: String) -> String { Folder.join(finalPath ?? path, entry) }

  private func subfolder(at path: String, creates: Bool) throws(DiskError) -> Folder {
    var folder = try opened()
    for name in path.split(separator: "/") {
      folder = try Folder(String(name), in: folder, creates: creates)
    }
    return folder
  }

  private func opened() throws(DiskError) -> Folder {
    if let folder { return folder }
    let opened = try Folder(path: path, finalPath: finalPath)
    folder = opened
    return opened
  }
}

/// `\open`, `\save` and `\salvage`.
extension Workspace {
  /// Opens an existing directory.
  static func open(_ typed: String) throws(EngineError) -> DataFolder {
    let path = expanded(typed)
    guard try names(in: path) != nil else { throw .file(path, ENOENT) }
    return DataFolder(path: path, tree: Workspace(path: path))
  }

  /// Creates a data directory. It is written under a temporary name and then renamed atomically.
  static func create(_ typed: String) throws(EngineError) -> DataFolder {
    let path = expanded(typed)
    if let names = try names(in: path), !names.isEmpty {
      let isData = families.contains(where: Workspace(path: path).hasData)
      throw EngineError(
        "folder", .usage, "\(path) is not empty",
        hint: isData ? "`\\open \(typed)` opens the existing data." : "Name a new folder.")
    }
    guard !isCurrentFolder(path) else {
      throw EngineError(
        "folder", .usage, "\(path) is the working directory and cannot be replaced",
        hint: "Use a subfolder, as in `\\save data`.")
    }
    do throws(DiskError) { try Folder.makeFolders(parent(of: path)) } catch {
      throw .cannotWrite(path, error)
    }
    guard let partPath = TemporaryPath.make(beside: path, { mkdir($0, Folder.folderMode) == 0 })
    else { throw .file(path, errno) }
    let workspace = Workspace(path: partPath, finalPath: path)
    return DataFolder(
      path: path, tree: workspace,
      finish: { () throws(DiskError) in
        try workspace.opened().sync()
        guard rename(partPath, path) == 0 else { throw .system(errno, .rename, path) }
        try Folder(path: parent(of: path)).sync()
      }, discard: { removeTree(partPath) })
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
    do throws(DiskError) { return try Folder(path: path).entries().map(\.name) } catch {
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
  private static func removeTree(_ path: String) {
    var status = stat()
    guard lstat(path, &status) == 0 else { return }
    guard status.st_mode & S_IFMT == S_IFDIR else {
      unlink(path)
      return
    }
    for entry in (try? Folder(path: path).entries()) ?? [] { removeTree("\(path)/\(entry.name)") }
    rmdir(path)
  }
}

extension EngineError {
  fileprivate static func cannotWrite(_ path: String, _ error: DiskError) -> EngineError {
    EngineError("file", .device, "\(path): \(error.reason)")
  }
}
