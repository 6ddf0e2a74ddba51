import EngineAPI
import RegularExpressions
import TestKit
import Testing

@Suite struct PCREPatternTests {
  /// A pattern, its flags, a subject, and the subject with each match in angle brackets. The result
  /// is `invalid` or `unsupported` if the pattern is rejected.
  typealias Row = (String, String, String, String)

  private func check(_ rows: [Row], _ dialect: PCREPattern.Dialect, matchesWhole: Bool = false) {
    for (source, flags, subject, expected) in rows {
      var bytes = Array(subject.utf8)
      do throws(RegularExpressionError) {
        let pattern = try PCREPattern(source, dialect, flags: flags, matchesWhole: matchesWhole)
        for range in try pattern.matches(in: subject, budget: nil).compactMap({ $0[0] }).reversed()
        {
          bytes.replaceSubrange(range, with: Array("<".utf8) + bytes[range] + ">".utf8)
        }
      } catch { bytes = Array("\(error)".utf8.prefix { $0 != UInt8(ascii: "(") }) }
      #expect(String(decoding: bytes, as: UTF8.self) == expected, "\(source)")
    }
  }

  @Test func `PCRE takes the first alternative that matches`() {
    let rows: [Row] = [
      ("a|ab", "", "ab", "<a>b"), (#"\p{L}+"#, "", "1 Zoë", "1 <Zoë>"), ("é", "i", "É", "<É>"),
      ("a.+?b", "s", "a\nbb", "<a\nb>b"), ("^b$", "m", "a\nb", "a\n<b>"), ("a++a", "", "aa", "aa"),
      ("a b # c", "x", "ab", "<ab>"), (#"(?<x>\w)\k<x>"#, "", "abb", "a<bb>"),
      ("x*", "", "é😀", "<>é<>😀<>"), ("(?<=a+)b", "", "", "unsupported"),
      (#"\C"#, "", "é", "invalid"),
      (#"\u0041"#, "", "A", "invalid"), ("(?C1)a", "", "a", "<a>"),
    ]
    check(rows, .pcre)
  }

  @Test func `Java's classes, flags and line terminators are translated`() {
    let rows: [Row] = [
      (#"\p{Alpha}+"#, "", "Zoë", "<Zo>ë"), (#"\p{Alpha}+"#, "U", "Zoë", "<Zoë>"),
      (#"\p{IsLatin}+"#, "", "ëΩ", "<ë>Ω"), (#"\pL\P{L}"#, "", "é1", "<é1>"),
      ("[a-z&&[^aeiou]]+", "", "hello", "<h>e<ll>o"), ("[^a[b]]", "", "abc", "ab<c>"),
      ("[[:alpha:]]", "", "b:", "b<:>"), ("(?i)aé", "", "AÉ Aé", "AÉ <Aé>"),
      ("(?iu)é", "", "É", "<É>"), ("(?:a(?i)b)c", "", "aBC aBc", "aBC <aBc>"),
      (#"(?i)\p{Lu}[a-c]"#, "", "éB", "<éB>"), ("a.b", "", "a\rb", "a\rb"),
      ("a.b", "d", "a\rb", "<a\rb>"), ("a$", "", "a\r\n", "<a>\r\n"),
      ("^", "m", "a\r\nb\n", "<>a\r\n<>b\n"), ("[a b] c", "x", " c ac", " c <ac>"),
      (#"\Qa.\E+"#, "", "ab a..", "ab <a..>"), ("a.", "l", "aba.", "ab<a.>"),
      (#"\uD83D\uDE00\0101"#, "", "😀A", "<😀A>"), ("(?<=a{1,3})b", "", "b aab", "b aa<b>"),
      (#"(a)\11"#, "", "aa1", "<aa1>"), ("a{", "", "", "invalid"), (#"\y"#, "", "", "invalid"),
      ("a)(b", "", "", "invalid"), ("(?i)*", "", "", "invalid"), ("[a&&]", "", "a", "<a>"),
      (#"a\Z?"#, "", "ab", "<a>b"), (#"\p{InGreek}"#, "", "", "unsupported"),
    ]
    check(rows, .java)
    check([("a|ab", "", "ab", "<ab>"), ("a", "", "a\n", "a\n")], .java, matchesWhole: true)
  }

  @Test func `Oniguruma has POSIX classes and line anchors`() {
    let rows: [Row] = [
      ("[[:alpha:]]+", "", "1Zoë", "1<Zoë>"), ("^b$", "", "a\nb", "a\n<b>"),
      ("(?m)a.b", "", "a\nb", "<a\nb>"), (#"\h+"#, "", "x 1f", "x <1f>"),
      ("a{,2}b", "", "aaab", "a<aab>"), (#"\p{Greek}"#, "", "aΩ", "a<Ω>"),
    ]
    check(rows, .oniguruma)
  }

  @Test func `ECMAScript's escapes and lookbehinds are translated`() throws {
    let rows: [Row] = [
      ("[^]", "", "\n", "<\n>"), ("a[]", "", "a", "a"), (#"\u00e9"#, "", "é", "<é>"),
      (#"\u{1F600}"#, "u", "😀", "<😀>"), (#"\p{L}"#, "", "é p{L}", "é <p{L}>"),
      (#"\p{Letter}\p{Script=Greek}"#, "u", "éΩ", "<éΩ>"), (#"\s"#, "", "\u{A0}", "<\u{A0}>"),
      ("a$", "", "a\n", "a\n"), (#"(a)?\1b"#, "", "b", "<b>"), (#"\101\8"#, "", "A8", "<A8>"),
      (#"(?<=\$\s*)\d+"#, "", "1 $ 22", "1 $ <22>"), ("(?<!^é*)b", "", "éébb", "ééb<b>"),
      (#"[\w--\d]+"#, "v", "a1", "<a>1"), (#"[\u0080-\uffff]"#, "", "😀", "<😀>"),
      ("a++", "", "", "invalid"), ("(?i)a", "", "", "invalid"), (#"\y"#, "u", "", "invalid"),
      (#"[\uD800-\uDBFF]"#, "", "", "unsupported"), (#"(a)(?<=\1+)"#, "", "", "unsupported"),
      (#"[\w-a]"#, "u", "", "invalid"),
    ]
    check(rows, .ecmaScript)
    let loop = try PCREPattern("(?:(a)|(?<x>b))*", .ecmaScript)
    #expect(try loop.matches(in: "ab", limit: 1, budget: nil) == [[0..<2, nil, 1..<2]])
    #expect(try PCREPattern("(a*)?b", .ecmaScript).matches(in: "b", budget: nil) == [[0..<1, nil]])
    let behind = try PCREPattern("(?<=(é+)(x)?)(b)", .ecmaScript)
    #expect(try behind.matches(in: "aééb", budget: nil) == [[5..<6, 1..<5, nil, 5..<6]])
    let bounded = try PCREPattern(#"(?<=(\d{1,3})(\d{1,3}))$"#, .ecmaScript)
    #expect(try bounded.matches(in: "1053", budget: nil) == [[4..<4, 0..<1, 1..<4]])
    check([("(?<=a{1,300})b", "", "b aab", "b aa<b>")], .ecmaScript)
  }

  @Test func `Lucene has its own operators and takes the longest match`() {
    let dialect = PCREPattern.Dialect.lucene(operators: "&~#@<")
    let many = String(repeating: "a", count: 2000)
    let rows: [Row] = [
      ("^a$", "", "^a$", "<^a$>"), ("a@b", "", "a\nb", "<a\nb>"), ("a.*&.*c", "", "abc", "<abc>"),
      ("a.*&.*c", "", "abd", "abd"), ("@&~(a.*)", "", "ab", "ab"), ("@&~(a.*)", "", "b", "<b>"),
      ("a|#", "", "a", "<a>"), ("\"a.\"", "", "ab", "ab"), ("<1-100>", "", "007", "<007>"),
      ("<1-100>", "", "101", "101"), ("<01-50>", "", "7", "7"), ("é[a-c]", "i", "Éb", "<Éb>"),
      ("(a+)+b", "", many, many), (#"\p{L}"#, "", "", "invalid"), ("a~bc", "", "", "unsupported"),
    ]
    check(rows, dialect, matchesWhole: true)
    check([("a|ab", "", "abab", "<ab><ab>")], dialect)
    check([("a@&", "", "a@&", "<a@&>")], .lucene(operators: ""))
  }

  @Test func `hitting a limit or an interrupt is an error`() throws {
    let exponential = try PCREPattern("(a+)+$", .pcre)
    #expect(throws: RegularExpressionError.tooManySteps) {
      try exponential.hasMatch(in: String(repeating: "a", count: 40) + "!", budget: nil)
    }
    let deep = try PCREPattern(String(repeating: "()", count: 2000) + "(a|b)*$", .pcre)
    let long = String(repeating: "a", count: 100_000)
    #expect(throws: RegularExpressionError.tooMuchMemory) {
      try deep.hasMatch(in: long, budget: nil)
    }
    let budget = StatementBudget(interrupt: InterruptFlag())
    budget.interrupt.set()
    // The second pattern is too large for a callout before each item.
    for source in [#"a*+\d"#, #"a*+\d|"# + String(repeating: "b", count: 20_000)] {
      #expect(throws: RegularExpressionError.stopped(.interrupted(.request))) {
        try PCREPattern(source, .pcre).hasMatch(in: long, budget: budget)
      }
    }
  }

  @Test func `offsets count bytes in long and in invalid subjects`() throws {
    let pattern = try PCREPattern("a", .pcre, flags: "i")
    #expect(
      try pattern.matches(in: [0xFF, 0x61, 0xE2, 0x82, 0x41], budget: nil) == [[1..<2], [4..<5]])
    let long = Array(String(repeating: "éa", count: 200_000).utf8)
    #expect(try pattern.matches(in: long, budget: nil).count == 200_000)
  }

  @Test func `any pattern is rejected or gives ranges inside the subject`() {
    let pieces =
      #"a é . [ [^ ] ( (?: (?<= (?<n> (?i) ) | * +? {2} { \ \1 \k<n> \p{L} \Q \u - & ~ < $"#
      .split(separator: " ")
    let dialects: [PCREPattern.Dialect] = [
      .pcre, .java, .oniguruma, .ecmaScript, .lucene(operators: "&~#@<"),
    ]
    forAll(seeds: 5000) { random in
      let source = (0..<random.below(7)).map { _ in pieces[random.below(pieces.count)] }.joined()
      guard let pattern = try? PCREPattern(source, dialects[random.below(dialects.count)]) else {
        return nil
      }
      let ranges = try pattern.matches(in: "aaéa-", budget: nil).joined().compactMap(\.self)
      return ranges.allSatisfy { $0.upperBound <= 6 && $0.upperBound != 3 } ? nil : source
    }
  }

  @Test func `each glob syntax has its own special characters`() {
    let rows: [(String, Glob.Syntax, String, Bool)] = [
      ("a*c", .starOnly, "abbc", true), ("a?", .starOnly, "ab", false),
      ("*??", .lucene, "é", false),
      ("a?c", .lucene, "aéc", true), (#"a\*"#, .lucene, "ab", false), ("[a]", .lucene, "[a]", true),
      ("a?c", .redis, "aéc", false), ("[^a-c]*", .redis, "dog", true),
    ]
    for (pattern, syntax, text, expected) in rows {
      #expect(Glob(pattern, syntax).matches(text) == expected, "\(pattern)")
    }
  }
}
