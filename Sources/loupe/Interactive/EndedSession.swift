import EngineAPI
import POSIX
import Shell

/// A ``SessionFile`` whose process has ended. It stays locked while this exists.
final class EndedSession: EarlierSession {
  private let path: String
  private let input: DescriptorInput
  private let modifiedNanoseconds: Int
  private(set) lazy var entries: [LoggedStatement] = Self.entries(in: input)

  /// Fails if the file is in use, or is not a regular file of this user's.
  private init?(_ path: String) {
    let descriptor = systemOpen(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK)
    guard descriptor >= 0 else { return nil }
    input = DescriptorInput(descriptor, closesAtEnd: true, interrupt: InterruptFlag())
    var status = stat()
    guard fstat(descriptor, &status) == 0, status.st_mode & S_IFMT == S_IFREG,
      status.st_uid == geteuid(), flock(descriptor, LOCK_EX | LOCK_NB) == 0
    else { return nil }
    let time = status.modificationTime
    (self.path, modifiedNanoseconds) = (path, time.tv_sec &* 1_000_000_000 &+ time.tv_nsec)
  }

  /// The sessions next to a history file, newest first.
  static func all(beside historyPath: String, files: any FileStore) -> [EndedSession] {
    let prefix = historyPath + SessionFile.nameInfix
    return files.paths(startingWith: prefix).filter { path in
      let name = path.dropFirst(prefix.count)
      let numbers = name.dropLast(hasExited(path) ? SessionFile.unsavedSuffix.count : 0)
        .split(separator: "-", omittingEmptySubsequences: false)
      return numbers.count == 2 && numbers.allSatisfy { UInt($0) != nil }
    }.compactMap(EndedSession.init).sorted {
      ($0.modifiedNanoseconds, $0.path) > ($1.modifiedNanoseconds, $1.path)
    }
  }

  private static func hasExited(_ path: String) -> Bool {
    path.hasSuffix(SessionFile.unsavedSuffix)
  }

  var hasExited: Bool { Self.hasExited(path) }
  var ageSeconds: Int {
    Int(SystemClock().nowMilliseconds / 1000) - modifiedNanoseconds / 1_000_000_000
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
