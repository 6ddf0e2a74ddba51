import EngineAPI

/// String operations. Strings are stored as UTF-8, but lengths and positions count characters.
enum Texts {
  /// The byte offset of the first occurrence of `part` in `text`.
  /// - Parameter context: polled for interrupts, since a long near-match takes quadratic time.
  static func find(
    _ part: [UInt8], in text: [UInt8], from start: Int = 0, _ context: QueryContext?
  ) throws(EngineError) -> Int? {
    guard !part.isEmpty else { return start }
    let (bytes, wanted) = (text.span, part.span)
    var offset = start
    while offset <= bytes.count - wanted.count {
      if bytes[offset] == wanted[0] {
        var length = 1
        while length < wanted.count, bytes[offset + length] == wanted[length] { length += 1 }
        if length == wanted.count { return offset }
        if length > 64 { try context?.checkInterrupt() }
      }
      offset += 1
    }
    if bytes.count > 4096 { try context?.checkInterrupt() }
    return nil
  }

  static func characters(_ text: [UInt8]) -> [Unicode.Scalar] {
    Array(String(decoding: text, as: UTF8.self).unicodeScalars)
  }

  static func text(_ characters: some Sequence<Unicode.Scalar>) -> GraphValue {
    var string = String.UnicodeScalarView()
    string.append(contentsOf: characters)
    return .text(String(string))
  }

  static func count(_ text: [UInt8]) -> Int {
    text.reduce(0) { $0 + ($1 & 0xC0 == 0x80 ? 0 : 1) }
  }

  static func split(_ text: [UInt8], at separator: [UInt8], _ context: QueryContext)
    throws(EngineError) -> [GraphValue]
  {
    var (parts, start): ([GraphValue], Int) = ([], 0)
    func add(_ part: GraphValue) throws(EngineError) {
      if parts.count & 0x3FF == 0x3FF { try context.charge(64 << 10) }
      try context.append(part, to: &parts)
    }
    if separator.isEmpty {
      for character in characters(text) { try add(.text(String(character))) }
      return parts
    }
    while let offset = try find(separator, in: text, from: start, context) {
      try add(.text(Array(text[start..<offset])))
      start = offset + separator.count
    }
    try add(.text(Array(text[start...])))
    return parts
  }

  static func replace(_ part: [UInt8], in text: [UInt8], with new: [UInt8], _ context: QueryContext)
    throws(EngineError) -> [UInt8]
  {
    guard !part.isEmpty else {
      // As in Java, the empty string is found before each character and at the end.
      return text.flatMap { $0 & 0xC0 == 0x80 ? [$0] : new + [$0] } + new
    }
    var (result, start): ([UInt8], Int) = ([], 0)
    while let offset = try find(part, in: text, from: start, context) {
      try context.checkInterrupt()
      result += text[start..<offset] + new
      start = offset + part.count
    }
    return result + text[start...]
  }

  /// Removes what Java counts as white space, which excludes no-break spaces.
  static func trim(_ text: [UInt8], left: Bool, right: Bool) -> [UInt8] {
    if let first = text.first, let last = text.last, 0x21..<0x80 ~= first, 0x21..<0x80 ~= last {
      return text
    }
    return trim(text, left: left, right: right) {
      $0.properties.isWhitespace && ![0x85, 0xA0, 0x2007, 0x202F].contains($0.value)
    }
  }

  static func trim(_ text: [UInt8], left: Bool, right: Bool, _ isRemoved: (Unicode.Scalar) -> Bool)
    -> [UInt8]
  {
    var rest = String(decoding: text, as: UTF8.self).unicodeScalars[...]
    if left { rest = rest.drop(while: isRemoved) }
    if right { while let last = rest.last, isRemoved(last) { rest = rest.dropLast() } }
    return Array(Substring(rest).utf8)
  }
}

extension GraphValue {
  /// The bytes of a value that is known to be a string.
  var utf8: [UInt8] { if case .text(let text) = self { text } else { [] } }
}
