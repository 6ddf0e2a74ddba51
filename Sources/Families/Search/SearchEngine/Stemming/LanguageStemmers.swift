/// The stemmers that Elasticsearch does not take from Snowball's library, by their names.
///
/// **Source:** Dolamic, Savoy, "Indexing and stemming approaches for the Czech language"; Savoy,
/// "Searching strategies for the Bulgarian language"; Kreslins, "A stemming algorithm for Latvian";
/// Ramanathan, Rao, "A lightweight stemmer for Hindi"; Sengupta, Chaudhuri on Bengali verb phrases;
/// Tala, "A study of stemming effects on information retrieval in Bahasa Indonesia". All as Lucene
/// applies them.
enum LanguageStemmers {
  typealias Word = SuffixRules.Word

  static func named(_ name: String) -> Stemmers.Stem? {
    let stem: (inout Word) -> Void
    switch name {
    case "bengali": stem = steps(bengali)
    case "brazilian": stem = BrazilianStemmer.stem
    case "bulgarian": stem = { if !bulgarianPlural.apply(to: &$0) { steps(bulgarian)(&$0) } }
    case "czech": stem = steps(czech)
    case "estonian": stem = EstonianStemmer.stem
    case "greek": stem = GreekStemmer.stem
    case "hindi": stem = steps(hindi)
    case "indonesian": stem = indonesian
    case "latvian": stem = latvian
    case "sorani": stem = steps(sorani)
    default: return nil
    }
    return { bytes in
      var word = bytes.scalars
      stem(&word)
      return word.utf8Bytes
    }
  }

  private static func steps(_ steps: [SuffixRules]) -> (inout Word) -> Void {
    { word in for step in steps { step.apply(to: &word) } }
  }

  private static let czech = [
    """
    3 atech ětem etem atům ech ich ích ého ěmi emi ému ěte ete ěti eti ího iho ími ímu imu ách ata
    aty ých ama ami ové ovi ými em es ém ím ům at ám os us ým mi ou a e i o u ů y á é í ý ě
    """, "4 ov in ův", "čt>ck št>sk c>k č>k z>h ž>h e?>? 1 ů?>o?",
  ].map(SuffixRules.init)

  private static let bulgarianPlural = SuffixRules("3 ища")
  private static let bulgarian = [
    "4 ият ът то те та ия 3 ят", "3 овци>о 4 ове еве>й 3 ища 4 та ци>к зи>г 3 е?и>я? си>х 4 и",
    "2 ая оя ея 3 я а о е", "3 ен>н", "4 ъ?>?",
  ].map(SuffixRules.init)

  private static let sorani = [
    "4 دا 3 نا>ن 4 ەوە", "4 مان یان تان",
    "4 ێکی یەکی ێک یەک ەکە کە ەکان کان یانی انی یان ان یانە انە 3 ایە>ا ەیە>ە 4 ە ی",
  ].map(SuffixRules.init)

  private static let hindi = [
    SuffixRules(
      """
      2 ाएंगी ाएंगे ाऊंगी ाऊंगा ाइयाँ ाइयों ाइयां ाएगी ाएगा ाओगी ाओगे एंगी ेंगी एंगे ेंगे
      ूंगी ूंगा ातीं नाओं नाएं ताओं ताएं ियाँ ियों ियां ाकर ाइए ाईं ाया ेगी ेगा ोगी ोगे
      ाने ाना ाते ाती ाता तीं ाओं ाएं ुओं ुएं ुआं कर ाओ िए ाई ाए ने नी ना ते ीं ती ता
      ाँ ां ों ें ो े ू ु ी ि ा
      """)
  ]

  private static let bengali = [
    SuffixRules(
      """
      2 ি\u{9DF}াছিলাম িতেছিলাম িতেছিলেন ইতেছিলেন ি\u{9DF}াছিলেন ই\u{9DF}াছিলেন িতেছিলি
      িতেছিলে ি\u{9DF}াছিলা ি\u{9DF}াছিলে িতেছিলা ি\u{9DF}াছিলি \u{9DF}েদেরকে িতেছিস
      িতেছেন ি\u{9DF}াছিস ি\u{9DF}াছেন েছিলাম েছিলেন েদেরকে িতেছি িতেছা িতেছে ছিলাম
      ছিলেন ি\u{9DF}াছি ি\u{9DF}াছা ি\u{9DF}াছে েছিলে েছিলা \u{9DF}েদের দেরকে িলাম িলেন
      িতাম িতেন িবেন ছিলি ছিলে ছিলা তেছে িতেছ খানা খানি গুলো গুলি \u{9DF}েরা েদের
      লাম িলি ইলি িলে ইলে লেন িলা ইলা তাম িতি ইতি িতে ইতে তেন িতা িবা ইবা িবি ইবি
      বেন িবে ইবে ছেন \u{9DF}োন \u{9DF}ের েরা দের িস েন লি লে লা তি তে তা বি বে বা ছি ছা
      ছে ুন ুক টা টি নি ের রা কে ি ী া ো ে ব ত
      """)
  ]

