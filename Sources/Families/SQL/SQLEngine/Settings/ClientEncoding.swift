import EngineAPI

/// `client_encoding`: in which encoding statements and the data of COPY come. Answers are always in
/// UTF-8, as the workbench shows them.
///
/// **Source:** Unicode Consortium, mappings of ISO 8859 and of Microsoft's code pages.
struct ClientEncoding {
  /// What the bytes from 0x80 on stand for.
  private let upper: [Unicode.Scalar]

  /// - Returns: nil for UTF-8.
  /// - Throws: 22023 for one that is not known.
  init?(named name: String) throws(EngineError) {
    let key = name.lowercased().filter { $0.isLetter || $0.isNumber }
    var upper = (0x80...0xFF).map { UInt32($0) }
    func set(_ first: Int, _ letters: String) {
      for (offset, letter) in letters.unicodeScalars.enumerated() where letter != "\u{FFFD}" {
        upper[first - 0x80 + offset] = letter.value
      }
    }
    switch key {
    case "utf8", "unicode", "sqlascii": return nil
    case "latin1", "iso88591": break
    case "latin9", "iso885915":
      for (place, letter) in [
        (0xA4, "€"), (0xA6, "Š"), (0xA8, "š"), (0xB4, "Ž"), (0xB8, "ž"), (0xBC, "Œ"), (0xBD, "œ"),
        (0xBE, "Ÿ"),
      ] { set(place, letter) }
    case "win1252", "windows1252", "cp1252":
      set(0x80, "€\u{FFFD}‚ƒ„…†‡ˆ‰Š‹Œ\u{FFFD}Ž\u{FFFD}\u{FFFD}‘’“”•–—˜™š›œ\u{FFFD}žŸ")
    case "latin2", "iso88592":
      set(0xA1, "Ą˘Ł\u{FFFD}ĽŚ\u{FFFD}\u{FFFD}ŠŞŤŹ\u{FFFD}ŽŻ\u{FFFD}ą˛ł\u{FFFD}ľśˇ\u{FFFD}šşťź˝žżŔ")
      set(0xC1, "\u{FFFD}\u{FFFD}Ă\u{FFFD}ĹĆ\u{FFFD}Č\u{FFFD}Ę\u{FFFD}Ě\u{FFFD}\u{FFFD}ĎĐŃŇ")
      set(0xD3, "\u{FFFD}\u{FFFD}Ő\u{FFFD}\u{FFFD}ŘŮ\u{FFFD}Ű\u{FFFD}\u{FFFD}Ţ\u{FFFD}ŕ")
      set(0xE3, "ă\u{FFFD}ĺć\u{FFFD}č\u{FFFD}ę\u{FFFD}ě\u{FFFD}\u{FFFD}ďđńň")
      set(0xF5, "ő\u{FFFD}\u{FFFD}řů\u{FFFD}ű\u{FFFD}\u{FFFD}ţ˙")
    case "win1251", "windows1251", "cp1251":
      set(0x80, "ЂЃ‚ѓ„…†‡€‰Љ‹ЊЌЋЏђ‘’“”•–—\u{FFFD}™љ›њќћџ\u{A0}ЎўЈ¤Ґ¦§Ё©Є«¬\u{AD}®Ї°±Ііґµ¶·ё№є»јЅѕї")
      for place in 0xC0...0xFF { upper[place - 0x80] = UInt32(0x410 + place - 0xC0) }
    default:
      throw .sql(
        "22023", "invalid value for parameter \"client_encoding\": \"\(name)\"",
        hint: "There are UTF8, LATIN1, LATIN2, LATIN9, WIN1251 and WIN1252.")
    }
    self.upper = upper.map { Unicode.Scalar($0) ?? "\u{FFFD}" }
  }

  /// A text in UTF-8.
  func decoded(_ text: Span<UInt8>) -> [UInt8] {
    var result: [UInt8] = []
    result.reserveCapacity(text.count + text.count / 8)
    for index in text.indices {
      let byte = text[index]
      if byte < 0x80 {
        result.append(byte)
      } else {
        result.append(contentsOf: UTF8.encode(upper[Int(byte) - 0x80]) ?? .init())
      }
    }
    return result
  }

  /// Sees that a text is what UTF-8 allows.
  /// - Throws: 22021 with the bytes that are not.
  static func requireUTF8(_ text: Span<UInt8>) throws(EngineError) {
    var index = 0
    while index < text.count {
      // The last eight bytes may overlap those before them.
      if text.count >= 8,
        text.bytes.unsafeLoadUnaligned(fromByteOffset: min(index, text.count - 8), as: UInt64.self)
          & 0x8080_8080_8080_8080 == 0
      {
        index += 8
        continue
      }
      let first = text[index]
      if first < 0x80 {
        index += 1
        continue
      }
      let count = first < 0xE0 ? 2 : first < 0xF0 ? 3 : 4
      // Neither longer forms than needed, nor surrogates, nor what lies above U+10FFFF.
      let second: ClosedRange<UInt8> =
        switch first {
        case 0xE0: 0xA0...0xBF
        case 0xED: 0x80...0x9F
        case 0xF0: 0x90...0xBF
        case 0xF4: 0x80...0x8F
        default: 0x80...0xBF
        }
      let isWhole = index + count <= text.count
      let isValid =
        (0xC2...0xF4).contains(first) && isWhole && second.contains(text[index + 1])
        && (2..<count).allSatisfy { text[index + $0] & 0xC0 == 0x80 }
      guard isValid else {
        let bytes = (index..<min(index + (first < 0xC0 ? 1 : count), text.count)).map { place in
          let digits = String(text[place], radix: 16)
          return "0x" + (digits.count < 2 ? "0" : "") + digits
        }
        throw .sql(
          "22021",
          "invalid byte sequence for encoding \"UTF8\": \(bytes.joined(separator: " "))",
          hint: "SET client_encoding = 'LATIN1' reads files that were written so.")
      }
      index += count
    }
  }
}

extension ClientEncoding {
  /// As PostgreSQL calls an encoding that is known.
  static func properName(_ name: String) -> String {
    let key = name.lowercased().filter { $0.isLetter || $0.isNumber }
    return switch key {
    case "utf8", "unicode": "UTF8"
    case "sqlascii": "SQL_ASCII"
    case "iso88591": "LATIN1"
    case "iso88592": "LATIN2"
    case "iso885915": "LATIN9"
    case _ where key.hasPrefix("windows"): "WIN" + key.dropFirst(7)
    case _ where key.hasPrefix("cp"): "WIN" + key.dropFirst(2)
    default: key.uppercased()
    }
  }

  /// A text as the client wants it.
  /// - Parameter text: in UTF-8.
  /// - Throws: 22P05 for a letter that the encoding has not.
  func encoded(_ text: [UInt8]) throws(EngineError) -> [UInt8] {
    guard text.contains(where: { $0 >= 0x80 }) else { return text }
    var result: [UInt8] = []
    for scalar in String(decoding: text, as: UTF8.self).unicodeScalars {
      if scalar.isASCII {
        result.append(UInt8(truncatingIfNeeded: scalar.value))
      } else if let place = upper.firstIndex(of: scalar) {
        result.append(UInt8(place + 0x80))
      } else {
        let bytes = UTF8.encode(scalar).map { $0.map { "0x" + Hexadecimal.text(of: $0) } } ?? []
        throw .sql(
          "22P05",
          "character with byte sequence \(bytes.joined(separator: " ")) in encoding \"UTF8\" has "
            + "no equivalent in the client's encoding")
      }
    }
    return result
  }
}
