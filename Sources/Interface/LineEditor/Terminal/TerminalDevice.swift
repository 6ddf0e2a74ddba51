import POSIX

/// The size of a terminal, in character cells.
public struct TerminalSize: Equatable, Sendable {
  /// The width in cells.
  public var columns: Int
  /// The height in cells.
  public var rows: Int

  /// - Parameters:
  ///   - columns: `>= 1`.
  ///   - rows: `>= 1`.
  public init(columns: Int, rows: Int) {
    precondition(columns >= 1 && rows >= 1, "a terminal has a cell")
    self.columns = columns
    self.rows = rows
  }
}

/// Wrappers for the system calls that query, read and write terminals.
public enum TerminalDevice {
  /// Whether a file descriptor is a terminal.
  public static func isTerminal(_ descriptor: Int32) -> Bool { isatty(descriptor) == 1 }

  /// The size of a terminal.
  /// - Returns: nil if the descriptor is not a terminal, or reports no size.
  public static func size(of descriptor: Int32) -> TerminalSize? {
    var window = winsize()
    guard ioctl(descriptor, UInt(TIOCGWINSZ), &window) == 0, window.ws_col > 0, window.ws_row > 0
    else { return nil }
    return TerminalSize(columns: Int(window.ws_col), rows: Int(window.ws_row))
  }

  /// The reason why a wait ended.
  enum Readiness { case input, signal, timeout }

  /// Waits for input, a terminal signal or the timeout.
  /// - Parameter milliseconds: the timeout; nil to wait indefinitely.
  static func wait(for descriptor: Int32, milliseconds: Int?) -> Readiness {
    let limit = Int32(clamping: milliseconds ?? -1)
    var polled = [
      pollfd(fd: descriptor, events: Int16(POLLIN), revents: 0),
      pollfd(fd: TerminalSignals.descriptor, events: Int16(POLLIN), revents: 0),
    ]
    let count = poll(&polled, 2, limit)
    if polled[1].revents & Int16(POLLIN) != 0 || (count < 0 && errno == EINTR) { return .signal }
    return count == 0 ? .timeout : .input
  }

  /// Reads the available bytes, blocking until there is at least one.
  /// - Returns: no bytes at the end of the input, or after a hangup.
  static func read(_ descriptor: Int32, countMax: Int = 4096) -> [UInt8] {
    [UInt8](unsafeUninitializedCapacity: countMax) { buffer, count in
      var received = systemRead(descriptor, buffer.baseAddress, countMax)
      while received < 0, errno == EINTR || errno == EAGAIN {
        // Another process that shares the terminal may have made it nonblocking.
        if errno == EAGAIN {
          var polled = pollfd(fd: descriptor, events: Int16(POLLIN), revents: 0)
          poll(&polled, 1, -1)
        }
        received = systemRead(descriptor, buffer.baseAddress, countMax)
      }
      count = max(0, received)
    }
  }

  /// Reads until a terminal is quiet, because a long paste arrives in pieces.
  static func readQueued(_ descriptor: Int32) -> [UInt8] {
    var bytes: [UInt8] = []
    var polled = pollfd(fd: descriptor, events: Int16(POLLIN), revents: 0)
    while poll(&polled, 1, bytes.isEmpty ? 20 : 200) > 0, case let piece = read(descriptor),
      !piece.isEmpty
    {
      bytes += piece
    }
    return bytes
  }

  /// Writes all bytes and ignores errors, such as those after a hangup.
  static func write(_ bytes: [UInt8], to descriptor: Int32) { _ = writeAll(bytes, to: descriptor) }

  /// Writes all bytes, waiting as needed.
  /// - Returns: whether all bytes were written.
  static func writeAll(_ bytes: [UInt8], to descriptor: Int32) -> Bool {
    bytes.withUnsafeBytes { buffer in
      var rest = buffer[...]
      while !rest.isEmpty {
        let base = UnsafeRawBufferPointer(rebasing: rest)
        let written = systemWrite(descriptor, base.baseAddress, base.count)
        if written > 0 {
          rest = rest.dropFirst(written)
        } else if written < 0 && errno == EAGAIN {
          var polled = pollfd(fd: descriptor, events: Int16(POLLOUT), revents: 0)
          poll(&polled, 1, 1000)
        } else if written == 0 || errno != EINTR {
          return false
        }
      }
      return true
    }
  }
}

// Calls the C function, which `TerminalDevice`'s own `read` and `write` methods shadow.
private func systemRead(
  _ descriptor: Int32, _ base: UnsafeMutablePointer<UInt8>?, _ count: Int
) -> Int { read(descriptor, base, count) }

private func systemWrite(_ descriptor: Int32, _ base: UnsafeRawPointer?, _ count: Int) -> Int {
  write(descriptor, base, count)
}
