/// One step of a stemmer: a list of endings. The first that matches is removed or replaced.
///
///     4 ovi em 3 čt>ck e?>?
///
/// A number is how many letters must precede the endings after it. `?` stands for any letter, and
/// in a replacement for that same letter.
struct SuffixRules: Sendable {
  typealias Word = [Unicode.Scalar]

  private struct Rule {
    var ending: Word
    var replacement: Word
    var stemLengthMin: Int
  }

  private var rules: [Rule] = []

  init(_ table: String) {
    var stemLengthMin = 0
    for entry in Self.words(table) {
      if let number = Int(String(String.UnicodeScalarView(entry))) {
        stemLengthMin = number
        continue
      }
      let sides = entry.split(separator: ">").map(Word.init)
      rules.append(
        Rule(
          ending: sides[0], replacement: sides.count > 1 ? sides[1] : [],
          stemLengthMin: stemLengthMin))
    }
  }

  /// Splits by scalars, because a combining mark would form one character with the space before it.
  static func words(_ table: String) -> [Word] {
    table.unicodeScalars.split(whereSeparator: \.properties.isWhitespace).map(Word.init)
  }

  /// - Parameters:
  ///   - start: the start of the region that must contain the ending.
  ///   - accepts: tests the letters before the matching ending. If it fails, no other ending is
  ///     tried.
  /// - Returns: whether a rule was applied.
  @discardableResult
  func apply(
    to word: inout Word, from start: Int = 0,
    where accepts: (_ stem: Word.SubSequence, _ ending: Word) -> Bool = { _, _ in true }
  ) -> Bool {
    let match = rules.first { rule in
      word.count - rule.ending.count >= max(start, rule.stemLengthMin)
        && zip(word.suffix(rule.ending.count), rule.ending).allSatisfy { $0 == $1 || $1 == "?" }
    }
    guard let match, accepts(word.dropLast(match.ending.count), match.ending) else { return false }
    let end = word.count - match.ending.count
    let kept = match.ending.firstIndex(of: "?").map { word[end + $0] }
    word.replaceSubrange(end..., with: match.replacement.map { $0 == "?" ? kept ?? $0 : $0 })
    return true
  }
}

extension BidirectionalCollection<Unicode.Scalar> {
  func ends(with ending: some BidirectionalCollection<Unicode.Scalar>) -> Bool {
    suffix(ending.count).elementsEqual(ending)
  }

  func ends(with ending: String) -> Bool { ends(with: ending.unicodeScalars) }

  func ends(withOneOf letters: String) -> Bool {
    last.map(letters.unicodeScalars.contains) ?? false
  }
}
