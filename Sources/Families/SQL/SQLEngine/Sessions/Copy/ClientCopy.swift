import EngineAPI
import SQLSyntax

/// Translates `\copy` into a COPY statement with STDIN or STDOUT and the path of the client's file.
enum ClientCopy {
  static func transfer(_ text: String) throws(EngineError) -> FileTransfer? {
    let bytes = Array(text.utf8)
    var depth = 0
    for token in SQLHighlighter.tokens(in: text) {
      let word = String(decoding: bytes[token.range], as: UTF8.self)
      if token.kind != .string {
        depth += word.count { $0 == "(" } - word.count { $0 == ")" }
      }
      guard depth == 0, token.kind == .keyword, ["from", "to"].contains(word.lowercased()) else {
        continue
      }
      let (path, end) = try Self.path(in: bytes, from: token.range.upperBound)
      let isInto = word.lowercased() == "from"
      let before = String(decoding: bytes[..<token.range.lowerBound], as: UTF8.self)
      let direction = isInto ? "FROM STDIN" : "TO STDOUT"
      var last = bytes.count
      while last > end, bytes[last - 1] <= 0x20 || bytes[last - 1] == UInt8(ascii: ";") {
        last -= 1
      }
      let rest = String(decoding: bytes[end..<last], as: UTF8.self)
      return FileTransfer(
        isInto ? .intoSession : .intoFile, path: path,
        statement: "COPY \(before)\(direction)\(rest);")
    }
    throw .syntax("\\copy: expected FROM or TO and a file name")
  }

  /// Parses the file name after FROM or TO, quoted or up to a space, and returns its end offset.
  private static func path(in bytes: [UInt8], from start: Int) throws(EngineError)
    -> (path: String, end: Int)
  {
    var offset = start
    while offset < bytes.count, bytes[offset] <= 0x20 { offset += 1 }
    let quote = UInt8(ascii: "'")
    var path: [UInt8] = []
    if offset < bytes.count, bytes[offset] == quote {
      offset += 1
      while offset < bytes.count {
        if bytes[offset] == quote {
          guard offset + 1 < bytes.count, bytes[offset + 1] == quote else { break }
          offset += 1
        }
        path.append(bytes[offset])
        offset += 1
      }
      offset += 1
    } else {
      while offset < bytes.count, bytes[offset] > 0x20, bytes[offset] != UInt8(ascii: ";") {
        path.append(bytes[offset])
        offset += 1
      }
    }
    let text = String(decoding: path, as: UTF8.self)
    guard !text.isEmpty else { throw .syntax("\\copy: expected a file name") }
    if ["program", "stdin", "stdout", "pstdin", "pstdout"].contains(text.lowercased()) {
      throw .unsupported("\\copy with \(text)")
    }
    return (text, min(offset, bytes.count))
  }
}
