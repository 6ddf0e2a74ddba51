import EngineAPI

/// Recognizes a RabbitMQ CLI command pasted from a shell. It may follow `sudo` or `docker exec`,
/// and may span lines with an open quote or a trailing `\`.
enum ToolLine {
  private static let tools = [
    ControlTool.name, AdminTool.name, "rabbitmq-diagnostics", "rabbitmq-plugins",
    ControlTool.queuesToolName,
  ]
  private static let wrappers = ["sudo", "docker", "docker-compose", "podman", "kubectl"]
  private static let firstWordLengthMax = 100

  /// The tool that the words invoke and its arguments, or nil if they invoke none.
  static func find(_ words: [[UInt8]]) -> (tool: String, arguments: ArraySlice<[UInt8]>)? {
    for (index, word) in words.enumerated() {
      let name = name(word[...])
      if tools.contains(name) { return (name, words[(index + 1)...]) }
      if index == 0, !wrappers.contains(name) { return nil }
    }
    return nil
  }

  /// A program's name without its directory and extension.
  private static func name(_ word: ArraySlice<UInt8>) -> String {
    let start = word.lastIndex { $0 == UInt8(ascii: "/") || $0 == UInt8(ascii: "\\") }
    let name = String(decoding: word[(start.map { $0 + 1 } ?? word.startIndex)...], as: UTF8.self)
    for ending in [".py", ".bat", ".exe"] where name.hasSuffix(ending) {
      return String(name.dropLast(ending.count))
    }
    return name
  }

  /// Whether the command at `start` is a tool invocation, which follows shell line continuation
  /// rules.
  static func isToolCommand(_ text: UnsafeBufferPointer<UInt8>, at start: Int) -> Bool {
    // Fast path: most commands are ruled out by their first letter.
    guard start < text.count, "rsdpk./".utf8.contains(text[start]) else { return false }
    var end = start
    while end < text.count, !ASCII.isSpace(text[end]) { end += 1 }
    guard end - start <= firstWordLengthMax else { return false }
    let name = name(Array(text[start..<end])[...])
    return tools.contains(name) || wrappers.contains(name)
  }

  /// The offset of the newline that ends the command, or nil if it continues past the text.
  static func end(of text: UnsafeBufferPointer<UInt8>, from start: Int) -> Int? {
    var quote: UInt8?
    var index = start
    while index < text.count {
      let byte = text[index]
      index += 1
      if byte == UInt8(ascii: "\\"), quote != UInt8(ascii: "'") {
        index += text[index...].starts(with: "\r\n".utf8) ? 2 : 1
      } else if let open = quote {
        if byte == open { quote = nil }
      } else if byte == UInt8(ascii: "'") || byte == UInt8(ascii: "\"") {
        quote = byte
      } else if byte == 0x0A {
        return index - 1
      }
    }
    return nil
  }

  /// Replaces each backslash-newline continuation with spaces.
  static func joined(_ line: [UInt8]) -> [UInt8] {
    var line = line
    for index in line.indices where line[index] == UInt8(ascii: "\\") {
      let end = line[(index + 1)...].starts(with: "\r\n".utf8) ? index + 2 : index + 1
      guard end < line.count, line[end] == 0x0A else { continue }
      line.replaceSubrange(index...end, with: repeatElement(0x20, count: end - index + 1))
    }
    return line
  }
}
