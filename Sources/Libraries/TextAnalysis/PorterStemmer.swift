/// Porter's stemmer for English with his later revisions, as Lucene uses it.
///
/// Snowball's `porter` follows the paper instead. It lacks the rules `logi → log` and `bli → ble`,
/// stems words of two letters, and shortens fewer doubled consonants.
///
/// **Source:** M. F. Porter, "An algorithm for suffix stripping" (1980).
public struct PorterStemmer {
  private typealias Rule = (suffix: [UInt16], replacement: [UInt16])

  private static let plurals = rules("sses>ss ies>i ss>ss s")
  /// Steps 2 to 4 of the paper, each with the minimum measure of the remaining stem.
  private static let steps: [(rules: [Rule], measureMin: Int)] = [
    (
      rules(
        """
        ational>ate tional>tion enci>ence anci>ance izer>ize bli>ble alli>al entli>ent eli>e
        ousli>ous ization>ize ation>ate ator>ate alism>al iveness>ive fulness>ful ousness>ous
        aliti>al iviti>ive biliti>ble logi>log
        """), 1
    ),
    (rules("icate>ic ative alize>al iciti>ic ical>ic ful ness"), 1),
    (rules("al ance ence er ic able ible ant ement ment ent ion ou ism ate iti ous ive ize"), 2),
  ]

  private var word: [UInt16]

  /// - Parameter word: in lowercase, UTF-8.
  public static func stem(of word: [UInt8]) -> [UInt8] {
    // Every suffix ends in an ASCII letter.
    guard let last = word.last, last >= UInt8(ascii: "a"), last < 0x80 else { return word }
    var stemmer = PorterStemmer(word: Array(String(decoding: word, as: UTF8.self).utf16))
    guard stemmer.word.count > 2 else { return word }
    stemmer.removeInflection()
    for (rules, measureMin) in steps { stemmer.apply(rules, measureMin: measureMin) }
    stemmer.tidyEnding()
    return Array(String(decoding: stemmer.word, as: UTF16.self).utf8)
  }

  /// Removes a final `'s`.
  public static func withoutPossessive(_ word: [UInt8]) -> [UInt8] {
    guard word.last.map({ $0 | 0x20 }) == 0x73 else { return word }
    for mark in ["'", "’", "＇"]
    where word.dropLast().suffix(mark.utf8.count).elementsEqual(mark.utf8) {
      return word.dropLast(mark.utf8.count + 1)
    }
    return word
  }

  private static func rules(_ table: String) -> [Rule] {
    table.split(whereSeparator: \.isWhitespace).map { rule in
      let sides = rule.split(separator: ">").map { Array($0.utf16) }
      return (sides[0], sides.count > 1 ? sides[1] : [])
    }
  }

  /// Only the first rule whose suffix matches is considered.
  private mutating func apply(_ rules: [Rule], measureMin: Int) {
    let last = word.last
    for (suffix, replacement) in rules
    where suffix.last == last && word.suffix(suffix.count).elementsEqual(suffix) {
      let end = word.count - suffix.count
      if ends("ion"), suffix.count == 3, !ends("sion"), !ends("tion") { return }
      if measureMin == 0 || measure(before: end) >= measureMin {
        word.replaceSubrange(end..., with: replacement)
      }
      return
    }
  }

  private mutating func removeInflection() {
    apply(Self.plurals, measureMin: 0)
    let length = ends("ed") ? 2 : ends("ing") ? 3 : 0
    if ends("eed") {
      if measure(before: word.count - 3) > 0 { word.removeLast() }
    } else if length > 0, vowels(before: word.count - length).contains(true) {
      word.removeLast(length)
      if word.count > 1, word.last == word[word.count - 2], vowels(before: word.count).last == false
      {
        if !ends("l"), !ends("s"), !ends("z") { word.removeLast() }
      } else if ends("at") || ends("bl") || ends("iz")
        || measure(before: word.count) == 1 && hasShortSyllable(before: word.count)
      {
        word += "e".utf16
      }
    }
    if ends("y"), vowels(before: word.count - 1).contains(true) {
      word.replaceSubrange((word.count - 1)..., with: "i".utf16)
    }
  }

  private mutating func tidyEnding() {
    if ends("e") {
      let measure = measure(before: word.count - 1)
      if measure > 1 || measure == 1 && !hasShortSyllable(before: word.count - 1) {
        word.removeLast()
      }
    }
    if ends("ll"), measure(before: word.count) > 1 { word.removeLast() }
  }

  private func ends(_ suffix: StaticString) -> Bool {
    suffix.withUTF8Buffer { word.suffix($0.count).elementsEqual($0) { $0 == UInt16($1) } }
  }

  /// Whether each letter is a vowel. A `y` is one after a consonant.
  private func vowels(before end: Int) -> [Bool] {
    var vowels: [Bool] = []
    vowels.reserveCapacity(end)
    for letter in word[..<end] {
      switch Unicode.Scalar(UInt8(clamping: letter)) {
      case "a", "e", "i", "o", "u": vowels.append(true)
      case "y": vowels.append(vowels.last == false)
      default: vowels.append(false)
      }
    }
    return vowels
  }

  /// Porter's measure m: the number of vowel-consonant sequences before `end`.
  private func measure(before end: Int) -> Int {
    let vowels = vowels(before: end)
    return zip(vowels, vowels.dropFirst()).count { $0 && !$1 }
  }

  /// Whether the stem ends in consonant, vowel, consonant, the last not `w`, `x` or `y`.
  private func hasShortSyllable(before end: Int) -> Bool {
    vowels(before: end).suffix(3) == [false, true, false] && !"wxy".utf16.contains(word[end - 1])
  }
}
