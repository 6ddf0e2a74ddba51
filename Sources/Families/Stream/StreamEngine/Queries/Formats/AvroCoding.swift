import EngineAPI

/// Decodes Avro's binary encoding.
///
/// **Source:** Apache Avro 1.11, "Binary Encoding".
struct AvroReader {
  private let bytes: UnsafeRawBufferPointer
  private var offset = 0

  private init(_ bytes: UnsafeRawBufferPointer) { self.bytes = bytes }

  /// - Returns: nil unless the bytes encode exactly one value of the schema.
  static func value(_ bytes: ArraySlice<UInt8>, _ schema: AvroSchema) -> JSON? {
    bytes.withUnsafeBytes { bytes in
      var reader = AvroReader(bytes)
      let value = reader.value(schema)
      return reader.offset == bytes.count ? value : nil
    }
  }

  private mutating func value(_ schema: AvroSchema) -> JSON? {
    switch schema {
    case .null: return .null
    case .boolean: return take(1).map { .bool($0[0] != 0) }
    case .int, .long: return number().map { .int($0) }
    case .float:
      return take(4).map { bytes in
        let bits = UInt32(littleEndian: bytes.loadUnaligned(as: UInt32.self))
        return QueryValue.double(Double(Float(bitPattern: bits))).json
      }
    case .double:
      return take(8).map { bytes in
        let bits = UInt64(littleEndian: bytes.loadUnaligned(as: UInt64.self))
        return QueryValue.double(Double(bitPattern: bits)).json
      }
    case .text, .bytes: return lengthPrefixed().map { .string(String(decoding: $0, as: UTF8.self)) }
    case .fixed(let size): return take(size).map { .string(String(decoding: $0, as: UTF8.self)) }
    case .enumeration(let symbols):
      guard let index = number(), symbols.indices.contains(Int(index)) else { return nil }
      return .string(symbols[Int(index)])
    case .union(let branches):
      guard let index = number(), branches.indices.contains(Int(index)) else { return nil }
      return value(branches[Int(index)])
    case .record(let fields):
      var members: [JSON.Member] = []
      for field in fields {
        guard let value = value(field.type) else { return nil }
        members.append(.init(field.name, value))
      }
      return .object(members)
    case .array(let element):
      var elements: [JSON] = []
      let isWhole = blocks { reader in
        guard let value = reader.value(element) else { return false }
        elements.append(value)
        return true
      }
      return isWhole ? .array(elements) : nil
    case .map(let type):
      var members: [JSON.Member] = []
      let isWhole = blocks { reader in
        guard let name = reader.lengthPrefixed(), let value = reader.value(type) else {
          return false
        }
        members.append(.init(String(decoding: name, as: UTF8.self), value))
        return true
      }
      return isWhole ? .object(members) : nil
    }
  }

  /// Reads the blocks of an array or map. Each has an item count; a negative count is followed by
  /// the block size in bytes.
  private mutating func blocks(_ item: (inout AvroReader) -> Bool) -> Bool {
    while let count = number() {
      if count == 0 { return true }
      if count < 0, number() == nil { return false }
      // Reject a count that exceeds the remaining input, assuming at least one byte per item.
      guard count.magnitude <= UInt64(bytes.count - offset) else { return false }
      for _ in 0..<count.magnitude where !item(&self) { return false }
    }
    return false
  }

  private mutating func number() -> Int64? { Varint.readSigned(bytes, at: &offset) }

  private mutating func lengthPrefixed() -> UnsafeRawBufferPointer? {
    number().flatMap { $0 >= 0 && $0 <= Int64(bytes.count) ? take(Int($0)) : nil }
  }

  private mutating func take(_ count: Int) -> UnsafeRawBufferPointer? {
    guard count <= bytes.count - offset else { return nil }
    defer { offset += count }
    return UnsafeRawBufferPointer(rebasing: bytes[offset..<(offset + count)])
  }
}

/// Encodes query values with the schema from ``AvroSchema/text(of:)``, in which every value is
/// nullable.
enum AvroWriter {
  static func append(_ value: QueryValue, _ type: QueryType, to output: inout [UInt8]) {
    let value = type.convert(value)
    Varint.append(signed: value.isNull ? 0 : 1, to: &output)
    switch value {
    case .null: break
    case .boolean(let flag): output.append(flag ? 1 : 0)
    case .integer(let number): Varint.append(signed: number, to: &output)
    case .double(let number): output.append(littleEndian: number.bitPattern)
    case .text(let text): append(text, to: &output)
    case .nested(let json): append(json, type, to: &output)
    }
  }

  private static func append(_ text: String, to output: inout [UInt8]) {
    Varint.append(signed: Int64(text.utf8.count), to: &output)
    output += text.utf8
  }

  private static func append(_ json: JSON, _ type: QueryType, to output: inout [UInt8]) {
    switch (json, type) {
    case (.array(let items), .array(let element)):
      if !items.isEmpty { Varint.append(signed: Int64(items.count), to: &output) }
      for item in items { append(QueryValue(item), element, to: &output) }
      output.append(0)
    case (.object(let members), .map(let value)):
      if !members.isEmpty { Varint.append(signed: Int64(members.count), to: &output) }
      for member in members {
        append(member.name, to: &output)
        append(QueryValue(member.value), value, to: &output)
      }
      output.append(0)
    case (.object(let members), .structure(let fields)):
      for field in fields { append(QueryValue(members, field.name), field.type, to: &output) }
    default: break
    }
  }
}
