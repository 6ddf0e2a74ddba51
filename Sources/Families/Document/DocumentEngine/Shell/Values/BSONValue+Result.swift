import EngineAPI

/// Converts BSON values to the result values that all engines share.
extension BSONValue {
  /// The value as a result in which documents stay encoded.
  var encodedResult: EngineAPI.Value {
    switch self {
    case .document(let document): .encoded(.init(document))
    case .array(let elements): .array(elements.map(\.encodedResult))
    default: result
    }
  }

  /// The value as a fully decoded result.
  var result: EngineAPI.Value {
    switch self {
    case .double(let number): .double(number)
    case .string(let text): .text(text)
    case .document(let document): .document(document.map { .init($0.name, $0.value.result) })
    case .array(let elements): .array(elements.map(\.result))
    case .binary(let bytes, let subtype): .bytes(bytes, subtype: subtype)
    case .undefined: .special(.undefined)
    case .objectID(let id): .objectID(id.bytes)
    case .bool(let value): .boolean(value)
    case .date(let milliseconds): .date(milliseconds)
    case .null: .null
    case .regex(let pattern, let options):
      .special(.regularExpression(pattern: pattern, options: options))
    case .dbPointer(let collection, let id):
      ["$ref": .text(collection), "$id": .objectID(id.bytes)]
    case .javascript(let code): .special(.code(code))
    case .symbol(let text): .special(.symbol(text))
    case .javascriptWithScope(let code, _): .special(.code(code))
    case .int32(let number): .int32(number)
    case .timestamp(let timestamp):
      .special(.timestamp(seconds: timestamp.seconds, increment: timestamp.increment))
    case .int64(let number): .int64(number)
    case .decimal128(let number): .decimal(number.text)
    case .minKey: .special(.minKey)
    case .maxKey: .special(.maxKey)
    }
  }
}

extension BSONDocument: EncodedDocument {
  package var decoded: EngineAPI.Value { BSONValue.document(self).result }

  package func write(to output: inout [UInt8]) {
    var writer = ExtendedJSONWriter(.shown, sizeBytes: sizeBytes)
    withView { writer.append($0) }
    output.append(contentsOf: writer.bytes)
  }
}
