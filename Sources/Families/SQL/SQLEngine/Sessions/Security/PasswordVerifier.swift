import Digests
import EngineAPI
import UnicodeText

/// The hashed form of a password that the catalog stores, in the formats of
/// `pg_authid.rolpassword`.
///
///     SCRAM-SHA-256$<iterations>:<salt>$<StoredKey>:<ServerKey>
///     md5<MD5 of the password and the role's name>
///
/// **Source:** PostgreSQL 15, manual, "pg_authid"; RFC 5802, 3.
enum PasswordVerifier {
  private static let iterationCount = 4096
  private static let scramPrefix = "SCRAM-SHA-256$"

  static func scram(_ password: String, salt: [UInt8]) -> String {
    let prepared = SASLprep.prepare(password)
    let keys = SCRAMKeys(.sha256, password: prepared, salt: salt, rounds: iterationCount)
    return "\(scramPrefix)\(iterationCount):\(Base64.text(of: salt))"
      + "$\(Base64.text(of: keys.storedKey)):\(Base64.text(of: keys.serverKey))"
  }

  static func md5(_ password: String, role: String) -> String {
    "md5" + Hexadecimal.text(of: Digest.md5.hash(Array((password + role).utf8)))
  }

  static func isMD5(_ text: String) -> Bool {
    text.utf8.count == 35 && text.hasPrefix("md5")
      && text.utf8.dropFirst(3).allSatisfy { "0123456789abcdef".utf8.contains($0) }
  }

  static func isSCRAM(_ text: String) -> Bool {
    guard text.hasPrefix(scramPrefix) else { return false }
    let parts = text.dropFirst(scramPrefix.count).split { $0 == ":" || $0 == "$" }.map(String.init)
    return parts.count == 4 && Int32(parts[0]) != nil && Base64.bytes(of: parts[1]) != nil
      && parts[2...].allSatisfy { Base64.bytes(of: $0)?.count == 32 }
  }
}
