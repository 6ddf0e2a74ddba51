import EngineAPI
import POSIX
import Rendering

/// Writes text to a file descriptor through a 64 KiB buffer.
///
/// A closed pipe (EPIPE) is not an error: further output is dropped and ``isClosed`` is set. Any
/// other error is stored in ``failure``.
///
/// On a terminal, control characters are escaped (``TerminalText``).
final class DescriptorOutput: TerminalOutput {
  static let bufferSizeBytes = 64 << 10
  /// A writable pipe accepts this many bytes without blocking (POSIX `PIPE_BUF`).
  private static let sliceSizeBytes = 4096
  /// After an interrupt, how long to wait for the reader to accept the next slice.
  private static let waitLimitMilliseconds: Int32 = 100

  private let descriptor: Int32
  private let name: String
  private let closesAtEnd: Bool
  private let interrupt: InterruptFlag?
  private let isTerminal: Bool
  private var buffer: [UInt8] = []
  private(set) var isClosed = false
  private(set) var failure: EngineError?
  private var hasClosedDescriptor = false
  /// Called before the buffer is written. If it returns false, the buffer is discarded.
  var shouldFlush: () -> Bool = { true }
  /// Whether ``shouldFlush`` has caused any text to be discarded.
  private(set) var hasWithheldText = false
  /// If set, receives the text instead of the descriptor. Used for the screen's transcript.
  var redirect: (([UInt8]) -> Void)?

  init(
    _ descriptor: Int32, name: String = "writing results", closesAtEnd: Bool = false,
    interrupt: InterruptFlag? = nil
  ) {
    self.descriptor = descriptor
    self.name = name
    self.closesAtEnd = closesAtEnd
    self.interrupt = interrupt
    isTerminal = isatty(descriptor) == 1
  }

  deinit { close() }

  func write(_ bytes: [UInt8]) {
    buffer.append(contentsOf: isTerminal ? TerminalText.escaped(bytes, keepsColors: true) : bytes)
    if buffer.count >= Self.bufferSizeBytes { flush() }
  }

  func write(_ text: String) {
    if isTerminal { write(Array(text.utf8)) } else { append(text) }
  }

  /// Writes terminal control sequences. They are dropped while output is redirected to a
  /// transcript.
  func write(unescaped text: String) {
    if redirect == nil { append(text) }
  }

  private func append(_ text: String) {
    var text = text
    text.withUTF8 { buffer.append(contentsOf: $0) }
    if buffer.count >= Self.bufferSizeBytes { flush() }
  }

  func flush() {
    guard !buffer.isEmpty else { return }
    defer { buffer.removeAll(keepingCapacity: true) }
    guard !isClosed else { return }
    guard shouldFlush() else { return hasWithheldText = true }
    if let redirect { return redirect(buffer) }
    buffer.withUnsafeBytes { bytes in
      var rest = bytes[...]
      while !rest.isEmpty, !isClosed {
        rest = rest.dropFirst(send(UnsafeRawBufferPointer(rebasing: rest)))
      }
    }
  }

  func finish() throws(EngineError) {
    close()
    if let failure { throw failure }
  }

  /// Writes some of the bytes, blocking until the reader is ready if necessary.
  /// - Returns: the number of bytes consumed.
  private func send(_ bytes: UnsafeRawBufferPointer) -> Int {
    var bytes = bytes
    if interrupt?.isSet == true {
      // Ctrl-C must also end a run whose output is not being read.
      guard isReady(milliseconds: Self.waitLimitMilliseconds) else {
        // Keep a terminal open, because the next prompt needs it.
        isClosed = !isTerminal
        return bytes.count
      }
      bytes = UnsafeRawBufferPointer(rebasing: bytes.prefix(Self.sliceSizeBytes))
    }
    let count = systemWrite(descriptor, bytes.baseAddress, bytes.count)
    if count >= 0 { return count }
    if errno == EAGAIN {
      _ = isReady(milliseconds: -1)
    } else if errno != EINTR {
      fail(errno)
    }
    return 0
  }

  private func isReady(milliseconds: Int32) -> Bool {
    var waiting = pollfd(fd: descriptor, events: Int16(POLLOUT), revents: 0)
    return poll(&waiting, 1, milliseconds) > 0
  }

  private func fail(_ number: Int32) {
    isClosed = true
    if number != EPIPE, failure == nil { failure = .file(name, number) }
  }

  /// Flushes and closes the output. Some file systems report a full disk only on close.
  private func close() {
    flush()
    guard closesAtEnd, !hasClosedDescriptor else { return }
    hasClosedDescriptor = true
    if systemClose(descriptor) != 0, errno != EINTR { fail(errno) }
    isClosed = true
  }
}
