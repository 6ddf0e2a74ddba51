import EngineAPI

/// Converts typed values to and from Extended JSON.
extension ExtendedJSON {
  /// Encodes a value as canonical Extended JSON, with a wrapper for each type that JSON lacks.
  public static func canonical(_ value: Value) -> JSON {
    switch value {
    case .null: .null
    case .boolean(let flag): .bool(flag)
    case .int32(let number): ["$numberInt": .string(String(number))]
    case .int64(let number): ["$numberLong": .string(String(number))]
    case .double(let number): ["$numberDouble": .string(text(of: number))]
    case .decimal(let digits): ["$numberDecimal": .string(digits)]
    case .text(let text): .string(text)
    case .bytes(let bytes, let subtype):
      [
        "$binary": [
          "base64": .string(Base64.text(of: bytes)),
          "subType": .string(Hexadecimal.text(of: subtype)),
        ]
      ]
    case .date(let milliseconds): ["$date": ["$numberLong": .string(String(milliseconds))]]
    case .objectID(let bytes): ["$oid": .string(Hexadecimal.text(of: bytes))]
    case .array(let elements): .array(elements.map(canonical))
    case .document(let fields):
      .object(fields.map { JSON.Member($0.name, canonical($0.value)) })
    case .special(let special): canonical(special)
    case .encoded(let encoded): canonical(encoded.document.decoded)
    }
  }

  /// Appends a value as relaxed Extended JSON, with a space after each `,` and `:`.
  static func write(relaxed value: Value, to output: inout [UInt8]) {
    switch value {
    case .encoded(let encoded): encoded.document.write(to: &output)
    case .array(let elements):
      output.append(UInt8(ascii: "["))
      for (index, element) in elements.enumerated() {
        if index > 0 { output.append(contentsOf: ", ".utf8) }
        write(relaxed: element, to: &output)
      }
      output.append(UInt8(ascii: "]"))
    default: relaxed(canonical(value)).write(to: &output, spaced: true)
    }
  }

  private static func canonical(_ special: Value.Special) -> JSON {
    switch special {
    case .regularExpression(let pattern, let options):
      ["$regularExpression": ["pattern": .string(pattern), "options": .string(options)]]
    case .timestamp(let seconds, let increment):
      ["$timestamp": ["t": .int(seconds), "i": .int(increment)]]
    case .code(let text): ["$code": .string(text)]
    case .symbol(let text): ["$symbol": .string(text)]
    case .minKey: ["$minKey": 1]
    case .maxKey: ["$maxKey": 1]
    case .undefined: ["$undefined": true]
    }
  }

  private static func text(of number: Double) -> String {
    if number.isNaN { return "NaN" }
    return number.isInfinite ? (number < 0 ? "-Infinity" : "Infinity") : "\(number)"
  }

  /// Decodes canonical or relaxed Extended JSON. A malformed type wrapper is treated as a document.
  public static func value(of json: JSON) -> Value {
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

extension Record {
  /// The record as one object: its fields, followed by its payload, as a string if it is text.
  public var json: JSON {
    var members: [JSON.Member] = []
    members.reserveCapacity(fields.count + 1)
    for field in fields { members.append(JSON.Member(field.name, Self.json(of: field.value))) }
    if let payload { members.append(JSON.Member("payload", Self.json(of: payload))) }
    return .object(members)
  }

  private static func json(of value: Value) -> JSON {
    switch value {
    case .int32(let number): .int(number)
    case .int64(let number): .int(number)
    case .text(let text): .string(text)
    default: ExtendedJSON.relaxed(ExtendedJSON.canonical(value))
    }
  }

  private static func json(of payload: [UInt8]) -> JSON {
    if let text = String(validating: payload, as: UTF8.self) { return .string(text) }
    return ["$binary": ["base64": .string(Base64.text(of: payload)), "subType": "00"]]
  }
}

extension Response {
  /// The body as JSON; null for an empty JSON body. Invalid JSON and other content types become a
  /// string.
  public var json: JSON {
    if body.isEmpty { return isJSON ? .null : "" }
    let text = String(decoding: body, as: UTF8.self)
    return isJSON ? (try? JSON(parsing: text)) ?? .string(text) : .string(text)
  }
}
