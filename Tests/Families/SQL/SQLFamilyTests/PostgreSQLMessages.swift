import EngineAPI

/// Converts between PostgreSQL protocol messages and script lines.
///
///     Query select 1              a frontend message, by name
///     \x00\x00\x00\x08…           or as raw bytes recorded from a driver
///     T a:23 b:25/binary          a backend message: its type letter and fields
enum PostgreSQLMessages {
  // MARK: - Frontend messages

  /// - Returns: nil if the line does not describe a message.
  static func bytes(of line: String) -> [UInt8]? {
    if line.hasPrefix("\\x") || line.dropFirst().hasPrefix("\\x") { return unescaped(line) }
    let parts = line.split(separator: " ", maxSplits: 1).map(String.init)
    let rest = parts.count > 1 ? parts[1] : ""
    let words = rest.split(separator: " ").map(String.init)
    switch parts.first {
    case "Startup":
      let texts: [[UInt8]] = words.map { text($0) } + [[0]]
      return sized(BigEndian.bytes(UInt32(3 << 16)) + Array(texts.joined()))
    case "Query": return message("Q", unescaped(rest) + [0])
    case "Parse":
      // The arguments are a name, parameter types and the statement: `Parse s 23,0 select $1, $2`.
      let types = words[1] == "-" ? [] : words[1].split(separator: ",").compactMap { UInt32($0) }
      let statement = words.dropFirst(2).joined(separator: " ")
      return message(
        "P",
        text(name(words[0])) + text(statement) + BigEndian.bytes(Int16(types.count))
          + types.flatMap { BigEndian.bytes($0) })
    case "Bind":
      // The arguments are the portal, the statement and values in text format, with `~` for NULL.
      let values = words.dropFirst(2).flatMap { value -> [UInt8] in
        value == "~"
          ? BigEndian.bytes(Int32(-1))
          : BigEndian.bytes(Int32(value.utf8.count)) + Array(value.utf8)
      }
      return message(
        "B",
        text(name(words[0])) + text(name(words[1])) + [0, 0]
          + BigEndian.bytes(Int16(words.count - 2)) + values + [0, 0])
    case "Describe": return message("D", Array(words[0].utf8) + text(name(words[1])))
    case "Close": return message("C", Array(words[0].utf8) + text(name(words[1])))
    case "Execute":
      return message(
        "E", text(name(words[0])) + BigEndian.bytes(Int32(words.count > 1 ? words[1] : "0") ?? 0))
    case "Sync": return message("S", [])
    case "Flush": return message("H", [])
    case "Terminate": return message("X", [])
    case "CopyData": return message("d", unescaped(rest))
    case "CopyDone": return message("c", [])
    case "CopyFail": return message("f", text(rest))
    default: return nil
    }
  }

  private static func name(_ word: String) -> String { word == "-" ? "" : word }

  private static func text(_ text: String) -> [UInt8] { Array(text.utf8) + [0] }

  private static func sized(_ body: [UInt8]) -> [UInt8] {
    BigEndian.bytes(Int32(body.count + 4)) + body
  }

  private static func message(_ letter: Unicode.Scalar, _ body: [UInt8]) -> [UInt8] {
    [UInt8(ascii: letter)] + sized(body)
  }

  /// Decodes byte escapes such as `\x0a`, and leaves all other characters unchanged.
  static func unescaped(_ text: String) -> [UInt8] {
    let bytes = Array(text.utf8)
    var result: [UInt8] = []
    var offset = 0
    while offset < bytes.count {
      if bytes[offset] == UInt8(ascii: "\\"), offset + 3 < bytes.count,
        let value = Hexadecimal.bytes(of: bytes[(offset + 2)..<(offset + 4)])
      {
        result += value
        offset += 4
      } else {
        result.append(bytes[offset])
        offset += 1
      }
    }
    return result
  }

  static func escaped(_ bytes: some Collection<UInt8>) -> String {
    bytes.map { byte in
      (0x20..<0x7F).contains(byte) && byte != UInt8(ascii: "\\")
        ? String(Unicode.Scalar(byte)) : "\\x" + Hexadecimal.text(of: byte)
    }
    .joined()
  }

  // MARK: - Backend messages

  /// Formats each backend message as one line.
  static func lines(of bytes: [UInt8]) -> [String] {
    var lines: [String] = []
    var offset = 0
    while offset < bytes.count {
      guard offset + 5 <= bytes.count,
        bytes[offset] != UInt8(ascii: "N") || offset + 1 < bytes.count
      else {
        lines.append(escaped(bytes[offset...]))
        break
      }
      let size = (1..<5).reduce(0) { $0 << 8 | Int(bytes[offset + $1]) }
      let end = min(offset + 1 + size, bytes.count)
      var reader = Reader(bytes: Array(bytes[(offset + 5)..<end]))
      let letter = String(Unicode.Scalar(bytes[offset]))
      lines.append(([letter] + reader.words(letter)).joined(separator: " "))
      offset = end
    }
    return lines
  }

  private struct Reader {
    let bytes: [UInt8]
    var offset = 0

    mutating func number(_ size: Int) -> Int {
      let value = take(size).reduce(0) { $0 << 8 | Int($1) }
      let limit = 1 << (size * 8 - 1)
      return value >= limit ? value - 2 * limit : value
    }

    mutating func take(_ count: Int) -> ArraySlice<UInt8> {
      defer { offset = min(offset + max(0, count), bytes.count) }
      return bytes[offset..<min(offset + max(0, count), bytes.count)]
    }

    mutating func text() -> String {
      defer { offset += 1 }
      return escaped(take((bytes[offset...].firstIndex(of: 0) ?? bytes.count) - offset))
    }

    mutating func words(_ letter: String) -> [String] {
      switch letter {
      case "T":
        return (0..<number(2)).map { _ in
          let name = text()
          _ = take(6)
          let type = number(4)
          _ = take(6)
          return "\(name):\(type)" + (number(2) == 1 ? "/binary" : "")
        }
      case "t": return (0..<number(2)).map { _ in "\(number(4))" }
      case "D":
        return (0..<number(2)).map { _ in
          let size = number(4)
          return size < 0 ? "~" : escaped(take(size))
        }
      case "E", "N":
        var words: [String] = []
        while offset < bytes.count, bytes[offset] != 0 {
          let field = String(Unicode.Scalar(take(1).first ?? 0))
          let value = text()
          if !["V", "F", "L"].contains(field) { words.append("\(field)=\(value)") }
        }
        return words
      case "K": return ["\(number(4))"]
      case "R": return ["\(number(4))"]
      case "A": return ["\(number(4))", text(), text()]
      case "v":
        let version = number(4)
        return ["\(version >> 16).\(version & 0xFFFF)"] + (0..<number(4)).map { _ in text() }
      case "G", "H": return ["\(number(1))", "\(number(2))"]
      case "C", "S", "Z":
        return escaped(bytes[offset...]).replacing("\\x00", with: " ").split(separator: " ")
          .map(String.init)
      default: return [escaped(bytes[offset...])].filter { !$0.isEmpty }
      }
    }
  }
}
