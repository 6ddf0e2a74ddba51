import EngineAPI
import Testing

@Test func `a scanner skips quoted strings, comments and words`() {
  var quoted = ByteScanner(Array("'it''s' rest".utf8))
  #expect(quoted.skipQuoted() && quoted.offset == 7)
  var open = ByteScanner(Array("'it''s".utf8))
  #expect(!open.skipQuoted() && open.isAtEnd)
  var comment = ByteScanner(Array("/* a * b **/x".utf8), at: 2)
  #expect(comment.skip(past: UInt8(ascii: "*"), UInt8(ascii: "/")) && comment.offset == 12)
  var line = ByteScanner(Array("-- x\ny".utf8))
  line.skipLine()
  #expect(line.offset == 5)
  let word = ByteScanner(Array("selected".utf8))
  #expect(!word.isAt(word: "select") && word.isAt(word: "SELECTED"))
  #expect(word.peek(100) == 0)
}

@Test func `quoting and unquoting a string round-trips`() {
  for text in ["", "a", "it's", "''", "\"", "ü\n"] {
    for quote in [UInt8(ascii: "'"), UInt8(ascii: "\"")] {
      let quoted = Array(QuotedText.quoted(text, with: quote).utf8)
      #expect(QuotedText.content(of: quoted[...]) == text)
    }
  }
}

@Test func `hexadecimal encoding and decoding round-trip`() {
  let bytes = (0...255).map { UInt8($0) }
  #expect(Hexadecimal.bytes(of: Hexadecimal.digits(of: bytes)) == bytes)
  #expect(Hexadecimal.bytes(of: Array("abc".utf8)) == nil)
  #expect(Hexadecimal.bytes(of: Array("zz".utf8)) == nil)
}

@Test func `a text position has a line and a column counted in characters`() {
  let text = Array("a\nüb\nc".utf8)
  #expect(TextPosition(of: 0, in: text).column == 0)
  let position = TextPosition(of: 4, in: text)
  #expect(position.line == 2 && position.column == 1)
}

@Test func `sizes are parsed with their units`() {
  for (text, due) in [
    ("64mb", 64 << 20), ("4GB", 4 << 30), ("100", 100), ("7b", 7), ("2k", 2048), ("2t", 2 << 40),
    ("mb", nil), ("1x", nil), ("1kbb", nil), ("-1", nil), ("9999999999gb", nil), ("", nil),
  ] as [(String, Int?)] {
    #expect(ByteSize.bytes(of: text) == due, "\(text)")
  }
  #expect(ByteSize.bytes(of: "3k", letters: "kmg", shortBase: 1000) == 3000)
  #expect(ByteSize.bytes(of: "3t", letters: "kmg") == nil)
}
