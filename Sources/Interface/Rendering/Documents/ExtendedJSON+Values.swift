import EngineAPI

/// Converts typed values to Extended JSON.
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
