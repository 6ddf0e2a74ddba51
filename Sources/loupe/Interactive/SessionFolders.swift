import EngineAPI
import EngineHost
import POSIX
import Shell
import Workbench

/// The copies for `\recover`, next to the history file.
///
///     ~/.loupe_history.session-1767225600000-4711.copy/      milliseconds, process ID
///     ~/.loupe_history.session-1767225600000-4711[.unsaved]  a log of release 0.4.0
///
/// Invariants:
/// 1. A session is locked while a process uses it.
/// 2. Only the user's own files with these names are read or removed, and no link is followed.
struct SessionFolders: RecoveryStorage {
  private static let copySuffix = ".copy"
  private static let exitedLogSuffix = ".unsaved"

  private let prefix: String
  private let files: any FileStore

  init(beside historyPath: String, files: any FileStore) {
    // `\cd` must not move the copies.
    var buffer = [CChar](repeating: 0, count: Int(PATH_MAX))
    let directory = getcwd(&buffer, buffer.count).map { String(cString: $0) } ?? "."
    prefix =
      (historyPath.hasPrefix("/") ? historyPath : Folder.join(directory, historyPath)) + ".session-"
    self.files = files
  }

  func create() throws(DiskError) -> any StoredSession {
    let path = "\(prefix)\(SystemClock().nowMilliseconds)-\(getpid())\(Self.copySuffix)"
    guard mkdir(path, Folder.folderMode) == 0 else { throw .system(errno, .open, path) }
    return try CopyFolder(path, modifiedNanoseconds: 0)
  }

  func endedSessions() -> [any StoredSession] {
    files.paths(startingWith: prefix).compactMap(session).sorted {
      ($0.modifiedNanoseconds, $0.path) > ($1.modifiedNanoseconds, $1.path)
    }
  }

  private func session(at listed: String) -> (any SessionEntry)? {
    let path = listed.hasSuffix("/") ? String(listed.dropLast()) : listed
    let name = path.dropFirst(prefix.count)
    let numbers = name.prefix { $0 != "." }
    guard case let parts = numbers.split(separator: "-", omittingEmptySubsequences: false),
      parts.count == 2, parts.allSatisfy({ UInt($0) != nil }), let status = OwnFile(path)
    else { return nil }
    switch name.dropFirst(numbers.count) {
    case Self.copySuffix where status.isFolder: return CopyFolder(ended: path, status)
    case let suffix where suffix.isEmpty || suffix == Self.exitedLogSuffix:
      return status.isFile && status.sizeBytes > 0
        ? LogFile(path, status, hasExited: !suffix.isEmpty) : nil
    default: return nil
    }
  }
}

/// The status of an entry that belongs to this user.
private struct OwnFile {
  private var status = stat()

  init?(_ path: String) {
    guard lstat(path, &status) == 0, status.st_uid == geteuid() else { return nil }
  }

  var isFile: Bool { status.st_mode & S_IFMT == S_IFREG }
  var isFolder: Bool { status.st_mode & S_IFMT == S_IFDIR }
  var sizeBytes: Int { Int(status.st_size) }
  var modifiedNanoseconds: Int {
    status.modificationTime.tv_sec &* 1_000_000_000 &+ status.modificationTime.tv_nsec
  }
}

private protocol SessionEntry: StoredSession {
  var modifiedNanoseconds: Int { get }
}

extension SessionEntry {
  var ageSeconds: Int { secondsSince(modifiedNanoseconds) }
}

private func secondsSince(_ nanoseconds: Int) -> Int {
  Int(SystemClock().nowMilliseconds / 1000) - nanoseconds / 1_000_000_000
}

private final class CopyFolder: SessionEntry {
  let path: String
  let modifiedNanoseconds: Int
  private let disk: PosixDisk

  init(_ path: String, modifiedNanoseconds: Int) throws(DiskError) {
    (self.path, self.modifiedNanoseconds) = (path, modifiedNanoseconds)
    disk = try PosixDisk(try Folder(path: path), for: .locking, owns: ImageStore.fileNames.contains)
  }

  /// Fails if the folder is in use. One that a killed process has left without a manifest is
  /// removed, unless it is so new that its process may be about to lock it.
  convenience init?(ended path: String, _ status: OwnFile) {
    let manifest = OwnFile(Folder.join(path, ImageStore.manifestName))
    guard manifest != nil || secondsSince(status.modifiedNanoseconds) > 60 else { return nil }
    try? self.init(path, modifiedNanoseconds: manifest?.modifiedNanoseconds ?? 0)
    guard manifest == nil else { return }
    remove()
    return nil
  }

  var content: StoredContent { .copy(disk) }

  var sizeBytes: Int {
    ImageStore.fileNames.reduce(0) { $0 + ((try? disk.folder.size(of: $1)) ?? 0) }
  }

  /// The manifest goes first, so that a part of a copy is never listed.
  func remove() {
    for name in ImageStore.fileNames + [PosixDisk.lockName] {
      unlinkat(disk.folder.descriptor, name, 0)
    }
    rmdir(path)
  }
}

private final class LogFile: SessionEntry {
  let path: String
  let content: StoredContent
  let sizeBytes: Int
  let modifiedNanoseconds: Int

  /// Fails while release 0.4.0 writes to the file.
  init?(_ path: String, _ status: OwnFile, hasExited: Bool) {
    let descriptor = systemOpen(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK)
    guard descriptor >= 0 else { return nil }
    defer { systemClose(descriptor) }
    guard flock(descriptor, LOCK_SH | LOCK_NB) == 0 else { return nil }
    (self.path, content) = (path, .log(hasExited: hasExited))
    (sizeBytes, modifiedNanoseconds) = (status.sizeBytes, status.modifiedNanoseconds)
  }

  func remove() { unlink(path) }
}
