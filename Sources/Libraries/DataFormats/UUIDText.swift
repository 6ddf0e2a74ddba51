import Core

/// Converts a UUID between its 16 bytes and its text, `6ba7b810-9dad-11d1-80b4-00c04fd430c8`.
///
/// **Source:** RFC 9562, section 4.
public enum UUIDText {
  /// Where a parser accepts hyphens.
  public enum Hyphens: Sendable {
    /// Required, between groups of 8, 4, 4, 4 and 12 digits.
    case standard
    /// Optional, after any group of four digits.
    case afterFourDigits
    /// Optional, at any position.
    case anywhere
  }

  /// The 16 bytes of a text; nil if it is not a UUID.
  public static func bytes(of text: ArraySlice<UInt8>, hyphens: Hyphens = .standard) -> [UInt8]? {
    var bytes = [UInt8](repeating: 0, count: 16)
    var (digitCount, followsHyphen) = (0, false)
    for byte in text {
      if byte == UInt8(ascii: "-") {
        let isBetweenGroups = digitCount % 4 == 0 && !followsHyphen
        let positions = hyphens == .standard ? 8...20 : 4...28
        guard hyphens == .anywhere || isBetweenGroups && positions.contains(digitCount) else {
          return nil
        }
      } else {
        guard digitCount < 32, let digit = Hexadecimal.value(of: byte) else { return nil }
        bytes[digitCount / 2] = bytes[digitCount / 2] << 4 | digit
        digitCount += 1
      }
      followsHyphen = byte == UInt8(ascii: "-")
    }
    return digitCount == 32 && (hyphens != .standard || text.count == 36) ? bytes : nil
  }

  /// The 16 bytes of a text; nil if it is not a UUID.
  public static func bytes(of text: String, hyphens: Hyphens = .standard) -> [UInt8]? {
    bytes(of: ArraySlice(text.utf8), hyphens: hyphens)
  }

  /// The text of 16 bytes, in lower case.
  public static func text(_ bytes: [UInt8]) -> String {
    let value = bytes.reduce(UInt128(0)) { $0 << 8 | UInt128($1) }
    return String(decoding: utf8(value), as: UTF8.self)
  }

  /// The text of a UUID that is held as a number, in lower case.
  public static func utf8(_ value: UInt128) -> [UInt8] {
    var text: [UInt8] = []
    text.reserveCapacity(36)
    for index in 0..<16 {
      if (4...10).contains(index), index % 2 == 0 { text.append(UInt8(ascii: "-")) }
      Hexadecimal.append(UInt8(truncatingIfNeeded: value >> (120 - index * 8)), to: &text)
    }
    return text
  }
}
