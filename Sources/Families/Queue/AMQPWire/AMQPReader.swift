import EngineAPI
import QueueEngine

/// Decodes the fields of AMQP 0-9-1 frames.
///
/// **Source:** AMQP 0-9-1 specification, 4.2; RabbitMQ's errata for the types of field values.
struct AMQPReader {
  /// The maximum nesting depth of field tables.
  private static let depthMax = 64

  /// The reply code and text with which the server closes the connection.
  struct FrameError: Error {
    var code = 502
    var text = "SYNTAX_ERROR - the frame is truncated"
  }

  private(set) var bytes: [UInt8]
  private(set) var offset = 0

  init(_ bytes: [UInt8]) { self.bytes = bytes }

  /// Starts to read another frame, in the same buffer.
  mutating func load(_ payload: Span<UInt8>) {
    offset = 0
    bytes.removeAll(keepingCapacity: true)
    payload.withUnsafeBufferPointer { bytes.append(contentsOf: $0) }
  }

  private mutating func skip(_ count: Int) throws(FrameError) -> Range<Int> {
    guard count >= 0, count <= bytes.count - offset else { throw FrameError() }
    defer { offset += count }
    return offset..<offset + count
  }

  mutating func take(_ count: Int) throws(FrameError) -> ArraySlice<UInt8> {
    let range = try skip(count)
    return bytes[range]
  }

  /// Reads a big-endian unsigned integer.
  mutating func number(_ sizeBytes: Int) throws(FrameError) -> Int {
    var value: UInt64 = 0
    for index in try skip(sizeBytes) { value = value << 8 | UInt64(bytes[index]) }
    return Int(truncatingIfNeeded: value)
  }

  /// Reads a byte of packed bit fields. The first field is the lowest bit.
  mutating func bits() throws(FrameError) -> UInt8 { UInt8(try number(1)) }

  mutating func shortText() throws(FrameError) -> String {
    let range = try skip(try number(1))
    return bytes.withUnsafeBufferPointer {
      ShortString.text(in: UnsafeBufferPointer(rebasing: $0[range]))
    }
  }

  mutating func longBytes() throws(FrameError) -> [UInt8] { Array(try take(try number(4))) }

  mutating func table(depth: Int = 0) throws(FrameError) -> FieldTable {
    guard depth < Self.depthMax else { throw FrameError() }
    let end = try number(4) + offset
    guard end <= bytes.count else { throw FrameError() }
    var fields: FieldTable = []
    while offset < end {
      let name = try shortText()
      fields.append(TableField(name, try value(depth: depth + 1)))
    }
    return fields
  }

  private mutating func value(depth: Int) throws(FrameError) -> FieldValue {
    let letter = Unicode.Scalar(try bits())
    if let type = FieldValue.IntegerType(rawValue: letter) {
      let (size, isSigned, _) = type.format
      let shift = isSigned ? 64 - 8 * size : 0
      return .integer((Int64(try number(size)) << shift) >> shift, type)
    }
    switch letter {
    case "t": return .boolean(try number(1) != 0)
    case "T": return .timestamp(UInt64(truncatingIfNeeded: try number(8)))
    case "f": return .float(Float(bitPattern: UInt32(truncatingIfNeeded: try number(4))))
    case "d": return .double(Double(bitPattern: UInt64(truncatingIfNeeded: try number(8))))
    case "D":
      let scale = try bits()
      return .decimal(digits: Int32(truncatingIfNeeded: try number(4)), scale: scale)
    case "S": return .longString(try longBytes())
    case "x": return .bytes(try longBytes())
    case "F": return .table(try table(depth: depth))
    case "A":
      guard depth < Self.depthMax else { throw FrameError() }
      let end = try number(4) + offset
      guard end <= bytes.count else { throw FrameError() }
      var elements: [FieldValue] = []
      while offset < end { elements.append(try value(depth: depth + 1)) }
      return .array(elements)
    case "V": return .void
    default: throw FrameError()
    }
  }

  /// Reads the fields listed in `line`: `name` is a short string, `name:4` a 4-byte integer, and
  /// `name?` a bit.
  mutating func fields(_ line: String) throws(FrameError) -> [Value.Field] {
    var fields: [Value.Field] = []
    for field in line.split(separator: " ") {
      let name = String(field.prefix { $0 != ":" && $0 != "?" })
      if let size = Int(field.dropFirst(name.count + 1)) {
        fields.append(.init(name, .int64(Int64(try number(size)))))
      } else {
        let isBit = field.hasSuffix("?")
        fields.append(.init(name, isBit ? .boolean(try bits() & 1 == 1) : .text(try shortText())))
      }
    }
    return fields
  }
}
