import EngineAPI
import QueueEngine

/// Encodes AMQP 0-9-1 frames and their fields.
struct AMQPWriter {
  private(set) var bytes: [UInt8] = []

  /// Starts a method payload with its class ID and method ID.
  init(_ classID: Int, _ methodID: Int) {
    number(classID, 2)
    number(methodID, 2)
  }

  init() {}

  /// Writes directly to the end of a buffer.
  static func append(to output: inout [UInt8], _ write: (inout AMQPWriter) -> Void) {
    var writer = AMQPWriter()
    swap(&writer.bytes, &output)
    write(&writer)
    swap(&writer.bytes, &output)
  }

  mutating func number(_ value: Int, _ sizeBytes: Int) {
    withUnsafeBytes(of: Int64(value).bigEndian) {
      bytes.append(contentsOf: UnsafeRawBufferPointer(rebasing: $0[(8 - sizeBytes)...]))
    }
  }

  /// Overwrites a number that was written earlier.
  mutating func replace(at offset: Int, with value: Int, _ sizeBytes: Int) {
    for index in 0..<sizeBytes {
      bytes[offset + index] = UInt8(truncatingIfNeeded: value >> (8 * (sizeBytes - 1 - index)))
    }
  }

  /// Writes a value with a 4-byte length prefix.
  private mutating func sized(_ write: (inout AMQPWriter) -> Void) {
    let start = bytes.count
    number(0, 4)
    write(&self)
    replace(at: start, with: bytes.count - start - 4, 4)
  }

  mutating func frame(
    _ type: AMQPHandler.FrameType, on channel: Int, _ payload: (inout AMQPWriter) -> Void
  ) {
    number(Int(type.rawValue) << 16 | channel, 3)
    sized(payload)
    bytes.append(AMQPHandler.frameEnd)
  }

  mutating func frame(_ method: AMQPWriter, on channel: Int) {
    frame(.method, on: channel) { $0.bytes += method.bytes }
  }

  /// The header frame and the body frames of a message.
  mutating func content(
    _ properties: MessageProperties, _ body: [UInt8], frameSize: Int, on channel: Int
  ) {
    frame(.header, on: channel) { writer in
      writer.number(60 << 16, 4)
      writer.number(body.count, 8)
      properties.encode(to: &writer)
    }
    for start in stride(from: 0, to: body.count, by: frameSize - 8) {
      let end = min(start + frameSize - 8, body.count)
      frame(.body, on: channel) { $0.bytes += body[start..<end] }
    }
  }

  /// Writes a short string. Longer text, such as an error message, is truncated to 255 bytes.
  mutating func short(_ text: String) {
    bytes.append(0)
    let start = bytes.count
    ShortString.append(text, to: &bytes)
    if bytes.count - start > 255 {
      let end = (start...start + 255).last { !UTF8.isContinuation(bytes[$0]) } ?? start
      bytes.removeSubrange(end...)
    }
    bytes[start - 1] = UInt8(bytes.count - start)
  }

  mutating func short(_ text: [UInt8]) {
    number(text.count, 1)
    bytes += text
  }

  mutating func long(_ text: [UInt8]) {
    number(text.count, 4)
    bytes += text
  }

  mutating func table(_ fields: FieldTable) {
    sized { writer in
      for field in fields {
        writer.short(field.name)
        writer.value(field.value)
      }
    }
  }

  private mutating func value(_ value: FieldValue) {
    switch value {
    case .void: type("V")
    case .boolean(let flag):
      type("t")
      number(flag ? 1 : 0, 1)
    case .integer(let number, let kind):
      type(kind.rawValue)
      self.number(Int(number), kind.format.sizeBytes)
    case .float(let number):
      type("f")
      bytes.append(bigEndian: number.bitPattern)
    case .double(let number):
      type("d")
      bytes.append(bigEndian: number.bitPattern)
    case .decimal(let digits, let scale):
      type("D")
      bytes.append(scale)
      bytes.append(bigEndian: digits)
    case .timestamp(let seconds):
      type("T")
      bytes.append(bigEndian: seconds)
    case .longString(let bytes):
      type("S")
      long(bytes)
    case .bytes(let bytes):
      type("x")
      long(bytes)
    case .array(let elements):
      type("A")
      sized { writer in for element in elements { writer.value(element) } }
    case .table(let fields):
      type("F")
      table(fields)
    }
  }

  private mutating func type(_ letter: Unicode.Scalar) { bytes.append(UInt8(ascii: letter)) }
}
