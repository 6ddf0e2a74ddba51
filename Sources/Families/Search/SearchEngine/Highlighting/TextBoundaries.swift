/// The boundaries of the sentences or words of a text, in UTF-16 offsets.
///
/// **Source:** the behavior of Java's `BreakIterator`, which differs from Unicode's rules: a line
/// break does not end a sentence, and a hyphenated word is one word.
struct TextBoundaries {
  /// The boundary offsets in ascending order, from 0 through the length of the text.
  private var offsets = [0]
  private let scalars: [Unicode.Scalar]

  private init(_ units: [UInt16], _ next: (TextBoundaries, Int) -> Int) {
    // Replace each surrogate with a letter, so that offsets still count code units.
    scalars = units.map { Unicode.Scalar($0) ?? "ª" }
    // `next` gets a copy of `self`, which must not share the growing array.
    var found = [0]
    while let last = found.last, last < units.count {
      found.append(max(last + 1, next(self, last)))
    }
    offsets = found
  }

  static func sentences(of units: [UInt16]) -> TextBoundaries {
    TextBoundaries(units) { $0.endOfSentence(from: $1) }
  }

  static func words(of units: [UInt16]) -> TextBoundaries {
    TextBoundaries(units) { $0.endOfWord(from: $1) }
  }

  static func whole(_ units: [UInt16]) -> TextBoundaries {
    TextBoundaries(units) { _, _ in units.count }
  }

  /// The last boundary before an offset, or 0.
  func preceding(_ offset: Int) -> Int { offsets[max(0, offsets.lowerBound(offset) - 1)] }

  /// The first boundary after an offset, or the end of the text.
  func following(_ offset: Int) -> Int {
    offsets[min(offsets.count - 1, offsets.lowerBound(offset + 1))]
  }

  private func skip(_ start: Int, while isSkipped: (Unicode.Scalar) -> Bool) -> Int {
    scalars[start...].firstIndex { !isSkipped($0) } ?? scalars.count
  }

  private func matches(_ position: Int, _ test: (Unicode.Scalar) -> Bool) -> Bool {
    position < scalars.count && test(scalars[position])
  }

  private func endOfSentence(from start: Int) -> Int {
    var position = start
    while position < scalars.count {
      let scalar = scalars[position]
      position += 1
      if scalar == "\u{2029}" { return position }
      if scalar.isIn("!?。！？।॥") {
        return skip(
          skip(position) { $0.isIn("!?。！？.．") || $0.isClosing }, while: \.properties.isWhitespace)
      }
      guard scalar.isIn(".．") else { continue }
      let spaces = skip(position) { $0.isIn(".．") || $0.isClosing }
      let next = skip(spaces, while: \.properties.isWhitespace)
      // A period ends a sentence before a capital letter, after two spaces, or before a letter with
      // opening punctuation.
      let isCapital = matches(next) { $0.isLetter && !$0.properties.isLowercase }
      let opening = skip(next) {
        !$0.isLetter && !$0.isDigit && !$0.properties.isWhitespace && !$0.isIn("!?.,)]}")
      }
      if next > spaces && isCapital || next > spaces + 1
        || opening > next && matches(opening, \.isLetter)
      {
        return next
      }
      position = next
    }
    return position
  }

  private func endOfWord(from start: Int) -> Int {
    func isSpace(_ scalar: Unicode.Scalar) -> Bool {
      scalar == "\t" || scalar.properties.generalCategory == .spaceSeparator
    }
    if scalars[start].properties.isWhitespace {
      var end = skip(start, while: isSpace)
      if matches(end, { $0 == "\r" }) { end += 1 }
      return matches(end) { $0.isIn("\n\u{C}\u{2028}\u{2029}") } ? end + 1 : end
    }
    var position =
      scalars[start].isIn("$£€¥#.") && matches(start + 1, \.isDigit) ? start + 1 : start
    while matches(position, { $0.isLetter || $0.isDigit }) {
      let isNumber = scalars[position].isDigit
      let isSame: (Unicode.Scalar) -> Bool = isNumber ? { $0.isDigit } : { $0.isLetter }
      position = skip(position, while: isSame)
      if matches(position, { $0.isIn(isNumber ? "\"',." : "\"'.-_‐‑–—\u{AD}") }),
        matches(position + 1, isSame)
      {
        position += 1
      } else if isNumber, matches(position, { $0.isIn("%&¢‰") }) {
        return position + 1
      }
    }
    return position
  }
}

extension Unicode.Scalar {
  fileprivate func isIn(_ set: String) -> Bool { set.unicodeScalars.contains(self) }
  fileprivate var isDigit: Bool { properties.numericType != nil && !properties.isAlphabetic }
  fileprivate var isLetter: Bool { properties.isAlphabetic || properties.isGraphemeExtend }

  fileprivate var isClosing: Bool {
    isIn("\"'") || [.closePunctuation, .finalPunctuation].contains(properties.generalCategory)
  }
}
