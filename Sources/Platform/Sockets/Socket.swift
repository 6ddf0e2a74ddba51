import CSockets
import EngineAPI
import POSIX
import TLS

/// An accepted connection and its buffer of unsent output.
final class Socket {
  /// Reading pauses while more than this many received bytes are unconsumed.
  private static let inputSizeMax = 8 << 20

  let id: Int
  let descriptor: Int32
  /// The port that accepted it.
  let port: Int
  private let poller: Int32
  /// Set once the client has started a TLS handshake.
  var tls: TLSSession?
  /// Whether no input from this connection has been delivered as an event yet.
  var isNew = true
  /// Whether to close the connection once all output has been sent.
  var closesWhenDrained = false
  var unconsumedCount = 0 { didSet { updateInterests() } }
  /// Nothing is read while its port is paused.
  var isPaused = false { didSet { updateInterests() } }
  private var unsent: [UInt8] = []
  private var sentCount = 0
  private var interests = (reading: false, writing: false)

  init(id: Int, descriptor: Int32, port: Int, poller: Int32) {
    (self.id, self.descriptor, self.port, self.poller) = (id, descriptor, port, poller)
    updateInterests()
  }

  deinit {
    // Deregister explicitly, because a child process that is being spawned may briefly share the
    // descriptor.
    loupe_poll_for(poller, descriptor, false, false)
    close(descriptor)
  }

  var unsentSizeBytes: Int { unsent.count - sentCount }

  var isReading: Bool { interests.reading }

  /// Appends bytes to the output buffer, and sends as much as the kernel accepts.
  /// - Returns: false if the connection is broken.
  func send(_ plain: [UInt8]) -> Bool {
    var bytes = plain
    if let tls {
      guard (try? tls.encrypt(plain)) != nil else { return false }
      bytes = tls.takeOutput()
    }
    if unsent.isEmpty {
      unsent = bytes
    } else if !bytes.isEmpty {
      if sentCount > unsent.count / 2 { (unsent, sentCount) = (Array(unsent[sentCount...]), 0) }
      unsent += bytes
    }
    guard !unsent.isEmpty else { return true }
    let count = unsent[sentCount...].withUnsafeBytes {
      loupe_send(descriptor, $0.baseAddress, $0.count)
    }
    guard count >= 0 || errno == EAGAIN || errno == EINTR else { return false }
    sentCount += max(0, count)
    if sentCount == unsent.count { (unsent, sentCount) = ([], 0) }
    updateInterests()
    return true
  }

  private func updateInterests() {
    let wanted = (unconsumedCount <= Self.inputSizeMax && !isPaused, !unsent.isEmpty)
    guard wanted != interests else { return }
    interests = wanted
    loupe_poll_for(poller, descriptor, interests.reading, interests.writing)
  }

  /// The local or peer address of a connection, such as `127.0.0.1:51734`.
  static func address(of descriptor: Int32, isLocal: Bool) -> (text: String, port: Int) {
    var letters = [CChar](repeating: 0, count: 64)
    let port = Int(loupe_address(descriptor, isLocal, &letters, letters.count))
    let bytes = letters.prefix { $0 != 0 }.map { UInt8(truncatingIfNeeded: $0) }
    let host = String(decoding: bytes, as: UTF8.self)
    return ("\(host.contains(":") ? "[\(host)]" : host):\(port)", port)
  }
}

/// A failed socket operation, such as listening on a port or connecting to one.
public struct SocketError: Error {
  /// The `errno` value.
  public var code = errno

  public var reason: String {
    code == LOUPE_UNKNOWN_HOST ? "unknown host" : String(cString: strerror(code))
  }
}
