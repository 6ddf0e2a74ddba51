/// Takes endings off words by lists: for languages that Snowball does not know, and where less is
/// to
/// be taken off than it does.
///
///     Czech   volnem ── case ──► voln        Latvian   tirgiem ── case ──► tirg
///
/// A list has steps. Of each step the first ending that fits is taken off or replaced, if the word
/// is longer than the number before it: `6 ovi ové 4 em` takes `em` off words of five letters.
///
/// **Source:** Dolamic, Savoy, "Indexing and stemming approaches for the Czech language"; Savoy,
/// "Light stemming approaches for the French, Portuguese, German and Hungarian languages"; Nakov,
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
  /// Whether accents and doubled letters go, too.
  private let isPlain: Bool

  private init(_ steps: [String], isPlain: Bool = false) {
    self.isPlain = isPlain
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
    guard isPlain, letters.count > 4 else { return Self.bytes(letters) }
    var plain: [Unicode.Scalar] = []
    for letter in String(decoding: Folding.withoutDiacritics(Self.bytes(letters)), as: UTF8.self)
      .unicodeScalars where plain.last != letter
    {
      plain.append(letter)
    }
    return Self.bytes(plain)
  }

  private static func bytes(_ letters: [Unicode.Scalar]) -> [UInt8] {
    Array(String(String.UnicodeScalarView(letters)).utf8)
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
    "light_french": SuffixStemmer(
      [
        "5 aux>al 3 x s",
        """
        9 issement>ir 8 issant>ir 6 ivement>if ement>e 9 ficatrice>fier 8 ficateur>fier
        isation 8 ation ition 7 atrice>er ateur>er 6 teuse>ter teur>ter 5 euse>eu ière>ier
        ième 7 ive>if 8 nnelle>n nnel>n 8 ique 7 esse
        """, "4 e é i r",
      ], isPlain: true),
    "light_italian": SuffixStemmer([
      "5 ie he ii hi ia io 5 e i a o", "0 à>a á>a è>e é>e ì>i í>i ò>o ó>o ù>u ú>u",
    ]),
    "light_portuguese": SuffixStemmer(
      [
        """
        4 res>r ses>s les>l zes>z 3 ns>m 4 eis>el éis>el ais>al óis>ol is>il 3 ões>ão ães>ão
        6 mente 3 s
        """,
        """
        7 inha>inho iaca>iaco eira>eiro 6 ona>ão ora>or esa>es osa>oso ica>ico ida>ido ada>ado
        iva>ivo ama>amo na>no
        """, "4 e a o",
      ], isPlain: true),
  ]
}
