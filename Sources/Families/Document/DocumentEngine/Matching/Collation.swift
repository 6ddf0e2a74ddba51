import Collations
import EngineAPI

/// A language's rules for comparing strings, such as `{locale: "en", strength: 2}`. Strings are
/// compared by their sort keys.
///
/// **Source:** MongoDB 7.0 manual, "Collation".
struct Collation: Sendable, Equatable {
  private let locale: String
  private var rules: CollationRules

  /// The supported locales with a region or variant. MongoDB requires all others to be a bare
  /// language code.
  private static let variants = ["en_US", "de_AT", "fr_CA", "nb_NO", "de@collation=phonebook"]

  /// The sort key of a UTF-8 string.
  func key(of text: UnsafeRawBufferPointer) -> [UInt8] { CollationKey.make(Array(text), rules) }

  /// The specification with all defaults filled in, as `listIndexes` returns it.
  var document: BSONDocument {
    [
      "locale": .string(locale), "caseLevel": .bool(rules.contains(.caseLevel)),
      "caseFirst": rules.contains(.upperFirst)
        ? "upper" : rules.contains(.lowerFirst) ? "lower" : "off",
      "strength": .integer(rules.strength), "numericOrdering": .bool(rules.contains(.numeric)),
      "alternate": rules.contains(.shifted) ? "shifted" : "non-ignorable", "maxVariable": "punct",
      "normalization": false, "backwards": .bool(rules.contains(.backwards)),
    ]
  }

  /// Reads the collation of a request.
  /// - Returns: nil for `{locale: "simple"}`, which compares bytes.
  init?(requested document: BSONDocument) throws(EngineError) {
    guard let found = try Self.read(document, isStored: false) else { return nil }
    self = found
  }

  /// Reads the collation of a stored index, collection or view. Earlier releases stored locales and
  /// options that are now rejected. An unknown locale gets the root order.
  init?(stored value: BSONValue?) {
    guard let document = value?.document, let found = try? Self.read(document, isStored: true)
    else { return nil }
    self = found
  }

  private init(locale: String, rules: CollationRules) {
    (self.locale, self.rules) = (locale, rules)
  }

  private static func read(_ document: BSONDocument, isStored: Bool) throws(EngineError)
    -> Collation?
  {
    let (collation, isKnown) = try Options.read(document, of: "collation", isStored: isStored) {
      (options) throws(EngineError) in
      let locale = try options.requiredString("locale")
      let isWellFormed =
        variants.contains(locale)
        || locale.utf8.count == 2 && locale.allSatisfy { $0.isLowercase && $0.isASCII }
      let rules = isWellFormed || isStored ? CollationRules(locale: locale) : nil
      var collation = Collation(locale: locale, rules: (rules ?? .root).union(.nondeterministic))
      if locale == "hr" { collation.rules.insert(.cyrillicBeforeGreek) }
      try collation.read(options)
      return (collation, rules != nil)
    }
    if collation.locale == "simple" { return nil }
    guard isKnown || isStored else {
      let languages = Set(Tailoring.all.flatMap(\.languages)).filter { $0.utf8.count == 2 }
      throw .server(
        .badValue, "the collation locale '\(collation.locale)' is invalid or not supported",
        hint: "The supported locales are "
          + (languages.sorted() + variants).joined(separator: ", ") + ".")
    }
    return collation
  }

  private mutating func read(_ options: Options) throws(EngineError) {
    func set(_ flag: CollationRules, _ isOn: Bool?) {
      if let isOn { rules = isOn ? rules.union(flag) : rules.subtracting(flag) }
    }
    let strength = try options.integer("strength", atLeast: 0) ?? 3
    guard (1...5).contains(strength) else {
      let code: Options.Code = strength == 0 ? .badValue : 51024
      throw code.error("the collation strength must be from 1 to 5, not \(strength)")
    }
    rules.strength = strength
    set(.caseLevel, try options.bool("caseLevel"))
    set(.numeric, try options.bool("numericOrdering"))
    let alternate = try options.choice("alternate", among: ["non-ignorable", "shifted"])
    set(.shifted, alternate == "shifted")
    let caseFirst = try options.choice("caseFirst", among: ["off", "upper", "lower"])
    set(.upperFirst, caseFirst.map { $0 == "upper" })
    set(.lowerFirst, caseFirst.map { $0 == "lower" })
    set(.backwards, try options.bool("backwards"))
    let variable = try options.choice("maxVariable", among: ["punct", "space"])
    // Strings are always normalized, and there is one version of the rules.
    try options.ignoreHint("normalization", .bool)
    try options.ignoreHint("version", .string)
    guard !options.isStored else { return }
    if variable == "space", rules.contains(.shifted) {
      throw .server(.badValue, "the collation option maxVariable: 'space' is not supported")
    }
    if rules.contains(.backwards), strength == 1 {
      throw .server(.badValue, "'backwards' is invalid with 'strength' of 1")
    }
    if !rules.isDisjoint(with: [.upperFirst, .lowerFirst]), strength <= 2,
      !rules.contains(.caseLevel)
    {
      throw .server(
        .badValue, "'caseFirst' is invalid unless 'caseLevel' is on or 'strength' is greater than 2"
      )
    }
  }
}
