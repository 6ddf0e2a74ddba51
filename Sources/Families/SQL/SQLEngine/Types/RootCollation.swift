/// The order of words in a dictionary, as ICU's root collation has it for letters: `a b C é f`.
///
///     key = primary weights 0 secondary weights 0 tertiary weights 0 the text itself
///           letters and digits accents            capitals           so that no two are equal
///
/// **Source:** Unicode Technical Standard #10 (the levels, accents in the order of DUCET); CLDR's
/// root collation (punctuation before digits before letters).
/// **Differs from the source:** letters outside of Latin come in the order of their code points,
/// and there are no contractions.
enum RootCollation {
  /// In order, as far as ASCII goes; every other symbol comes behind them.
  private static let symbols = Array(
    "\t\n\u{B}\u{C}\r _-,;:!?.'\"()[]{}@*/\\&#%`^+<=>|~$".unicodeScalars)

  /// Accents by the names that Unicode gives them, in the order in which they count.
  private static let accents = [
    "ACUTE", "GRAVE", "BREVE", "CIRCUMFLEX", "CARON", "RING ABOVE", "DIAERESIS", "DOUBLE ACUTE",
    "TILDE", "DOT ABOVE", "STROKE", "CEDILLA", "OGONEK", "MACRON", "TONOS", "HOOK ABOVE", "HORN",
    "DOT BELOW", "COMMA BELOW",
  ]

  private static let ligatures: [Unicode.Scalar: String] = [
    "ß": "ss", "ẞ": "SS", "æ": "ae", "Æ": "AE", "œ": "oe", "Œ": "OE", "ĳ": "ij", "Ĳ": "IJ",
    "ﬁ": "fi", "ﬂ": "fl",
  ]

  /// Letters by their names, to find what stands below an accent.
  private static let letters: [String: Unicode.Scalar] = {
    var letters: [String: Unicode.Scalar] = [:]
    for value: UInt32 in Array(0x41...0x7A) + Array(0x391...0x3C9) + Array(0x410...0x44F) {
      guard let scalar = Unicode.Scalar(value), let name = scalar.properties.name else { continue }
      letters[name] = scalar
    }
    return letters
  }()

  /// What has this order when its bytes are compared.
  static func key(of text: [UInt8]) -> [UInt8] {
    var levels: (primary: [UInt8], secondary: [UInt8], tertiary: [UInt8]) = ([], [], [])
    for scalar in String(decoding: text, as: UTF8.self).unicodeScalars {
      for part in ligatures[scalar].map({ Array($0.unicodeScalars) }) ?? [scalar] {
        add(part, isPart: ligatures[scalar] != nil, to: &levels)
      }
    }
    return levels.primary + [0] + levels.secondary + [0] + levels.tertiary + [0] + text
  }

  private static func add(
    _ scalar: Unicode.Scalar, isPart: Bool,
    to levels: inout (primary: [UInt8], secondary: [UInt8], tertiary: [UInt8])
  ) {
    let properties = scalar.properties
    if properties.generalCategory == .nonspacingMark {
      guard !levels.secondary.isEmpty else { return }
      let weight =
        accents.firstIndex { properties.name == "COMBINING \($0) ACCENT" }
        ?? accents.firstIndex { properties.name?.contains($0) ?? false } ?? accents.count
      return levels.secondary[levels.secondary.count - 1] = UInt8(2 + weight)
    }
    guard let weight = primary(of: base(of: scalar)) else { return }
    levels.primary += weight
    levels.secondary.append(accent(of: scalar))
    levels.tertiary.append(properties.isUppercase ? 3 : isPart ? 2 : 1)
  }

  /// The letter without its accents.
  private static func base(of scalar: Unicode.Scalar) -> Unicode.Scalar {
    guard !scalar.isASCII, let name = scalar.properties.name, let end = place(ofAccentIn: name)
    else { return scalar }
    return letters[String(name[..<end])] ?? scalar
  }

  private static func accent(of scalar: Unicode.Scalar) -> UInt8 {
    guard !scalar.isASCII, let name = scalar.properties.name, let end = place(ofAccentIn: name)
    else { return 1 }
    let rest = name[end...].dropFirst(" WITH ".count)
    return UInt8(2 + (accents.firstIndex { rest.hasPrefix($0) } ?? accents.count))
  }

  private static func place(ofAccentIn name: String) -> String.Index? {
    let words = Array(" WITH ".utf8)
    var place = name.utf8.startIndex
    while place < name.utf8.endIndex {
      if name.utf8[place...].starts(with: words) { return place }
      place = name.utf8.index(after: place)
    }
    return nil
  }

  /// nil for controls, which do not count.
  private static func primary(of scalar: Unicode.Scalar) -> [UInt8]? {
    if let index = symbols.firstIndex(of: scalar) { return [2, UInt8(index + 1)] }
    let properties = scalar.properties
    if properties.generalCategory == .control || properties.generalCategory == .format {
      return nil
    }
    let group: UInt8 = properties.isAlphabetic ? 5 : properties.numericType != nil ? 4 : 3
    if group == 4, let value = properties.numericValue, value >= 0, value < 200 {
      return [4, UInt8(value) + 1]
    }
    // Capitals differ on the third level only.
    let value = properties.lowercaseMapping.unicodeScalars.first?.value ?? scalar.value
    return [group, UInt8(value >> 16) + 1, UInt8(value >> 8 & 0xFF), UInt8(value & 0xFF)]
  }
}
