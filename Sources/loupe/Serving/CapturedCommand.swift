import EngineAPI
import LineEditor
import POSIX
import Server

/// A command that runs in its own process group, with its output in a temporary file. The processes
/// and the file end with this object.
final class CapturedCommand {
  /// The subject of a sentence, such as `The check`.
  let title: String
  /// The file with the output and errors of all its starts.
  let outputPath: String
  /// Nil until it has exited by itself.
  private(set) var status: Int32?
  private(set) var startCount = 0
  private let words: [String]
  private let descriptor: Int32
  private var child: ChildProgram?
  /// Why it was killed.
  private var ending: String?

  init(_ words: [String], title: String) throws(EngineError) {
    let chosen = TerminalState.variable("TMPDIR") ?? ""
    let folder = chosen.hasPrefix("/") && access(chosen, W_OK) == 0 ? chosen : "/tmp"
    var template = Array((folder + "/loupe-output-XXXXXX").utf8CString)
    let opened = mkstemp(&template)
    guard opened >= 0 else { throw .file(folder, errno) }
    _ = fcntl(opened, F_SETFD, FD_CLOEXEC)
    (self.words, self.title, descriptor) = (words, title, opened)
    outputPath = String(decoding: template.dropLast().map { UInt8(bitPattern: $0) }, as: UTF8.self)
  }

  convenience init(shell command: String, title: String) throws(EngineError) {
    try self.init(["sh", "-c", command], title: title)
  }

  deinit {
    kill()
    close(descriptor)
    unlink(outputPath)
  }

  /// Nil unless it is running.
  var group: pid_t? { child?.identifier }

  func start(variables: Service.Variables) throws(EngineError) {
    guard let started = ChildProgram(words, variables: variables, output: descriptor) else {
      throw EngineError("program", .device, "\(words[0]): \(String(cString: strerror(errno)))")
    }
    (child, status, startCount) = (started, nil, startCount + 1)
  }

  /// - Returns: whether it has exited since the last call. Its remaining processes are then killed.
  func reap() -> Bool {
    guard let exited = child?.exitStatus() else { return false }
    child.take()?.killGroup()
    status = exited
    return true
  }

  func kill(because reason: String? = nil) {
    guard let running = child.take() else { return }
    running.killGroup()
    while waitpid(running.identifier, nil, 0) < 0, errno == EINTR {}
    ending = reason.map { "\($0), and was killed" }
  }

  /// The ``report(lineCount:)`` in a search, with more output only after a failure.
  var briefReport: [String] { report(lineCount: status ?? 0 == 0 && ending == nil ? 2 : 4) }

  /// How it ended, and its last lines of output.
  func report(lineCount: Int = 12) -> [String] {
    guard startCount > 0 else { return [] }
    var bytes = [UInt8](repeating: 0, count: 64 << 10)
    let start = max(0, lseek(descriptor, 0, SEEK_END) - off_t(bytes.count))
    let size = pread(descriptor, &bytes, bytes.count, start)
    let lines = String(decoding: bytes.prefix(max(0, size)), as: UTF8.self)
      .split(whereSeparator: \.isNewline)
      // A Python traceback underlines its source lines.
      .filter { lineCount == .max || !$0.allSatisfy(" ^~".contains) }.suffix(lineCount)
    let starts = startCount > 1 ? "was started \(startCount) times, and " : ""
    let end = status.map { "exited with status \($0)" } ?? ending ?? "was still running"
    return ["", "\(title) \(starts)\(end)\(lines.isEmpty ? "." : ":")"] + lines.map { "  \($0)" }
  }
}
