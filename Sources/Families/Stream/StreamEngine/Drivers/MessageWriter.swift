import EngineAPI

/// Encodes a protocol message according to its schema. Fields are looked up by name: extra ones are
/// ignored, and missing ones get the schema's default.
struct MessageWriter {
  private let form: WireForm
  /// The default value for fields named `error`.
  private let errorCode: Int16
  private(set) var bytes: [UInt8] = []

  init(_ form: WireForm, errorCode: Int16 = 0) {
    (self.form, self.errorCode) = (form, errorCode)
  }

  mutating func write(_ message: Value, _ schema: WireSchema) { write(message, schema.fields) }

  private mutating func write(_ record: Value, _ fields: [WireSchema.Field]) {
    for field in fields where field.versions.contains(form.version) {
      write(record[field.name] ?? Self.name(record, as: field), field)
    }
    if form.isFlexible { writeNoTags() }
  }

  /// Maps a bare partition number or name from a request to the matching field of a response
  /// record.
  private static func name(_ value: Value, as field: WireSchema.Field) -> Value {
    switch (value, field.name) {
    case (.int64, "partition"), (.text, "name"), (.text, "group"): value
    default: .null
    }
  }

  mutating func writeNoTags() { bytes.append(0) }

  private mutating func write(_ value: Value, _ field: WireSchema.Field) {
    switch (value, field.type) {
    case (.null, .integer(let size)):
      let isError = field.name == "error"
      write(isError ? Int64(errorCode) : field.defaultValue, sizeBytes: size)
    case (.null, .text), (.null, .bytes), (.null, .list):
      let size = if case .text = field.type { 2 } else { 4 }
      write(count: field.isNullable ? nil : 0, sizeBytes: size)
    default: write(value, field.type)
    }
  }

  private mutating func write(_ value: Value, _ type: WireSchema.FieldType) {
    switch (type, value) {
    case (.boolean, _): bytes.append(value == .boolean(true) ? 1 : 0)
    case (.integer(let size), .int32(let number)): write(Int64(number), sizeBytes: size)
    case (.integer(let size), .int64(let number)): write(number, sizeBytes: size)
    case (.integer(let size), _): write(0, sizeBytes: size)
    case (.text, .text(let text)):
      let cut = text.utf8.prefix(Int(Int16.max))
      write(count: cut.count, sizeBytes: 2)
      bytes.append(contentsOf: cut)
    case (.bytes, .bytes(let content, _)):
      write(count: content.count, sizeBytes: 4)
      bytes.append(contentsOf: content)
    case (.uuid, .bytes(let content, _)) where content.count == TopicID.sizeBytes: bytes += content
    case (.uuid, _): bytes += repeatElement(0, count: TopicID.sizeBytes)
    case (.list(let element), .array(let values)):
      write(count: values.count, sizeBytes: 4)
      for value in values { write(value, element) }
    case (.record(let fields), _): write(value, fields)
    case (.text, _): write(count: 0, sizeBytes: 2)
    case (.bytes, _), (.list, _): write(count: 0, sizeBytes: 4)
    }
  }

  private mutating func write(_ number: Int64, sizeBytes: Int) {
    for byteIndex in (0..<Int64(sizeBytes)).reversed() {
      bytes.append(UInt8(truncatingIfNeeded: number >> (8 * byteIndex)))
    }
  }

  private mutating func write(count: Int?, sizeBytes: Int) {
    if form.isFlexible {
      Varint.append(UInt64(count.map { $0 + 1 } ?? 0), to: &bytes)
    } else {
      write(Int64(count ?? -1), sizeBytes: sizeBytes)
    }
  }
}
