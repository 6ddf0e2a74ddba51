import EngineAPI
import KeyValueEngine

/// Serializes replies. The session has already chosen their RESP2 or RESP3 types.
enum RESPWriter {
  /// A bulk string up to this size is appended in one piece, with its header.
  private static let smallSizeBytesMax = 256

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

  static func write(_ replies: [Reply], to output: inout [UInt8]) {
    var index = 0
    while index < replies.count {
      // The replies to a series of writes are appended together.
      let start = index
      while index < replies.count, case .status("OK") = replies[index] { index += 1 }
      if index > start {
        output.append(atMost: 5 * (index - start)) { lines in
          for _ in start..<index {
            lines.put(UInt8(ascii: "+"))
            lines.put(UInt8(ascii: "O"))
            lines.put(UInt8(ascii: "K"))
            lines.putLineEnd()
          }
        }
      } else {
        write(replies[index], to: &output)
        index += 1
      }
    }
  }

  private static func line(_ type: Unicode.Scalar, _ text: String, _ output: inout [UInt8]) {
    if ReplyLine.mayHaveEscapes(text) {
      return ReplyLine.bytes(of: text).withUnsafeBufferPointer { line(type, bytes: $0, &output) }
    }
    var text = text
    text.withUTF8 { line(type, bytes: $0, &output) }
  }

  private static func line(
    _ type: Unicode.Scalar, bytes: UnsafeBufferPointer<UInt8>, _ output: inout [UInt8]
  ) {
    output.append(atMost: bytes.count + 3) { line in
      line.put(UInt8(ascii: type))
      // Replace CR and LF, which would start another reply.
      for byte in bytes { line.put(byte == 0x0A || byte == 0x0D ? 0x20 : byte) }
      line.putLineEnd()
    }
  }

  private static func line(_ type: Unicode.Scalar, number: Int, _ output: inout [UInt8]) {
    output.append(atMost: 23) { $0.putLine(type, number: number) }
  }

  private static func bulk(_ type: Unicode.Scalar, _ bytes: [UInt8], _ output: inout [UInt8]) {
    guard bytes.count > smallSizeBytesMax else {
      return output.append(atMost: bytes.count + 25) { text in
        text.putLine(type, number: bytes.count)
        bytes.withUnsafeBytes { text.put($0) }
        text.putLineEnd()
      }
    }
    line(type, number: bytes.count, &output)
    output.append(contentsOf: bytes)
    output.append(atMost: 2) { $0.putLineEnd() }
  }

  private static func aggregate(
    _ type: Unicode.Scalar, _ count: Int, _ elements: [Reply], _ output: inout [UInt8]
  ) {
    line(type, number: count, &output)
    write(elements, to: &output)
  }
}

extension ByteWriter {
  fileprivate mutating func putLine(_ type: Unicode.Scalar, number: Int) {
    put(UInt8(ascii: type))
    put(decimal: Int64(number))
    putLineEnd()
  }

  fileprivate mutating func putLineEnd() {
    put(0x0D)
    put(0x0A)
  }
}
