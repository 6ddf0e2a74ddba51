import UnicodeText

/// The order of `localeCompare`: base letters first, then accents, then case.
///
/// **Source:** ECMA-402, `Intl.Collator`. **Differs:** base letters and symbols compare by code
/// point, and only locales with the root collation are accepted.
struct LocaleOrder {
  private var isNumeric = false
  private var comparesAccents = true
  private var comparesCase = true
  private var isUpperFirst = false
  private var ignoresPunctuation = false

  /// Reads the locale and the options of a call.
  init(_ call: Invocation) throws(ScriptFault) {
    let realm = call.realm
    // Of a list, the first locale counts.
    if !call[1].isNothing, let locale = try realm.text(of: call[1]).split(separator: ",").first,
      !CollationLocale.hasRootOrder(String(locale))
    {
      throw realm.unsupported("the collation locale '\(locale)' is not supported")
    }
    guard case .object(let options) = call[2] else { return }
    func option(_ name: String) throws(ScriptFault) -> String {
      try realm.text(of: try realm.get(options, name))
    }
    isNumeric = try option("numeric") == "true"
    isUpperFirst = try option("caseFirst") == "upper"
    ignoresPunctuation = try option("ignorePunctuation") == "true"
    let sensitivity = try option("sensitivity")
    comparesAccents = !["base", "case"].contains(sensitivity)
    comparesCase = !["base", "accent"].contains(sensitivity)
  }

  func compare(_ a: String, _ b: String) -> Int {
    let (first, second) = (key(of: a), key(of: b))
    return first == second ? 0 : first.lexicographicallyPrecedes(second) ? -1 : 1
  }

  private func key(of text: String) -> [UInt32] {
    var (letters, accents, cases): ([UInt32], [UInt32], [UInt32]) = ([], [], [])
    var rest = NormalizationForm.nfd.normalize(text).unicodeScalars[...]
    while let scalar = rest.first {
      let digits = isNumeric ? rest.prefix { "0"..."9" ~= $0 } : rest.prefix(0)
      rest = rest.dropFirst(max(1, digits.count))
      let properties = scalar.properties
      // Symbols sort before digits, and digits before letters.
      let rank: UInt32 = properties.isAlphabetic ? 3 : properties.numericType != nil ? 2 : 1
      if properties.generalCategory == .nonspacingMark {
        accents.append(scalar.value)
      } else if !digits.isEmpty {
        let significant = digits.drop { $0 == "0" }.map(\.value)
        letters += [rank, UInt32(clamping: significant.count)] + significant
      } else if rank > 1 || !ignoresPunctuation {
        letters += [rank, (properties.lowercaseMapping.unicodeScalars.first ?? scalar).value]
        accents.append(1)
        cases.append(properties.isUppercase == isUpperFirst ? 1 : 2)
      }
    }
    return letters + [0] + (comparesAccents ? accents : []) + [0] + (comparesCase ? cases : [])
  }
}
