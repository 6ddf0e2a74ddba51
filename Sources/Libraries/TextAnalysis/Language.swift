/// A natural language that has a stemmer and a stop word list.
public enum Language: String, CaseIterable, Sendable {
  case danish, dutch, english, finnish, french, german, hungarian, italian, norwegian, portuguese
  case romanian, russian, spanish, swedish, turkish

  /// Looks up a language by its English name or ISO 639 code: `german`, `de`, `deu`.
  public init?(named name: String) {
    let name = name.lowercased()
    guard let language = Self.allCases.first(where: { $0.names.contains(name) }) else { return nil }
    self = language
  }

  private var names: [String] {
    switch self {
    case .danish: [rawValue, "da", "dan"]
    case .dutch: [rawValue, "nl", "nld", "dut"]
    case .english: [rawValue, "en", "eng"]
    case .finnish: [rawValue, "fi", "fin"]
    case .french: [rawValue, "fr", "fra", "fre"]
    case .german: [rawValue, "de", "deu", "ger"]
    case .hungarian: [rawValue, "hu", "hun"]
    case .italian: [rawValue, "it", "ita"]
    case .norwegian: [rawValue, "nb", "nn", "no", "nor", "nob"]
    case .portuguese: [rawValue, "pt", "por"]
    case .romanian: [rawValue, "ro", "ron", "rum"]
    case .russian: [rawValue, "ru", "rus"]
    case .spanish: [rawValue, "es", "spa"]
    case .swedish: [rawValue, "sv", "swe"]
    case .turkish: [rawValue, "tr", "tur"]
    }
  }
}
