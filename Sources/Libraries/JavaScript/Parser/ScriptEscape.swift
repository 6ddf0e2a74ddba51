import EngineAPI

/// Decodes the escape sequences of string literals.
public enum ScriptEscape {
  /// Decodes one escape sequence and appends the result to `output`.
  /// - Parameters:
  ///   - index: the offset after the backslash; advanced past the sequence.
  ///   - end: the offset at which the literal's content ends.
  /// - Returns: false if the sequence is invalid or is a lone surrogate.
  public static func append(
    _ text: UnsafeBufferPointer<UInt8>, at index: inout Int, to end: Int, _ output: inout [UInt8]
  ) -> Bool {
    let byte = text[index]
    index += 1
    switch byte {
    case UInt8(ascii: "n"): output.append(10)
    case UInt8(ascii: "t"): output.append(9)
    case UInt8(ascii: "r"): output.append(13)
    case UInt8(ascii: "b"): output.append(8)
    case UInt8(ascii: "f"): output.append(12)
    case UInt8(ascii: "v"): output.append(11)
    case 0x0A: break
    case 0x0D: if index < end, text[index] == 0x0A { index += 1 }
    case UInt8(ascii: "x"):
      guard let code = hexadecimal(text, at: &index, to: end, count: 2) else { return false }
      append(code, to: &output)
    case UInt8(ascii: "u"):
      guard var code = unicode(text, at: &index, to: end) else { return false }
      if (0xD800..<0xDC00).contains(code), index + 1 < end, text[index] == UInt8(ascii: "\\"),
        text[index + 1] == UInt8(ascii: "u")
      {
        var next = index + 2
        if let low = unicode(text, at: &next, to: end), (0xDC00..<0xE000).contains(low) {
          code = 0x10000 + (code - 0xD800) << 10 + (low - 0xDC00)
          index = next
        }
      }
      guard Unicode.Scalar(code) != nil else { return false }
      append(code, to: &output)
    case UInt8(ascii: "0")...UInt8(ascii: "7"):
      var code = UInt32(byte - 0x30)
      while index < end, (0x30...0x37).contains(text[index]), code * 8 < 0x100 {
        code = code * 8 + UInt32(text[index] - 0x30)
        index += 1
      }
      append(code, to: &output)
    default: output.append(byte)
    }
    return true
  }

  private static func hexadecimal(
    _ text: UnsafeBufferPointer<UInt8>, at index: inout Int, to end: Int, count: Int
  ) -> UInt32? {
    var code: UInt32 = 0
    for _ in 0..<count {
      guard index < end, let digit = Hexadecimal.value(of: text[index]) else { return nil }
      code = code << 4 | UInt32(digit)
      index += 1
    }
    return code
  }

  private static func unicode(
    _ text: UnsafeBufferPointer<UInt8>, at index: inout Int, to end: Int
  ) -> UInt32? {
    guard index < end, text[index] == UInt8(ascii: "{") else {
      return hexadecimal(text, at: &index, to: end, count: 4)
    }
    index += 1
    var code: UInt32 = 0
    while index < end, let digit = Hexadecimal.value(of: text[index]) {
      code = code << 4 | UInt32(digit)
      if code > 0x10FFFF { return nil }
      index += 1
    }
    guard index < end, text[index] == UInt8(ascii: "}") else { return nil }
    index += 1
    return code
  }

  /// Whether a literal's content has the escape of a surrogate without its other half.
  static func hasLoneSurrogate(_ text: UnsafeBufferPointer<UInt8>, in range: Range<Int>) -> Bool {
    var (index, end, output) = (range.lowerBound, range.upperBound, [UInt8]())
    while index + 1 < end {
      index += 1
      guard text[index - 1] == UInt8(ascii: "\\") else { continue }
      var digits = index + 1
      if append(text, at: &index, to: end, &output) { continue }
      return text[digits - 1] == UInt8(ascii: "u") && unicode(text, at: &digits, to: end) != nil
    }
    return false
  }

  /// Appends a code point as UTF-8.
  private static func append(_ code: UInt32, to output: inout [UInt8]) {
    output.append(contentsOf: String(Character(Unicode.Scalar(code) ?? "\u{FFFD}")).utf8)
  }
}
