import COpenSSL
import EngineAPI

/// TLS configuration shared by connections: a server's certificate, or a client's trusted
/// authorities.
public final class TLSContext: Sendable {
  /// The address of the OpenSSL context, which is thread-safe once created.
  private let address: UInt

  fileprivate var pointer: UnsafeMutableRawPointer? { UnsafeMutableRawPointer(bitPattern: address) }

  /// Creates a server context.
  /// - Parameter certificatePath: a PEM certificate chain that starts with the server's
  ///   certificate.
  public init(certificatePath: String, keyPath: String) throws(EngineError) {
    guard let made = loupe_tls_server_context(certificatePath, keyPath) else {
      throw .security("the certificate \(certificatePath) with the key \(keyPath) can't be used")
    }
    address = UInt(bitPattern: made)
  }

  /// Creates a client context.
  /// - Parameter verifies: the server's certificate must be signed by a trusted authority.
  public init(verifies: Bool, files: TLSClientFiles) throws(EngineError) {
    let made =
      if let roots = files.rootsPath { loupe_tls_client_context(verifies, roots) } else {
        loupe_tls_client_context(verifies, nil)
      }
    guard let made else {
      throw .security(files.rootsPath.map { "\($0) can't be used" } ?? "cannot initialize TLS")
    }
    address = UInt(bitPattern: made)
    if let path = files.revocationListPath, !loupe_tls_use_revocation_lists(made, path) {
      throw .security("cannot load the certificate revocation list \(path)")
    }
    guard let certificate = files.certificatePath else { return }
    let key = files.keyPath ?? certificate
    guard loupe_tls_use_certificate(made, certificate, key, files.keyPassword ?? "") else {
      var error = EngineError.security(
        "cannot load the client certificate \(certificate) with the key \(key)")
      error.hint = "Use `cert=FILE&key=FILE`, and `key_password=PASSWORD` for an encrypted key."
      throw error
    }
  }

  deinit { loupe_tls_free_context(pointer) }
}

/// The TLS state of one connection. It works on byte buffers, and the caller does the socket I/O.
///
///     peer ─► decrypt ─► plaintext        plaintext ─► encrypt ─► takeOutput ─► peer
public final class TLSSession {
  private static let chunkSize = 16 << 10

  private let session: UnsafeMutableRawPointer

  /// Creates the server side of a connection.
  public init(_ context: TLSContext) throws(EngineError) {
    guard let made = loupe_tls_open(context.pointer, nil, false) else {
      throw .security("cannot initialize TLS")
    }
    session = made
  }

  /// Creates the client side of a connection.
  /// - Parameter checksHost: whether the certificate must match `host`.
  public init(_ context: TLSContext, host: String, checksHost: Bool) throws(EngineError) {
    guard let made = loupe_tls_open(context.pointer, host, checksHost) else {
      throw .security("cannot initialize TLS")
    }
    session = made
  }

  deinit { loupe_tls_close(session) }

  /// Whether `bytes` start with a TLS ClientHello. No supported wire protocol starts the same way.
  public static func isHello(_ bytes: [UInt8]) -> Bool {
    bytes.count > 5 && bytes.starts(with: [0x16, 3]) && (1...4).contains(bytes[2]) && bytes[5] == 1
  }

  /// Advances the handshake with bytes received from the peer.
  /// - Returns: whether the handshake is complete.
  public func handshake(with bytes: [UInt8]) throws(EngineError) -> Bool {
    loupe_tls_feed(session, bytes, Int32(bytes.count))
    let result = loupe_tls_handshake(session)
    guard result >= 0 else { throw failure }
    return result > 0
  }

  /// Decrypts bytes received from the peer, and returns the plaintext of all complete records.
  /// - Throws: if the connection has ended and no plaintext remains.
  public func decrypt(_ bytes: [UInt8]) throws(EngineError) -> [UInt8] {
    loupe_tls_feed(session, bytes, Int32(bytes.count))
    var plain: [UInt8] = []
    var chunk = [UInt8](repeating: 0, count: Self.chunkSize)
    while true {
      let count = Int(loupe_tls_read(session, &chunk, Int32(Self.chunkSize)))
      if count < 0, plain.isEmpty { throw failure }
      guard count > 0 else { return plain }
      plain += chunk[..<count]
    }
  }

  /// Encrypts plaintext and queues it for ``takeOutput()``.
  public func encrypt(_ plain: [UInt8]) throws(EngineError) {
    for start in stride(from: 0, to: plain.count, by: 1 << 24) {
      let count = plain[start...].prefix(1 << 24).withUnsafeBytes {
        loupe_tls_write(session, $0.baseAddress, Int32($0.count))
      }
      guard count > 0 else { throw failure }
    }
  }

  /// Removes and returns the bytes to send to the peer.
  public func takeOutput() -> [UInt8] {
    var output: [UInt8] = []
    var chunk = [UInt8](repeating: 0, count: Self.chunkSize)
    while case let count = loupe_tls_drain(session, &chunk, Int32(Self.chunkSize)), count > 0 {
      output += chunk[..<Int(count)]
    }
    return output
  }

  /// The `tls-server-end-point` channel binding data: a hash of the server's certificate. Nil if
  /// its signature algorithm defines none.
  public var peerCertificateHash: [UInt8]? {
    var hash = [UInt8](repeating: 0, count: 64)
    let count = Int(loupe_tls_peer_hash(session, &hash))
    return count > 0 ? Array(hash[..<count]) : nil
  }

  private var failure: EngineError {
    guard let refusal = loupe_tls_verify_error(session) else {
      var error = EngineError.security("TLS error")
      if error.message.hasSuffix("certificate required") {
        error.hint = "Add `?cert=FILE&key=FILE` to the address to present a client certificate."
      }
      return error
    }
    let reason = String(cString: refusal)
    return EngineError(
      "connection", .device, "cannot verify the server's certificate: \(reason)",
      hint: reason.hasSuffix("mismatch")
        ? "Connect with a host name that the certificate lists."
        : "Add `?ca=FILE` to the address to trust its certificate authority.")
  }
}

extension EngineError {
  /// Builds a connection error that includes OpenSSL's reason for its last failure.
  static func security(_ message: String) -> EngineError {
    var reason = [CChar](repeating: 0, count: 256)
    loupe_tls_last_error(&reason, reason.count)
    let bytes = reason.prefix { $0 != 0 }.map { UInt8(truncatingIfNeeded: $0) }
    return EngineError(
      "connection", .device, "\(message): \(String(decoding: bytes, as: UTF8.self))")
  }
}
