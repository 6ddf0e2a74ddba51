/// Detects bytes that may contain a password, so that a view can withhold them.
///
/// A payload's format is unknown here, so the test is broad: any mention of a secret counts,
/// whether it names a field, a setting or a key.
public enum SecretText {
  private static let words = [
    "password", "passwd", "pwd", "passphrase", "apikey", "api_key", "secret", "credentials",
    "authorization",
  ].map { Array($0.utf8) }
  private static let addressStart = Array("://".utf8)
  private static let authoritySizeBytesMax = 512

  /// Whether bytes mention a secret, in any case, or have an address like `amqp://ann:x@host`.
  public static func isIn(_ bytes: [UInt8]) -> Bool {
    for start in bytes.indices {
      switch bytes[start] | 0x20 {
      case UInt8(ascii: "a"), UInt8(ascii: "c"), UInt8(ascii: "p"), UInt8(ascii: "s"):
        for word in words where has(word, at: start, in: bytes) { return true }
      case UInt8(ascii: ":") where has(addressStart, at: start, in: bytes):
        let rest = bytes[(start + addressStart.count)...].prefix(authoritySizeBytesMax)
        let authority = rest.prefix { $0 > 0x20 && $0 != UInt8(ascii: "\"") }
        if authority.drop(while: { $0 != UInt8(ascii: ":") }).contains(UInt8(ascii: "@")) {
          return true
        }
      default: break
      }
    }
    return false
  }

  private static func has(_ word: [UInt8], at start: Int, in bytes: [UInt8]) -> Bool {
    start + word.count <= bytes.count
      && word.indices.allSatisfy { bytes[start + $0] | 0x20 == word[$0] | 0x20 }
  }
}
