import Core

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

  /// At most 255 bytes, as the type has it.
  mutating func short(_ text: String) {
    var cut = Array(text.utf8.prefix(255))
    while String(validating: cut, as: UTF8.self) == nil, !cut.isEmpty { cut.removeLast() }
    number(cut.count, 1)
    bytes += cut
  }

  mutating func long(_ text: [UInt8]) {
    number(text.count, 4)
    bytes += text
  }

  mutating func table(_ fields: [Value.Field]) {
    var inner = AMQPWriter()
    for field in fields {
      inner.short(field.name)
      inner.value(field.value)
    }
    long(inner.bytes)
  }

  private mutating func value(_ value: Value) {
    switch value {
    case .null, .special: type("V")
    case .boolean(let flag):
      type("t")
      number(flag ? 1 : 0, 1)
    case .int32(let number):
      type("I")
      self.number(Int(number), 4)
    case .int64(let number):
      type("l")
      self.number(Int(number), 8)
    case .double(let number):
      type("d")
      self.number(Int(bitPattern: UInt(number.bitPattern)), 8)
    case .text(let text), .decimal(let text):
      type("S")
      long(Array(text.utf8))
    case .bytes(let bytes, _), .objectID(let bytes):
      type("x")
      long(bytes)
    case .date(let milliseconds):
      type("T")
      number(Int(milliseconds / 1000), 8)
    case .array(let elements):
      var inner = AMQPWriter()
      for element in elements { inner.value(element) }
      type("A")
      long(inner.bytes)
    case .document(let fields):
      type("F")
      table(fields)
    case .encoded(let encoded): self.value(encoded.document.decoded)
    }
  }

  private mutating func type(_ letter: Unicode.Scalar) { bytes.append(UInt8(ascii: letter)) }
}
