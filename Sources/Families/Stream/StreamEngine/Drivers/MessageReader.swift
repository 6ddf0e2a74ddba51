import EngineAPI

/// Decodes a protocol message according to its schema.
///
/// **Source:** Kafka's protocol guide, "Protocol Primitive Types"; KIP-482 for flexible versions.
struct MessageReader {
  /// The message is truncated or contains an invalid value.
  struct MalformedError: Error {}

  private let bytes: ArraySlice<UInt8>
  private var position: Int
  private let form: WireForm

  init(_ bytes: ArraySlice<UInt8>, _ form: WireForm) {
    (self.bytes, self.form) = (bytes, form)
    position = bytes.startIndex
  }

  /// The bytes that have not been read.
  var rest: ArraySlice<UInt8> { bytes[position...] }

  mutating func message(_ schema: WireSchema) throws(MalformedError) -> MessageFields {
    MessageFields(try record(schema.fields))
  }

  private mutating func record(_ fields: [WireSchema.Field]) throws(MalformedError) -> Value {
    var values: [Value.Field] = []
    values.reserveCapacity(fields.count)
    for field in fields {
      if field.versions.contains(form.version) {
        values.append(.init(field.name, try value(field.type)))
      } else if field.defaultValue != 0 {
        values.append(.init(field.name, .int64(field.defaultValue)))
      }
    }
    if form.isFlexible { try skipTags() }
    return .document(values)
  }

  private mutating func value(_ type: WireSchema.FieldType) throws(MalformedError) -> Value {
    switch type {
    case .boolean: return .boolean(try integer(1) != 0)
    case .integer(let size): return .int64(try integer(size))
    case .text:
      return try lengthPrefixed(2).map { .text(String(decoding: $0, as: UTF8.self)) } ?? .null
    case .bytes: return try lengthPrefixed(4).map { .bytes(Array($0)) } ?? .null
    case .uuid: return .bytes(Array(try take(TopicID.sizeBytes)))
    case .list(let element):
      guard let count = try count(4) else { return .null }
      // Each element takes at least one byte, so reject a count that exceeds the remaining input.
      guard count <= bytes.endIndex - position else { throw MalformedError() }
      var values: [Value] = []
      values.reserveCapacity(count)
      for _ in 0..<count { values.append(try value(element)) }
      return .array(values)
    case .record(let fields): return try record(fields)
    }
  }

  private mutating func take(_ count: Int) throws(MalformedError) -> ArraySlice<UInt8> {
    guard count >= 0, count <= bytes.endIndex - position else { throw MalformedError() }
    defer { position += count }
    return bytes[position..<position + count]
  }

  private mutating func integer(_ sizeBytes: Int) throws(MalformedError) -> Int64 {
    let bits = try take(sizeBytes).reduce(0) { $0 << 8 | UInt64($1) }
    let unused = UInt64(64 - 8 * sizeBytes)
    return Int64(bitPattern: bits << unused) >> Int64(unused)
  }

  /// Reads a length or element count. Flexible versions store it plus one, so that 0 means null.
  /// - Returns: nil for a null string, byte array or list.
  private mutating func count(_ sizeBytes: Int) throws(MalformedError) -> Int? {
    let count = Int(form.isFlexible ? try varint() - 1 : try integer(sizeBytes))
    return count < 0 ? nil : count
  }

  private mutating func lengthPrefixed(_ sizeBytes: Int) throws(MalformedError) -> ArraySlice<
    UInt8
  >? {
    guard let count = try count(sizeBytes) else { return nil }
    return try take(count)
  }

  private mutating func varint() throws(MalformedError) -> Int64 {
    var value: Int64 = 0
    for shift in stride(from: Int64(0), to: 35, by: 7) {
      let byte = Int64(try take(1).first ?? 0)
      value |= (byte & 0x7F) << shift
      if byte < 0x80 { return value }
    }
    throw MalformedError()
  }

  mutating func skipTags() throws(MalformedError) {
    for _ in 0..<(try varint()) {
      _ = try varint()
      _ = try take(Int(try varint()))
    }
  }
}

/// A decoded message's fields, accessed by schema name. A missing field reads as empty, 0 or false.
package struct MessageFields: Sendable {
  package let value: Value

  package init(_ value: Value) { self.value = value }

  package func integer(_ name: String) -> Int64 {
    if case .int64(let number)? = value[name] { number } else { 0 }
  }

  package func flag(_ name: String) -> Bool { value[name] == .boolean(true) }

  package func text(_ name: String) -> String { optionalText(name) ?? "" }

  package func optionalText(_ name: String) -> String? {
    if case .text(let text)? = value[name] { text } else { nil }
  }

  package func bytes(_ name: String) -> [UInt8] {
    if case .bytes(let bytes, _)? = value[name] { bytes } else { [] }
  }

  /// Returns a list field; nil if it is null.
  package func optionalList(_ name: String) -> [MessageFields]? {
    if case .array(let values)? = value[name] { values.map(MessageFields.init) } else { nil }
  }

  package func list(_ name: String) -> [MessageFields] { optionalList(name) ?? [] }

  /// Returns a copy with some fields replaced.
  package func replacing(_ changes: [Value.Field]) -> MessageFields {
    guard case .document(let fields) = value else { return MessageFields(.document(changes)) }
    let kept = fields.filter { field in !changes.contains { $0.name == field.name } }
    return MessageFields(.document(kept + changes))
  }

  /// Returns a list field's strings.
  package func texts(_ name: String) -> [String] {
    list(name).compactMap { if case .text(let text) = $0.value { text } else { nil } }
  }

  /// The name of a topic or group, whether the message lists it as a bare string or within a
  /// record.
  package var name: String? {
    if case .text(let text) = value { text } else { optionalText("name") }
  }

  /// The ID by which a message refers to a topic; nil if it uses the name.
  package var topicID: TopicID? { TopicID(bytes("id")) }

  /// The partition number, whether the message lists it as a bare integer or within a record.
  package var partition: Int {
    if case .int64(let number) = value { Int(number) } else { Int(integer("partition")) }
  }
}
