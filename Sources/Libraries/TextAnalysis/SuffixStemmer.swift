/// Removes endings by lists, for languages that Snowball does not have.
///
///     Czech   volnem ── case ──► voln        Latvian   tirgiem ── case ──► tirg
///
/// A list has steps. Of each step the first ending that fits is taken off or replaced, if the word
/// is longer than the number before it: `6 ovi ové 4 em` takes `em` off words of five letters.
///
/// **Source:** Dolamic, Savoy, "Indexing and stemming approaches for the Czech language"; Nakov,
/// "BulStem"; Kreslins, "A stemming algorithm for Latvian". **Differs:** rules that look at more
/// than the end of a word are left out.
struct SuffixStemmer: Sendable {
  private struct Rule {
    var ending: [Unicode.Scalar]
    var replacement: [Unicode.Scalar]
    /// Words must be longer.
    var length: Int
  }

  private let steps: [[Rule]]

  private init(_ steps: [String]) {
    self.steps = steps.map { text in
      var length = 0
      var rules: [Rule] = []
      // An ending may begin with a mark, which would be one character with the blank before it.
      for word in text.unicodeScalars.split(whereSeparator: \.properties.isWhitespace) {
        if let number = Int(String(word)) {
          length = number
          continue
        }
        let sides = word.split(separator: ">", omittingEmptySubsequences: false)
        rules.append(
          Rule(
            ending: Array(sides[0]), replacement: sides.count > 1 ? Array(sides[1]) : [],
            length: length))
      }
      return rules
    }
  }

  static func named(_ name: String) -> SuffixStemmer? { all[name] }

  /// - Parameter word: in lower case, UTF-8.
  func stem(of word: [UInt8]) -> [UInt8] {
    var letters = Array(String(decoding: word, as: UTF8.self).unicodeScalars)
    for step in steps {
      for rule in step where letters.count > rule.length && letters.count > rule.ending.count {
        guard letters.suffix(rule.ending.count).elementsEqual(rule.ending) else { continue }
        letters.removeLast(rule.ending.count)
        letters += rule.replacement
        break
      }
    }
    return Array(String(String.UnicodeScalarView(letters)).utf8)
  }

  private static let all: [String: SuffixStemmer] = [
    "bengali": SuffixStemmer([
      """
      7 গুলোকে গুলোর গুলিকে গুলির দেরকে 6 গুলো গুলি খানা দিগের 5 েদের দের েরা য়ের
      4 ের কে তে রা টি টা 3 র ে ি া ী ু
      """
    ]),
    "bulgarian": SuffixStemmer([
      "5 ища 6 ият 5 ът то те та ия 4 я", "6 ове овци еве>й 5 ища ци>к зи>г си>х и", "3 а о е я",
    ]),
    "czech": SuffixStemmer([
      """
      7 atech 6 ětem etem atům 5 ech ich ích ého ěmi emi ému ěte ete ěti eti ího iho ími ímu imu
      ách ata aty ých ama ami ové ovi ými 4 em es ém ím ům at ám os us ým mi ou
      3 a e i o u ů y á é í ý ě
      """, "5 ov in ův", "0 čt>ck št>sk c>k č>k z>h ž>h",
    ]),
    "estonian": SuffixStemmer([
      "4 gi ki",
      """
      7 desse tesse dele tele dega tega delt telt dest test 6 alt elt ilt ult ast est ist ust
      asse esse isse usse ale ele ile ule aks eks iks uks ani eni ini uni ana ena ina una
      ata eta ita uta aga ega iga uga 5 al el il ul as es is us de te id 4 d t a e i u
      """, "5 v",
    ]),
    "latvian": SuffixStemmer([
      """
      7 ajiem 6 ajai ajam ajām ajos ajās 5 iem ajā ais 4 ai ei ām am ēm īm im um us as ās es os ij
      īs ēs is ie 3 u a i e ā ē ī ū o 2 s š
      """,
      "3 pj>p bj>b mj>m vj>v šņ>sn žņ>zn šļ>sl žļ>zl ļņ>ln ļļ>ll č>c ļ>l ņ>n",
    ]),
    "sorani": SuffixStemmer([
      "5 دا 4 نا>ن 6 ەوە", "6 مان یان تان",
      """
      7 یەکی ەکان یانی یانە 6 ێکی یەک ەکە کان انی یان انە 5 ێک کە ان ایە>ا ەیە>ە 4 ە ی
      """,
    ]),
  ]
}
