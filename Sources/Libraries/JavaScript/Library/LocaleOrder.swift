import Collations

/// The order of `localeCompare`.
///
/// **Source:** ECMA-402, `Intl.Collator`.
struct LocaleOrder {
  private let rules: CollationRules

  /// Reads the locale and the options of a call.
  init(_ call: Invocation) throws(ScriptError) {
    rules = try LocaleOptions.read(call, of: "localeCompare", at: 1) {
      options throws(ScriptError) in
      guard var rules = CollationRules(locale: options.locale) else {
        throw options.unsupportedLocale
      }
      func set(_ flag: CollationRules, _ isOn: Bool?) {
        if isOn == true { rules.formUnion(flag) } else if isOn == false { rules.subtract(flag) }
      }
      set(.numeric, options.flag("numeric"))
      set(.shifted, options.flag("ignorePunctuation"))
      let first = try options.choice("caseFirst", ["upper", "lower", "false"])
      set(.upperFirst, first.map { $0 == "upper" })
      if let level = try options.choice("sensitivity", ["base", "accent", "case", "variant"]) {
        set(.caseLevel, level == "case")
        rules.strength = level == "variant" ? 3 : level == "accent" ? 2 : 1
      }
      _ = try options.choice("usage", ["sort"])
      return rules.union(.nondeterministic)
    }
  }

  func compare(_ a: String, _ b: String) -> Int {
    let keys = [a, b].map { CollationKey.make(Array($0.utf8), rules) }
    return keys[0] == keys[1] ? 0 : keys[0].lexicographicallyPrecedes(keys[1]) ? -1 : 1
  }
}
