/// A character's word break class.
///
/// **Source:** Unicode Standard Annex 29, table 3. **Differs:** the standard library does not
/// expose a character's script, so Katakana, Hebrew and Southeast Asian scripts are recognized by
/// their Unicode blocks.
enum WordClass: UInt8 {
  case other, letter, hebrewLetter, digit, connector, katakana, single, southEastAsian, hangul
  /// Attaches to the preceding character, as a combining mark does.
  case extend
  /// Joins letters (`·`), digits (`,`), or both (`.`, `'`).
  case midLetter, midNumber, midBoth

  static func of(_ scalar: Unicode.Scalar) -> WordClass {
    scalar.value < 0x80 ? ascii[Int(scalar.value)] : beyondASCII(scalar)
  }

  private static let ascii: [WordClass] = (0..<0x80).map { value in
    switch UInt8(value) {
    case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"): .letter
    case UInt8(ascii: "0")...UInt8(ascii: "9"): .digit
    case UInt8(ascii: "_"): .connector
    case UInt8(ascii: ":"): .midLetter
    case UInt8(ascii: ","), UInt8(ascii: ";"): .midNumber
    case UInt8(ascii: "."), UInt8(ascii: "'"): .midBoth
    default: .other
    }
  }

  private static func beyondASCII(_ scalar: Unicode.Scalar) -> WordClass {
    switch scalar.value {
    case 0xB7, 0x387, 0x55F, 0x5F4, 0x2027, 0xFE13, 0xFE55, 0xFF1A: return .midLetter
    case 0x37E, 0x589, 0x60C, 0x60D, 0x66C, 0x7F8, 0x2044, 0xFE10, 0xFE14, 0xFE50, 0xFE54, 0xFF0C,
      0xFF1B:
      return .midNumber
    case 0x2018, 0x2019, 0x2024, 0xFE52, 0xFF07, 0xFF0E: return .midBoth
    case 0x55A...0x55C, 0x55E: return .letter
    case 0x5D0...0x5F2, 0xFB1D...0xFB4F: return .hebrewLetter
    case 0xE00...0xEFF, 0x1000...0x109F, 0x1780...0x17FF: return southEastAsian(scalar)
    case 0x1100...0x11FF, 0xAC00...0xD7FF: return .hangul
    case 0x3041...0x3096: return .single
    case 0x30A1...0x30FA, 0x30FC...0x30FF, 0x31F0...0x31FF, 0xFF66...0xFF9D: return .katakana
    default: break
    }
    let properties = scalar.properties
    if properties.isIdeographic { return .single }
    switch properties.generalCategory {
    case .nonspacingMark, .enclosingMark, .spacingMark, .format: return .extend
    case .decimalNumber: return .digit
    case .connectorPunctuation: return .connector
    default:
      if properties.isEmojiPresentation { return .single }
      return properties.isAlphabetic ? .letter : .other
    }
  }

  /// These scripts have no spaces between words, so a run of their letters stays one token.
  private static func southEastAsian(_ scalar: Unicode.Scalar) -> WordClass {
    switch scalar.properties.generalCategory {
    case .decimalNumber: .digit
    case .otherPunctuation, .currencySymbol: .other
    default: .southEastAsian
    }
  }
}
