/// The keys that SCRAM derives from a password. A server stores all but the client key.
///
/// **Source:** RFC 5802, section 3.
public struct SCRAMKeys {
  /// The secret that the client proves it knows.
  public let clientKey: [UInt8]
  /// The hash of the client key, with which the server checks that proof.
  public let storedKey: [UInt8]
  /// Signs the server's final message.
  public let serverKey: [UInt8]

  /// - Parameter password: after SASLprep, if the protocol applies it.
  public init(_ digest: Digest, password: String, salt: [UInt8], rounds: Int) {
    let salted = digest.pbkdf2(Array(password.utf8), salt: salt, rounds: rounds)
    clientKey = digest.hmac(Array("Client Key".utf8), key: salted)
    storedKey = digest.hash(clientKey)
    serverKey = digest.hmac(Array("Server Key".utf8), key: salted)
  }
}
