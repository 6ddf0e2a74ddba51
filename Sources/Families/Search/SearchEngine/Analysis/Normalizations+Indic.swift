extension Normalizations {
  /// Rules that compose letters with a nukta, and vowels that are written in several parts.
  ///
  /// Each script has a block of 128 code points. A rule has offsets in that block, two hexadecimal
  /// digits each, and `FF` is the zero-width joiner.
  static let indicCompositions: String = {
    let scripts = [
      // Devanagari
      """
      053E45>11 053E46>12 053E47>13 053E48>14 053E>06 0545>72 0546>04 0549>11 054A>12 054B>13
      054C>14 0645>11 0646>12 0647>13 0648>14 0941>0A 0F45>0D 0F46>0E 0F47>10 153C>58 163C>59
      173C>5A 1C3C>5B 213C>5C 223C>5D 283C>29 2B3C>5E 2F3C>5F 303C>31 333C>34 3E45>49 3E46>4A
      3E47>4B 3E48>4C
      """,
      // Bengali
      "053E>06 213C>5C 223C>5D 244DFF>4E 2F3C>5F 473E>4B 4757>4C",
      // Gurmukhi
      """
      053E>06 0548>10 054C>14 163C>59 173C>5A 1C3C>5B 2B3C>5E 4141>42 723F>07 7240>08 7247>0F
      7341>09 7342>0A 734B>13
      """,
      // Gujarati
      """
      053E45>11 053E47>13 053E48>14 053E>06 0545>0D 0547>0F 0548>10 0549>11 054B>13 054C>14 0645>11
      0647>13 0648>14 3E45>49 3E47>4B 3E48>4C
      """,
      // Oriya
      "053E>06 0F57>10 1357>14 213C>5C 223C>5D 473E>4B 4757>4C",
      // Tamil
      "0957>0A 1257>14 463E>4A 4657>4C 473E>4B",
      // Telugu
      "124C>14 1255>13 2C4141>0B 3541>2E 4655>47 4656>48",
      // Kannada
      "124C>14 3F55>40 464255>4B 4642>4A 4655>47 4656>48 4A55>4B",
      // Malayalam
      """
      0757>08 0957>0A 0E46>10 123E>13 1257>14 234DFF>7A 284DFF>7B 304DFF>7C 324DFF>7D 334DFF>7E
      463E>4A 4646>48 4657>4C 473E>4B
      """,
    ]
    var rules = String.UnicodeScalarView()
    for (number, table) in scripts.enumerated() {
      var rest = table[...]
      while let first = rest.unicodeScalars.first {
        let offset = first.properties.isASCIIHexDigit ? Int(rest.prefix(2), radix: 16) : nil
        let code = offset.map { $0 == 0xFF ? 0x200D : 0x900 + 0x80 * number + $0 }
        rules.append(code.flatMap { Unicode.Scalar($0) } ?? first)
        rest = rest.dropFirst(offset == nil ? 1 : 2)
      }
      rules.append(" ")
    }
    return String(rules)
  }()

  private static let bengaliLetters: [Unicode.Scalar: Unicode.Scalar] = [
    "\u{9C0}": "\u{9BF}", "\u{9C2}": "\u{9C1}", "\u{999}": "\u{982}", "\u{9B6}": "\u{9B8}",
    "\u{9B7}": "\u{9B8}", "\u{9A3}": "\u{9A8}", "\u{9DC}": "\u{9B0}", "\u{9DD}": "\u{9B0}",
    "\u{9CE}": "\u{9A4}",
  ]

  /// Spells a word as it is pronounced.
  ///
  /// **Source:** UzZaman, Khan, "A double metaphone encoding for Bangla", as Lucene applies it.
  static func bengali(_ word: [UInt8]) -> [UInt8] {
    let virama: Unicode.Scalar = "\u{9CD}"
    var (rest, result) = (word.scalars[...], [Unicode.Scalar]())
    while let letter = rest.popFirst() {
      let count = result.count
      switch letter {
      case "\u{981}": break
      case "\u{995}" where rest.starts(with: [virama, "\u{9BF}"]):
        result += count == 0 ? ["\u{996}"] : [letter, "\u{996}"]
        rest.removeFirst(2)
      // Ya and ba as the second consonant of a conjunct.
      case "\u{9AF}" where result.last == virama:
        result.removeLast()
        guard count == 2 else { break }
        result.append("\u{9C7}")
        if rest.first == "\u{9BE}" { rest.removeFirst() }
      case "\u{9AC}" where result.last == virama && count >= 2:
        result.removeLast()
        let isSilent = count == 2 || count >= 5 && result[count - 3] == virama
        if !isSilent { result.append(result[count - 2]) }
      // The visarga.
      case "\u{983}":
        if let next = rest.first ?? (count < 3 ? "\u{9B9}" : nil) { result.append(next) }
      default: result.append(bengaliLetters[letter] ?? letter)
      }
    }
    return result.utf8Bytes
  }
}
