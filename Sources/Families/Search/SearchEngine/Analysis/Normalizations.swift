import TextAnalysis
import UnicodeText

/// Filters without options that map the variant spellings of a script to one.
enum Normalizations {
  static let all: [String: @Sendable ([UInt8]) -> [UInt8]] = [
    "uppercase": LetterCase.upper, "trim": trim, "decimal_digit": digits, "cjk_width": width,
    "german_normalization": german,
    "scandinavian_normalization": rules(
      "ä>æ Ä>Æ ö>ø Ö>Ø " + digraphs(["aa": "åÅ", "ao": "åÅ", "ae": "æÆ", "oe": "øØ", "oo": "øØ"])),
    "scandinavian_folding": rules(
      "å>a ä>a æ>a Å>A Ä>A Æ>A ö>o ø>o Ö>O Ø>O "
        + digraphs(["aa": "aA", "ao": "aA", "ae": "aA", "oe": "oO", "oo": "oO"])),
    "arabic_normalization": rules(
      """
      \u{622}>\u{627} \u{623}>\u{627} \u{625}>\u{627} \u{649}>\u{64A} \u{629}>\u{647} \u{640}>
      \u{64B}> \u{64C}> \u{64D}> \u{64E}> \u{64F}> \u{650}> \u{651}> \u{652}>
      """),
    "persian_normalization": rules(
      "\u{6CC}>\u{64A} \u{6D2}>\u{64A} \u{6A9}>\u{643} \u{6C0}>\u{647} \u{6C1}>\u{647} \u{654}>"),
    "sorani_normalization": sorani,
    "serbian_normalization": rules(
      """
      а>a б>b в>v г>g д>d ђ>dj đ>dj е>e ж>z з>z ž>z и>i ј>j к>k л>l љ>lj м>m н>n њ>nj о>o п>p р>r
      с>s т>t ћ>c ц>c ч>c č>c ć>c у>u ф>f х>h џ>dz ш>s š>s
      """),
    "indic_normalization": rules(indicCompositions),
    // Nasals become the anusvara, long vowels become short, and nuktas and joiners are removed.
    "hindi_normalization": rules(
      """
      \u{928}\u{94D}>\u{902} \u{901}>\u{902} \u{93C}> \u{200D}> \u{200C}> \u{94D}> \u{929}>\u{928}
      \u{931}>\u{930} \u{934}>\u{933} \u{958}>\u{915} \u{959}>\u{916} \u{95A}>\u{917}
      \u{95B}>\u{91C} \u{95C}>\u{921} \u{95D}>\u{922} \u{95E}>\u{92B} \u{95F}>\u{92F}
      \u{945}>\u{947} \u{946}>\u{947} \u{949}>\u{94B} \u{94A}>\u{94B} \u{90D}>\u{90F}
      \u{90E}>\u{90F} \u{911}>\u{913} \u{912}>\u{913} \u{972}>\u{905} \u{906}>\u{905}
      \u{908}>\u{907} \u{90A}>\u{909} \u{960}>\u{90B} \u{961}>\u{90C} \u{910}>\u{90F}
      \u{914}>\u{913} \u{940}>\u{93F} \u{942}>\u{941} \u{944}>\u{943} \u{963}>\u{962}
      \u{948}>\u{947} \u{94C}>\u{94B}
      """),
    "bengali_normalization": bengali,
  ]

  /// Replaces sequences of characters in one pass. Of the rules `from>to`, the first that matches
  /// wins.
  private static func rules(_ table: String) -> @Sendable ([UInt8]) -> [UInt8] {
    let rules = table.unicodeScalars.split { $0 == " " || $0 == "\n" }.map { rule in
      rule.split(separator: ">", omittingEmptySubsequences: false).map(Array.init)
    }
    let rulesByStart = Dictionary(grouping: rules) { $0[0][0] }
    return { word in
      var (rest, result) = (word.scalars[...], [Unicode.Scalar]())
      while let scalar = rest.first {
        let rule = rulesByStart[scalar]?.first { rest.starts(with: $0[0]) } ?? [[scalar], [scalar]]
        result += rule[1]
        rest = rest.dropFirst(rule[0].count)
      }
      return result.utf8Bytes
    }
  }

  /// Builds case-insensitive rules for letter pairs. The first letter determines the result's case.
  private static func digraphs(_ table: KeyValuePairs<String, String>) -> String {
    table.flatMap { pair, cases in
      [pair.suffix(1).lowercased(), pair.suffix(1).uppercased()].flatMap { second in
        [
          "\(pair.prefix(1))\(second)>\(cases.prefix(1))",
          "\(pair.prefix(1).uppercased())\(second)>\(cases.suffix(1))",
        ]
      }
    }.joined(separator: " ")
  }

  private static func trim(_ word: [UInt8]) -> [UInt8] {
    var scalars = word.scalars.drop(while: \.isJavaWhitespace)
    while scalars.last?.isJavaWhitespace == true { scalars.removeLast() }
    return scalars.utf8Bytes
  }

  private static func digits(_ word: [UInt8]) -> [UInt8] {
    guard word.contains(where: { $0 >= 0x80 }) else { return word }
    return word.scalars.map { scalar in
      guard scalar.isJavaDigit, let value = scalar.properties.numericValue else { return scalar }
      return Unicode.Scalar(0x30 + UInt8(clamping: Int(value)))
    }.utf8Bytes
  }

