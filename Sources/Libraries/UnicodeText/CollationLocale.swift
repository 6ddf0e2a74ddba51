/// The locales whose collation is the root collation, which is the only one that Loupe implements.
///
/// **Source:** Unicode CLDR, `common/collation`.
public enum CollationLocale {
  private static let rootLanguages: Set<Substring> = [
    "und", "en", "de", "fr", "it", "pt", "nl", "id", "ms", "ga", "lb", "sw", "zu",
  ]

  /// - Parameter name: a language with an optional region, such as `de`, `en_US` or `pt-BR`.
  ///   Variants and keywords (`en_US_POSIX`, `de@collation=phonebook`) change the order.
  public static func hasRootOrder(_ name: String) -> Bool {
    let parts = name.split { $0 == "_" || $0 == "-" }
    guard let language = parts.first, rootLanguages.contains(language) else { return false }
    // Canadian French compares accents from right to left.
    return parts.count == 1 || parts.count == 2 && parts[1].count <= 3 && parts != ["fr", "CA"]
  }
}
