import EngineAPI
import POSIX
import Shell

/// Logs a session's statements to a file next to the history file, so that `\recover` can replay
/// them after a crash, or after an exit with unsaved changes.
///
///     ~/.loupe_history.session-1767225600000-4711    {"session":"kv","text":"SET a 1"}
///                              milliseconds  process {"session":"kv","text":"KEYS *"}
///                                                    {"interrupted":true}       previous entry
///                                                    {"crashed":true}           not replayed
///
/// Invariants:
/// 1. The file is locked while its session runs.
/// 2. A clean exit removes the file, or gives it the suffix `.unsaved`. An unlocked file without
///    that suffix was left by a crashed session, and only `\recover` removes it.
/// 3. Only its owner can read the file.
final class SessionFile: StatementLog {
  static let nameInfix = ".session-"
  static let unsavedSuffix = ".unsaved"
  private static let unsavedCountMax = 5
  private static let interrupted = JSON.Member("interrupted", .bool(true))

  private let historyPath: String
  private let path: String
  /// Nil before the first statement and after the session ends.
  private var descriptor: Int32?
  private var isClosed = false
  /// The write error that stopped logging, kept until it has been reported.
  private var problem: String?

  /// - Parameter historyPath: the history file, whose path is the prefix of the session file's.
  init(beside historyPath: String) {
    self.historyPath = historyPath
    path = "\(historyPath)\(Self.nameInfix)\(SystemClock().nowMilliseconds)-\(getpid())"
  }

  var isComplete: Bool { !isClosed }

  func append(_ entries: [LoggedStatement]) {
    write(
      entries.map { entry in
        var members = [
          JSON.Member("session", .string(entry.session)), JSON.Member("text", .string(entry.text)),
        ]
        if entry.wasInterrupted { members.append(Self.interrupted) }
        return .object(members)
      })
  }

  func noteInterrupt() { write([.object([Self.interrupted])]) }

  func note(isRunning: Bool) {
    CrashReport.runningEntryDescriptor = isRunning && !isClosed ? descriptor : nil
  }

  func takeProblem() -> String? {
    defer { problem = nil }
    return problem.map { "If this session is lost, it can't be recovered in full: \(path): \($0)" }
  }

  func end() {
    isClosed = true
    note(isRunning: false)
    guard let descriptor else { return }
    unlink(path)
    systemClose(descriptor)
    self.descriptor = nil
  }

  /// Ends the log at an exit with unsaved changes, and removes the oldest files of such exits.
  /// - Returns: false if nothing has been logged.
  func keep(files: any FileStore) -> Bool {
    isClosed = true
    note(isRunning: false)
    guard let descriptor = descriptor.take() else { return false }
    defer { systemClose(descriptor) }
    // Files are ordered by this time, and the last session to end is the one that `\recover` takes.
    futimens(descriptor, nil)
    rename(path, path + Self.unsavedSuffix)
    let others = EndedSession.all(beside: historyPath, files: files).filter(\.hasExited)
    for session in others.dropFirst(Self.unsavedCountMax - 1) { session.remove() }
    return true
  }

  /// Appends the lines in a single write. If that fails, the session continues without a log.
  private func write(_ lines: [JSON]) {
    guard !isClosed else { return }
    if descriptor == nil {
      let opened = systemOpen(
        path, O_WRONLY | O_CREAT | O_EXCL | O_APPEND | O_CLOEXEC | O_NOFOLLOW, Folder.fileMode)
      guard opened >= 0 else { return stopLogging() }
      flock(opened, LOCK_EX)
      descriptor = opened
    }
    guard let descriptor else { return }
    var bytes: [UInt8] = []
    for line in lines {
      line.write(to: &bytes)
      bytes.append(0x0A)
    }
    var rest = bytes[...]
    while !rest.isEmpty {
      let count = rest.withUnsafeBytes { systemWrite(descriptor, $0.baseAddress, $0.count) }
      guard count > 0 || errno == EINTR else { return stopLogging() }
      rest = rest.dropFirst(max(0, count))
    }
  }

  private func stopLogging() {
    problem = SystemMessage.text(of: errno)
    isClosed = true
  }
}
