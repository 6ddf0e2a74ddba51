/// A cryptographic hash function, with the HMAC and PBKDF2 constructions over it.
///
/// The hashes come from libmd. Unlike OpenSSL, it is in every build and needs no initialization.
///
/// **Source:** RFC 1321 (MD5); FIPS 180-4 (SHA-1 and SHA-2); RFC 2104 (HMAC); RFC 8018 (PBKDF2).
public enum Digest: String, Sendable, CaseIterable {
  case md5, sha1, sha224, sha256, sha384, sha512

  var sizeBytes: Int {
    switch self {
    case .md5: 16
    case .sha1: 20
    case .sha224: 28
    case .sha256: 32
    case .sha384: 48
    case .sha512: 64
    }
  }

  private var blockSizeBytes: Int { sizeBytes > 32 ? 128 : 64 }

  /// The hash of a message.
  public func hash(_ message: [UInt8]) -> [UInt8] { message.withUnsafeBytes { hash(bytes: $0) } }

  /// The hash of a message that is not in an array.
  public func hash(bytes message: UnsafeRawBufferPointer) -> [UInt8] {
    HashState(self).hash(appending: message)
  }

  /// The message authentication code of a message under a key.
  public func hmac(_ message: [UInt8], key: [UInt8]) -> [UInt8] {
    hash(pad(key, 0x5C) + hash(pad(key, 0x36) + message))
  }

  /// The first block of the key that PBKDF2 derives from a password, which is all that SCRAM uses.
  public func pbkdf2(_ password: [UInt8], salt: [UInt8], rounds: Int) -> [UInt8] {
    var key = hmac(salt + [0, 0, 0, 1], key: password)
    var last = key
    // Every round uses the same HMAC key, so the states after its two pads are computed once.
    var (inner, outer) = (HashState(self), HashState(self))
    pad(password, 0x36).withUnsafeBytes { inner.update(with: $0) }
    pad(password, 0x5C).withUnsafeBytes { outer.update(with: $0) }
    for _ in 1..<max(1, rounds) {
      last = last.withUnsafeBytes { inner.hash(appending: $0) }
      last = last.withUnsafeBytes { outer.hash(appending: $0) }
      for index in last.indices { key[index] ^= last[index] }
    }
    return key
  }

  private func pad(_ key: [UInt8], _ byte: UInt8) -> [UInt8] {
    let key = key.count > blockSizeBytes ? hash(key) : key
    return key.map { $0 ^ byte } + repeatElement(byte, count: blockSizeBytes - key.count)
  }
}
