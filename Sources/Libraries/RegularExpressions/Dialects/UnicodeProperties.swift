/// Translates the names in `\p{…}` to members of a PCRE2 class. An unknown name gives nil.
///
/// **Source:** Unicode Technical Standard 18, annex C; `java.util.regex.Pattern`.
enum UnicodeProperties {
  static let word = #"\p{Alphabetic}\p{M}\p{Nd}\p{Pc}\p{Join_Control}"#

  /// The members of each POSIX class in ASCII and in Unicode.
  private static let posixClasses: [String: (ascii: String, unicode: String)] = [
    "lower": ("a-z", #"\p{Lowercase}"#), "upper": ("A-Z", #"\p{Uppercase}"#),
    "alpha": ("a-zA-Z", #"\p{Alphabetic}"#), "digit": ("0-9", #"\p{Nd}"#),
    "alnum": ("a-zA-Z0-9", #"\p{Alphabetic}\p{Nd}"#), "punct": (#"!-/:-@\[-`{-~"#, #"\p{P}"#),
    "graph": ("!-~", graphic), "print": (" -~", graphic + #"\p{Zs}"#),
    "blank": (#" \t"#, #"\t\p{Zs}"#), "cntrl": (#"\x00-\x1f\x7f"#, #"\p{Cc}"#),
    "xdigit": ("0-9a-fA-F", #"\p{Nd}\p{Hex_Digit}"#), "space": (#"\s"#, #"\p{White_Space}"#),
    "ascii": (#"\x00-\x7f"#, #"\x00-\x7f"#), "word": (#"\w"#, word),
  ]
  private static let graphic = #"\p{L}\p{M}\p{N}\p{P}\p{S}\p{Cf}\p{Co}"#

  /// PCRE2 accepts only the short names of the general categories.
  private static let categories = """
    L Letter LC Cased_Letter Lu Uppercase_Letter Ll Lowercase_Letter Lt Titlecase_Letter \
    Lm Modifier_Letter Lo Other_Letter M Mark Mn Nonspacing_Mark Mc Spacing_Mark Me Enclosing_Mark \
    N Number Nd Decimal_Number Nl Letter_Number No Other_Number P Punctuation \
    Pc Connector_Punctuation Pd Dash_Punctuation Ps Open_Punctuation Pe Close_Punctuation \
    Pi Initial_Punctuation Pf Final_Punctuation Po Other_Punctuation S Symbol Sm Math_Symbol \
    Sc Currency_Symbol Sk Modifier_Symbol So Other_Symbol Z Separator Zs Space_Separator \
    Zl Line_Separator Zp Paragraph_Separator C Other Cc Control Cf Format Cs Surrogate \
    Co Private_Use Cn Unassigned
    """.split(separator: " ")

  /// The methods of `java.lang.Character`.
  private static let javaMethods: [String: String] = [
    "javaLowerCase": #"\p{Lowercase}"#, "javaUpperCase": #"\p{Uppercase}"#,
    "javaLetter": #"\p{L}"#, "javaDigit": #"\p{Nd}"#, "javaLetterOrDigit": #"\p{L}\p{Nd}"#,
    "javaAlphabetic": #"\p{Alphabetic}"#, "javaSpaceChar": #"\p{Z}"#,
    "javaWhitespace": #"\s\x1c-\x1f\x{1680}\x{2000}-\x{2006}\x{2008}-\x{200a}\x{2028}\x{2029}"#
      + #"\x{205f}\x{3000}"#,
  ]

  static func posix(_ name: String, isUnicode: Bool) -> String? {
    posixClasses[name.lowercased()].map { isUnicode ? $0.unicode : $0.ascii }
  }

  /// A general category, a binary property, or `Script=…` and similar.
  static func standard(_ name: String, allowsBareScript: Bool) -> String? {
    let parts = name.split(separator: "=", maxSplits: 1).map(String.init)
    guard parts.count == 2 else {
      if let script = known("sc=" + name) { return allowsBareScript ? script : nil }
      return name == "Assigned" ? #"\P{Cn}"# : category(name) ?? known(name)
    }
    return ["gc", "general_category"].contains(parts[0].lowercased())
      ? category(parts[1]) : known(name)
  }

  static func java(_ name: String, isUnicode: Bool) throws(RegularExpressionError) -> String? {
    if name.hasPrefix("In") || name.hasPrefix("blk=") || name.hasPrefix("block=") {
      throw .unsupported(
        #"Unicode blocks (\p{\#(name)}) are not supported; use a script, such as \p{IsGreek}"#)
    }
    if name.hasPrefix("Is") {
      let rest = String(name.dropFirst(2))
      return posix(rest, isUnicode: true) ?? standard(rest, allowsBareScript: true)
    }
    if name.contains("=") { return standard(name, allowsBareScript: false) }
    return category(name) ?? javaMethods[name] ?? posix(name, isUnicode: isUnicode)
  }

  /// With case ignored, a property of one case matches both. PCRE2 does not do this itself.
  static func ignoringCase(_ members: String) -> String {
    switch members {
    case "a-z", "A-Z": "a-zA-Z"
    case #"\p{Lu}"#, #"\p{Ll}"#, #"\p{Lt}"#: #"\p{LC}"#
    case #"\p{Lowercase}"#, #"\p{Uppercase}"#: #"\p{Cased}"#
    default: members
    }
  }

  private static func category(_ name: String) -> String? {
    categories.firstIndex(of: name[...]).map { #"\p{\#(categories[$0 & ~1])}"# }
  }

  private static func known(_ name: String) -> String? {
    let text = #"\p{\#(name)}"#
    return !name.contains("}") && PCRECode.error(in: text) == nil ? text : nil
  }
}
