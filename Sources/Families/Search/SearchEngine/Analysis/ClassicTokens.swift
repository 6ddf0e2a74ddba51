/// The `classic` tokenizer, which keeps acronyms, company names, email addresses, host names and
/// product numbers whole. At each offset, the longest match of its rules wins.
///
/// **Source:** Elasticsearch documentation, "Classic tokenizer".
struct ClassicTokens {
  /// A run of letters and digits, and the character after it.
  private struct Run {
    let range: Range<Int>
    /// The end of its leading letters.
    let lettersEnd: Int
    let hasDigit: Bool
    let next: Unicode.Scalar?

    var isAlphabetic: Bool { lettersEnd == range.upperBound }
  }

  private let text: [Unicode.Scalar]

  static func tokenizer(lengthMax: Int) -> Tokenizer {
    Tokenizer { bytes, meter in
      guard meter.reserve(16 * bytes.count) else { return [] }
      let (scanner, offsets) = (
        ClassicTokens(text: bytes.scalars), bytes.characterStarts + [bytes.count]
      )
      var (tokens, start, increment) = ([AnalyzedToken](), 0, 1)
      while start < scanner.text.count, meter.reserve(0) {
        guard let (end, type, hasFinalDot) = scanner.match(at: start) else {
          start += 1
          continue
        }
        defer { start = end }
        // A token that is too long is dropped, and leaves a gap.
        guard end - start <= lengthMax else {
          increment += 1
          continue
        }
        let token = AnalyzedToken(
          bytes: Array(bytes[offsets[start]..<offsets[hasFinalDot ? end - 1 : end]]),
          start: offsets[start], end: offsets[end], position: 0, type: type)
        meter.add(token, increment: increment, to: &tokens)
        increment = 1
      }
      return tokens
    }
  }

  private static func isChineseOrJapanese(_ scalar: Unicode.Scalar) -> Bool {
    switch scalar.value {
    case 0x3040...0x312F, 0x31F0...0x31FF, 0x3300...0x337F, 0x3400...0x4DBF, 0x4E00...0x9FFF,
      0xF900...0xFAFF, 0xFF65...0xFF9F:
      true
    default: false
    }
  }

  private func run(at start: Int) -> Run? {
    var (end, lettersEnd, hasDigit) = (start, start, false)
    while end < text.count {
      let isLetter = text[end].isJavaLetter && !Self.isChineseOrJapanese(text[end])
      guard isLetter || text[end].isJavaDigit || 0xE00...0xE59 ~= text[end].value else { break }
      hasDigit = hasDigit || text[end].isJavaDigit
      if isLetter, lettersEnd == end { lettersEnd += 1 }
      end += 1
    }
    guard end > start else { return nil }
    return Run(
      range: start..<end, lettersEnd: lettersEnd, hasDigit: hasDigit,
      next: end < text.count ? text[end] : nil)
  }

  private func match(at start: Int) -> (end: Int, type: String, hasFinalDot: Bool)? {
    if Self.isChineseOrJapanese(text[start]) { return (start + 1, "<CJ>", false) }
    guard let first = run(at: start) else { return nil }
    // The lookahead is bounded, which keeps the scan linear.
    var runs = [first]
    while runs.count < 128, let last = runs.last, let mark = last.next,
      "'.&@-_/,".unicodeScalars.contains(mark), let next = run(at: last.range.upperBound + 1)
    {
      runs.append(next)
    }
    /// The index of the last run that is joined to the run at `index` by characters in `marks`.
    func last(from index: Int = 0, joinedBy marks: String) -> Int {
      (index..<runs.count - 1).first { runs[$0].next.map(marks.unicodeScalars.contains) != true }
        ?? runs.count - 1
    }
    func end(_ index: Int) -> Int { index > 0 ? runs[index].range.upperBound : 0 }
    /// Finds the end of letters joined by punctuation. The last part can be a run's leading
    /// letters.
    func lettersEnd(through limit: Int) -> Int {
      let index = (0..<limit).first { !runs[$0].isAlphabetic } ?? limit
      let hasLetters = runs[index].lettersEnd > runs[index].range.lowerBound
      return index > 0 && hasLetters ? runs[index].lettersEnd : end(max(0, index - 1))
    }
    let dotted = runs.prefix { $0.next == "." }
    let initials = dotted.prefix { $0.isAlphabetic && $0.range.count == 1 }
    let local = last(joinedBy: ".-_")
    let hasDomain = runs[local].next == "@" && local + 1 < runs.count
    let domain = hasDomain ? last(from: local + 1, joinedBy: ".-") : 0
    // In a number, every other run has a digit.
    let joined = last(joinedBy: "_-/.,")
    let number = [0, 1].map { parity in
      (0...joined).first { $0 % 2 == parity && !runs[$0].hasDigit }.map { $0 - 1 } ?? joined
    }
    let candidates = [
      (first.range.upperBound, "<ALPHANUM>"),
      (lettersEnd(through: last(joinedBy: "'")), "<APOSTROPHE>"),
      (initials.count > 1 ? end(initials.count - 1) + 1 : 0, "<ACRONYM>"),
      (lettersEnd(through: min(1, last(joinedBy: "&@"))), "<COMPANY>"),
      (domain > local + 1 ? end(domain) : 0, "<EMAIL>"), (end(last(joinedBy: ".")), "<HOST>"),
      (end(number.max() ?? 0), "<NUM>"),
    ]
    let best = candidates.reduce(candidates[0]) { $1.0 > $0.0 ? $1 : $0 }
    let hostWithDot = dotted.count > 1 ? end(dotted.count - 1) + 1 : 0
    return hostWithDot > best.0 ? (hostWithDot, "<HOST>", true) : (best.0, best.1, false)
  }
}
