import UnicodeText

/// The weights of one character, or of one part of a character that expands, in the root order.
///
/// A primary weight is a group (its top byte), followed by a rank within the group. Characters in
/// ``listed`` are ranked as listed, with gaps for tailorings. Others follow in code point order.
///
/// **Source:** Unicode Technical Standard 10, and the order of CLDR's root collation.
/// **Differs:** rare symbols, rare Latin letters, and scripts other than Latin, Greek, Cyrillic and
/// kana are in code point order. Their combining marks are compared as accents.
struct CollationElement: Sendable {
  /// The primary weight; 0 for an accent.
  var primary: UInt32
  var secondary: UInt8 = 2
  /// Distinguishes variants of a letter, such as its fullwidth form.
  var tertiary: UInt8 = 2
  var isUpper = false

  enum Group: UInt32 {
    case punctuation = 3
    case symbol, currency, digit
    /// For the script that a language sorts before Latin.
    case native
    case latin, greek, cyrillic, other, hangul, kana, han

    var base: UInt32 { rawValue << 24 }
  }

  var group: Group? { Group(rawValue: primary >> 24) }

  /// The value of a decimal digit.
  var digit: UInt8? {
    group == .digit && primary & 0xFF_FFFF < 10 ? UInt8(primary & 0xFF) : nil
  }

  static func accent(_ weight: UInt8) -> CollationElement {
    CollationElement(primary: 0, secondary: weight)
  }

  private static let listed: [(Group, String)] = [
    (
      .punctuation,
      "\t\n\u{B}\u{C}\r\u{85}\u{2028}\u{2029} _-‐‒–—―,、;:!¡?¿.。·'‘’‚‛‹›"
        + "\"“”„‟«»()[]{}‖§¶@*/\\&#%‰‱†‡•‣‧′‵‸"
    ),
    (.symbol, "`´¨^¯¸°©®←→↑↓+±÷×<=>¬|¦~"), (.currency, "¤¢$£¥€₹₺₻₼₽"),
    (.latin, "abƀɓƃcƈdɖɗƌeǝəɛfƒgɠɣƣhƕiıɨɩjkƙlƚƛmnɲƞŋoɔɵpƥqĸrsʃƪtŧƫƭʈuʉɯʊvʋwxyƴzƶʒƹƺþƿƻƨƽƅ"),
    (.greek, "αβγδεζηθικλμνξοπρστυφχψω"),
    (.cyrillic, "аәӕбвгғҕдђҙеєжҗзѕӡиійјкқӄҡҟҝлӆљмӎнӊңӈҥњоөпҧрсҫтҭћуүұфхҳһцҵчҷӌҹҽҿџшщъыьэюяҩӏ"),
  ]

  private static let primaries: [Unicode.Scalar: UInt32] = {
    var result: [Unicode.Scalar: UInt32] = [:]
    for (group, text) in listed {
      for (rank, scalar) in text.unicodeScalars.enumerated() {
        result[scalar] = group.base | UInt32(rank + 1) << 8
      }
    }
    return result
  }()

  /// Combining marks in the order of their weights. The last entry represents a ligature.
  private static let accents: [UInt32] = [
    0x332, 0x313, 0x314, 0x301, 0x300, 0x306, 0x302, 0x30C, 0x30A, 0x342, 0x308, 0x30B, 0x303,
    0x307, 0x338, 0x327, 0x328, 0x304, 0x336, 0x3099, 0x309A, 0x335, 0x305, 0x309, 0x30F, 0x310,
    0x311, 0x31B, 0x321, 0x322, 0x323, 0x324, 0x325, 0x326, 0x32D, 0x32E, 0x330, 0x331, 0x334,
    0x339, 0x345, 0x361,
  ]

  /// Letters that Unicode does not decompose, but that sort as other letters with a mark.
  private static let expansions: [Unicode.Scalar: (text: String, tertiary: UInt8)] = [
    "ø": ("o\u{338}", 2), "ł": ("l\u{338}", 2), "đ": ("d\u{335}", 2), "ħ": ("h\u{335}", 2),
    "ð": ("d\u{361}", 4), "ß": ("s\u{361}s", 4), "æ": ("a\u{361}e", 4), "œ": ("o\u{361}e", 4),
    "ς": ("σ", 19), "ґ": ("г\u{361}", 4), "ŀ": ("l\u{361}", 2), "ſ": ("s\u{361}", 4),
  ]

