import EngineAPI

/// Splits a document into tokens: words, numbers, addresses and separators.
///
///     up-to-date foo@bar.com 3.14 → up-to-date · up · to · date · foo@bar.com · 3.14
///
/// **Source:** PostgreSQL 15, manual, "Parsers". **Differs:** a URL ends at the first character
/// that RFC 3986 does not allow.
struct SearchParser {
  struct Token {
    enum Kind {
      /// A word, which is stemmed and may be a stop word.
      case word
      /// A word with digits, a number or an address, which is indexed without stemming.
      case literal
      /// White space, punctuation, tags and entities, which are never indexed.
      case separator
      /// A part of a hyphenated word. The parts follow the token for the whole word.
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
    if first == "<", let end = endOfTag() { return take(.separator, to: end) }
    if first == "&", let end = endOfEntity() { return take(.separator, to: end) }
    if let end = endOfProtocol() { return take(.separator, to: end) }
    if takeAddress() { return }
    // Plain digits may begin a file name, as in `1/2`.
    let number = endOfNumber()
    let isInteger = number == end(from: index, while: Self.isDigit)
    if let end = isInteger ? endOfFile() ?? number : number ?? endOfFile() {
      return take(.literal, to: end)
    }
    guard Self.isAlphanumeric(first) else { return take(.separator, to: index + 1) }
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

  // MARK: - Addresses

  private func endOfLabel(from start: Int) -> Int {
    end(from: start) { $0.isASCII && Self.isAlphanumeric($0) }
  }

  /// The ends of the labels in a name such as `a-b.c_d`.
  private func labelEnds(from start: Int) -> [Int] {
    var ends: [Int] = []
    var start = start
    while case let end = endOfLabel(from: start), end > start {
      ends.append(end)
      guard [".", "-", "_"].contains(at(end)) else { break }
      start = end + 1
    }
    return ends
  }

  /// The longest name whose last label follows a dot and consists of two or more letters.
  private func endOfHost(from start: Int) -> Int? {
    let ends = labelEnds(from: start)
    return zip(ends, ends.dropFirst()).reversed().first { dot, end in
      at(dot) == "." && end - dot > 2 && text[dot + 1..<end].allSatisfy(Self.isLetter)
    }?.1
  }

  private mutating func takeAddress() -> Bool {
    guard let name = labelEnds(from: index).last else { return false }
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

  /// Scans a file path, made of names separated by slashes or dots: `/usr/lib/x.so`, `one/two`,
  /// `a.b.c`.
  private func endOfFile() -> Int? {
    // The first name has no hyphen or underscore, and a dot after digits begins a fraction.
    let start = endOfLabel(from: index)
    var state = PathState.name
    if start > index {
      guard at(start) == "/" || at(start) == "." && !text[index..<start].allSatisfy(Self.isDigit)
      else { return nil }
    } else {
      // Only a slash ends a run of separators.
      guard at(start) == "/" || tokens.last?.kind != .separator || tokens.last?.range.count != 1
      else { return nil }
      state = .start
    }
    var end: Int?
    for offset in start..<text.count {
      guard let next = state.next(text[offset]) else { break }
      state = next
      let following = at(offset + 1)
      let endsName = following == "/" || following == "\0" || following.properties.isWhitespace
      if state == .name || state == .parent && endsName { end = offset + 1 }
    }
    return end
  }

  /// The last part of a path that has been read.
  private enum PathState {
    case start, slash, tilde, firstDot, dotAfterSlash, parent, name, dotInName

    func next(_ scalar: Unicode.Scalar) -> PathState? {
      if scalar.isASCII, SearchParser.isAlphanumeric(scalar) || scalar == "_" {
        return [.start, .firstDot, .parent].contains(self) ? nil : .name
      }
      switch (self, scalar) {
      case (.slash, "/"), (.dotInName, "/"): return nil
      case (_, "/"): return .slash
      case (.start, "~"), (.slash, "~"): return .tilde
      case (.start, "."): return .firstDot
      case (.slash, "."): return .dotAfterSlash
      case (.firstDot, "."), (.dotAfterSlash, "."): return .parent
      case (.name, "."): return .dotInName
      case (.name, "-"): return .name
      default: return nil
      }
    }
  }

  // MARK: - Numbers and words

  /// Scans a number such as `-5`, `3.14`, `1e5` or `10.2.3`. Plain digits before a letter start a
  /// word instead.
  private func endOfNumber() -> Int? {
    var offset = index
    let hasSign = at(offset) == "-" || at(offset) == "+"
    if hasSign { offset += 1 }
    guard Self.isDigit(at(offset)) else { return nil }
    offset = end(from: offset, while: Self.isDigit)
    let integerEnd = offset
    var dotCount = 0
    while at(offset) == ".", Self.isDigit(at(offset + 1)) {
      offset = end(from: offset + 1, while: Self.isDigit)
      dotCount += 1
    }
    // A version number has neither a sign nor an exponent.
    if dotCount > 1 { return hasSign ? nil : offset }
    if at(offset) == "e" || at(offset) == "E" {
      let sign = at(offset + 1) == "-" || at(offset + 1) == "+" ? 1 : 0
      if Self.isDigit(at(offset + 1 + sign)) {
        offset = end(from: offset + 1 + sign, while: Self.isDigit)
      }
    }
    return !hasSign && offset == integerEnd && Self.isLetter(at(offset)) ? nil : offset
  }

  private mutating func takeWord() {
    var parts = [index..<end(from: index, while: Self.isAlphanumeric)]
    while let last = parts.last?.upperBound, at(last) == "-" {
      let part = last + 1..<end(from: last + 1, while: Self.isAlphanumeric)
      guard text[part].contains(where: Self.isLetter) else { break }
      parts.append(part)
    }
    let end = parts[parts.count - 1].upperBound
    func kind(_ range: Range<Int>) -> Token.Kind {
      text[range].contains(where: Self.isDigit) ? .literal : .word
    }
    guard parts.count > 1 else { return take(kind(parts[0]), to: end) }
    tokens.append(Token(kind: kind(index..<end), range: index..<end))
    for part in parts {
      if part.lowerBound > index { take(.separator, to: part.lowerBound) }
      take(kind(part) == .word ? .part : .literal, to: part.upperBound)
    }
    // After a compound word, a hyphen is not a minus sign.
    if at(end) == "-" { take(.separator, to: end + 1) }
  }
}
