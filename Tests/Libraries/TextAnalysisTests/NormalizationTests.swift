import Testing
import UnicodeText

@Suite struct NormalizationTests {
  @Test func `the four forms differ as in Unicode's annex 15`() {
    let rows: [(NormalizationForm, String, String)] = [
      (.nfd, "\u{1E9B}\u{323}", "\u{17F}\u{323}\u{307}"), (.nfkc, "\u{1E9B}\u{323}", "\u{1E69}"),
      (.nfkd, "\u{1E9B}\u{323}", "s\u{323}\u{307}"), (.nfc, "\u{212B}\0ﬁ", "\u{C5}\0ﬁ"),
      (.nfc, "\u{1100}\u{1161}\u{11A8}", "\u{AC01}"), (.nfc, "\u{958}", "\u{915}\u{93C}"),
      (.nfc, "\u{AC00}\u{11A7}", "\u{AC00}\u{11A7}"),
    ]
    for (form, text, expected) in rows {
      #expect(form.normalize(Array(text.utf8)) == Array(expected.utf8), "\(form) \(text)")
    }
  }
}
