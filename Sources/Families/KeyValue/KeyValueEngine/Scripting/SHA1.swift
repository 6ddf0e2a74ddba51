import Digests
import EngineAPI

/// The SHA-1 digests that name scripts.
enum SHA1 {
  /// The digest as 40 lowercase hexadecimal digits.
  static func text(of message: Word) -> String {
    Hexadecimal.text(of: Digest.sha1.hash(bytes: message))
  }
}
