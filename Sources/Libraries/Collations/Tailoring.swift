import UnicodeText

/// How the alphabet of a language differs from the root order.
///
/// In the rules, `&n<ñ` makes ñ a separate letter after n. `<<` sorts a letter as an accented form
/// of the previous one, and `<<<` as a variant of it. Rules name lowercase letters only.
///
/// **Source:** the rule syntax of Unicode Technical Standard 35, part 5. The orders were checked
/// against PostgreSQL 15 with ICU 72.
public struct Tailoring: Sendable {
  public let languages: [String]
  /// The value of the locale's `co` key.
  public let variant: String
  /// The script that sorts before Latin.
  let nativeScript: CollationElement.Group?
  /// The elements of letters and letter sequences, in lowercase and normalization form D.
  private var mappings: [[Unicode.Scalar]: [CollationElement]] = [:]
  private var starters: Set<Unicode.Scalar> = []

  /// sql's log stores indices into this list, so add new entries at its end.
  public static let all = [
    Tailoring("und root en de fr it pt nl id ms ga lb sw zu ca", ""),
    Tailoring("de", "&ae<<ä&oe<<ö&ue<<ü", variant: "phonebk"),
    Tailoring("sv", "&d<<đ<<ð&th<<<þ&y<<ü<<ű&ƅ<å<ä<<æ<<ę<ö<<ø<<ő<<œ<<ô"),
    Tailoring("fi", "&y<<ü&ƅ<å<ä<<æ<ö<<ø"),
    Tailoring("da", "&d<<đ<<ð&th<<<þ&y<<ü<<ű&ƅ<æ<<ä<ø<<ö<<ő<å<<<aa"),
    Tailoring("nb nn no", "&d<<đ<<ð&th<<<þ&y<<ü<<ű&ƅ<æ<<ä<<ę<ø<<ö<<ő<<œ<å<<aa"),
    Tailoring("es", "&n<ñ"),
    Tailoring("pl", "&a<ą&c<ć&e<ę&l<ł&n<ń&o<ó&s<ś&z<ź<ż"),
    Tailoring("cs", "&c<č&h<ch&r<ř&s<š&z<ž"),
    Tailoring("sk", "&a<ä&c<č&h<ch&o<ô&r<ř&s<š&z<ž"),
    Tailoring("sl", "&c<č<ć&d<đ&s<š&z<ž"),
    Tailoring("hr", "&c<č<ć&d<dž<đ&l<lj&n<nj&s<š&z<ž"),
    Tailoring("ro", "&a<ă<â&i<î&s<ş&t<ţ&ş=ș&ţ=ț"),
    Tailoring("tr", "&c<ç&g<ğ&h<ı&o<ö&s<ş&u<ü"),
    Tailoring("et", "&s<š<z<ž&w<õ<ä<ö<ü"),
    Tailoring("ru bg", "", nativeScript: .cyrillic),
    Tailoring("uk", "&г<ґ&і<ї", nativeScript: .cyrillic),
    Tailoring("el", "", nativeScript: .greek),
  ]

  static func index(language: String, variant: String) -> Int? {
    let variant = variant == "phonebook" ? "phonebk" : variant
    return all.firstIndex { $0.languages.contains(language) && $0.variant == variant }
  }

  /// Whether I is the capital of ı, and İ that of i.
  public var hasDotlessI: Bool { languages == ["tr"] }

  private init(
    _ languages: String, _ rules: String, variant: String = "standard",
    nativeScript: CollationElement.Group? = nil
  ) {
    self.languages = languages.split(separator: " ").map(String.init)
    self.variant = variant
    self.nativeScript = nativeScript
    // Cyrillic short i (й) sorts as a separate letter, although it has a decomposition.
    var short: [CollationElement] = []
    CollationElement.append("й", to: &short)
    map("й", to: short)
    for rule in rules.split(separator: "&") { add(rule) }
  }

  private mutating func add(_ rule: Substring) {
    func isRelation(_ character: Character) -> Bool { character == "<" || character == "=" }
    var rest = rule.drop { !isRelation($0) }
    var current = elements(of: Self.decomposed(String(rule[..<rest.startIndex])))
    while !rest.isEmpty {
      let relation = rest.prefix(while: isRelation)
      let letters = rest.dropFirst(relation.count).prefix { !isRelation($0) }
      rest = rest[letters.endIndex...]
      switch relation {
      case "<": current = [CollationElement(primary: current[0].primary + 1)]
      case "<<": current[current.count - 1].secondary += 1
      case "<<<": current[current.count - 1].tertiary += 1
      default: break
      }
      map(String(letters), to: current)
    }
  }

  private mutating func map(_ letters: String, to elements: [CollationElement]) {
    let scalars = Self.decomposed(letters)
    mappings[scalars] = elements
    starters.insert(scalars[0])
  }

  static func decomposed(_ text: String) -> [Unicode.Scalar] {
    Array(NormalizationForm.nfd.normalize(text).unicodeScalars)
  }

  /// - Parameter text: code points in normalization form D.
  func elements(of text: [Unicode.Scalar]) -> [CollationElement] {
    var result: [CollationElement] = []
    result.reserveCapacity(text.count)
    let hasDotlessI = hasDotlessI
    var index = 0
    while index < text.count {
      let isDottedI = hasDotlessI && text[index...].starts(with: ["I", "\u{307}"])
      let first = hasDotlessI && text[index] == "I" && !isDottedI ? "ı" : text[index].lowercased
      if starters.contains(first), let (count, elements) = longestMatch(first, text[index...]) {
        result += elements
        index += count
      } else {
        CollationElement.append(text[index], to: &result)
        index += isDottedI ? 2 : 1
      }
    }
    return result
  }

  private func longestMatch(_ first: Unicode.Scalar, _ text: ArraySlice<Unicode.Scalar>)
    -> (count: Int, elements: [CollationElement])?
  {
    let isUpper = text.first != first
    for count in (1...min(3, text.count)).reversed() {
      let rest = text.dropFirst().prefix(count - 1)
      let lower = rest.map(\.lowercased)
      let hasUpperRest = !rest.elementsEqual(lower)
      // "Ch" and "CH" are one letter, but "cH" is two.
      guard var elements = mappings[[first] + lower], isUpper || !hasUpperRest else { continue }
      for index in elements.indices {
        elements[index].isUpper = isUpper
        if hasUpperRest { elements[index].tertiary += 1 }
      }
      return (count, elements)
    }
    return nil
  }
}
