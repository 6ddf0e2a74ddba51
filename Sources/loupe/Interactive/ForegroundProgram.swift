import EngineAPI
import POSIX
import Shell

/// Runs the user's shell or editor on the terminal, in the directory that `\cd` chose.
struct ForegroundProgram {
  let files: any FileStore
  /// Goes on beside the program, which may be another client of the same server.
  let background: any BackgroundWork

  private var directory: String { files.realPath(".") ?? "." }

  /// - Parameter argument: the command's `$1`.
  /// - Returns: the exit status.
  func run(_ command: String, argument: String = "") throws(EngineError) -> Int32 {
    let script = "cd \"$1\" || exit; shift; " + command
    guard
      let child = ChildProgram(["/bin/sh", "-c", script, "sh", directory, argument], variables: [])
    else { throw .file("/bin/sh", errno) }
    // Ctrl-C was meant for the program.
    defer { Signals.interrupt.clear() }
    while true {
      if let status = child.exitStatus() { return status }
      guard Signals.terminationStatus == nil else {
        child.terminate()
        throw .interrupted()
      }
      Signals.interrupt.clear()
      poll(nil, 0, background.step() ? 1 : 20)
    }
  }

  /// - Returns: the edited text; nil if it was not saved.
  func edit(text: String) throws(EngineError) -> String? {
    let folder = TerminalState.variable("TMPDIR").flatMap(files.realPath) ?? "/tmp"
    var template = Array("\(folder)/loupe.edit.XXXXXX".utf8CString)
    let descriptor = mkstemp(&template)
    guard descriptor >= 0 else { throw .file(folder, errno) }
    let path = String(
      decoding: template.dropLast().map { UInt8(truncatingIfNeeded: $0) }, as: UTF8.self)
    defer { unlink(path) }
    let output = DescriptorOutput(descriptor, name: path, closesAtEnd: true)
    output.write(text.hasSuffix("\n") ? text : text + "\n")
    try output.finish()
    // An old modification time reveals even a save within the same clock tick.
    utimes(path, [timeval(), timeval()])
    return try edit(file: path)
  }

  /// - Returns: the file's text; nil if it was not saved.
  func edit(file: String) throws(EngineError) -> String? {
    let expanded = TerminalState.expandingTilde(file)
    let path = expanded.hasPrefix("/") ? expanded : "\(directory)/\(expanded)"
    let editor =
      ["PSQL_EDITOR", "EDITOR", "VISUAL"].compactMap(TerminalState.variable).first { !$0.isEmpty }
      ?? "vi"
    let before = modificationTime(of: path)
    let status = try run("exec \(editor) \"$1\"", argument: path)
    guard status == 0 else {
      throw EngineError(
        "usage", .usage, "the editor '\(editor)' exited with status \(status), so nothing was run",
        hint: "$EDITOR selects the editor.")
    }
    guard modificationTime(of: path) != before else { return nil }
    var text = Array(try files.text(of: path).utf8)
    while let last = text.last, ASCII.isSpace(last) { text.removeLast() }
    return String(decoding: text, as: UTF8.self)
  }

  private func modificationTime(of path: String) -> [Int] {
    var status = stat()
    guard stat(path, &status) == 0 else { return [] }
    return [status.modificationTime.tv_sec, status.modificationTime.tv_nsec]
  }
}
