import Core

/// xml: a text whose elements are closed in the order in which they were opened.
///
/// What else makes a document well formed (declarations of entities, names of attributes) is not
/// looked at, and there are no functions that look into it.
enum XMLText {
  /// - Parameter isDocument: there is one element around all, as after `SET xmloption = document`.
  /// - Throws: 2200N, 2200M.
  static func validated(_ text: [UInt8], isDocument: Bool) throws(EngineError) -> [UInt8] {
    let error = EngineError.sql(
      isDocument ? "2200M" : "2200N", isDocument ? "invalid XML document" : "invalid XML content")
    var open: [[UInt8]] = []
    var rootCount = 0
    var index = 0
    func end(of mark: String, from start: Int) throws(EngineError) -> Int {
      let mark = Array(mark.utf8)
      guard let place = StringFunctions.offset(of: mark, in: text, from: start) else { throw error }
      return place + mark.count
    }
    while index < text.count {
      guard text[index] == UInt8(ascii: "<") else {
        if isDocument, open.isEmpty, !ASCII.isSpace(text[index]) { throw error }
        index += 1
        continue
      }
      let rest = text[index...]
      if rest.starts(with: Array("<!--".utf8)) {
        index = try end(of: "-->", from: index + 4)
      } else if rest.starts(with: Array("<![CDATA[".utf8)) {
        index = try end(of: "]]>", from: index)
      } else if rest.starts(with: Array("<?".utf8)) {
        index = try end(of: "?>", from: index)
      } else if rest.starts(with: Array("<!".utf8)) {
        index = try end(of: ">", from: index)
      } else {
        let close = try endOfTag(text, index, error)
        let isEnd = text[index + 1] == UInt8(ascii: "/")
        let body = text[(index + (isEnd ? 2 : 1))..<(close - 1)]
        let name = Array(body.prefix { !ASCII.isSpace($0) && $0 != UInt8(ascii: "/") })
        guard let first = name.first, ASCII.isLetter(first) || first == 95 || first >= 0x80 else {
          throw error
        }
        if isEnd {
          guard open.popLast() == name else { throw error }
        } else {
          if open.isEmpty { rootCount += 1 }
          if body.last != UInt8(ascii: "/") { open.append(name) }
        }
        index = close
      }
    }
    guard open.isEmpty, !isDocument || rootCount == 1 else { throw error }
    return text
  }

  /// Behind the `>` that is in no quotes.
  private static func endOfTag(_ text: [UInt8], _ start: Int, _ error: EngineError)
    throws(EngineError) -> Int
  {
    var quote: UInt8?
    var index = start + 1
    while index < text.count {
      let byte = text[index]
      if let open = quote {
        if byte == open { quote = nil }
      } else if byte == 34 || byte == 39 {
        quote = byte
      } else if byte == UInt8(ascii: ">") {
        guard index > start + 1 else { throw error }
        return index + 1
      } else if byte == UInt8(ascii: "<") {
        throw error
      }
      index += 1
    }
    throw error
  }
}
