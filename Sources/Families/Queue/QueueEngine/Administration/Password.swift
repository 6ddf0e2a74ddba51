import Digests

/// Passwords as RabbitMQ keeps them: four bytes of salt, then SHA-256 of salt and password.
enum Password {
  static func hash(_ password: String, salt: [UInt8]) -> [UInt8] {
    salt + Digest.sha256.hash(salt + Array(password.utf8))
  }

  /// As in RabbitMQ, a blank password is never right: a user without a password cannot log in.
  static func isRight(_ password: String, for hash: [UInt8]) -> Bool {
    !password.isEmpty && hash.count == 36 && self.hash(password, salt: Array(hash[..<4])) == hash
  }
}
