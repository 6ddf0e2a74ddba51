import EngineAPI

/// Cuts a document into words, numbers, addresses and what lies between them.
///
///     up-to-date foo@bar.com 3.14 → up-to-date · up · to · date · foo@bar.com · 3.14
///
/// **Source:** PostgreSQL 15, manual, "Parsers". Differs: an address ends where RFC 3986 has no
/// more
/// letters for it.
struct SearchParser {
  struct Token {
    enum Kind {
      /// A word: it has a stem, and may be too common.
      case word
      /// A word with digits, a number, an address: looked for as it is.
      case literal
      /// Blanks, marks, tags, entities: never looked for.
      case between
      /// A part of a word with hyphens, which stands before its parts.
      case part
    }

    var kind: Kind
    var range: Range<Int>
  }

  private let text: [Unicode.Scalar]
  private var index = 0
  private var tokens: [Token] = []

  static func tokens(in text: [Unicode.Scalar]) -> [Token] {
    var parser = SearchParser(text: text)
    while parser.index < text.count { parser.step() }
    return parser.tokens
  }

  private init(text: [Unicode.Scalar]) { self.text = text }

  private func at(_ index: Int) -> Unicode.Scalar { index < text.count ? text[index] : "\0" }

  private static func isLetter(_ scalar: Unicode.Scalar) -> Bool {
    scalar.isASCII
      ? ASCII.isLetter(UInt8(scalar.value))
      : scalar.properties.isAlphabetic || scalar.properties.generalCategory == .nonspacingMark
  }

  private static func isDigit(_ scalar: Unicode.Scalar) -> Bool { ("0"..."9").contains(scalar) }

  private static func isAlphanumeric(_ scalar: Unicode.Scalar) -> Bool {
    isLetter(scalar) || isDigit(scalar)
  }

  private mutating func take(_ kind: Token.Kind, to end: Int) {
    tokens.append(Token(kind: kind, range: index..<end))
    index = end
  }

  private mutating func step() {
    let first = at(index)
    if first == "<", let end = endOfTag() { return take(.between, to: end) }
    if first == "&", let end = endOfEntity() { return take(.between, to: end) }
    if let end = endOfProtocol() { return take(.between, to: end) }
    if takeAddress() { return }
    if let end = endOfNumber() { return take(.literal, to: end) }
    if let end = endOfFile() { return take(.literal, to: end) }
    guard Self.isAlphanumeric(first) else { return take(.between, to: index + 1) }
    takeWord()
  }

  private func end(from start: Int, while holds: (Unicode.Scalar) -> Bool) -> Int {
    var end = start
    while end < text.count, holds(text[end]) { end += 1 }
    return end
  }

  private func endOfTag() -> Int? {
    let next = at(index + 1)
    guard next == "/" || next == "!" || next == "?" || next.isASCII && Self.isLetter(next) else {
      return nil
    }
    let end = end(from: index + 1) { $0 != ">" && $0 != "<" }
    return at(end) == ">" ? end + 1 : nil
  }

  private func endOfEntity() -> Int? {
    let start = at(index + 1) == "#" ? index + 2 : index + 1
    let end = end(from: start) { $0.isASCII && Self.isAlphanumeric($0) }
    return end > start && at(end) == ";" ? end + 1 : nil
  }

  private func endOfProtocol() -> Int? {
    let end = end(from: index) { $0.isASCII && Self.isLetter($0) }
    guard end > index, at(end) == ":", at(end + 1) == "/", at(end + 2) == "/" else { return nil }
    return end + 3
  }

  // Addresses.

  /// Labels with dots between them; the last is a word of two letters at least.
  private func endOfHost(from start: Int) -> Int? {
    var end = start
    var labelStart = start
    var dotCount = 0
    while true {
      labelStart = end
      end = self.end(from: end) { scalar in
        scalar.isASCII && (Self.isAlphanumeric(scalar) || scalar == "-" || scalar == "_")
      }
      guard end > labelStart else { return nil }
      guard at(end) == ".", Self.isAlphanumeric(at(end + 1)), at(end + 1).isASCII else { break }
      dotCount += 1
      end += 1
    }
    let last = text[labelStart..<end]
    guard dotCount > 0, last.count > 1, last.allSatisfy(Self.isLetter) else { return nil }
    guard !Self.isLetter(at(end)) else { return nil }
    return end
  }

