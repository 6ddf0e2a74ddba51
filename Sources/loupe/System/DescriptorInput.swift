import EngineAPI
import POSIX
import Shell

/// Reads from a file descriptor. Handles `O_NONBLOCK`, which any process that shares the descriptor
/// (such as a terminal's) can set at any time.
final class DescriptorInput: InputSource {
  private let descriptor: Int32
  private let name: String
  private let closesAtEnd: Bool
  private let interrupt: InterruptFlag
  let sizeBytes: Int?
  private(set) var failure: EngineError?

  init(
    _ descriptor: Int32, name: String = "standard input", closesAtEnd: Bool = false,
    interrupt: InterruptFlag
  ) {
    self.descriptor = descriptor
    self.name = name
    self.closesAtEnd = closesAtEnd
    self.interrupt = interrupt
    var status = stat()
    let isFile = fstat(descriptor, &status) == 0 && status.st_mode & S_IFMT == S_IFREG
    sizeBytes = isFile ? Int(status.st_size) : nil
  }

  deinit {
    if closesAtEnd { close(descriptor) }
  }

  func read(into buffer: UnsafeMutableRawBufferPointer) -> Int {
    // Ctrl-C ends the input, during a wait or between reads. The exit status reports the interrupt.
    while !interrupt.isSet {
      let count = systemRead(descriptor, buffer.baseAddress, buffer.count)
      if count >= 0 { return count }
      if errno == EAGAIN {
        _ = waitForInput(milliseconds: nil)
      } else if errno != EINTR {
        failure = .file(name, errno)
        return 0
      }
    }
    return 0
  }

  func waitForInput(milliseconds: Int?) -> Bool {
    var waiting = pollfd(fd: descriptor, events: Int16(POLLIN), revents: 0)
    let time = milliseconds.map { Int32(clamping: $0) } ?? -1
    let count = poll(&waiting, 1, time)
    // An interrupt counts as input, and the following read handles it.
    return count != 0
  }
}
