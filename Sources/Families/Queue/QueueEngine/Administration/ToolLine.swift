import EngineAPI

/// A line for one of RabbitMQ's own tools, as it is pasted from a shell: behind `sudo` or
/// `docker exec`, and over several lines where a quote is open or a `\` stands at the end.
enum ToolLine {
  private static let tools = [
    ControlTool.name, AdminTool.name, "rabbitmq-diagnostics", "rabbitmq-plugins",
    ControlTool.queuesToolName,
  ]
  private static let wrappers = ["sudo", "docker", "docker-compose", "podman", "kubectl"]
  private static let firstWordLengthMax = 100

  /// The tool that some words call, and what is handed to it; nil if they call none.
  static func find(_ words: [[UInt8]]) -> (tool: String, arguments: ArraySlice<[UInt8]>)? {
    for (index, word) in words.enumerated() {
      let name = name(word[...])
      if tools.contains(name) { return (name, words[(index + 1)...]) }
      if index == 0, !wrappers.contains(name) { return nil }
    }
    return nil
  }

  /// A program's name without its folder and its ending.
  private static func name(_ word: ArraySlice<UInt8>) -> String {
    let start = word.lastIndex { $0 == UInt8(ascii: "/") || $0 == UInt8(ascii: "\\") }
    let name = String(decoding: word[(start.map { $0 + 1 } ?? word.startIndex)...], as: UTF8.self)
    for ending in [".py", ".bat", ".exe"] where name.hasSuffix(ending) {
      return String(name.dropLast(ending.count))
    }
    return name
  }

  /// Whether a command that begins here goes on as a line of a shell does.
  static func isOne(_ text: UnsafeBufferPointer<UInt8>, at start: Int) -> Bool {
    // Most commands are none, and have another first letter.
    guard start < text.count, "rsdpk./".utf8.contains(text[start]) else { return false }
    var end = start
    while end < text.count, !ASCII.isSpace(text[end]) { end += 1 }
    guard end - start <= firstWordLengthMax else { return false }
    let name = name(Array(text[start..<end])[...])
    return tools.contains(name) || wrappers.contains(name)
  }

  /// Where the line feed stands that ends it; nil if it goes on behind the text.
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

  /// The line with blanks in place of each `\` at an end.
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
