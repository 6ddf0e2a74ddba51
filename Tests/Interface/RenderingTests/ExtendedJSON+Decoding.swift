import EngineAPI

@testable import Rendering

extension ExtendedJSON {
  /// Decodes canonical or relaxed Extended JSON. A malformed type wrapper is treated as a document.
  static func value(of json: JSON) -> Value {
    switch json {
    case .null: return .null
    case .bool(let flag): return .boolean(flag)
    case .number(let digits):
      if let number = Int32(digits) { return .int32(number) }
      if let number = Int64(digits) { return .int64(number) }
      return Double(digits).map { .double($0) } ?? .decimal(digits)
    case .string(let text): return .text(text)
    case .array(let elements): return .array(elements.map(value))
    case .object(let members):
      if let (name, payload) = wrapped(json), let scalar = scalar(name, payload) { return scalar }
      return .document(members.map { Value.Field($0.name, value(of: $0.value)) })
    }
  }

  private static func scalar(_ name: String, _ payload: JSON) -> Value? {
    let text = payload.stringValue
    switch name {
    case "$numberInt": return text.flatMap { Int32($0) }.map { .int32($0) }
    case "$numberLong": return text.flatMap { Int64($0) }.map { .int64($0) }
    case "$numberDouble": return text.flatMap { Double($0) }.map { .double($0) }
    case "$numberDecimal": return text.map { .decimal($0) }
    case "$oid":
      guard let bytes = text.flatMap({ Hexadecimal.bytes(of: $0.utf8) }), bytes.count == 12 else {
        return nil
      }
      return .objectID(bytes)
    case "$date": return dateMilliseconds(payload).map { .date($0) }
    case "$code": return text.map { .special(.code($0)) }
    case "$symbol": return text.map { .special(.symbol($0)) }
    case "$minKey": return .special(.minKey)
    case "$maxKey": return .special(.maxKey)
    case "$undefined": return .special(.undefined)
    case "$binary":
      guard let bytes = payload["base64"]?.stringValue.flatMap(Base64.bytes(of:)),
        let subtype = payload["subType"]?.stringValue.flatMap({ UInt8($0, radix: 16) })
      else { return nil }
      return .bytes(bytes, subtype: subtype)
    case "$regularExpression":
      guard let pattern = payload["pattern"]?.stringValue,
        let options = payload["options"]?.stringValue
      else { return nil }
      return .special(.regularExpression(pattern: pattern, options: options))
    case "$timestamp":
      guard case .number(let time)? = payload["t"], case .number(let count)? = payload["i"],
        let seconds = UInt32(time), let increment = UInt32(count)
      else { return nil }
      return .special(.timestamp(seconds: seconds, increment: increment))
    default: return nil
    }
  }
}
