/// Base64 encoding and decoding.
///
/// **Source:** RFC 4648, section 4.
public enum Base64 {
  private static let alphabet = Array(
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/".utf8)

  /// Encodes `bytes` as ASCII characters, with padding.
  /// - Parameter lineLength: the maximum number of characters per line. Lines are separated by a
  ///   line feed.
  public static func characters(of bytes: [UInt8], lineLength: Int = .max) -> [UInt8] {
    var result: [UInt8] = []
    result.reserveCapacity((bytes.count + 2) / 3 * 4)
    var lineCount = 0
    for start in stride(from: 0, to: bytes.count, by: 3) {
      if lineCount == lineLength {
        result.append(0x0A)
        lineCount = 0
      }
      let count = min(3, bytes.count - start)
      var word = Int(bytes[start]) << 16
      if count > 1 { word |= Int(bytes[start + 1]) << 8 }
      if count > 2 { word |= Int(bytes[start + 2]) }
      result.append(alphabet[word >> 18])
      result.append(alphabet[word >> 12 & 63])
      result.append(count > 1 ? alphabet[word >> 6 & 63] : UInt8(ascii: "="))
      result.append(count > 2 ? alphabet[word & 63] : UInt8(ascii: "="))
      lineCount += 4
    }
    return result
  }

  /// Encodes `bytes` as a single-line Base64 string.
  public static func text(of bytes: [UInt8]) -> String {
    String(decoding: characters(of: bytes), as: UTF8.self)
  }

  /// The 6-bit value of a Base64 character, or nil for any other byte.
  public static func value(of letter: UInt8) -> UInt8? {
    switch letter {
    case UInt8(ascii: "A")...UInt8(ascii: "Z"): letter - UInt8(ascii: "A")
    case UInt8(ascii: "a")...UInt8(ascii: "z"): letter - UInt8(ascii: "a") + 26
    case UInt8(ascii: "0")...UInt8(ascii: "9"): letter - UInt8(ascii: "0") + 52
    case UInt8(ascii: "+"): 62
    case UInt8(ascii: "/"): 63
    default: nil
    }
  }

  /// Decodes `text`, or returns nil if it is not valid Base64. Padding is optional.
  public static func bytes(of text: String) -> [UInt8]? {
    var result: [UInt8] = []
    result.reserveCapacity(text.utf8.count / 4 * 3)
    var word: UInt32 = 0
    var bitCount: UInt32 = 0
    var isPadding = false
    for letter in text.utf8 {
      if letter == UInt8(ascii: "=") {
        isPadding = true
        continue
      }
      guard !isPadding, let value = value(of: letter) else { return nil }
      word = word << 6 | UInt32(value)
      bitCount += 6
      if bitCount >= 8 {
        bitCount -= 8
        result.append(UInt8(truncatingIfNeeded: word >> bitCount))
      }
    }
    return bitCount < 6 ? result : nil
  }
}
