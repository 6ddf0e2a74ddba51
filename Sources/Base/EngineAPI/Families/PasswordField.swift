/// Finds a literal that a statement stores in, or compares with, a field that is named like a
/// password. The name alone is no secret, and neither is a sentence that mentions it.
public enum PasswordField {
  private static let endings = ["password", "passwd", "pwd", "passphrase", "apikey", "api_key"]
  private static let signs = [":", "=", "==", "===", ":=", "=>", "<>", "!=", "!=="]
  /// The keys under which a filter nests its operand, as in `{password: {$eq: 'x'}}`.
  private static let operandKeys = ["$eq", "$ne", "$in", "$nin", "query", "value"]

  /// Whether a name, with or without quotes, is that of a password.
  public static func isName(_ name: some Sequence<UInt8>) -> Bool {
    var name = name.map(ASCII.lowercased)
    if name.last.map(isQuote) == true { name.removeLast() }
    return endings.contains { name.suffix($0.utf8.count).elementsEqual($0.utf8) }
  }

  /// Whether bytes in an unknown format have such a name anywhere.
  public static func isMentioned(in bytes: [UInt8]) -> Bool {
    guard bytes.withUnsafeBytes(SecretWords.firstRange) != nil else { return false }
    let folded = bytes.map(ASCII.lowercased)
    return endings.contains { folded.contains(Array($0.utf8)) }
  }

  /// Whether a statement gives such a field a value, also inside a string or a comment.
  /// - Parameter lexer: the family's lexer. It may leave out punctuation and comments.
  public static func hasValue(in text: [UInt8], lexer: (String) -> [Token]) -> Bool {
    guard text.withUnsafeBytes(SecretWords.firstRange) != nil else { return false }
    let source = String(decoding: text, as: UTF8.self)
    let text = Array(source.utf8)
    var end = 0
    for token in lexer(source) where token.range.lowerBound >= end {
      let word = text[token.range]
      if hasValue(inData: text[end..<word.startIndex]) { return true }
      end = word.endIndex
      if token.kind == .string || token.kind == .comment {
        let isQuoted = word.count > 1 && word.first == word.last && word.last.map(isQuote) == true
        if hasValue(inData: isQuoted ? word.dropFirst().dropLast() : word) { return true }
      }
      guard token.kind != .comment, isName(word) else { continue }
      let before = text[..<word.startIndex].reversed().lazy.filter { !ASCII.isSpace($0) }
      if token.kind != .string, before.starts(with: "='".utf8) { return true }
      let rest = text[end...]
      if isAssigned(rest, isCode: true) || token.kind != .string && hasArgument(rest) {
        return true
      }
    }
    return hasValue(inData: text[end...])
  }

  /// Whether a value, such as a JSON document or a connection string, has a password.
  public static func hasValue(inData data: ArraySlice<UInt8>) -> Bool {
    guard data.withUnsafeBytes(SecretWords.firstRange) != nil else { return false }
    let text = data.filter { $0 != UInt8(ascii: "\\") }
    return text.split { !ASCII.isWord($0) }.contains { word in
      guard isName(word) else { return false }
      let rest = text[word.endIndex...]
      if rest.first.map(isQuote) == true {
        return isAssigned(rest.drop(while: isQuote), isCode: true)
      }
      if text[..<word.startIndex].suffix(2).elementsEqual("--".utf8) { return !rest.isEmpty }
      return hasArgument(rest) || isAssigned(rest, isCode: false)
    }
  }

  /// The remainder of `PASSWORD 'x'`, `password IN ('x')` or `set_password('x')`.
  private static func hasArgument(_ text: ArraySlice<UInt8>) -> Bool {
    if text.first == UInt8(ascii: "(") { return hasLiteral(text) }
    let rest = text.drop(while: ASCII.isSpace)
    let link = rest.prefix(while: ASCII.isWord).map(ASCII.lowercased)
    if link.elementsEqual("in".utf8) {
      return rest.dropFirst(2).lazy.filter { !ASCII.isSpace($0) }.starts(with: "('".utf8)
    }
    return ["", "e", "to", "like", "ilike"].contains { link.elementsEqual($0.utf8) }
      && rest.dropFirst(link.count).first { !ASCII.isSpace($0) } == UInt8(ascii: "'")
  }

  private static func isQuote(_ byte: UInt8) -> Bool { "'\"`".utf8.contains(byte) }

  /// - Parameter isCode: whether a bare word is a name. In prose and options, it is a value.
  private static func isAssigned(_ text: ArraySlice<UInt8>, isCode: Bool) -> Bool {
    let rest = text.drop { ASCII.isSpace($0) || $0 == UInt8(ascii: "]") }
    let sign = rest.prefix { "=:<>!".utf8.contains($0) }
    guard signs.contains(where: { sign.elementsEqual($0.utf8) }) else { return false }
    let value = rest[sign.endIndex...].drop(while: ASCII.isSpace)
    guard let first = value.first else { return false }
    if isCode || isQuote(first) || first == UInt8(ascii: "{") { return hasLiteral(value) }
    // `password: x` is a secret, but `password: the link has expired` is a sentence.
    let line = value.prefix { !"\n,;".utf8.contains($0) }
    return sign.last == UInt8(ascii: "=") || line.split(whereSeparator: ASCII.isSpace).count == 1
  }

  /// Whether the expression at the start of a text has a string, or a number that is not a flag.
  private static func hasLiteral(_ text: ArraySlice<UInt8>) -> Bool {
    if text.first == UInt8(ascii: "{") {
      let member = text.dropFirst().drop { ASCII.isSpace($0) || isQuote($0) }
      let key = member.prefix { ASCII.isWord($0) || $0 == UInt8(ascii: "$") }
      return operandKeys.contains { key.elementsEqual($0.utf8) }
        && isAssigned(member[key.endIndex...].drop(while: isQuote), isCode: true)
    }
    if text.prefix(while: ASCII.isDigit).count > 1 { return true }
    var depth = 0
    for index in text.indices {
      let (byte, rest) = (text[index], text[(index + 1)...])
      if isQuote(byte) { return rest.first != byte || rest.dropFirst().first == byte }
      if byte == UInt8(ascii: "$"), rest.drop(while: ASCII.isWord).first == byte { return true }
      if "([".utf8.contains(byte) { depth += 1 }
      if ")]}".utf8.contains(byte) { depth -= 1 }
      if depth < 0 || depth == 0 && ",;".utf8.contains(byte) { return false }
      // After a complete operand, only an operator continues the expression.
      if depth == 0, ASCII.isSpace(byte), ASCII.isWord(rest.first ?? 0),
        !"|+?:".utf8.contains(text[index - 1]), !text[..<index].elementsEqual("new".utf8)
      {
        return false
      }
    }
    return false
  }
}
