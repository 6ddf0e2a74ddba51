import EngineAPI
#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif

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
    temporaryPath = "\(path).part-\(getpid())"
    let flags = O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC
    let descriptor = systemOpen(temporaryPath, flags, 0o644)
    guard descriptor >= 0 else { throw .file(path, errno) }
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
