import EngineAPI
import Foundation
import Rendering
import TestKit
import Testing

@Suite struct WidthTests {
  @Test func `display width matches what a terminal draws`() {
    let table: [(String, Int)] = [
      ("", 0), ("abc", 3), ("é", 1), ("e\u{301}", 1), ("漢字", 4), ("한글", 4), ("\u{1112}\u{1161}", 2),
      ("Ａ", 2), ("ｱ", 1), ("👍", 2), ("👍🏽", 2), ("👩‍💻", 2), ("👨‍👩‍👧‍👦", 2), ("🇩🇪", 2), ("❤", 1),
      ("❤️", 2), ("1️⃣", 2), ("\u{200B}", 0), ("a\u{200B}b", 2), ("\u{301}", 0), ("क्ष", 2), ("नी", 2),
      ("ภาษา", 4), ("\u{7}", 0), ("→", 1), ("█", 1), ("─", 1), ("✓", 1), ("🏴󠁧󠁢󠁥󠁮󠁧󠁿", 2), ("\u{AD}", 1),
      ("√", 1), ("“”", 2), ("किताबों की दुकान", 14), ("स्त्री", 4), ("क्\u{200D}ष", 2), ("தமிழ்", 4),
      ("☝🏽", 2), ("\u{1F1E9}", 1),
    ]
    for (text, columns) in table {
      expectTrue(
        TextWidth.columns(of: text) == columns,
        "'\(text)' has \(TextWidth.columns(of: text)) columns, not \(columns)")
    }
  }

  @Test func `code points are as wide as the C library says`() throws {
    typealias Width = @convention(c) (UInt32) -> Int32
    let symbol = try #require(dlsym(dlopen(nil, RTLD_NOW), "wcwidth"))
    let wcwidth = unsafeBitCast(symbol, to: Width.self)
    let locale = try #require(newlocale(1 << LC_CTYPE, "C.UTF-8", nil))
    let previous = uselocale(locale)
    defer {
      uselocale(previous)
      freelocale(locale)
    }
    // The widths of these depend on the version of Unicode or of the library.
    let unsettled: [ClosedRange<UInt32>] = [
      0x2630...0x2637, 0x268A...0x268F, 0x3164...0x3164, 0xFFA0...0xFFA0, 0xFFF9...0xFFFB,
    ]
    let different = (0x20..<0x10000 as Range<UInt32>).compactMap(Unicode.Scalar.init).filter {
      let (value, expected) = ($0.value, Int(wcwidth($0.value)))
      return expected >= 0 && expected != TextWidth.columns(ofScalar: $0)
        && !unsettled.contains { $0.contains(value) }
    }
    #expect(different.map { String($0.value, radix: 16) } == [])
  }

  @Test func `a long syllable is split into cells of the same total width`() {
    let table: [(String, [String])] = [
      ("की", ["की"]), ("👩‍💻", ["👩‍💻"]), ("स्त्री", ["स्", "त्", "री"]), ("कीी", ["की", "ी"]),
    ]
    for (text, expected) in table {
      let parts = text.flatMap(TextWidth.cellCharacters)
      #expect(parts.map { String($0) } == expected)
      #expect(parts.reduce(0) { $0 + TextWidth.columns(of: $1) } == TextWidth.columns(of: text))
    }
  }

  @Test func `a string's width is the sum of its grapheme clusters' widths`() {
    for scalar in (0..<0x2800 as Range<UInt32>).compactMap(Unicode.Scalar.init) {
      let text = "─\(scalar)\(scalar)a"
      expectTrue(
        TextWidth.columns(of: text) == text.reduce(0) { $0 + TextWidth.columns(of: $1) },
        "U+\(String(scalar.value, radix: 16))")
    }
  }

  @Test func `truncated text fits the width and is marked`() {
    let table: [(String, Int, String)] = [
      ("abc", 3, "abc"), ("abcd", 3, "ab…"), ("漢字漢", 4, "漢…"), ("漢字", 4, "漢字"), ("漢", 1, "…"),
      ("abc", 1, "…"), ("abc", 0, ""), ("ab", -1, ""), ("👩‍💻👩‍💻", 3, "👩‍💻…"),
    ]
    for (text, columns, expected) in table {
      check(TextWidth.fitting(text, columns: columns), is: expected, "\(text) in \(columns)")
    }
    check(TextWidth.fitting("abcd", columns: 3, ellipsis: "~"), is: "ab~")
    check(TextWidth.padded("漢", toColumns: 4, alignsRight: true), is: "  漢")
    forAll(seeds: 1_000) { random in
      let text = Gen.text(&random, countMax: 20)
      let columns = random.below(25)
      let fitted = TextWidth.fitting(text, columns: columns)
      if TextWidth.columns(of: fitted) > columns { return "'\(text)' in \(columns): '\(fitted)'" }
      let isWhole = TextWidth.columns(of: text) <= columns
      return isWhole == (fitted == text) || columns == 0 ? nil : "'\(text)' is cut for nothing"
    }
  }

  @Test func `changed lines are marked`() {
    let table: [([String], [String], String)] = [
      ([], ["a"], " "), (["a"], ["a"], " "), (["a"], ["b"], "~"), (["a"], ["a", "b"], " +"),
      (["a", "b"], ["b"], " "), (["h", "x 1", "y 1"], ["h", "x 2", "y 1", "z 1"], " ~ +"),
      (["h", "so: a"], ["h", "new", "so: b"], " ~+"),
    ]
    for (old, new, marks) in table {
      check(String(FrameDiff.marks(from: old, to: new)), is: marks, "\(old) to \(new)")
    }
    check(FrameDiff.marked(from: ["a", ""], to: ["b", ""]).joined(separator: "|"), is: "~b|")
  }

  @Test func `progress has a bar when the total is known`() {
    let second: UInt64 = 1_000_000_000
    let table: [(Int, Int?, UInt64, Int, String)] = [
      (0, 100, 0, 80, "load ▕························▏   0 %  0 of 100"),
      (
        4_600, 10_000, 3 * second, 80,
        "load ▕███████████·············▏  46 %  4,600 of 10,000  about 4 s left"
      ),
      (100, 100, second, 80, "load ▕████████████████████████▏ 100 %  100 of 100"),
      (50, 100, 10 * second, 30, "load  50 %  50 of 100  about …"),
      (1_234_567, nil, 2 * second, 80, "load  1,234,567  617,283/s"), (0, nil, 0, 80, "load  0"),
      (5, 0, 0, 80, "load  5"),
    ]
    for (done, total, elapsed, width, expected) in table {
      let text = ProgressLine.text(
        "load", done: done, of: total, elapsedNanoseconds: elapsed, width: width)
      check(text, is: expected)
    }
  }
}
