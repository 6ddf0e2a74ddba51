import DataFormats
import EngineAPI
import SQLSyntax

extension ScalarText {
  /// Coerces a text to `varchar(n)`. An explicit cast truncates it; an assignment may drop only
  /// spaces.
  /// - Throws: 22001.
  static func fitVarchar(_ text: [UInt8], modifier: Int32, isExplicit: Bool) throws(EngineError)
    -> [UInt8]
  {
    guard modifier >= 4 else { return text }
    let limit = Int(modifier - 4)
    guard text.count > limit else { return text }
    let end = UTF8Text.offset(ofCharacter: limit, in: text)
    if !isExplicit, text[end...].contains(where: { $0 != 0x20 }) {
      throw .sql(.stringDataRightTruncation, "value too long for type character varying(\(limit))")
    }
    return Array(text[..<end])
  }

  /// Coerces a text to `char(n)`, padding it with spaces.
  static func fitCharacter(_ text: [UInt8], modifier: Int32, isExplicit: Bool)
    throws(EngineError) -> [UInt8]
  {
    guard modifier >= 4 else { return text }
    let limit = Int(modifier - 4)
    let count = UTF8Text.characterCount(text)
    if count <= limit {
      return text + [UInt8](repeating: 0x20, count: limit - count)
    }
    let end = UTF8Text.offset(ofCharacter: limit, in: text)
    if !isExplicit, text[end...].contains(where: { $0 != 0x20 }) {
      throw .sql(.stringDataRightTruncation, "value too long for type character(\(limit))")
    }
    return Array(text[..<end])
  }

  /// Truncates a text to the 63 bytes of a `name`, at a character boundary.
  static func fitName(_ text: [UInt8]) -> [UInt8] {
    guard text.count > 63 else { return text }
    var end = 63
    while end > 0, text[end] & 0xC0 == 0x80 { end -= 1 }
    return Array(text[..<end])
  }

  static func parseUUID(_ text: [UInt8]) throws(EngineError) -> UUIDValue {
    var body = text[...]
    if body.first == UInt8(ascii: "{") {
      guard body.last == UInt8(ascii: "}") else { throw .invalidText(text, for: "uuid") }
      body = body.dropFirst().dropLast()
    }
    guard let bytes = UUIDText.bytes(of: body, hyphens: .afterFourDigits) else {
      throw .invalidText(text, for: "uuid")
    }
    let high = bytes[..<8].reduce(UInt64(0)) { $0 << 8 | UInt64($1) }
    let low = bytes[8...].reduce(UInt64(0)) { $0 << 8 | UInt64($1) }
    return UUIDValue(high: high, low: low)
  }

  static func printUUID(_ value: UUIDValue) -> [UInt8] {
    UUIDText.utf8(UInt128(value.high) << 64 | UInt128(value.low))
  }

  /// Parses a `bytea` in hex format (`\x…`) or in escape format.
  static func parseBytea(_ text: [UInt8]) throws(EngineError) -> [UInt8] {
    if text.starts(with: "\\x".utf8) { return try HexadecimalText.decode(text[2...]) }
    var result: [UInt8] = []
    var index = 0
    while index < text.count {
      guard text[index] == UInt8(ascii: "\\") else {
        result.append(text[index])
        index += 1
        continue
      }
      if index + 1 < text.count, text[index + 1] == UInt8(ascii: "\\") {
        result.append(UInt8(ascii: "\\"))
        index += 2
        continue
      }
      guard index + 3 < text.count, (48...51).contains(text[index + 1]),
        (48...55).contains(text[index + 2]), (48...55).contains(text[index + 3])
      else { throw .sql(.invalidTextRepresentation, "invalid input syntax for type bytea") }
      result.append(
        (text[index + 1] - 48) << 6 | (text[index + 2] - 48) << 3 | (text[index + 3] - 48))
      index += 4
    }
    return result
  }

  static func printBytea(_ value: [UInt8], isEscape: Bool) -> [UInt8] {
    guard isEscape else { return Array("\\x".utf8) + Hexadecimal.digits(of: value) }
    var result: [UInt8] = []
    for byte in value {
      if byte == UInt8(ascii: "\\") {
        result += [byte, byte]
      } else if byte < 0x20 || byte > 0x7E {
        result += [UInt8(ascii: "\\"), 48 + byte >> 6, 48 + (byte >> 3 & 7), 48 + (byte & 7)]
      } else {
        result.append(byte)
      }
    }
    return result
  }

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

extension BitString {
  subscript(index: Int) -> Bool { bytes[index / 8] >> UInt8(7 - index % 8) & 1 == 1 }

  mutating func append(_ bit: Bool) {
    if count % 8 == 0 { bytes.append(0) }
    if bit { bytes[count / 8] |= 0x80 >> UInt8(count % 8) }
    count += 1
  }

  var text: [UInt8] { (0..<count).map { self[$0] ? 49 : 48 } }
}

/// Decodes hexadecimal text as PostgreSQL does, allowing white space between bytes.
enum HexadecimalText {
  /// - Throws: 22023.
  static func decode(_ text: ArraySlice<UInt8>) throws(EngineError) -> [UInt8] {
    var result: [UInt8] = []
    var index = text.startIndex
    while index < text.endIndex {
      if [0x20, 9, 10, 13].contains(text[index]) {
        index += 1
        continue
      }
      guard let high = Hexadecimal.value(of: text[index]) else {
        throw invalidDigit(text[index...])
      }
      index += 1
      guard index < text.endIndex else {
        throw .invalidParameter("invalid hexadecimal data: odd number of digits")
      }
      guard let low = Hexadecimal.value(of: text[index]) else { throw invalidDigit(text[index...]) }
      result.append(high << 4 | low)
      index += 1
    }
    return result
  }

  private static func invalidDigit(_ rest: ArraySlice<UInt8>) -> EngineError {
    let character = String(decoding: rest.prefix(4), as: UTF8.self).unicodeScalars.first
    let shown = character.map { String(Character($0)) } ?? ""
    return .invalidParameter("invalid hexadecimal digit: \"\(shown)\"")
  }
}

/// Character operations on UTF-8 text. As in PostgreSQL, each code point is one character.
enum UTF8Text {
  static func characterCount(_ text: [UInt8]) -> Int {
    var count = 0
    for byte in text where byte & 0xC0 != 0x80 { count += 1 }
    return count
  }

  /// The byte offset of a character, given its zero-based index; the text's length if it is out of
  /// range.
  static func offset(ofCharacter index: Int, in text: [UInt8]) -> Int {
    if index <= 0 { return 0 }
    var seen = 0
    for (offset, byte) in text.enumerated() where byte & 0xC0 != 0x80 {
      if seen == index { return offset }
      seen += 1
    }
    return text.count
  }

  static func scalars(_ text: [UInt8]) -> [Unicode.Scalar] {
    Array(String(decoding: text, as: UTF8.self).unicodeScalars)
  }

  static func bytes(_ scalars: some Sequence<Unicode.Scalar>) -> [UInt8] {
    var result: [UInt8] = []
    for scalar in scalars { result.append(contentsOf: UTF8.encode(scalar) ?? .init()) }
    return result
  }
}
