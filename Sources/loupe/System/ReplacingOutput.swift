import EngineAPI
import POSIX

/// An output that atomically replaces a file once it has been completely written.
///
/// The text goes to a temporary file next to the target, which is then renamed. An unfinished
/// temporary file is removed.
final class ReplacingOutput: TextOutput {
  private let path: String
  private let temporaryPath: String
  private let output: DescriptorOutput
  private var isFinished = false

  init(_ path: String) throws(EngineError) {
    self.path = path
    var descriptor: Int32 = -1
    let created = TemporaryPath.make(beside: path) { candidate in
      descriptor = systemOpen(candidate, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o644)
      return descriptor >= 0
    }
    guard let created else { throw .file(path, errno) }
    temporaryPath = created
    // Preserve the permissions of the file that is being replaced.
    var status = stat()
    if stat(path, &status) == 0 { fchmod(descriptor, status.st_mode & 0o777) }
    output = DescriptorOutput(descriptor, name: path, closesAtEnd: true)
  }

  deinit {
    if !isFinished { unlink(temporaryPath) }
  }

  func write(_ bytes: [UInt8]) { output.write(bytes) }

  func write(_ text: String) { output.write(text) }

  func flush() { output.flush() }

  var isClosed: Bool { output.isClosed }

  func finish() throws(EngineError) {
    try output.finish()
    guard rename(temporaryPath, path) == 0 else { throw .file(path, errno) }
    isFinished = true
  }
}
