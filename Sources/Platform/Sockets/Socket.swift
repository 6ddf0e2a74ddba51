import CSockets
import EngineAPI
#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif
import TLS

/// One connection that has been accepted, with what could not be sent yet.
final class Socket {
  /// Bytes that were read and not yet taken, above which no more are read.
  private static let inputSizeMax = 8 << 20

  let id: Int
  let descriptor: Int32
  /// The port that accepted it.
  let port: Int
  private let poller: Int32
  /// Set when the client has begun a handshake.
  var tls: TLSSession?
  /// Nothing of it has been handed on yet.
  var isNew = true
  /// It is closed when all has been sent.
  var isEnding = false
  var untakenCount = 0 { didSet { updateInterests() } }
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
    // A program that is being started holds the descriptor for a moment, too.
    loupe_poll_for(poller, descriptor, false, false)
    close(descriptor)
  }

  var unsentSizeBytes: Int { unsent.count - sentCount }

  var isReading: Bool { interests.reading }

  /// Sends bytes behind those that wait, as far as the system takes them.
  /// - Returns: false if the connection is broken.
  func send(_ plain: [UInt8]) -> Bool {
    var bytes = plain
    if let tls {
      guard (try? tls.seal(plain)) != nil else { return false }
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
    let wanted = (untakenCount <= Self.inputSizeMax && !isPaused, !unsent.isEmpty)
    guard wanted != interests else { return }
    interests = wanted
    loupe_poll_for(poller, descriptor, interests.reading, interests.writing)
  }

  /// One end of a connection, as `127.0.0.1:51734`.
  static func address(of descriptor: Int32, isOwn: Bool) -> (text: String, port: Int) {
    var letters = [CChar](repeating: 0, count: 64)
    let port = Int(loupe_address(descriptor, isOwn, &letters, letters.count))
    let bytes = letters.prefix { $0 != 0 }.map { UInt8(truncatingIfNeeded: $0) }
    let host = String(decoding: bytes, as: UTF8.self)
    return ("\(host.contains(":") ? "[\(host)]" : host):\(port)", port)
  }
}

/// Why a port can't be listened on, or reached.
public struct SocketRefusal: Error {
  /// The system's number for the reason.
  public var code = errno

  public var reason: String {
    code == LOUPE_UNKNOWN_HOST ? "unknown host" : String(cString: strerror(code))
  }
}
