import Testing

@testable import SQLEngine

@Suite struct TextVectorTests {
  @Test func `a partial parse finds the same words as a full one`() throws {
    let source = #"a:1A,3 ab:2 'a b':4 'x ''a'' y':5 'it''s' it:7 'back\\':8 ' ':9 é:99999"#
    let full = try TextVector(parsing: Array(source.utf8))
    for lexeme in full.words.map(\.lexeme) + [Array("b".utf8), Array("it'".utf8)] {
      for isPrefix in [false, true] {
        let query = TextQuery(.word(TextQuery.Word(lexeme: lexeme, isPrefix: isPrefix)))
        let part = try TextVector(stored: full.text, for: query)
        let found = [part, full].map { TextVector(Array($0.find(lexeme, isPrefix: isPrefix))).text }
        #expect(found[0] == found[1] && part.words.count < full.words.count)
      }
    }
  }
}
