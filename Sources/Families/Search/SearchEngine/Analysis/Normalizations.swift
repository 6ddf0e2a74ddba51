import TextAnalysis

/// Letters that stand for others in some languages.
enum Normalizations {
  static func replace(_ word: [UInt8], _ table: [Unicode.Scalar: String]) -> [UInt8] {
    guard word.contains(where: { $0 >= 0x80 }) else { return word }
    var bytes: [UInt8] = []
    for scalar in String(decoding: word, as: UTF8.self).unicodeScalars {
      bytes += (table[scalar] ?? String(scalar)).utf8
    }
    return bytes
  }

  static func digits(_ word: [UInt8]) -> [UInt8] {
    guard word.contains(where: { $0 >= 0x80 }) else { return word }
    var bytes: [UInt8] = []
    for scalar in String(decoding: word, as: UTF8.self).unicodeScalars {
      if scalar.properties.generalCategory == .decimalNumber,
        let value = scalar.properties.numericValue
      {
        bytes.append(0x30 + UInt8(clamping: Int(value)))
      } else {
        bytes += String(scalar).utf8
      }
    }
    return bytes
  }

  /// Full forms of ASCII become ASCII, half forms of Katakana whole ones.
  static func width(_ word: [UInt8]) -> [UInt8] {
    guard word.contains(where: { $0 >= 0x80 }) else { return word }
    var text = String.UnicodeScalarView()
    for scalar in String(decoding: word, as: UTF8.self).unicodeScalars {
      switch scalar.value {
      case 0xFF01...0xFF5E: text.append(Unicode.Scalar(UInt8(scalar.value - 0xFEE0)))
      case 0xFF66...0xFF9D: text.append(katakana[Int(scalar.value) - 0xFF66])
      default: text.append(scalar)
      }
    }
    return Array(String(text).utf8)
  }

  /// In the order of their half forms, from U+FF66 on.
  private static let katakana = Array(
    "ヲァィゥェォャュョッーアイウエオカキクケコサシスセソタチツテトナニヌネノハヒフヘホマミムメモヤユヨラリルレロワン"
      .unicodeScalars)

  /// `ß` is `ss`; umlauts lose their marks, as do `ae` and `oe` for them.
  static func german(_ word: [UInt8]) -> [UInt8] {
    let plain = replace(word, ["ß": "ss", "ä": "a", "ö": "o", "ü": "u"])
    var bytes: [UInt8] = []
    for byte in plain {
      let isUmlaut =
        byte == UInt8(ascii: "e")
        && (bytes.last == UInt8(ascii: "a") || bytes.last == UInt8(ascii: "o")
          || bytes.last == UInt8(ascii: "u") && !isVowelBefore(bytes))
      if !isUmlaut { bytes.append(byte) }
    }
    return bytes
  }

  private static func isVowelBefore(_ bytes: [UInt8]) -> Bool {
    guard bytes.count > 1 else { return false }
    return "aeiouq".utf8.contains(bytes[bytes.count - 2])
  }

  static let scandinavian: [Unicode.Scalar: String] = ["ä": "æ", "Ä": "Æ", "ö": "ø", "Ö": "Ø"]
  static let scandinavianFolding: [Unicode.Scalar: String] = [
    "å": "a", "ä": "a", "æ": "a", "Å": "A", "Ä": "A", "Æ": "A", "ö": "o", "ø": "o", "Ö": "O",
    "Ø": "O",
  ]
  static let arabic: [Unicode.Scalar: String] = [
    "آ": "ا", "أ": "ا", "إ": "ا", "ى": "ي", "ة": "ه", "ـ": "",
  ]
  static let persian: [Unicode.Scalar: String] = ["ی": "ي", "ے": "ي", "ک": "ك", "ۀ": "ه", "ۂ": "ه"]
  static let serbian: [Unicode.Scalar: String] = {
    let cyrillic = Array("абвгдђежзијклљмнњопрстћуфхцчџш".unicodeScalars)
    let latin = [
      "a", "b", "v", "g", "d", "dj", "e", "z", "z", "i", "j", "k", "l", "lj", "m", "n", "nj", "o",
      "p", "r", "s", "t", "c", "u", "f", "h", "c", "c", "dz", "s",
    ]
    return Dictionary(zip(cyrillic, latin)) { first, _ in first }
  }()

  /// Several characters that stand for one, and others; the longest are listed first.
  static func composed(_ word: [UInt8], _ table: [(from: String, to: String)]) -> [UInt8] {
    guard word.contains(where: { $0 >= 0x80 }) else { return word }
    var text = String(decoding: word, as: UTF8.self)
    for (from, to) in table { text = text.components(separatedBy: from).joined(separator: to) }
    return Array(text.utf8)
  }

  /// Letters of India with a dot below, and vowels of two parts.
  static let indic: [(from: String, to: String)] = [
    ("\u{9A4}\u{9CD}\u{200D}", "\u{9CE}"), ("\u{9A1}\u{9BC}", "\u{9DC}"),
    ("\u{9A2}\u{9BC}", "\u{9DD}"), ("\u{9AF}\u{9BC}", "\u{9DF}"), ("\u{9C7}\u{9BE}", "\u{9CB}"),
    ("\u{9C7}\u{9D7}", "\u{9CC}"), ("\u{93E}\u{947}", "\u{94B}"), ("\u{93E}\u{948}", "\u{94C}"),
    ("\u{905}\u{93E}", "\u{906}"),
  ]

  /// A nasal before another consonant is a dot; dots below, joiners and long vowels go.
  static let hindi: [(from: String, to: String)] = [
    ("\u{928}\u{94D}", "\u{902}"), ("\u{901}", "\u{902}"), ("\u{93C}", ""), ("\u{200D}", ""),
    ("\u{200C}", ""), ("\u{94D}", ""), ("\u{940}", "\u{93F}"), ("\u{942}", "\u{941}"),
    ("\u{908}", "\u{907}"), ("\u{90A}", "\u{909}"), ("\u{906}", "\u{905}"),
  ]

  static let bengali: [Unicode.Scalar: String] = [
    "\u{9C0}": "\u{9BF}", "\u{9C2}": "\u{9C1}", "\u{9DC}": "\u{9B0}", "\u{9DD}": "\u{9B0}",
    "\u{9B6}": "\u{9B8}", "\u{9B7}": "\u{9B8}", "\u{9A3}": "\u{9A8}", "\u{9CE}": "\u{9A4}",
    "\u{981}": "",
  ]

  static let sorani: [Unicode.Scalar: String] = [
    "\u{64A}": "\u{6CC}", "\u{649}": "\u{6CC}", "\u{643}": "\u{6A9}", "\u{6BE}": "\u{647}",
    "\u{629}": "\u{6D5}", "\u{640}": "", "\u{200C}": "",
  ]

  /// Without accents, and with one form of the last s.
  static func greek(_ word: [UInt8]) -> [UInt8] {
    replace(Folding.withoutDiacritics(word), ["ς": "σ"])
  }
}
