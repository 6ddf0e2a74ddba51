/// Snowball's Estonian stemmer, which the system's libstemmer may be too old to have.
///
/// **Source:** Freienthal, "Estonian stemming algorithm", snowballstem.org.
enum EstonianStemmer {
  typealias Word = SuffixRules.Word

  private static let vowels = "aeiouõäöü"
  private static let emphasis = SuffixRules("gi ki")
  private static let verbs = SuffixRules(
    """
    nuksime nuksite nuksin nuksid ksime ksite takse dakse ksin ksid mata taks daks akse>a sime site
    sin me da n b
    """)
  private static let nouns = SuffixRules(
    """
    lasse>lase last>lase lane>lase lasi>lase misse>mise mist>mise mine>mise misi>mise lisse>lise
    list>lise line>lise lisi>lise
    """)
  private static let cases = SuffixRules("sse st le lt ga ks ta t s l")
  private static let plurals = SuffixRules("ikkude>iku ikke>iku ike>iku sid te de d")
  private static let degrees = SuffixRules("mai ma m")
  private static let shortPlural = SuffixRules("i")
  private static let participles = SuffixRules("nu tu du va")
  private static let doubled = SuffixRules("kk?>k? pp?>p? tt?>t?")

  /// The stem of each irregular verb, and its forms. `+` adds the personal endings of the present,
  /// `~` those of the conditional, and `<` those of the past.
  private static let irregular: [Word: Word] = {
    let table = """
      joo joo+ jõi< joomata juuakse joodakse juua jooma;
      saa saa+ saa~ sai< saamata saadakse saadi saama saada;
      viima vii+ vii~ viisin viisite viisime viimata viiakse viidi viima viia;
      keesi kee+ kee~ kees keemata keema keeta keedakse; lõi lõi<;
      löö löö+ löö~ löömata lüüakse löödakse löödi lööma lüüa;
      loo loo+ loo~ loomata luuakse loodi luua looma;
      käisi käi+ käi~ käis käimata käiakse käidi käia käima;
      söö söö+ söö~ sõi< söömata süüakse söödakse söödi sööma süüa;
      too too+ too~ tõi< toomata tuuakse toodi tooma tuua;
      võisi või+ või~ võis võimata võidakse võidi võida võima;
      jääma jää+ jää~ jäi< jäämata jäädakse jääda jääma jäädi;
      müüsi müü+ müü~ müüs müümata müüakse müüdi müüa müüma;
      luge loe+ loe~; põde põe+ põe~; ladu lao+ lao~; tegi tee+ tee~ tegemata tehakse tehti tegema
      teha; nägi näe+ näe~ nägemata nähakse nähti näha nägema
      """
    let endings: [Unicode.Scalar: [Word]] = [
      "+": SuffixRules.words("n d b me te vad"), "<": [[]] + SuffixRules.words("n d me te"),
      "~": SuffixRules.words("ks ksin ksid ksime ksite"),
    ]
    var stems: [Word: Word] = [:]
    for words in table.split(separator: ";").map({ SuffixRules.words(String($0)) }) {
      for form in words.dropFirst() {
        let forms = form.last.flatMap { endings[$0] }?.map { Word(form.dropLast()) + $0 }
        for form in forms ?? [form] { stems[form] = words[0] }
      }
    }
    return stems
  }()

  static func stem(_ word: inout Word) {
    if let stem = irregular[word] { return word = stem }
    let isVowel = vowels.unicodeScalars.contains
    let start = word.drop { !isVowel($0) }.drop(while: isVowel).dropFirst().startIndex
    emphasis.apply(to: &word, from: start) { stem, ending in
      stem.count >= 4
        && (ending[0] == "g"
          ? stem.ends(withOneOf: "cjlmnqrvwx" + vowels) && !endsLong(stem)
          : stem.ends(withOneOf: "kptgbdshfšzž"))
    }
    let isVerb = verbs.apply(to: &word, from: start) { $1.count > 2 || $0.ends(withOneOf: vowels) }
    if !isVerb { stemNoun(&word, from: start) }
    if word.count > start, word.ends(withOneOf: vowels) { doubled.apply(to: &word) }
  }

  private static func stemNoun(_ word: inout Word, from start: Int) {
    nouns.apply(to: &word, from: start)
    cases.apply(to: &word, from: start) { $1 == ["t"] ? $0.count >= 4 : endsOpen($0) }
    let hadTe = word.ends(with: "te")
    let wasPlural = plurals.apply(to: &word, from: start) { stem, ending in
      ending[0] == "d" ? endsOpen(stem) : ending[0] != "s" || !endsLong(stem)
    }
    if wasPlural, hadTe {
      if word.count < 4 {
        word.append("t")
      } else if ["mis", "las", "lis"].contains(where: { word.ends(with: $0) }) {
        word.append("e")
      } else if word.last == "t" {
        word += ["t", "e"]
      }
    }
    degrees.apply(to: &word, from: start) { $1.count == 2 || $0.ends(withOneOf: "aeiou") }
    shortPlural.apply(to: &word, from: start) { stem, _ in stem.ends(withOneOf: "aeiou") }
    participles.apply(to: &word, from: start)
  }

  private static func endsLong(_ stem: Word.SubSequence) -> Bool {
    stem.ends(withOneOf: vowels) && stem.last == stem.dropLast().last
  }

  private static func endsOpen(_ stem: Word.SubSequence) -> Bool {
    stem.ends(withOneOf: "aeiou") || endsLong(stem)
  }
}
