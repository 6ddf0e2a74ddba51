import EngineAPI
import POSIX
import Shell
import Workbench

/// Access to files that the user names, relative to the working directory.
final class DirectoryFiles: FileStore {
  private let interrupt: InterruptFlag
  private let readsStandardInput: Bool
  /// The directory that `\cd` chose, with a trailing `/`. The process keeps its own, because the
  /// path of an open data folder may be relative to it.
  private var directory = ""

  init(interrupt: InterruptFlag, readsStandardInput: Bool = true) {
    (self.interrupt, self.readsStandardInput) = (interrupt, readsStandardInput)
  }

  var isUnrestricted: Bool { true }

  func changeDirectory(to path: String) throws(EngineError) {
    guard let real = realPath(path) else { throw .file(path, ENOENT) }
    guard PathKind(of: real) == .folder else { throw .file(path, ENOTDIR) }
    directory = real + "/"
  }

  private func resolved(_ typed: String) -> String {
    let path = TerminalState.expandingTilde(typed)
    return path.hasPrefix("/") ? path : directory + path
  }

  func open(_ path: String) throws(EngineError) -> any InputSource {
    if path == "-" {
      guard readsStandardInput else {
        throw EngineError("file", .usage, "standard input is not available here; name a file")
      }
      return DescriptorInput(STDIN_FILENO, interrupt: interrupt)
    }
    let path = resolved(path)
    let descriptor = systemOpen(path, O_RDONLY | O_CLOEXEC)
    guard descriptor >= 0 else { throw .file(path, errno) }
    var status = stat()
    if fstat(descriptor, &status) == 0, status.st_mode & S_IFMT == S_IFDIR {
      close(descriptor)
      throw .file(path, EISDIR)
    }
    return DescriptorInput(descriptor, name: path, closesAtEnd: true, interrupt: interrupt)
  }

  func create(_ path: String) throws(EngineError) -> any TextOutput {
    let path = resolved(path)
    let descriptor = systemOpen(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0o644)
    guard descriptor >= 0 else { throw .file(path, errno) }
    return DescriptorOutput(descriptor, name: path, closesAtEnd: true)
  }

  func replace(_ path: String) throws(EngineError) -> any TextOutput {
    let path = resolved(path)
    var status = stat()
    guard lstat(path, &status) == 0, status.st_mode & S_IFMT != S_IFREG else {
      return try ReplacingOutput(path)
    }
    // A symbolic link stays, and its target is replaced. Devices and pipes are written directly,
    // and so is a file behind a descriptor, such as /dev/stdout.
    guard PathKind(of: path) == .file, !["/dev/", "/proc/"].contains(where: path.hasPrefix),
      let target = realPath(path)
    else { return try create(path) }
    return try ReplacingOutput(target)
  }

  func hasContent(_ path: String) -> Bool {
    var status = stat()
    guard stat(resolved(path), &status) == 0 else { return false }
    return status.st_mode & S_IFMT == S_IFREG && status.st_size > 0
  }

  func realPath(_ path: String) -> String? {
    guard let real = realpath(resolved(path), nil) else { return nil }
    defer { free(real) }
    return String(cString: real)
  }

  func createFolder(_ path: String) throws(EngineError) -> DataFolder {
    try Workspace.create(resolved(path))
  }

  func openFolder(_ path: String) throws(EngineError) -> DataFolder {
    try Workspace.open(resolved(path))
  }

  func paths(startingWith prefix: String) -> [String] {
    let folder = prefix.lastIndex(of: "/").map { String(prefix[...$0]) } ?? ""
    guard let stream = opendir(resolved(folder.isEmpty ? "." : folder)) else {
      return []
    }
    defer { closedir(stream) }
    let start = prefix.dropFirst(folder.count)
    var paths: [String] = []
    while let entry = readdir(stream) {
      let name = DirectoryEntry.name(of: entry)
      guard name.hasPrefix(start), !name.hasPrefix(".") || start.hasPrefix(".") else { continue }
      let isFolder = entry.pointee.d_type == UInt8(DT_DIR)
      paths.append(folder + name + (isFolder ? "/" : ""))
    }
    return paths.sorted()
  }
}

/// Extracts the file name from a `dirent`.
enum DirectoryEntry {
  static func name(of entry: UnsafeMutablePointer<dirent>) -> String {
    withUnsafeBytes(of: &entry.pointee.d_name) { bytes in
      String(decoding: bytes.prefix { $0 != 0 }, as: UTF8.self)
    }
  }
}

extension EngineError {
  /// Builds the error for a failed file operation from its `errno`.
  static func file(_ path: String, _ number: Int32) -> EngineError {
    EngineError("file", .device, "\(path): \(SystemMessage.text(of: number))")
  }
}

/// The operating system's message for an `errno` value.
enum SystemMessage {
  static func text(of number: Int32) -> String {
    guard let text = strerror(number) else { return "error \(number)" }
    let message = String(cString: text)
    return message.prefix(1).lowercased() + message.dropFirst()
  }
}
