import COpenSSL
import Core

/// The hashes that servers ask passwords by.
public enum Digest: String, Sendable {
  case md5 = "MD5"
  case sha1 = "SHA1"
  case sha256 = "SHA256"
  case sha512 = "SHA512"

  private static let sizeBytesMax = 64

  /// The hash of some bytes.
  public func hash(_ bytes: [UInt8]) throws(EngineError) -> [UInt8] {
    try result { loupe_digest(rawValue, bytes, bytes.count, $0) }
  }

  /// **Source:** RFC 2104.
  func hmac(_ text: String, key: [UInt8]) throws(EngineError) -> [UInt8] {
    try result { loupe_hmac(rawValue, key, key.count, text, text.utf8.count, $0) }
  }

  /// **Source:** RFC 8018, PBKDF2.
  func stretched(_ password: String, salt: [UInt8], rounds: Int32) throws(EngineError) -> [UInt8] {
    try result {
      loupe_pbkdf2(rawValue, password, password.utf8.count, salt, salt.count, rounds, $0)
    }
  }

  private func result(_ compute: (UnsafeMutablePointer<UInt8>?) -> Int) throws(EngineError)
    -> [UInt8]
  {
    var bytes = [UInt8](repeating: 0, count: Self.sizeBytesMax)
    let count = bytes.withUnsafeMutableBufferPointer { compute($0.baseAddress) }
    guard count > 0 else { throw .security("\(rawValue) can't be computed") }
    return Array(bytes[..<count])
  }
}
