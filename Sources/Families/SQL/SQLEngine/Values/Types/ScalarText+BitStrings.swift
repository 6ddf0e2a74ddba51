import EngineAPI
import SQLSyntax

extension ScalarText {
  /// Parses the contents of a bit string literal, such as `B'0101'` or `X'1F'`.
  /// - Throws: 22P02, 22001, 22026.
  static func parseBits(_ text: [UInt8], modifier: Int32, isVarying: Bool)
    throws(EngineError) -> BitString
  {
    var value = BitString(bytes: [], count: 0)
    let first = (text.first ?? 0) | 0x20
    let isHex = first == UInt8(ascii: "x")
    let body = isHex || first == UInt8(ascii: "b") ? text[1...] : text[...]
    for byte in body {
      if isHex {
        guard let digit = Hexadecimal.value(of: byte) else { throw invalidBit(byte, "hexadecimal") }
        for shift in [3, 2, 1, 0] as [UInt8] { value.append(digit >> shift & 1 == 1) }
      } else {
        guard byte == 48 || byte == 49 else { throw invalidBit(byte, "binary") }
        value.append(byte == 49)
      }
    }
    return try fitBits(value, modifier: modifier, isVarying: isVarying, isExplicit: false)
  }

  private static func invalidBit(_ byte: UInt8, _ kind: String) -> EngineError {
    .sql(
      .invalidTextRepresentation,
      "\"\(Character(UnicodeScalar(byte)))\" is not a valid \(kind) digit")
  }

  static func fitBits(
    _ value: BitString, modifier: Int32, isVarying: Bool, isExplicit: Bool
  ) throws(EngineError) -> BitString {
    guard modifier > 0 else { return value }
    let limit = Int(modifier)
    if isVarying {
      if value.count <= limit { return value }
      if !isExplicit {
        throw .sql(.stringDataRightTruncation, "bit string too long for type bit varying(\(limit))")
      }
    } else if value.count != limit, !isExplicit {
      throw .sql(
        .stringDataLengthMismatch,
        "bit string length \(value.count) does not match type bit(\(limit))")
    }
    var result = BitString(bytes: [], count: 0)
    for index in 0..<(isVarying ? min(limit, value.count) : limit) {
      result.append(index < value.count && value[index])
    }
    return result
  }
}
