import EngineAPI
import QueueEngine

/// Writes what frames of AMQP 0-9-1 hold.
struct AMQPWriter {
  private(set) var bytes: [UInt8] = []

  /// A method's class and number.
  init(_ classID: Int, _ methodID: Int) {
    number(classID, 2)
    number(methodID, 2)
  }

  init() {}

  mutating func number(_ value: Int, _ sizeBytes: Int) {
    for place in (0..<sizeBytes).reversed() {
      bytes.append(UInt8(truncatingIfNeeded: value >> (8 * place)))
    }
  }

  mutating func append(_ more: [UInt8]) { bytes += more }

  /// A longer text, such as an error message, is truncated to 255 bytes.
  mutating func short(_ text: String) {
    var bytes = ShortString.bytes(of: text)
    if bytes.count > 255 {
      let end = (0...255).last { !UTF8.isContinuation(bytes[$0]) } ?? 0
      bytes.removeSubrange(end...)
    }
    short(bytes)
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
    var inner = AMQPWriter()
    for field in fields {
      inner.short(field.name)
      inner.value(field.value)
    }
    long(inner.bytes)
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
      var inner = AMQPWriter()
      for element in elements { inner.value(element) }
      type("A")
      long(inner.bytes)
    case .table(let fields):
      type("F")
      table(fields)
    }
  }

  private mutating func type(_ letter: Unicode.Scalar) { bytes.append(UInt8(ascii: letter)) }
}