  private mutating func takeAddress() -> Bool {
    guard at(index).isASCII, Self.isAlphanumeric(at(index)) else { return false }
    let name = end(from: index) { scalar in
      scalar.isASCII
        && (Self.isAlphanumeric(scalar) || [".", "_", "-", "+"].contains(scalar))
    }
    if at(name) == "@", let end = endOfHost(from: name + 1) {
      take(.literal, to: end)
      return true
    }
    guard var host = endOfHost(from: index) else { return false }
    if at(host) == ":", Self.isDigit(at(host + 1)) {
      host = end(from: host + 1, while: Self.isDigit)
    }
    let marks = Set("/-._~:?#[]@!$&'()*+,;=%".unicodeScalars)
    guard at(host) == "/" else {
      take(.literal, to: host)
      return true
    }
    let end = end(from: host) { $0.isASCII && (Self.isAlphanumeric($0) || marks.contains($0)) }
    if end > host + 1 { tokens.append(Token(kind: .literal, range: index..<end)) }
    take(.literal, to: host)
    if end > host + 1 { take(.literal, to: end) }
    return true
  }

  /// Names with slashes or dots between them: `/usr/lib/x.so`, `one/two`, `a.b.c`.
  private func endOfFile() -> Int? {
    func isPart(_ scalar: Unicode.Scalar) -> Bool {
      scalar.isASCII && (Self.isAlphanumeric(scalar) || scalar == "_" || scalar == "-")
    }
    var place = index
    var markCount = 0
    if at(place) == "/" {
      place += 1
      markCount += 1
    }
    guard isPart(at(place)), at(place) != "-" else { return nil }
    while true {
      place = end(from: place, while: isPart)
      guard at(place) == "/" || at(place) == ".", isPart(at(place + 1)), at(place + 1) != "-" else {
        break
      }
      markCount += 1
      place += 1
    }
    return markCount > 0 ? place : nil
  }

  // Numbers and words.

  /// `-5`, `3.14`, `1e5`, `10.2.3`; nothing that goes on with a letter.
  private func endOfNumber() -> Int? {
    var place = index
    let hasSign = at(place) == "-" || at(place) == "+"
    if hasSign { place += 1 }
    guard Self.isDigit(at(place)) else { return nil }
    place = end(from: place, while: Self.isDigit)
    while at(place) == ".", Self.isDigit(at(place + 1)) {
      place = end(from: place + 1, while: Self.isDigit)
    }
    if at(place) == "e" || at(place) == "E" {
      let sign = at(place + 1) == "-" || at(place + 1) == "+" ? 1 : 0
      if Self.isDigit(at(place + 1 + sign)) {
        place = end(from: place + 1 + sign, while: Self.isDigit)
      }
    }
    return Self.isLetter(at(place)) ? nil : place
  }

  private mutating func takeWord() {
    var parts = [index..<end(from: index, while: Self.isAlphanumeric)]
    while let last = parts.last, at(last.upperBound) == "-", Self.isLetter(at(last.upperBound + 1)),
      Self.isLetter(text[last.lowerBound])
    {
      let start = last.upperBound + 1
      parts.append(start..<end(from: start, while: Self.isAlphanumeric))
    }
    let end = parts[parts.count - 1].upperBound
    func kind(_ range: Range<Int>) -> Token.Kind {
      text[range].contains(where: Self.isDigit) ? .literal : .word
    }
    guard parts.count > 1 else { return take(kind(parts[0]), to: end) }
    tokens.append(Token(kind: kind(index..<end), range: index..<end))
    for part in parts {
      if part.lowerBound > index { take(.between, to: part.lowerBound) }
      take(kind(part) == .word ? .part : .literal, to: part.upperBound)
    }
  }
}