  private static let smallKana = Set("ぁぃぅぇぉっゃゅょゎ".unicodeScalars)

  private static let ascii: [CollationElement?] = (UInt8(0)..<128).map { byte in
    computed(Unicode.Scalar(byte)).first
  }

  /// - Parameter scalar: a code point of text in normalization form D.
  static func append(_ scalar: Unicode.Scalar, to elements: inout [CollationElement]) {
    guard scalar.isASCII else { return elements += computed(scalar) }
    if let element = ascii[Int(scalar.value)] { elements.append(element) }
  }

  private static func computed(_ scalar: Unicode.Scalar) -> [CollationElement] {
    if let primary = primaries[scalar] { return [CollationElement(primary: primary)] }
    if let (text, tertiary) = expansions[scalar] { return variant(of: text, tertiary) }
    let lower = scalar.lowercased
    if lower != scalar {
      return computed(lower).map { element in
        var element = element
        element.isUpper = element.primary != 0
        return element
      }
    }
    if (0x30A1...0x30F6).contains(scalar.value), let kana = Unicode.Scalar(scalar.value - 0x60) {
      return variant(of: String(kana), smallKana.contains(kana) ? 15 : 17)
    }
    if smallKana.contains(scalar), let large = Unicode.Scalar(scalar.value + 1) {
      return variant(of: String(large), 1)
    }
    let plain = NormalizationForm.nfkd.normalize(String(scalar))
    guard plain.unicodeScalars.elementsEqual([scalar]) else {
      let isRaised = [.otherNumber, .modifierLetter, .otherLetter, .otherSymbol]
        .contains(scalar.properties.generalCategory)
      return variant(of: plain, scalar.value >> 8 == 0xFF ? 3 : isRaised ? 20 : 4)
    }
    return unlisted(scalar).map { [$0] } ?? []
  }

  private static func variant(of text: String, _ tertiary: UInt8) -> [CollationElement] {
    text.unicodeScalars.flatMap(computed).map { element in
      var element = element
      element.tertiary = tertiary
      return element
    }
  }

  /// - Returns: nil for a character that is ignored.
  private static func unlisted(_ scalar: Unicode.Scalar) -> CollationElement? {
    let properties = scalar.properties
    let group: Group
    switch properties.generalCategory {
    case .control, .format: return nil
    case .nonspacingMark where properties.isVariationSelector: return nil
    case .nonspacingMark where properties.canonicalCombiningClass != .notReordered:
      let rank = accents.firstIndex(of: scalar.value) ?? accents.count + Int(scalar.value & 0x7F)
      return accent(UInt8(16 + rank))
    case .decimalNumber:
      return CollationElement(primary: Group.digit.base | UInt32(properties.numericValue ?? 0))
    case .connectorPunctuation, .dashPunctuation, .openPunctuation, .closePunctuation,
      .initialPunctuation, .finalPunctuation, .otherPunctuation, .spaceSeparator:
      group = .punctuation
    case .mathSymbol, .modifierSymbol, .otherSymbol: group = .symbol
    case .currencySymbol: group = .currency
    default: group = script(of: scalar)
    }
    return CollationElement(primary: group.base | 0x80_0000 | scalar.value)
  }

  private static func script(of scalar: Unicode.Scalar) -> Group {
    switch scalar.value {
    case 0..<0x370, 0x1D00..<0x1F00: .latin
    case 0x370..<0x400: .greek
    case 0x400..<0x530: .cyrillic
    case 0x1100..<0x1200: .hangul
    case 0x3040..<0x3100: .kana
    case 0x3100...: .han
    default: .other
    }
  }
}

extension Unicode.Scalar {
  /// The simple lowercase mapping.
  public var lowercased: Unicode.Scalar {
    guard isASCII else { return properties.lowercaseMapping.unicodeScalars.first ?? self }
    return (65...90).contains(value) ? Unicode.Scalar(UInt8(value) + 32) : self
  }
}
