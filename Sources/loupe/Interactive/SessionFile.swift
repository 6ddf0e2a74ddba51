import EngineAPI
#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif
import Shell

/// Logs a session's statements to a file next to the history file, so that `\recover` can replay
/// them after a crash.
///
///     ~/.loupe_history.session-1767225600000-4711    {"session":"kv","text":"SET a 1"}
///                              milliseconds  process {"session":"kv","text":"KEYS *"}
///                                                    {"interrupted":true}       previous entry
///                                                    {"crashed":true}           not replayed
///
/// Invariants:
/// 1. The file is locked while its session runs. An unlocked file was left by a crashed session.
/// 2. A clean exit removes the file.
/// 3. Only its owner can read the file.
final class SessionFile: StatementLog {
  static let nameInfix = ".session-"
  private static let interrupted = JSON.Member("interrupted", .bool(true))

  private let path: String
  /// Nil before the first statement and after the session ends.
  private var descriptor: Int32?
  private var isClosed = false
  /// The write error that stopped logging, kept until it has been reported.
  private var problem: String?

  /// - Parameter historyPath: the history file, whose path is the prefix of the session file's.
  init(beside historyPath: String) {
    path = "\(historyPath)\(Self.nameInfix)\(SystemClock().nowMilliseconds)-\(getpid())"
  }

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

/// The statement log left by a session that ended unexpectedly.
struct LostSession {
  let path: String
  let entries: [LoggedStatement]

  /// The newest lost session next to a history file; nil if all sessions ended cleanly or are still
  /// running.
  static func newest(beside historyPath: String, files: any FileStore) -> LostSession? {
    for path in files.paths(startingWith: historyPath + SessionFile.nameInfix).reversed() {
      let descriptor = systemOpen(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW)
      guard descriptor >= 0 else { continue }
      guard flock(descriptor, LOCK_EX | LOCK_NB) == 0 else {
        systemClose(descriptor)
        continue
      }
      let entries = entries(
        in:
          DescriptorInput(descriptor, closesAtEnd: true, interrupt: InterruptFlag()))
      if !entries.isEmpty { return LostSession(path: path, entries: entries) }
    }
    return nil
  }

  /// A statement count such as `12 statements`.
  var summary: String {
    let count = entries.count(where: \.isStatement)
    return counted(count, "statement")
  }

  func remove() { unlink(path) }

  /// Parses the log. A truncated line is skipped, because its statement never returned a result.
  private static func entries(in input: DescriptorInput) -> [LoggedStatement] {
    var entries: [LoggedStatement] = []
    for line in bytes(of: input).split(separator: 0x0A) {
      guard let json = try? JSON(parsing: Array(line)) else { continue }
      if let session = json["session"]?.stringValue, let text = json["text"]?.stringValue {
        let wasInterrupted = json["interrupted"] != nil
        entries.append(
          LoggedStatement(session: session, text: text, wasInterrupted: wasInterrupted))
      } else if json["interrupted"] != nil, !entries.isEmpty {
        entries[entries.count - 1].wasInterrupted = true
      } else if json["crashed"] != nil {
        _ = entries.popLast()
      }
    }
    return entries
  }

  private static func bytes(of input: DescriptorInput) -> [UInt8] {
    var bytes: [UInt8] = []
    var piece = [UInt8](repeating: 0, count: 64 << 10)
    while true {
      let count = piece.withUnsafeMutableBytes { input.read(into: $0) }
      guard count > 0 else { return bytes }
      bytes += piece[..<count]
    }
  }
}
