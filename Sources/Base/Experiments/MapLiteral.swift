/// Text with maps in braces, such as `(:Person {name: 'Ann', age: 30})` or JSON.
enum MapLiteral {
  /// A bracket that is still open, with the entries that its commas have separated.
  private struct Level {
    var opening: UInt8
    var entries: [[UInt8]] = [[]]

    mutating func append(_ bytes: some Sequence<UInt8>) { entries[entries.count - 1] += bytes }
  }

  /// The same text with the entries of each map in one order, for comparisons.
  static func sorted(_ text: some Collection<UInt8>) -> [UInt8] {
    guard text.contains(UInt8(ascii: "{")) else { return Array(text) }
    var (open, level) = ([Level](), Level(opening: 0))
    var (quote, isEscaped) = (UInt8?.none, false)
    for byte in text {
      if let closing = quote {
        if byte == closing, !isEscaped { quote = nil }
        isEscaped = !isEscaped && byte == UInt8(ascii: "\\") && closing != UInt8(ascii: "`")
        level.append([byte])
      } else if "{[(".utf8.contains(byte) {
        open.append(level)
        level = Level(opening: byte)
      } else if "}])".utf8.contains(byte), let outer = open.popLast() {
        let entries = level.entries.sorted { $0.lexicographicallyPrecedes($1) }
        let whole = [level.opening] + entries.joined(separator: ", ".utf8) + [byte]
        level = outer
        level.append(whole)
      } else if byte == UInt8(ascii: ","), level.opening == UInt8(ascii: "{") {
        level.entries.append([])
      } else if byte != UInt8(ascii: " ") || level.entries.last?.isEmpty == false {
        if "'\"`".utf8.contains(byte) { quote = byte }
        level.append([byte])
      }
    }
    return open.isEmpty ? Array(level.entries.joined()) : Array(text)
  }
}
