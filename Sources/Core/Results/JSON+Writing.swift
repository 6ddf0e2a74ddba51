extension JSON {
  /// The value on one line, with no blanks but `", "` and `": "` when `spaced`.
  public func serialized(spaced: Bool = false) -> String {
    var output: [UInt8] = []
    write(to: &output, spaced: spaced)
    return String(decoding: output, as: UTF8.self)
  }

  /// Appends the value's text to a buffer.
  public func write(to output: inout [UInt8], spaced: Bool = false) {
    switch self {
    case .null: output.append(contentsOf: "null".utf8)
    case .bool(let value): output.append(contentsOf: (value ? "true" : "false").utf8)
    case .number(let digits): output.append(contentsOf: digits.utf8)
    case .string(let text): Self.write(text, to: &output)
    case .array(let elements):
      output.append(UInt8(ascii: "["))
      for (index, element) in elements.enumerated() {
        if index > 0 { output.append(contentsOf: (spaced ? ", " : ",").utf8) }
        element.write(to: &output, spaced: spaced)
      }
      output.append(UInt8(ascii: "]"))
    case .object(let members):
      output.append(UInt8(ascii: "{"))
      for (index, member) in members.enumerated() {
        if index > 0 { output.append(contentsOf: (spaced ? ", " : ",").utf8) }
        Self.write(member.name, to: &output)
        output.append(contentsOf: (spaced ? ": " : ":").utf8)
        member.value.write(to: &output, spaced: spaced)
      }
      output.append(UInt8(ascii: "}"))
    }
  }

  /// Appends a text in quotes, escaping what JSON requires and DEL.
  public static func write(_ text: String, to output: inout [UInt8]) {
    output.append(UInt8(ascii: "\""))
    var text = text
    text.withUTF8 { bytes in
      // What needs no escape is copied in one piece.
      var start = 0
      for place in bytes.indices {
        let byte = bytes[place]
        guard byte < 0x20 || byte == 0x22 || byte == 0x5C || byte == 0x7F else { continue }
        output.append(contentsOf: UnsafeBufferPointer(rebasing: bytes[start..<place]))
        write(escaped: byte, to: &output)
        start = place + 1
      }
      output.append(contentsOf: UnsafeBufferPointer(rebasing: bytes[start...]))
    }
    output.append(UInt8(ascii: "\""))
  }

  private static func write(escaped byte: UInt8, to output: inout [UInt8]) {
    output.append(UInt8(ascii: "\\"))
    switch byte {
    case UInt8(ascii: "\""), UInt8(ascii: "\\"): output.append(byte)
    case 0x0A: output.append(UInt8(ascii: "n"))
    case 0x0D: output.append(UInt8(ascii: "r"))
    case 0x09: output.append(UInt8(ascii: "t"))
    case 0x08: output.append(UInt8(ascii: "b"))
    case 0x0C: output.append(UInt8(ascii: "f"))
    default: output.append(contentsOf: "u00\(Hexadecimal.text(of: byte))".utf8)
    }
  }
}
