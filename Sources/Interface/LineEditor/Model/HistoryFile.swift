import EngineAPI
import POSIX

/// The file that persists a ``StatementHistory``.
struct HistoryFile {
  let path: String

  struct Failure: Error {
    var reason: String
  }

  /// The parsed contents of a history file.
  struct Lines {
    /// The statements, oldest first and including duplicates.
    var statements: [String]
    /// The number of lines, including damaged ones.
    var lineCount: Int
  }

  /// Reads the file. A missing file counts as empty.
  func load() -> Result<Lines, Failure> {
    let descriptor = open(path, O_RDONLY | O_CLOEXEC)
    guard descriptor >= 0 else {
      return errno == ENOENT
        ? .success(Lines(statements: [], lineCount: 0)) : .failure(failure("read"))
    }
    defer { close(descriptor) }
    return .success(Self.parse(Self.contents(of: descriptor)))
  }

  /// Appends one statement.
  /// - Returns: an error message; nil on success.
  func append(_ statement: String) -> String? {
    let descriptor: Int32
    switch openLocked(O_RDWR | O_APPEND | O_CREAT) {
    case .failure(let failure): return failure.reason
    case .success(let opened): descriptor = opened
    }
    defer { close(descriptor) }
    // If a crash left the last line unterminated, end it first so that it does not corrupt this
    // one.
    var last: UInt8 = 0x0A
    let size = lseek(descriptor, 0, SEEK_END)
    if size > 0 { _ = pread(descriptor, &last, 1, size - 1) }
    let line = (last == 0x0A ? [] : [0x0A]) + Self.line(for: statement)
    return write(descriptor, line, line.count) == line.count ? nil : failure("write").reason
  }

  /// Rewrites the file with fewer lines.
  /// - Parameter choose: selects the statements to keep from the file's current contents.
  /// - Returns: an error message; nil on success.
  func compact(_ choose: ([String]) -> [String]) -> String? {
    let descriptor: Int32
    switch openLocked(O_RDWR) {
    case .failure(let failure): return failure.reason
    case .success(let opened): descriptor = opened
    }
    defer { close(descriptor) }
    let contents = Self.contents(of: descriptor)
    // `LOUPE_HISTORY` may name another program's history, whose lines are not Loupe's to drop.
    guard contents.first == UInt8(ascii: "{") else { return nil }
    let bytes = choose(Self.parse(contents).statements).flatMap { Self.line(for: $0) }
    // A symbolic link stays, and its target is replaced.
    guard let target = realpath(path, nil) else { return failure("compact").reason }
    defer { free(target) }
    var newPath = Array((String(cString: target) + ".part-XXXXXX").utf8CString)
    let new = mkstemp(&newPath)
    guard new >= 0 else { return failure("compact").reason }
    let isWritten = TerminalDevice.writeAll(bytes, to: new) && fsync(new) == 0
    close(new)
    guard isWritten, rename(newPath, target) == 0 else {
      let reason = failure("compact").reason
      unlink(newPath)
      return reason
    }
    return nil
  }

  /// Opens and locks the file, and retries if another session replaced it before the lock was
  /// acquired.
  private func openLocked(_ flags: Int32) -> Result<Int32, Failure> {
    while true {
      let descriptor = open(path, flags | O_CLOEXEC, 0o600)
      guard descriptor >= 0 else { return .failure(failure("open")) }
      guard flock(descriptor, LOCK_EX) == 0 else {
        defer { close(descriptor) }
        return .failure(failure("lock"))
      }
      var opened = stat()
      var named = stat()
      if fstat(descriptor, &opened) == 0, stat(path, &named) == 0, opened.st_ino == named.st_ino,
        opened.st_dev == named.st_dev
      {
        // A manually created file may be readable by other users.
        if opened.st_mode & S_IFMT == S_IFREG, opened.st_mode & 0o077 != 0 {
          fchmod(descriptor, 0o600)
        }
        return .success(descriptor)
      }
      close(descriptor)
    }
  }

  private func failure(_ action: String) -> Failure {
    Failure(
      reason: "cannot \(action) the history file '\(path)': \(String(cString: strerror(errno)))")
  }

  private static func contents(of descriptor: Int32) -> [UInt8] {
    var bytes: [UInt8] = []
    while true {
      let part = TerminalDevice.read(descriptor, countMax: 256 << 10)
      guard !part.isEmpty else { return bytes }
      bytes.append(contentsOf: part)
    }
  }

  static func line(for statement: String) -> [UInt8] {
    var bytes: [UInt8] = []
    JSON.object([JSON.Member("statement", .string(statement))]).write(to: &bytes)
    bytes.append(0x0A)
    return bytes
  }

  static func parse(_ bytes: [UInt8]) -> Lines {
    var lines = Lines(statements: [], lineCount: 0)
    for line in bytes.split(separator: 0x0A) {
      lines.lineCount += 1
      guard case .success(let value) = parsed(Array(line)) else { continue }
      if let statement = value["statement"]?.stringValue { lines.statements.append(statement) }
    }
    return lines
  }

  private static func parsed(_ line: [UInt8]) -> Result<JSON, JSON.SyntaxError> {
    do throws(JSON.SyntaxError) { return .success(try JSON(parsing: line)) } catch {
      return .failure(error)
    }
  }
}
