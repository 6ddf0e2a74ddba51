import EngineAPI

/// A bcrypt salt such as `$2a$06$…`: a cost factor and 16 random bytes.
struct BcryptSalt {
  /// The base-2 logarithm of the iteration count.
  var cost: Int
  var bytes: [UInt8]

  private static let alphabet = Array(
    "./ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789".utf8)

  init(cost: Int, bytes: [UInt8]) {
    self.cost = cost
    self.bytes = bytes
  }

  /// Parses a salt, or the salt at the start of a hash.
  init?(_ text: [UInt8]) {
    guard text.count >= 29, text[0] == 0x24, text[1] == UInt8(ascii: "2"), text[3] == 0x24,
      text[6] == 0x24, let cost = Int(String(decoding: text[4..<6], as: UTF8.self)),
      (4...31).contains(cost)
    else { return nil }
    var bits: UInt32 = 0
    var count = 0
    bytes = []
    for letter in text[7..<29] {
      guard let value = Self.alphabet.firstIndex(of: letter) else { return nil }
      bits = bits << 6 | UInt32(value)
      count += 6
      guard count >= 8 else { continue }
      count -= 8
      bytes.append(UInt8(truncatingIfNeeded: bits >> UInt32(count)))
    }
    bytes = Array(bytes.prefix(16))
    self.cost = cost
  }

  var text: [UInt8] {
    Array("$2a$\(cost < 10 ? "0" : "")\(cost)$".utf8) + Self.encoded(bytes)
  }

  /// Encodes bytes in bcrypt's base64 variant, which has its own alphabet and no padding.
  static func encoded(_ bytes: [UInt8]) -> [UInt8] {
    var letters: [UInt8] = []
    var bits: UInt32 = 0
    var count = 0
    for byte in bytes {
      bits = bits << 8 | UInt32(byte)
      count += 8
      while count >= 6 {
        count -= 6
        letters.append(alphabet[Int(bits >> UInt32(count) & 63)])
      }
    }
    if count > 0 { letters.append(alphabet[Int(bits << UInt32(6 - count) & 63)]) }
    return letters
  }
}

/// The bcrypt password hash, which is deliberately slow.
///
/// **Source:** Provos and Mazières, *A Future-Adaptable Password Scheme* (1999).
enum Bcrypt {
  /// - Throws: 57014 if the statement is canceled. Each increment of the cost doubles the running
  ///   time.
  static func hash(_ password: [UInt8], _ salt: BcryptSalt, budget: StatementBudget)
    throws(EngineError) -> [UInt8]
  {
    let key = password.prefix { $0 != 0 } + [0]
    var cipher = Blowfish()
    cipher.expand(key: Array(key), salt: salt.bytes)
    for _ in 0..<(1 << salt.cost) {
      try budget.check()
      cipher.expand(key: Array(key), salt: [])
      cipher.expand(key: salt.bytes, salt: [])
    }
    let plain = Array("OrpheanBeholderScryDoubt".utf8)
    var result: [UInt8] = []
    for block in stride(from: 0, to: 24, by: 8) {
      var left = Blowfish.word(plain, at: block)
      var right = Blowfish.word(plain, at: block + 4)
      for _ in 0..<64 { cipher.encrypt(&left, &right) }
      for word in [left, right] {
        for shift in [24, 16, 8, 0] as [UInt32] {
          result.append(UInt8(truncatingIfNeeded: word >> shift))
        }
      }
    }
    return salt.text + BcryptSalt.encoded(Array(result.prefix(23)))
  }
}
