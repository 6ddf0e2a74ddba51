extension JSON {
  /// Serializes the value on one line. If `spaced` is true, a space follows each comma and colon.
  public func serialized(spaced: Bool = false) -> String {
    var output: [UInt8] = []
    write(to: &output, spaced: spaced)
    return String(decoding: output, as: UTF8.self)
  }

  /// Appends the serialized value to `output`.
  public func write(to output: inout [UInt8], spaced: Bool = false) {
    switch self {
    case .null: output.append(contentsOf: "null".utf8)
    case .bool(let value): output.append(contentsOf: (value ? "true" : "false").utf8)
    case .number(let digits): output.append(contentsOf: digits.utf8)
    case .string(let text): Self.write(text, to: &output)
    case .array(let elements):
      output.append(UInt8(ascii: "["))
      for (index, element) in elements.enumerated() {
        if index > 0 { Self.write(separator: UInt8(ascii: ","), spaced: spaced, to: &output) }
        element.write(to: &output, spaced: spaced)
      }
      output.append(UInt8(ascii: "]"))
    case .object(let members):
      output.append(UInt8(ascii: "{"))
      for (index, member) in members.enumerated() {
        if index > 0 { Self.write(separator: UInt8(ascii: ","), spaced: spaced, to: &output) }
        Self.write(member.name, to: &output)
        Self.write(separator: UInt8(ascii: ":"), spaced: spaced, to: &output)
        member.value.write(to: &output, spaced: spaced)
      }
      output.append(UInt8(ascii: "}"))
    }
  }

  /// Appends a quoted string, escaping DEL and the characters that JSON requires.
  public static func write(_ text: String, to output: inout [UInt8]) {
    var text = text
    text.withUTF8 { write(utf8: $0, to: &output) }
  }

  /// Writes valid UTF-8 as a JSON string.
  @inline(__always)
  public static func write(utf8 bytes: UnsafeBufferPointer<UInt8>, to output: inout [UInt8]) {
    output.append(UInt8(ascii: "\""))
    // Copy each run of unescaped bytes in one operation.
    var start = 0
    while true {
      let end = plainEnd(of: bytes, from: start)
      output.append(contentsOf: UnsafeBufferPointer(rebasing: bytes[start..<end]))
      guard end < bytes.count else { break }
      write(escaped: bytes[end], to: &output)
      start = end + 1
    }
    output.append(UInt8(ascii: "\""))
  }

  /// The index of the next byte that needs escaping, or the end of the text.
  ///
  /// **Source:** Warren, "Hacker's Delight", 6-1, which tests eight bytes at a time.
  @inline(__always)
  private static func plainEnd(of bytes: UnsafeBufferPointer<UInt8>, from start: Int) -> Int {
    func isEscaped(_ byte: UInt8) -> Bool {
      byte < 0x20 || byte == 0x22 || byte == 0x5C || byte == 0x7F
    }
    let ones: UInt64 = 0x0101_0101_0101_0101
    var index = start
    while index &+ 8 <= bytes.count {
      let word = UnsafeRawBufferPointer(bytes).loadUnaligned(fromByteOffset: index, as: UInt64.self)
      func borrows(_ byte: UInt64) -> UInt64 { (word ^ (ones &* byte)) &- ones }
      let all = borrows(0x22) | borrows(0x5C) | borrows(0x7F) | (word &- ones &* 0x20)
      if all & ~word & (ones &* 0x80) != 0 { break }
      index &+= 8
    }
    while index < bytes.count, !isEscaped(bytes[index]) { index &+= 1 }
    return index
  }

  @inline(__always)
  private static func write(separator: UInt8, spaced: Bool, to output: inout [UInt8]) {
    output.append(separator)
    if spaced { output.append(UInt8(ascii: " ")) }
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