  // Latvian.

  /// For each number of vowels in a word, the endings that it can lose.
  private static let latvianEndings = {
    let groups = [
      "s š", "ām am ēm īm im um us as ās es os ij īs ēs is ie u a i e ā ē ī ū o",
      "ajam ajām ajos ajās iem ajā ais ai ei", "ajiem ajai",
    ]
    return (0...groups.count).map {
      SuffixRules("3 " + groups.prefix($0).reversed().joined(separator: " "))
    }
  }()
  private static let latvianPalatalizing = SuffixRules.words("iem us os u a i")
  private static let latvianGenitives = SuffixRules("kš>kst ņņ>nn")
  private static let latvianConsonants = SuffixRules(
    "pj>p bj>b mj>m vj>v šņ>sn žņ>zn šļ>sl žļ>zl ļņ>ln ļļ>ll č>c ļ>l ņ>n")

  private static func latvian(_ word: inout Word) {
    let vowelCount = word.count(where: "aeiouāīēū".unicodeScalars.contains)
    let original = word
    latvianEndings[min(vowelCount, latvianEndings.count - 1)].apply(to: &word)
    let ending = Word(original[word.count...])
    guard latvianPalatalizing.contains(ending) else { return }
    if ending[0] == "u", latvianGenitives.apply(to: &word) { return }
    latvianConsonants.apply(to: &word)
  }

  // Indonesian.

  private static let indonesianEndings = ["kah lah pun", "ku mu nya"].map(SuffixRules.init)

  /// Each affix takes a syllable, and two syllables must remain.
  private static func indonesian(_ word: inout Word) {
    let vowels = "aeiou".unicodeScalars
    var syllableCount = word.count(where: vowels.contains)
    var suffixes = ["kan", "an", "i"]
    func isVowel(at position: Int) -> Bool {
      word.count > position && vowels.contains(word[position])
    }
    /// - Parameter excluded: the suffixes that never go with the prefix.
    func strip(_ prefixes: String..., to letter: String = "", excluded: [String] = []) -> Bool {
      guard syllableCount > 2,
        let prefix = prefixes.first(where: { word.starts(with: $0.unicodeScalars) })
      else { return false }
      word.replaceSubrange(..<prefix.count, with: letter.unicodeScalars)
      suffixes.removeAll(where: excluded.contains)
      syllableCount -= 1
      return true
    }
    func stripSuffix() -> Bool {
      guard syllableCount > 2, !word.ends(with: "si"),
        let suffix = suffixes.first(where: { word.ends(with: $0) })
      else { return false }
      word.removeLast(suffix.count)
      syllableCount -= 1
      return true
    }
    func stripInnerPrefix() -> Bool {
      let isAjar = word.count == 7 && word.ends(with: "ajar")
      let isBeforeEr = !isVowel(at: 2) && word.dropFirst(3).starts(with: "er".unicodeScalars)
      return strip("ber", excluded: ["i"]) || isAjar && strip("bel", excluded: ["i"])
        || isBeforeEr && strip("be", excluded: ["i"]) || strip("per") || isAjar && strip("pel")
        || strip("pe", excluded: ["kan"])
    }
    for step in indonesianEndings where syllableCount > 2 {
      if step.apply(to: &word) { syllableCount -= 1 }
    }
    let (verb, noun) = (["an"], ["kan", "i"])
    let hadOuterPrefix =
      isVowel(at: 4) && strip("meny", to: "s", excluded: verb)
      || strip("meng", "men", "mem", "me", "di", "ter", excluded: verb)
      || isVowel(at: 4) && strip("peny", to: "s", excluded: noun)
      || isVowel(at: 3) && strip("pen", to: "t", excluded: noun)
      || strip("peng", "peny", "pen", "pem", "ke", excluded: noun)
    if !hadOuterPrefix { _ = stripInnerPrefix() }
    if stripSuffix(), hadOuterPrefix { _ = stripInnerPrefix() }
  }
}
