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

  /// A letter without the marks that the standard composes it with.
  private static func base(of scalar: Unicode.Scalar) -> [UInt8] {
    guard
      (0xC0...0x24F).contains(scalar.value) || (0x370...0x52F).contains(scalar.value)
        || (0x1E00...0x1FFF).contains(scalar.value), let letters = compositions[scalar]
    else { return Array(String(scalar).utf8) }
    return Array(String(letters).utf8)
  }

  /// The marks that letters of Latin, Greek and Cyrillic are composed with.
  private static let combiningMarks: [UInt32] =
    Array(0x300...0x304) + Array(0x306...0x30C) + [0x30F, 0x311, 0x313, 0x314, 0x31B]
    + Array(0x323...0x328) + [0x32D, 0x32E, 0x330, 0x331, 0x342, 0x345]

  /// Each letter of the scripts above with a mark: its base. Equal strings have equal characters,
  /// so a base with a mark behind it finds the letter that it makes.
  private static let compositions: [Unicode.Scalar: Unicode.Scalar] = {
    let composed = (0xC0...0x24F).map { $0 } + (0x370...0x52F) + (0x1E00...0x1FFF)
    let letters = composed.compactMap { Unicode.Scalar(UInt32($0)) }
    let known = Dictionary(letters.map { (Character($0), $0) }) { first, _ in first }
    let marks = combiningMarks.compactMap { Unicode.Scalar($0) }
    var bases: [Unicode.Scalar: Unicode.Scalar] = [:]
    // Letters that are made of a letter with a mark already take another round.
    var frontier = (0x41...0x7A).compactMap { Unicode.Scalar(UInt32($0)) }
      .filter(\.properties.isAlphabetic).map { (letter: $0, base: $0) }
    frontier += letters.filter {
      (0x391...0x3C9).contains($0.value) || (0x410...0x44F).contains($0.value)
    }
    .map { ($0, $0) }
    while !frontier.isEmpty {
      var next: [(letter: Unicode.Scalar, base: Unicode.Scalar)] = []
      for (letter, base) in frontier {
        for mark in marks {
          var text = String(letter)
          text.unicodeScalars.append(mark)
          guard let character = text.first, text.count == 1, let made = known[character],
            bases[made] == nil, made != base
          else { continue }
          bases[made] = base
          next.append((made, base))
        }
      }
      frontier = next
    }
    return bases
  }()
}
