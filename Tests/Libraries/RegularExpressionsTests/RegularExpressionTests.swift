import EngineAPI
import RegularExpressions
import TestKit
import Testing

@Suite struct RegularExpressionTests {
  private func scalars(_ text: [UInt8]) -> [Unicode.Scalar] {
    Array(String(decoding: text, as: UTF8.self).unicodeScalars)
  }

  private static let pieces = [
    "a", "b", "c", ".", "[ab]", "[^a]", "\\d", "\\m", "^", "$", "(", "(?:", "(?=", "(?<!", ")",
    "|", "*", "+", "?", "*?", "{2}", "{1,3}", "{0,2}?", "\\1", "[[:alpha:]]", "\\", "[", "{",
  ]

  @Test func `a regular expression is rejected or matches where its automaton does`() {
    forAll(seeds: 2_000) { random in
      let parts = (0..<random.below(9)).map { _ in Self.pieces[random.below(Self.pieces.count)] }
      guard let expression = try? RegularExpression(Array(parts.joined().utf8)) else { return nil }
      let letters = Array("aabbc\n1".utf8)
      let text = (0..<random.below(12)).map { _ in letters[random.below(letters.count)] }
      let scalars = scalars(text)
      let found = try expression.firstMatch(in: scalars, from: 0)
      guard try expression.matches(scalars) == (found != nil) else {
        return "\(parts.joined()) on \(String(decoding: text, as: UTF8.self))"
      }
      guard let whole = found?.first ?? nil else { return nil }
      // Capture groups are inside the match, except those captured in a lookaround.
      let isInside = (found ?? []).allSatisfy {
        $0.map { whole.lowerBound <= $0.lowerBound && $0.upperBound <= whole.upperBound } ?? true
      }
      return isInside ? nil : "\(parts.joined()) has a group outside of its match"
    }
  }

  @Test func `no regular expression exceeds the step limit`() throws {
    let text = scalars([UInt8](repeating: UInt8(ascii: "a"), count: 2_000))
    for pattern in ["(a*)*b", "(a|aa)+$b", "(a?){200}a{200}b", "((a+)+)+b", "(.*)(.*)(.*)c"] {
      let expression = try RegularExpression(Array(pattern.utf8))
      #expect(try !expression.matches(text), "\(pattern)")
    }
    for pattern in [
      "((a{250}){250}){250}", "(?:(?:(?:(?:(?:){250}){250}){250}){250}){250}",
      "()" + (1...40).map { "(\\\($0)\\\($0))" }.joined(),
      "(?:(?=(?:(?=(?:(?=a)b){200})b){200})b){200}",
    ] {
      #expect(throws: RegularExpressionError.self, "\(pattern)") {
        try RegularExpression(Array(pattern.utf8))
      }
    }
    #expect(throws: RegularExpressionError.self) {
      try RegularExpression([UInt8](repeating: UInt8(ascii: "("), count: 100_000))
    }
  }

  /// Trying each start position separately would take quadratic time.
  @Test func `the first match is found in one pass over the text`() throws {
    let text = scalars([UInt8](repeating: 32, count: 100_000) + Array("x  ".utf8))
    let expression = try RegularExpression(Array("\\s+$".utf8))
    #expect(try expression.firstMatch(in: text, from: 0) == [100_001..<100_003])
    // The match that ends first is not the leftmost match.
    let longer = try RegularExpression(Array("abcd|c".utf8))
    #expect(try longer.firstMatch(in: scalars(Array("abcabcd".utf8)), from: 3) == [3..<7])
    #expect(try longer.matches(in: scalars(Array("abcabcd".utf8))) == [[2..<3], [3..<7]])
  }
}
