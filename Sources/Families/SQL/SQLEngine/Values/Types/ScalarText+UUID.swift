import DataFormats
import EngineAPI

extension ScalarText {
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
}
