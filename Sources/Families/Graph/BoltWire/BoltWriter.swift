import Core

/// Writes messages of Bolt: PackStream in chunks, with an empty one behind the last.
enum BoltWriter {
  private static let chunkSizeMax = 0xFFFF

  /// Messages of a server.
  enum Tag: UInt8 {
    case success = 0x70
    case record = 0x71
    case ignored = 0x7E
    case failure = 0x7F
  }

  /// - Parameter field: encoded; nil for a message without one.
  static func write(_ tag: Tag, _ field: ArraySlice<UInt8>?, to output: inout [UInt8]) {
    write(tag.rawValue, fieldCount: field == nil ? 0 : 1, field ?? [], to: &output)
  }

  /// - Parameter fields: encoded, one behind the other.
  static func write(
    _ tag: UInt8, fieldCount: Int, _ fields: ArraySlice<UInt8>, to output: inout [UInt8]
  ) {
    let head: [UInt8] = [0xB0 | UInt8(fieldCount), tag]
    var rest = fields
    let first = rest.prefix(chunkSizeMax - head.count)
    append(size: head.count + first.count, to: &output)
    output += head
    output.append(contentsOf: first)
    rest = rest.dropFirst(first.count)
    while !rest.isEmpty {
      let chunk = rest.prefix(chunkSizeMax)
      append(size: chunk.count, to: &output)
      output.append(contentsOf: chunk)
      rest = rest.dropFirst(chunk.count)
    }
    append(size: 0, to: &output)
  }

  private static func append(size: Int, to output: inout [UInt8]) {
    output.append(bigEndian: UInt16(size))
  }

  /// - Parameter fields: at most fifteen, some of them encoded before.
  static func map(_ fields: [(name: String, value: [UInt8])]) -> [UInt8] {
    var bytes = [0xA0 | UInt8(fields.count)]
    for (name, value) in fields { bytes += encoded(.text(name)) + value }
    return bytes
  }

  /// A map with more fields; both together have at most fifteen.
  static func joined(_ map: [UInt8], _ fields: [(name: String, value: [UInt8])]) -> [UInt8] {
    let more = self.map(fields)
    guard let head = map.first else { return more }
    return [head + (more[0] & 15)] + map.dropFirst() + more.dropFirst()
  }

  static func encoded(_ value: Value) -> [UInt8] {
    var bytes: [UInt8] = []
    switch value {
    case .boolean(let isTrue): bytes = [isTrue ? 0xC3 : 0xC2]
    case .int32(let number): return encoded(.int64(Int64(number)))
    case .int64(let number):
      bytes = [0xCB]
      bytes.append(bigEndian: number)
    case .text(let text):
      let size = text.utf8.count
      bytes = size < 16 ? [0x80 | UInt8(size)] : [0xD2]
      if size >= 16 { bytes.append(bigEndian: UInt32(truncatingIfNeeded: size)) }
      bytes.append(contentsOf: text.utf8)
    case .array(let values):
      bytes = [0xD6]
      bytes.append(bigEndian: UInt32(truncatingIfNeeded: values.count))
      for value in values { bytes += encoded(value) }
    case .document(let fields):
      bytes = [0xDA]
      bytes.append(bigEndian: UInt32(truncatingIfNeeded: fields.count))
      for field in fields { bytes += encoded(.text(field.name)) + encoded(field.value) }
    default: bytes = [0xC0]
    }
    return bytes
  }
}
