import Core
import RemoteClient
import Server

/// A statement as a driver sends it, in which keyspaces may be those of a copy:
/// `SELECT * FROM "shop@test-17".users`.
///
/// Only a keyspace's name chooses a copy. In any other quoted name, `@` is an ordinary character.
struct CQLStatementText {
  /// As the engine takes it: `SELECT * FROM "shop".users`.
  private(set) var text: [UInt8]
  /// The copies that it names, in order. It can run in only one.
  private(set) var copies: [String] = []

  var copy: String? { copies.first }

  /// Whether it is a USE statement.
  var isUse: Bool {
    var rest = text[...]
    return Self.nextToken(in: &rest).map(Self.word) == "USE"
  }

  init(_ text: [UInt8]) {
    self.text = text
    // Few statements name one, and all come by here.
    guard text.contains(UInt8(ascii: "@")), text.contains(UInt8(ascii: "\"")) else { return }
    var tokens: [ArraySlice<UInt8>] = []
    var rest = text[...]
    while let token = Self.nextToken(in: &rest) { tokens.append(token) }
    let words = tokens.map(Self.word)
    var (kept, keptEnd) = ([UInt8](), 0)
    for (index, token) in tokens.enumerated() where token.first == UInt8(ascii: "\"") {
      let name = DatabaseName(String(decoding: token.dropFirst().dropLast(), as: UTF8.self))
      guard token.last == token.first, let copy = name.copy, Self.isKeyspace(at: index, in: words)
      else { continue }
      copies.append(copy)
      kept += text[keptEnd..<token.startIndex]
      kept += "\"\(name.name)\"".utf8
      keptEnd = token.endIndex
    }
    self.text = kept + text[keptEnd...]
  }

  /// Whether the grammar has a keyspace at a position.
  private static func isKeyspace(at index: Int, in words: [String]) -> Bool {
    func word(_ offset: Int) -> String {
      words.indices.contains(index + offset) ? words[index + offset] : ""
    }
    guard word(1) == "." else {
      // `USE k`, `DESCRIBE KEYSPACE k`, `CREATE KEYSPACE IF NOT EXISTS k`.
      guard index <= 5 else { return word(-2) == "ON" && word(-1) == "KEYSPACE" }
      let before = words[..<index].filter { !["IF", "NOT", "EXISTS", "ONLY"].contains($0) }
      if before.count == 1 { return ["USE", "DESCRIBE", "DESC"].contains(before[0]) }
      return word(-1) == "KEYSPACE"
        || before.count == 2 && ["KEYSPACE", "SCHEMA"].contains(before[1])
    }
    guard ["SELECT", "INSERT", "UPDATE", "DELETE", "BEGIN"].contains(words[0]) else { return true }
    // Here `a.b` is a field of a column, unless it is the table or a function.
    return ["FROM", "INTO", "UPDATE"].contains(word(-1)) || word(3) == "("
  }

  /// A keyword or punctuation mark in capitals; for anything quoted, its first byte.
  private static func word(_ token: ArraySlice<UInt8>) -> String {
    let bytes = token.first.map(ASCII.isWord) == true ? token : token.prefix(1)
    return String(decoding: bytes.map(ASCII.uppercased), as: UTF8.self)
  }

  /// Takes the next word, quoted name, string or single byte, and skips blanks and comments.
  private static func nextToken(in rest: inout ArraySlice<UInt8>) -> ArraySlice<UInt8>? {
    while true {
      rest = rest.drop(while: ASCII.isSpace)
      guard let first = rest.first else { return nil }
      let token = ASCII.isWord(first) ? rest.prefix(while: ASCII.isWord) : piece(of: rest)
      rest = rest[token.endIndex...]
      let isComment = token.count > 1 && (first == UInt8(ascii: "/") || first == UInt8(ascii: "-"))
      if !isComment { return token }
    }
  }

  private static let delimiters: [(opening: [UInt8], closing: [UInt8])] = [
    ("\"", "\""), ("'", "'"), ("$$", "$$"), ("/*", "*/"), ("--", "\n"), ("//", "\n"),
  ].map { (pair: (String, String)) in (Array(pair.0.utf8), Array(pair.1.utf8)) }

  /// What stands at the beginning as one: a quoted name or text, a comment, or a single byte.
  private static func piece(of text: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    for (opening, closing) in delimiters where text.starts(with: opening) {
      var end = text.startIndex + opening.count
      while end < text.endIndex {
        if text[end...].starts(with: closing) {
          // A doubled quote stands for itself.
          guard opening.count == 1, text[(end + 1)...].starts(with: closing) else { break }
          end += 1
        }
        end += 1
      }
      return text[..<min(end + closing.count, text.endIndex)]
    }
    return text.prefix(1)
  }

  /// The first word in capitals: what kind of statement it is.
  static func firstWord(of text: [UInt8]) -> String {
    let word = text.drop(while: ASCII.isSpace).prefix(while: ASCII.isLetter)
    return String(decoding: word.map(ASCII.uppercased), as: UTF8.self)
  }

  static func hasWord(_ word: String, in text: [UInt8]) -> Bool {
    text.split { !ASCII.isWord($0) }.contains { $0.map(ASCII.uppercased).elementsEqual(word.utf8) }
  }
}
