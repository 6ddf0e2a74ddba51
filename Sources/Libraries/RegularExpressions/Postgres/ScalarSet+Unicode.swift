/// Character classes and case folding for Unicode-aware locales.
///
/// **Source:** ICU's definitions of the POSIX classes, which use the general category.
extension ScalarSet {
  /// The members of a class such as `alpha`; nil if there is no such class.
  static func named(_ name: String, isUnicode: Bool) -> ScalarSet? {
    guard isUnicode else { return classes[name] }
    return switch name {
    case "alpha": letters
    case "digit": digits
    case "alnum": ScalarSet(letters.ranges + digits.ranges)
    case "word": wordCharacters
    case "upper": capitals
    case "lower": smallLetters
    case "space": spaces
    case "punct": punctuation
    case "graph": visible
    case "print": ScalarSet(visible.ranges + of([.spaceSeparator]).ranges)
    default: classes[name]
    }
  }

  static let wordCharacters = ScalarSet(letters.ranges + digits.ranges + [95...95])

  private static let letters = of([
    .uppercaseLetter, .lowercaseLetter, .titlecaseLetter, .modifierLetter, .otherLetter,
  ])
  private static let digits = of([.decimalNumber])
  private static let capitals = of([.uppercaseLetter])
  private static let smallLetters = of([.lowercaseLetter])
  private static let spaces = matching { $0.isWhitespace }
  private static let punctuation = of([
    .connectorPunctuation, .dashPunctuation, .openPunctuation, .closePunctuation,
    .initialPunctuation, .finalPunctuation, .otherPunctuation,
  ])
  private static let visible = matching {
    !$0.isWhitespace && ![.control, .format, .unassigned].contains($0.generalCategory)
  }

  private static func of(_ categories: [Unicode.GeneralCategory]) -> ScalarSet {
    matching { categories.contains($0.generalCategory) }
  }

  /// The planes after the third hold only tags and private characters.
  private static func matching(_ test: (Unicode.Scalar.Properties) -> Bool) -> ScalarSet {
    var ranges: [ClosedRange<UInt32>] = []
    for value in UInt32(0)..<0x40000 {
      guard let scalar = Unicode.Scalar(value), test(scalar.properties) else { continue }
      let start = ranges.last?.upperBound == value &- 1 ? ranges.removeLast().lowerBound : value
      ranges.append(start...value)
    }
    return ScalarSet(ranges)
  }

  /// The set extended with the other case of each letter.
  func ignoringCase(isUnicode: Bool) -> ScalarSet {
    guard isUnicode else { return ignoringCase }
    // U+1E944 is past the last letter that has two cases.
    let cased = ranges.lazy.flatMap { $0.clamped(to: 0...0x1E944) }
    return ScalarSet(ranges + cased.flatMap(Self.otherCases).map { $0...$0 })
  }

  static func otherCases(of value: UInt32) -> [UInt32] {
    guard let properties = Unicode.Scalar(value)?.properties, properties.isCased else { return [] }
    return [properties.lowercaseMapping, properties.uppercaseMapping].compactMap { text in
      text.unicodeScalars.count == 1 ? text.unicodeScalars.first?.value : nil
    }
  }
}
