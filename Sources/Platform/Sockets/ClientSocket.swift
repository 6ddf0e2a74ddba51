import CSockets
import EngineAPI
import POSIX

/// A blocking client connection to a server, for use by one thread.
public final class ClientSocket {
  private static let readSizeBytes = 256 << 10
  /// How often a blocked send checks for an interrupt.
  private static let sliceMilliseconds: Int32 = 50

  private let descriptor: Int32
  private let interrupt: InterruptFlag
  /// Data received while a send was blocked. Reading it avoids deadlock with a server that is
  /// blocked writing.
  private var bufferedInput: [UInt8] = []

  public init(to host: String, port: Int, timeoutMilliseconds: Int, interrupt: InterruptFlag)
    throws(SocketError)
  {
    let made = loupe_connect(host, Int32(port), Int32(clamping: timeoutMilliseconds))
    guard made >= 0 else { throw SocketError() }
    (descriptor, self.interrupt) = (made, interrupt)
  }

  /// Connects to a Unix socket.
  public init(toPath path: String, interrupt: InterruptFlag) throws(SocketError) {
    let made = loupe_connect_local(path)
    guard made >= 0 else { throw SocketError() }
    (descriptor, self.interrupt) = (made, interrupt)
  }

  init(_ descriptor: Int32, interrupt: InterruptFlag) {
    (self.descriptor, self.interrupt) = (descriptor, interrupt)
  }

  deinit { close(descriptor) }

  /// Sends all bytes, blocking until the kernel has accepted them.
  /// - Throws: `EINTR` after Ctrl-C.
  public func send(_ bytes: [UInt8]) throws(SocketError) {
    var rest = bytes[...]
    while !rest.isEmpty {
      let count = rest.withUnsafeBytes { loupe_send(descriptor, $0.baseAddress, $0.count) }
      guard count < 0 else {
        rest = rest.dropFirst(count)
        continue
      }
      guard errno == EAGAIN || errno == EINTR else { throw SocketError() }
      guard !interrupt.isSet else { throw SocketError(code: EINTR) }
      wait(for: POLLIN | POLLOUT, milliseconds: Self.sliceMilliseconds)
      bufferedInput += try read()
    }
  }

  /// Returns the bytes received, or an empty array on timeout.
  /// - Throws: `ECONNRESET` if the server has closed the connection.
  public func receive(waitingMilliseconds: Int) throws(SocketError) -> [UInt8] {
    guard bufferedInput.isEmpty else {
      defer { bufferedInput = [] }
      return bufferedInput
    }
    return wait(for: POLLIN, milliseconds: Int32(clamping: waitingMilliseconds)) ? try read() : []
  }

  @discardableResult
  private func wait(for events: Int32, milliseconds: Int32) -> Bool {
    var polled = pollfd(fd: descriptor, events: Int16(events), revents: 0)
    return poll(&polled, 1, milliseconds) > 0
  }

  private func read() throws(SocketError) -> [UInt8] {
    var (count, refusal) = (0, SocketError(code: ECONNRESET))
    let bytes = withUnsafeTemporaryAllocation(of: UInt8.self, capacity: Self.readSizeBytes) {
      room in
      count = recv(descriptor, room.baseAddress, room.count, 0)
      if count < 0 { refusal = SocketError() }
      return Array(room[..<max(0, count)])
    }
    guard count > 0 || refusal.code == EAGAIN || refusal.code == EINTR else { throw refusal }
    return bytes
  }
}
