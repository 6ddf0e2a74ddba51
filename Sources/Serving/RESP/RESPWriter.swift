import Core

/// Replies as bytes. Which of the forms a reply has was decided by the session's protocol.
enum RESPWriter {
  static func write(_ reply: Reply, to output: inout [UInt8]) {
    switch reply {
    case .status(let text): line("+", text, &output)
    case .error(let text): line("-", text, &output)
    case .integer(let number): line(":", number: Int(number), &output)
    case .bulk(let bytes): bulk("$", bytes, &output)
    case .null: line("$", number: -1, &output)
    case .nullArray: line("*", number: -1, &output)
    case .nothing: line("_", "", &output)
    case .array(let elements): aggregate("*", elements.count, elements, &output)
    case .map(let elements): aggregate("%", elements.count / 2, elements, &output)
    case .set(let elements): aggregate("~", elements.count, elements, &output)
    case .push(let elements): aggregate(">", elements.count, elements, &output)
    case .double(let text): line(",", text, &output)
    case .boolean(let isTrue): line("#", isTrue ? "t" : "f", &output)
    case .big(let digits): line("(", digits, &output)
    case .verbatim(let format, let bytes): bulk("=", Array("\(format):".utf8) + bytes, &output)
    }
  }

  private static func line(_ type: Unicode.Scalar, _ text: String, _ output: inout [UInt8]) {
    output.append(UInt8(ascii: type))
    // A line end within would begin another reply.
    for byte in text.utf8 { output.append(byte == 0x0A || byte == 0x0D ? 0x20 : byte) }
    output.append(0x0D)
    output.append(0x0A)
  }

  private static func line(_ type: Unicode.Scalar, number: Int, _ output: inout [UInt8]) {
    output.append(UInt8(ascii: type))
    if number < 0 { output.append(UInt8(ascii: "-")) }
    var power: UInt = 1
    while number.magnitude / power >= 10 { power *= 10 }
    while power > 0 {
      output.append(UInt8(ascii: "0") + UInt8(number.magnitude / power % 10))
      power /= 10
    }
    output.append(0x0D)
    output.append(0x0A)
  }

  private static func bulk(_ type: Unicode.Scalar, _ bytes: [UInt8], _ output: inout [UInt8]) {
    line(type, number: bytes.count, &output)
    output.append(contentsOf: bytes)
    output.append(0x0D)
    output.append(0x0A)
  }

  private static func aggregate(
    _ type: Unicode.Scalar, _ count: Int, _ elements: [Reply], _ output: inout [UInt8]
  ) {
    line(type, number: count, &output)
    for element in elements { write(element, to: &output) }
  }
}
