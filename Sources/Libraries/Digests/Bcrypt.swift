import CCrypt

/// The bcrypt password hash, which is deliberately slow. It comes from libxcrypt.
///
/// **Source:** Provos and Mazières, *A Future-Adaptable Password Scheme* (1999).
public enum Bcrypt {
  /// The base-2 logarithms of the iteration count that the format allows.
  public static let costs = 4...31
  /// The algorithm ignores the rest of a longer password.
  private static let passwordSizeBytesMax = 72

  /// A salt such as `$2a$06$…`; nil for an invalid cost.
  /// - Parameter random: 16 bytes.
  public static func salt(cost: Int, random: [UInt8]) -> String? {
    guard costs.contains(cost) else { return nil }
    return withUnsafeTemporaryAllocation(of: CChar.self, capacity: 64) { output in
      crypt_gensalt_rn(
        "$2a$", UInt(cost), random.map { CChar(truncatingIfNeeded: $0) }, Int32(random.count),
        output.baseAddress, Int32(output.count)
      ).map { String(cString: $0) }
    }
  }

  /// The cost that a salt or hash states; nil if it is not bcrypt's.
  public static func cost(of salt: String) -> Int? {
    let parts = salt.split(separator: "$", maxSplits: 2)
    guard salt.hasPrefix("$2"), parts.count == 3, let cost = Int(parts[1]) else { return nil }
    return costs.contains(cost) ? cost : nil
  }

  /// The hash of a password; nil if the salt is invalid. The call cannot be interrupted.
  /// - Parameter salt: a salt, or a hash that starts with it.
  public static func hash(_ password: [UInt8], salt: String) -> String? {
    guard cost(of: salt) != nil else { return nil }
    let phrase = password.prefix(passwordSizeBytesMax).map { CChar(truncatingIfNeeded: $0) } + [0]
    var state = [UInt8](repeating: 0, count: Int(crypt_data_size()))
    return state.withUnsafeMutableBytes { state in
      crypt_rn(phrase, salt, state.baseAddress, Int32(state.count)).map { String(cString: $0) }
    }
  }
}
