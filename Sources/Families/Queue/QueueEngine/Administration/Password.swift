import Digests

/// Password hashes in RabbitMQ's format: four bytes of salt, then the digest of salt and password.
/// New hashes use SHA-256. Imported ones may use SHA-512 or MD5, which are identified by length.
enum Password {
  private static let digestsByHashLength: [Int: Digest] = [36: .sha256, 68: .sha512, 20: .md5]

  static func hash(_ password: String, salt: [UInt8], digest: Digest = .sha256) -> [UInt8] {
    salt + digest.hash(salt + Array(password.utf8))
  }

  /// A user's `hashing_algorithm` in definitions and in the management API.
  static func algorithm(of hash: [UInt8]) -> String {
    "rabbit_password_hashing_" + (digestsByHashLength[hash.count] ?? .sha256).rawValue
  }

  /// As in RabbitMQ, a blank password never matches: a user without a password cannot log in.
  static func matches(_ password: String, for hash: [UInt8]) -> Bool {
    guard !password.isEmpty, let digest = digestsByHashLength[hash.count] else { return false }
    return self.hash(password, salt: Array(hash[..<4]), digest: digest) == hash
  }
}
