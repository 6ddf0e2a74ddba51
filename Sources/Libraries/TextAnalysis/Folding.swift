import UnicodeText

/// Case and accent folding for search terms.
public enum Folding {
  /// Converts a word to lowercase.
  /// - Parameter word: UTF-8. Invalid bytes become U+FFFD.
  public static func lowercased(_ word: [UInt8]) -> [UInt8] {
    if word.allSatisfy({ $0 < 0x80 }) {
      return word.map { $0 &- 0x41 < 26 ? $0 | 0x20 : $0 }
    }
    var bytes: [UInt8] = []
    bytes.reserveCapacity(word.count)
    for scalar in String(decoding: word, as: UTF8.self).unicodeScalars {
      bytes += scalar.properties.lowercaseMapping.utf8
    }
    return bytes
  }

  /// Removes accents and expands ligatures: `Crème` → `Creme`, `Straße` → `Strasse`.
  public static func withoutDiacritics(_ word: [UInt8]) -> [UInt8] {
    if word.allSatisfy({ $0 < 0x80 }) { return word }
    var bytes: [UInt8] = []
    bytes.reserveCapacity(word.count)
    for scalar in String(decoding: word, as: UTF8.self).unicodeScalars {
      if let letters = ligatures[scalar] {
        bytes += letters.utf8
      } else if scalar.properties.generalCategory != .nonspacingMark {
        bytes += base(of: scalar)
      }
    }
    return bytes
  }

  /// Replacements for characters that do not decompose into a base letter and an accent.
  private static let ligatures: [Unicode.Scalar: String] = [
    "ß": "ss", "ẞ": "SS", "æ": "ae", "Æ": "AE", "œ": "oe", "Œ": "OE", "ø": "o", "Ø": "O", "đ": "d",
    "Đ": "D", "ł": "l", "Ł": "L", "ð": "d", "Ð": "D", "þ": "th", "Þ": "TH", "ı": "i", "ħ": "h",
    "Ħ": "H", "ŋ": "n", "Ŋ": "N", "’": "'", "‘": "'", "ﬁ": "fi", "ﬂ": "fl", "ĳ": "ij", "Ĳ": "IJ",
  ]

  /// A Latin, Greek or Cyrillic letter without the marks of its canonical decomposition.
  private static func base(of scalar: Unicode.Scalar) -> [UInt8] {
    let own = String(scalar)
    guard [0xC0...0x24F, 0x370...0x52F, 0x1E00...0x1FFF].contains(where: { $0 ~= scalar.value }),
      let base = NormalizationForm.nfd.normalize(own).unicodeScalars.first,
      [0x41...0x5A, 0x61...0x7A, 0x391...0x3C9, 0x410...0x44F].contains(where: { $0 ~= base.value })
    else { return Array(own.utf8) }
    return Array(String(base).utf8)
  }
}
