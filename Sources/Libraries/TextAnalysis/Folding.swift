import UnicodeText

/// Makes words alike that differ in case or in accents only.
public enum Folding {
  /// A word in lower case.
  /// - Parameter word: UTF-8; bytes that are none become U+FFFD.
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

  /// A word without accents and ligatures: `Crème` → `Creme`, `Straße` → `Strasse`.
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

  /// Letters that no accent makes of another one.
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
