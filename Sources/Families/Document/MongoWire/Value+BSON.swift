import Core

extension Value {
  /// This document as BSON: for answers that need no engine.
  var bson: [UInt8] {
    guard case .document(let fields) = self else { return [5, 0, 0, 0, 0] }
    return Self.bson(fields.map { ($0.name, $0.value) })
  }

  private static func bson(_ fields: [(name: String, value: Value)]) -> [UInt8] {
    var bytes: [UInt8] = []
    for (name, value) in fields {
      guard let (type, content) = value.bsonElement else { continue }
      bytes.append(type)
      bytes.append(contentsOf: name.utf8)
      bytes.append(0)
      bytes.append(contentsOf: content)
    }
    var document: [UInt8] = []
    document.append(littleEndian: Int32(bytes.count + 5))
    return document + bytes + [0]
  }

  /// Its type and bytes; nil for types that no answer has.
  private var bsonElement: (type: UInt8, content: [UInt8])? {
    var bytes: [UInt8] = []
    switch self {
    case .double(let number): bytes.append(littleEndian: number.bitPattern)
    case .int64(let number), .date(let number): bytes.append(littleEndian: number)
    case .int32(let number): bytes.append(littleEndian: number)
    case .text(let text):
      bytes.append(littleEndian: Int32(text.utf8.count + 1))
      bytes += Array(text.utf8) + [0]
    case .special(.timestamp(let seconds, let increment)):
      bytes.append(littleEndian: increment)
      bytes.append(littleEndian: seconds)
    case .objectID(let id): bytes = id
    case .bytes(let content, let subtype):
      bytes.append(littleEndian: Int32(content.count))
      bytes += [subtype] + content
    case .boolean(let isTrue): bytes = [isTrue ? 1 : 0]
    case .document: bytes = bson
    case .array(let elements):
      bytes = Self.bson(elements.enumerated().map { (String($0.offset), $0.element) })
    case .null: break
    default: return nil
    }
    return bsonType.map { ($0, bytes) }
  }

  private var bsonType: UInt8? {
    switch self {
    case .double: 0x01
    case .text: 0x02
    case .document: 0x03
    case .array: 0x04
    case .bytes: 0x05
    case .objectID: 0x07
    case .boolean: 0x08
    case .date: 0x09
    case .null: 0x0A
    case .int32: 0x10
    case .special(.timestamp): 0x11
    case .int64: 0x12
    default: nil
    }
  }
}
