import DataFormats
import EngineAPI

/// The `format` option of `$convert`, which determines how binary data is represented as a string.
///
/// **Source:** MongoDB 8.0 manual, "$convert", BinData.
enum BinaryFormat: String {
  case base64, base64url, hex, utf8, uuid

  init(_ value: BSONValue?, subtype: UInt8) throws(EngineError) {
    guard let value, !value.isNull else {
      // Only a UUID has a default string format.
      guard subtype == 4 else { throw Conversion.fail("Missing 'format' argument") }
      self = .uuid
      return
    }
    guard let format = value.text.flatMap({ BinaryFormat(rawValue: $0) }) else {
      throw .server(
        4_341_125,
        "$convert requires that 'format' be one of 'base64', 'base64url', 'utf8', 'hex',"
          + " 'uuid'")
    }
    guard (format == .uuid) == (subtype == 4) else {
      throw Conversion.fail("Only the UUID subtype (4) is allowed with the 'uuid' format")
    }
    self = format
  }

  func bytes(of text: String) throws(EngineError) -> [UInt8] {
    let found: [UInt8]?
    switch self {
    case .utf8: found = Array(text.utf8)
    case .hex: found = Hexadecimal.bytes(of: Array(text.utf8))
    case .uuid: found = UUIDText.bytes(of: text)
    case .base64: found = text.utf8.count % 4 == 0 ? Base64.bytes(of: text) : nil
    case .base64url:
      let isPlain = !text.contains("+") && !text.contains("/")
      let letters = text.map { $0 == "-" ? "+" : $0 == "_" ? "/" : $0 }
      found = isPlain ? Base64.bytes(of: String(letters)) : nil
    }
    guard let found else {
      throw Conversion.fail("The input does not represent a valid \(rawValue) string")
    }
    return found
  }

  func text(of bytes: [UInt8]) throws(EngineError) -> String {
    switch self {
    case .base64: return Base64.text(of: bytes)
    case .base64url:
      let letters = Base64.text(of: bytes).filter { $0 != "=" }
      return String(letters.map { $0 == "+" ? "-" : $0 == "/" ? "_" : $0 })
    case .hex: return Hexadecimal.text(of: bytes).uppercased()
    case .uuid:
      guard bytes.count == 16 else { throw Conversion.fail("A UUID has 16 bytes") }
      return UUIDText.text(bytes)
    case .utf8:
      guard let text = String(validating: bytes, as: UTF8.self) else {
        throw Conversion.fail("The bytes are not valid UTF-8")
      }
      return text
    }
  }
}
