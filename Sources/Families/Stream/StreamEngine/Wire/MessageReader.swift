import EngineAPI

/// Reads a message by its schema.
///
/// **Source:** Kafka's protocol guide, "Protocol Primitive Types"; KIP-482 for flexible versions.
struct MessageReader {
  /// The message ends before its fields do, or has what can't be.
  struct Fault: Error {}

  private let bytes: ArraySlice<UInt8>
  private var place: Int
  private let form: WireForm

  init(_ bytes: ArraySlice<UInt8>, _ form: WireForm) {
    (self.bytes, self.form) = (bytes, form)
    place = bytes.startIndex
  }

  /// The bytes that have not been read.
  var rest: ArraySlice<UInt8> { bytes[place...] }

  mutating func message(_ schema: WireSchema) throws(Fault) -> MessageFields {
    MessageFields(try record(schema.fields))
  }

  private mutating func record(_ fields: [WireSchema.Field]) throws(Fault) -> Value {
    var values: [Value.Field] = []
    values.reserveCapacity(fields.count)
    for field in fields {
      if field.versions.contains(form.version) {
        values.append(.init(field.name, try value(field.type)))
      } else if field.standard != 0 {
        values.append(.init(field.name, .int64(field.standard)))
      }
    }
    if form.isFlexible { try skipTags() }
    return .document(values)
  }

  private mutating func value(_ type: WireSchema.FieldType) throws(Fault) -> Value {
    switch type {
    case .boolean: return .boolean(try integer(1) != 0)
    case .integer(let size): return .int64(try integer(size))
    case .text:
      return try sized(2).map { .text(String(decoding: $0, as: UTF8.self)) } ?? .null
    case .bytes: return try sized(4).map { .bytes(Array($0)) } ?? .null
    case .uuid: return .bytes(Array(try take(TopicID.sizeBytes)))
    case .list(let element):
      guard let count = try count(4) else { return .null }
      // Each element takes a byte at least.
      guard count <= bytes.endIndex - place else { throw Fault() }
      var values: [Value] = []
      values.reserveCapacity(count)
      for _ in 0..<count { values.append(try value(element)) }
      return .array(values)
    case .record(let fields): return try record(fields)
    }
  }

  private mutating func take(_ count: Int) throws(Fault) -> ArraySlice<UInt8> {
    guard count >= 0, count <= bytes.endIndex - place else { throw Fault() }
    defer { place += count }
    return bytes[place..<place + count]
  }

  private mutating func integer(_ sizeBytes: Int) throws(Fault) -> Int64 {
    let bits = try take(sizeBytes).reduce(0) { $0 << 8 | UInt64($1) }
    let unused = UInt64(64 - 8 * sizeBytes)
    return Int64(bitPattern: bits << unused) >> Int64(unused)
  }

  /// In flexible versions one more than there are, so that 0 is null.
  /// - Returns: nil for null.
  private mutating func count(_ sizeBytes: Int) throws(Fault) -> Int? {
    let count = Int(form.isFlexible ? try varint() - 1 : try integer(sizeBytes))
    return count < 0 ? nil : count
  }

  private mutating func sized(_ sizeBytes: Int) throws(Fault) -> ArraySlice<UInt8>? {
    guard let count = try count(sizeBytes) else { return nil }
    return try take(count)
  }

  private mutating func varint() throws(Fault) -> Int64 {
    var value: Int64 = 0
    for shift in stride(from: Int64(0), to: 35, by: 7) {
      let byte = Int64(try take(1).first ?? 0)
      value |= (byte & 0x7F) << shift
      if byte < 0x80 { return value }
    }
    throw Fault()
  }

  mutating func skipTags() throws(Fault) {
    for _ in 0..<(try varint()) {
      _ = try varint()
      _ = try take(Int(try varint()))
    }
  }
}

/// What a message holds, by the names of its schema. What is not there is empty, 0 or false.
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

  /// Nil for null.
  package func optionalList(_ name: String) -> [MessageFields]? {
    if case .array(let values)? = value[name] { values.map(MessageFields.init) } else { nil }
  }

  package func list(_ name: String) -> [MessageFields] { optionalList(name) ?? [] }

  /// The same record with other values for some fields.
  package func replacing(_ changes: [Value.Field]) -> MessageFields {
    guard case .document(let fields) = value else { return MessageFields(.document(changes)) }
    let kept = fields.filter { field in !changes.contains { $0.name == field.name } }
    return MessageFields(.document(kept + changes))
  }

  /// A list of texts.
  package func texts(_ name: String) -> [String] {
    list(name).compactMap { if case .text(let text) = $0.value { text } else { nil } }
  }

  /// The name of a topic or group, which some messages list alone and others in a record.
  package var name: String? {
    if case .text(let text) = value { text } else { optionalText("name") }
  }

  /// The ID by which a message refers to a topic; nil if it uses the name.
  package var topicID: TopicID? { TopicID(bytes("id")) }

  /// The number of a partition, which some messages list alone and others with more fields.
  package var partition: Int {
    if case .int64(let number) = value { Int(number) } else { Int(integer("partition")) }
  }
}
