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

  /// Truncates a text to the 63 bytes of a `name` or fewer, at a character boundary.
  static func fitName(_ text: [UInt8], sizeBytes: Int = 63) -> [UInt8] {
    guard text.count > sizeBytes else { return text }
    var end = sizeBytes
    while end > 0, text[end] & 0xC0 == 0x80 { end -= 1 }
    return Array(text[..<end])
  }
}