  /// Converts fullwidth ASCII and halfwidth Katakana to their normal widths.
  private static func width(_ word: [UInt8]) -> [UInt8] {
    guard word.contains(0xEF) else { return word }
    var result: [Unicode.Scalar] = []
    for scalar in word.scalars {
      guard 0xFF01...0xFF5E ~= scalar.value || 0xFF65...0xFF9F ~= scalar.value else {
        result.append(scalar)
        continue
      }
      // A voicing mark combines with the kana before it.
      let base =
        scalar.value >= 0xFF9E && 0x30A6...0x30FD ~= result.last?.value ?? 0
        ? result.popLast() : nil
      result +=
        NormalizationForm.nfkc.normalize([base, scalar].compactMap { $0 }.utf8Bytes).scalars
    }
    return result.utf8Bytes
  }

  /// `ß` becomes `ss`, and umlauts and their spellings `ae`, `oe` and `ue` become plain vowels.
  private static func german(_ word: [UInt8]) -> [UInt8] {
    enum State { case consonant, vowel, mayBeUmlaut }
    var (state, result) = (State.consonant, [Unicode.Scalar]())
    for scalar in word.scalars {
      let before = state
      switch scalar {
      case "a", "o": state = .mayBeUmlaut
      case "u": state = before == .consonant ? .mayBeUmlaut : .vowel
      case "e", "i", "q", "y", "ä", "ö", "ü": state = .vowel
      default: state = .consonant
      }
      switch scalar {
      case "e" where before == .mayBeUmlaut: break
      case "ß": result += ["s", "s"]
      default:
        result.append(scalar == "ä" ? "a" : scalar == "ö" ? "o" : scalar == "ü" ? "u" : scalar)
      }
    }
    return result.utf8Bytes
  }

  private static let soraniLetters = rules(
    """
    \u{64A}>\u{6CC} \u{649}>\u{6CC} \u{643}>\u{6A9} \u{647}\u{200C}>\u{6D5} \u{200C}>
    \u{6BE}>\u{647} \u{629}>\u{6D5} \u{692}>\u{695} \u{640}> \u{64B}> \u{64C}> \u{64D}> \u{64E}>
    \u{64F}> \u{650}> \u{651}> \u{652}>
    """)

  /// A final heh and an initial reh have their own forms.
  private static func sorani(_ word: [UInt8]) -> [UInt8] {
    var scalars = word.scalars
    if scalars.last == "\u{647}" { scalars[scalars.count - 1] = "\u{6D5}" }
    if scalars.first == "\u{631}" { scalars[0] = "\u{695}" }
    return soraniLetters(scalars.utf8Bytes)
  }
}

/// Case mapping of single characters, as in Java: `ß` has no upper case, and `İ` becomes `i`.
enum LetterCase {
  static let languages = ["greek", "irish", "turkish"]

  static func lower(_ word: [UInt8]) -> [UInt8] {
    guard word.contains(where: { $0 >= 0x80 }) else {
      return word.map { $0 &- 0x41 < 26 ? $0 | 0x20 : $0 }
    }
    return word.scalars.map { $0.properties.lowercaseMapping.unicodeScalars.first ?? $0 }.utf8Bytes
  }

  static func upper(_ word: [UInt8]) -> [UInt8] {
    word.scalars.map { scalar in
      let mapped = Array(scalar.properties.uppercaseMapping.unicodeScalars)
      if mapped.count == 1 { return mapped[0] }
      let title = Array(scalar.properties.titlecaseMapping.unicodeScalars)
      return title.count == 1 ? title[0] : scalar
    }.utf8Bytes
  }

  /// The `lowercase` filter.
  static func filter(_ language: String? = nil) -> TokenFilter {
    var filter = TokenFilter.each(lower)
    switch language {
    case "greek": filter = .each { lower($0).scalars.flatMap(plainGreek).utf8Bytes }
    case "turkish": filter = .each { lower($0.scalars.map { $0 == "I" ? "ı" : $0 }.utf8Bytes) }
    case "irish":
      filter = .each { word in
        let letters = word.scalars
        let isPrefixed =
          letters.count > 1 && "nt".unicodeScalars.contains(letters[0])
          && "AEIOUÁÉÍÓÚ".unicodeScalars.contains(letters[1])
        return lower(isPrefixed ? [word[0], 0x2D] + word.dropFirst() : word)
      }
    default:
      // Most words are ASCII, and are changed in place.
      filter.applyToWord = { word in
        for index in word.indices {
          let byte = word[index]
          if byte >= 0x80 {
            word = lower(word)
            break
          }
          if byte &- 0x41 < 26 { word[index] = byte | 0x20 }
        }
        return true
      }
    }
    filter.name = "lowercase"
    return filter
  }

  private static func plainGreek(_ scalar: Unicode.Scalar) -> [Unicode.Scalar] {
    guard 0x390...0x3CE ~= scalar.value else { return [scalar] }
    return scalar == "ς" ? ["σ"] : Folding.withoutDiacritics([scalar].utf8Bytes).scalars
  }
}
