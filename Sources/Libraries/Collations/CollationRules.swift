/// How a collation compares text. The raw value is stored in sql's log with each collated type.
///
///     bits 0–7  index into `Tailoring.all`     bits 8–10  strength     bits 11–21  flags
///
/// **Source:** Unicode Technical Standard 35, part 5, "Setting Options".
public struct CollationRules: OptionSet, Hashable, Sendable {
  public var rawValue: UInt32

  public init(rawValue: UInt32) { self.rawValue = rawValue }

  /// Compares bytes, as the `C` collation does.
  public static let bytes = CollationRules([])
  /// Uses the Unicode Collation Algorithm.
  public static let linguistic = CollationRules(rawValue: 1 << 11)
  /// `upper`, `lower` and ILIKE also convert letters outside ASCII.
  public static let unicodeCase = CollationRules(rawValue: 1 << 12)
  public static let nondeterministic = CollationRules(rawValue: 1 << 13)
  /// Sequences of digits are compared as numbers.
  public static let numeric = CollationRules(rawValue: 1 << 14)
  /// Spaces and punctuation count only at the fourth level.
  public static let shifted = CollationRules(rawValue: 1 << 15)
  /// Accents are compared from right to left.
  public static let backwards = CollationRules(rawValue: 1 << 16)
  /// Case counts even if accents do not.
  public static let caseLevel = CollationRules(rawValue: 1 << 17)
  public static let upperFirst = CollationRules(rawValue: 1 << 18)
  public static let lowerFirst = CollationRules(rawValue: 1 << 19)
  /// For citext: the text is converted to lowercase first.
  public static let folded = CollationRules(rawValue: 1 << 20)
  /// ICU's order for Croatian. No locale implies it, because sql's weights must not change.
  public static let cyrillicBeforeGreek = CollationRules(rawValue: 1 << 21)

  public static let root = CollationRules(tailoring: 0)

  public var isLinguistic: Bool { contains(.linguistic) }
  public var isDeterministic: Bool { !contains(.nondeterministic) }

  public var tailoring: Tailoring {
    Tailoring.all[min(Int(rawValue & 0xFF), Tailoring.all.count - 1)]
  }

  /// 1: base letters; 2: accents; 3: case; 4: shifted punctuation; 5: code points.
  public var strength: Int {
    get { Int(rawValue >> 8 & 7) }
    set { rawValue = rawValue & ~(7 << 8) | UInt32(newValue) << 8 }
  }
}

/// Parses an ICU locale, such as `de-u-co-phonebk-ks-level2` or `en@colNumeric=yes`.
extension CollationRules {
  private static let strengths = [
    "level1": 1, "primary": 1, "level2": 2, "secondary": 2, "level3": 3, "tertiary": 3,
    "level4": 4, "quaternary": 4, "identic": 5, "identical": 5,
  ]

  private static let shortKeys = [
    "collation": "co", "colstrength": "ks", "colnumeric": "kn", "colalternate": "ka",
    "colbackwards": "kb", "colcaselevel": "kc", "colcasefirst": "kf", "colnormalization": "kk",
  ]

  private init(tailoring: Int) {
    self = [CollationRules(rawValue: UInt32(tailoring)), .linguistic, .unicodeCase]
    strength = 3
  }

  /// - Returns: nil if Loupe does not have the rules of the language or of a setting.
  public init?(locale: String) {
    let sides = locale.lowercased().split(separator: "@", omittingEmptySubsequences: false)
    guard sides.count <= 2 else { return nil }
    let tags = sides[0].prefix { $0 != "." }.split { $0 == "-" || $0 == "_" }.map(String.init)
      .prefix { $0 != "x" }
    let name = tags.prefix { $0 != "u" }
    var settings: [(key: String, value: String)] = []
    for tag in tags.dropFirst(name.count + 1) {
      if tag.count == 2 || settings.isEmpty {
        settings.append((tag, ""))
      } else {
        settings[settings.count - 1].value += tag
      }
    }
    for setting in sides.dropFirst().flatMap({ $0.split(separator: ";") }) {
      let parts = setting.split(separator: "=").map(String.init)
      guard parts.count == 2, let key = Self.shortKeys[parts[0]] else { return nil }
      settings.append((key, parts[1]))
    }
    // Anything but a region after the language, such as a script, may change the order.
    guard name.count <= 2, name.dropFirst().allSatisfy({ $0.count <= 3 }) else { return nil }
    let variant = settings.first { $0.key == "co" }?.value ?? "standard"
    guard let index = Tailoring.index(language: name.first ?? "und", variant: variant) else {
      return nil
    }
    self.init(tailoring: index)
    if name == ["fr", "ca"] { insert(.backwards) }
    if name.first == "da" { insert(.upperFirst) }
    // ICU uses the first occurrence of a key.
    for (key, value) in settings.reversed() where key != "co" {
      guard apply(key, value) else { return nil }
    }
  }

  private mutating func apply(_ key: String, _ value: String) -> Bool {
    let truth = ["": true, "true": true, "yes": true, "false": false, "no": false][value]
    func set(_ flag: CollationRules, _ isOn: Bool?) -> Bool {
      if isOn == true { formUnion(flag) } else { subtract(flag) }
      return isOn != nil
    }
    switch key {
    case "ks":
      strength = Self.strengths[value] ?? 0
      return strength != 0
    case "kn": return set(.numeric, truth)
    case "kb": return set(.backwards, truth)
    case "kc": return set(.caseLevel, truth)
    case "ka":
      return set(.shifted, ["shifted": true, "noignore": false, "non-ignorable": false][value])
    case "kf":
      return set(.upperFirst, value == "upper") && set(.lowerFirst, value == "lower")
        && (value == "upper" || value == "lower" || truth == false)
    // Text is always normalized, which ICU may skip as an optimization.
    case "kk": return truth != nil
    default: return false
    }
  }
}
