import EngineAPI

/// Converts a script's return value to a RESP reply.
///
/// | Lua | reply |
/// | --- | --- |
/// | number | integer, truncated |
/// | string | bulk string |
/// | `true`, `false`, `nil` | 1, null, null |
/// | table with `err`, `ok`, `double`, `map`, `set`, `big_number`, `verbatim_string` | the corresponding RESP type |
/// | any other table | array of the values of 1, 2, 3 … up to the first `nil` |
///
/// **Source:** Redis documentation, "Lua to RESP2 type conversion" and "… to RESP3 …".
struct ScriptReplyConverter {
  /// The RESP version of the calling client.
  var clientProtocol: Int
  /// The RESP version that the script selected with `redis.setresp`.
  var scriptProtocol: Int

  func reply(_ reader: inout ScriptReader) -> Reply {
    switch reader.next() {
    case .string(let word): return .bulk(word.copied)
    case .number(let number): return .integer(ScriptNumber.integer(number))
    case .boolean(let value):
      if scriptProtocol == 3 {
        return clientProtocol == 3 ? .boolean(value) : .integer(value ? 1 : 0)
      }
      return value ? .integer(1) : .null
    case .list(let count):
      return .array((0..<count).map { _ in reply(&reader) })
    case .table(let count, _): return table(count, &reader)
    case .tooDeep: return .error("ERR reached lua stack limit")
    case .missing, .null, .other: return .null
    }
  }

  private func table(_ count: Int, _ reader: inout ScriptReader) -> Reply {
    var fields: [String: Int] = [:]
    var elements: [Int: Int] = [:]
    for _ in 0..<count {
      let key = reader.next()
      if case .string(let name) = key, name.count <= 16 { fields[name.text] = reader.offset }
      if case .number(let number) = key, let index = Int(exactly: number) {
        elements[index] = reader.offset
      }
      reader.skip()
    }
    if let reply = special(fields, reader) { return reply }
    var replies: [Reply] = []
    while let offset = elements[replies.count + 1] {
      var element = reader.moved(to: offset)
      replies.append(reply(&element))
    }
    return .array(replies)
  }

  /// Converts a table with a type field such as `err` or `map`. Returns nil if it has none.
  private func special(_ fields: [String: Int], _ reader: ScriptReader) -> Reply? {
    func value(_ name: String) -> ScriptReader.Value {
      guard let offset = fields[name] else { return .missing }
      var reader = reader.moved(to: offset)
      return reader.next()
    }
    if case .string(let text) = value("err") {
      return .error(Self.line(ReplyLine.withoutFinalLineBreaks(ReplyLine.beforeNUL(text.copied))))
    }
    if case .string(let text) = value("ok") {
      return .status(Self.line(ReplyLine.beforeNUL(text.copied)))
    }
    if case .number(let number) = value("double") {
      let text = NumberText.text(number)
      return clientProtocol == 3 ? .double(text) : .text(text)
    }
    if let offset = fields["map"], let elements = pairs(reader.moved(to: offset)) {
      return clientProtocol == 3 ? .map(elements.flatMap { $0 }) : .array(elements.flatMap { $0 })
    }
    if let offset = fields["set"], let elements = pairs(reader.moved(to: offset)) {
      let members = elements.compactMap(\.first)
      return clientProtocol == 3 ? .set(members) : .array(members)
    }
    if case .string(let digits) = value("big_number") {
      return clientProtocol == 3 ? .big(Self.line(digits.copied)) : .bulk(digits.copied)
    }
    return fields["verbatim_string"].flatMap { verbatim(reader.moved(to: $0)) }
  }

  /// The key-value pairs of a table, or nil if the value is not a table.
  private func pairs(_ reader: ScriptReader) -> [[Reply]]? {
    var reader = reader
    switch reader.next() {
    case .list(let count): return (0..<count).map { [.integer(Int64($0 + 1)), reply(&reader)] }
    case .table(let count, _): return (0..<count).map { _ in [reply(&reader), reply(&reader)] }
    default: return nil
    }
  }

  private func verbatim(_ reader: ScriptReader) -> Reply? {
    var reader = reader
    guard case .table(let count, _) = reader.next() else { return nil }
    var parts: [String: [UInt8]] = [:]
    for _ in 0..<count {
      var pair = reader
      reader.skip()
      reader.skip()
      guard case .string(let name) = pair.next(), case .string(let text) = pair.next() else {
        continue
      }
      parts[name.text] = text.copied
    }
    guard let text = parts["string"], let format = parts["format"] else { return nil }
    return clientProtocol == 3
      ? .verbatim(format: String(decoding: format.prefix(3), as: UTF8.self), text) : .bulk(text)
  }

  /// Replaces CR and LF with spaces, for a single-line reply.
  private static func line(_ text: [UInt8]) -> String {
    ReplyLine.text(of: text.map { ReplyLine.isLineBreak($0) ? 0x20 : $0 })
  }
}
