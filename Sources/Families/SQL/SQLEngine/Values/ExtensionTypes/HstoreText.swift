import EngineAPI
import SQLSyntax

/// An hstore value: unique keys, each with a string value or NULL, as in `"a"=>"1", "b"=>NULL`.
///
/// It is stored as text, with the pairs in PostgreSQL's order: shorter keys first.
struct HstoreText {
  struct Pair {
    var key: [UInt8]
    var value: [UInt8]?
  }

  private(set) var pairs: [Pair]

  /// If a key occurs more than once, its first pair is kept.
  init(_ pairs: [Pair]) {
    self.pairs = []
    var seen: Set<[UInt8]> = []
    for pair in pairs where seen.insert(pair.key).inserted { self.pairs.append(pair) }
    self.pairs.sort { a, b in
      a.key.count != b.key.count
        ? a.key.count < b.key.count : a.key.lexicographicallyPrecedes(b.key)
    }
  }

  /// - Throws: 42601 if `text` is not a valid hstore literal.
  init(parsing text: [UInt8]) throws(EngineError) {
    var scanner = Scanner(text: text)
    var pairs: [Pair] = []
    while let (key, _) = try scanner.word(endsAtArrow: true) {
      try scanner.arrow()
      guard let (value, isQuoted) = try scanner.word(endsAtArrow: false) else {
        throw scanner.unexpectedEnd
      }
      let isNull = !isQuoted && value.map { ASCII.lowercased($0) } == Array("null".utf8)
      pairs.append(Pair(key: key, value: isNull ? nil : value))
      guard try scanner.comma() else { break }
    }
    self.init(pairs)
  }

  var text: [UInt8] {
    func quoted(_ bytes: [UInt8]) -> [UInt8] {
      var result: [UInt8] = [34]
      for byte in bytes {
        if byte == 34 || byte == 92 { result.append(92) }
        result.append(byte)
      }
      return result + [34]
    }
    var result: [UInt8] = []
    for pair in pairs {
      if !result.isEmpty { result += [44, 32] }
      result += quoted(pair.key) + [61, 62] + (pair.value.map(quoted) ?? Array("NULL".utf8))
    }
    return result
  }

  subscript(key: [UInt8]) -> Pair? { pairs.first { $0.key == key } }

  private struct Scanner {
    let text: [UInt8]
    var index = 0

    var unexpectedEnd: EngineError {
      .sql(.syntaxError, "syntax error in hstore: unexpected end of string")
    }

    private var unexpected: EngineError {
      index < text.count
        ? .sql(
          .syntaxError,
          "syntax error in hstore, near "
            + "\"\(String(decoding: text[index...].prefix(1), as: UTF8.self))\" "
            + "at position \(index)"
        )
        : unexpectedEnd
    }

    private mutating func skipBlanks() {
      while index < text.count, ASCII.isSpace(text[index]) { index += 1 }
    }

    /// - Returns: the next key or value, or nil at the end of the input.
    mutating func word(endsAtArrow: Bool) throws(EngineError) -> ([UInt8], isQuoted: Bool)? {
      skipBlanks()
      guard index < text.count else { return nil }
      var word: [UInt8] = []
      let isQuoted = text[index] == 34
      if isQuoted { index += 1 }
      while index < text.count {
        let byte = text[index]
        let end = UInt8(ascii: isQuoted ? "\"" : endsAtArrow ? "=" : ",")
        if byte == end || !isQuoted && ASCII.isSpace(byte) { break }
        if byte == 92, index + 1 < text.count { index += 1 }
        word.append(text[index])
        index += 1
      }
      if isQuoted {
        guard index < text.count else { throw unexpectedEnd }
        index += 1
      } else if word.isEmpty {
        throw unexpected
      }
      return (word, isQuoted)
    }

    mutating func arrow() throws(EngineError) {
      skipBlanks()
      guard index + 1 < text.count, text[index] == 61, text[index + 1] == 62 else {
        throw unexpected
      }
      index += 2
    }

    mutating func comma() throws(EngineError) -> Bool {
      skipBlanks()
      guard index < text.count else { return false }
      guard text[index] == 44 else { throw unexpected }
      index += 1
      return true
    }
  }
}
