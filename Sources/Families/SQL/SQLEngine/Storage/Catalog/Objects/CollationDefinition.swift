import Collations
import EngineAPI
import SQLSyntax

/// A row of pg_collation: a built-in collation, or a view of a ``CatalogEntry``.
struct CollationDefinition: Sendable {
  enum Provider: String { case icu, libc, `default` }

  var id: ObjectID
  var schema = Catalog.systemSchema
  var name: String
  var provider: Provider
  /// The ICU locale, or LC_COLLATE.
  var locale: String
  /// LC_CTYPE; only for libc.
  var characterLocale: String?
  var isDeterministic = true

  /// The collation rules; nil if Loupe does not implement the locale.
  var rules: CollationRules? {
    guard provider != .icu else {
      return CollationRules(locale: locale)?.union(isDeterministic ? [] : .nondeterministic)
    }
    let locales = ["C": CollationRules.bytes, "POSIX": .bytes]
      .merging(["C.utf8": .unicodeCase, "C.UTF-8": .unicodeCase]) { first, _ in first }
    return locales[locale] == nil ? nil : locales[characterLocale ?? locale]
  }

  var collation: Collation { Collation(id: id, rules: rules ?? .bytes) }

  /// The log stores the IDs, which follow from this order, so add new locales at the end.
  private static let icuLocales = """
    und bg bg-BG ca ca-ES cs cs-CZ da da-DK de de-AT de-CH de-DE el el-GR en en-AU en-CA en-GB \
    en-IE en-IN en-NZ en-US en-ZA es es-419 es-AR es-CL es-CO es-ES es-MX es-US et et-EE fi \
    fi-FI fr fr-BE fr-CA fr-CH fr-FR ga ga-IE hr hr-HR id id-ID it it-CH it-IT lb lb-LU ms \
    ms-MY nb nb-NO nl nl-BE nl-NL nn nn-NO no pl pl-PL pt pt-BR pt-PT ro ro-RO ru ru-RU sk \
    sk-SK sl sl-SI sv sv-FI sv-SE sw tr tr-TR uk uk-UA zu
    """

  static let builtins: [CollationDefinition] = {
    let fixed = [
      CollationDefinition(
        id: Collation.defaultID, name: "default", provider: .default, locale: "C"),
      libc(Collation.cID, "C", "C"), libc(951, "POSIX", "POSIX"), libc(12340, "ucs_basic", "C"),
      libc(12341, "C.utf8", "C.utf8"),
    ]
    return fixed
      + icuLocales.split(separator: " ").enumerated().map { index, locale in
        CollationDefinition(
          id: 12342 + ObjectID(index), name: "\(locale)-x-icu", provider: .icu,
          locale: String(locale))
      }
  }()

  private static func libc(_ id: ObjectID, _ name: String, _ locale: String) -> Self {
    Self(id: id, name: name, provider: .libc, locale: locale, characterLocale: locale)
  }

  /// Looks up a built-in collation. An unlisted region falls back to its language.
  static func builtin(named name: String) -> CollationDefinition? {
    if let found = builtins.first(where: { $0.name == name }) { return found }
    let parts = name.split(separator: "-")
    guard parts.count == 4, name.hasSuffix("-x-icu"), parts[1].count <= 3 else { return nil }
    return builtins.first { $0.name == "\(parts[0])-x-icu" }
  }

  /// The options of the CREATE COLLATION statement that defines it.
  var options: String {
    var parts = ["provider = \(provider.rawValue)"]
    if !isDeterministic { parts.append("deterministic = false") }
    if let characterLocale, characterLocale != locale {
      parts.append("lc_collate = \(Deparser.literal(locale))")
      parts.append("lc_ctype = \(Deparser.literal(characterLocale))")
    } else {
      parts.append("locale = \(Deparser.literal(locale))")
    }
    return parts.joined(separator: ", ")
  }
}

extension CollationDefinition {
  init(_ entry: CatalogEntry) {
    self.init(
      id: entry.id, schema: entry.container, name: entry.name,
      provider: entry["provider"].flatMap(Provider.init) ?? .icu, locale: entry["locale"] ?? "",
      characterLocale: entry["ctype"], isDeterministic: !entry[flag: "nondeterministic"])
  }

  var entry: CatalogEntry {
    var entry = CatalogEntry(id: id, kind: .collation, container: schema, name: name)
    entry["provider"] = provider.rawValue
    entry["locale"] = locale
    entry["ctype"] = characterLocale
    entry[flag: "nondeterministic"] = !isDeterministic
    return entry
  }
}
