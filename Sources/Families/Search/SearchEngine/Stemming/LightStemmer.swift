/// A stemmer that removes inflections by a few tables of endings.
///
/// In a table, the first ending that fits applies if the word is longer than the number before it:
/// `5 ern 4 em aux>al` removes `em` from words of five letters, and replaces `aux` by `al`.
///
/// **Source:** Savoy, "Light stemming approaches for the French, Portuguese, German and Hungarian
/// languages"; Harman, "How effective is suffixing?"; Larkey et al., "Light stemming for Arabic
/// information retrieval".
struct LightStemmer: Sendable {
  private typealias Word = [Unicode.Scalar]
  /// - Returns: whether it applied.
  private typealias Step = @Sendable (inout Word) -> Bool

  private let steps: [Step]

  private init(_ steps: Step...) { self.steps = steps }

  func stem(_ bytes: [UInt8]) -> [UInt8] {
    var word = bytes.scalars
    for step in steps { _ = step(&word) }
    return word.utf8Bytes
  }

  private static func endings(_ table: String) -> Step {
    var (rules, length) = ([(length: Int, ending: Word, replacement: Word)](), 0)
    for item in table.split(whereSeparator: \.isWhitespace) {
      if let number = Int(item) {
        length = number
        continue
      }
      let sides = item.unicodeScalars.split(separator: ">").map(Array.init)
      rules.append((length, sides[0], sides.count > 1 ? sides[1] : []))
    }
    return { [rules] word in
      for (length, ending, replacement) in rules
      where word.count > length && word.last == ending.last
        && word.suffix(ending.count).elementsEqual(ending)
      {
        word.replaceSubrange((word.count - ending.count)..., with: replacement)
        return true
      }
      return false
    }
  }

  /// In each group of letters, the first replaces the others.
  private static func folding(_ groups: String) -> Step {
    let pairs = groups.split(separator: " ").map { Array($0.unicodeScalars) }
      .flatMap { group in group.map { ($0, group[0]) } }
    let table = Dictionary(pairs) { first, _ in first }
    return { word in
      for index in word.indices where !word[index].isASCII {
        word[index] = table[word[index]] ?? word[index]
      }
      return true
    }
  }

  /// Applies all steps if the word is longer than `length` before the first.
  private static func longer(than length: Int, _ steps: Step...) -> Step {
    { word in
      guard word.count > length else { return false }
      for step in steps { _ = step(&word) }
      return true
    }
  }

  /// Stops after the first step that applies.
  private static func first(_ steps: Step...) -> Step { { word in steps.contains { $0(&word) } } }

  /// Applies a step but reports no match, so that ``first(_:)`` continues.
  private static func passing(_ step: @escaping Step) -> Step { { step(&$0) && false } }

  /// Applies the second step only if the first applied.
  private static func chain(_ step: @escaping Step, _ next: @escaping Step) -> Step {
    { word in
      guard step(&word) else { return false }
      _ = next(&word)
      return true
    }
  }

  /// Makes doubled letters single, everywhere or only at the end.
  private static func undoubling(isEverywhere: Bool) -> Step {
    { word in
      let whole = word
      word = whole.indices.filter { index in
        index == 0 || whole[index] != whole[index - 1] || !whole[index].isJavaLetter
          || !isEverywhere && index < whole.count - 1
      }.map { whole[$0] }
      return true
    }
  }

  private static let vowels = "aàáâä oòóôö eèéêë uùúûü iìíîï"

  /// The endings that remove a suffix after the consonants of German's `s` and `st`.
  private static func afterConsonant(_ suffix: String) -> String {
    "bdfghklmnt".map { "\($0)\(suffix)>\($0)" }.joined(separator: " ")
  }

  private static let french = LightStemmer(
    endings("5 eaux>eau aux>al x"), endings("3 x"), endings("3 s"),
    first(
      endings("9 issement>ir 8 issant>ir"), chain(endings("6 ement>e"), endings("3 ive>if")),
      endings(
        "11 ficatrice>fier 10 ficateur>fier 9 catrice>quer 8 cateur>quer atrice>er 7 ateur>er"),
      passing(endings("6 trice>teur")),
      endings(
        """
        5 ième 7 teuse>ter 6 teur>ter 5 euse>eu 8 ère>er 7 ive>if 4 folle>fou molle>mou 9 nnelle>n
        nnel>n
        """), passing(endings("4 ète>et")), passing(endings("8 ique")),
      endings("8 esse>e 7 inage>in"),
      chain(endings("9 isation"), endings("5 ual>uel")), endings("9 isateur 8 ation ition")),
    longer(than: 4, folding("aàáâ oô eèéê uùû iî cç"), undoubling(isEverywhere: true)),
    endings("4 ie"),
    longer(than: 4, endings("r"), endings("e"), endings("e"), undoubling(isEverywhere: false)))

  private static let arabic = LightStemmer(
    { word in
      let prefix = ["ال", "وال", "بال", "كال", "فال", "لل", "و"].map(\.unicodeScalars).first {
        word.count >= max(4, $0.count + 2) && word.starts(with: $0)
      }
      word.removeFirst(prefix?.count ?? 0)
      return true
    }, endings("3 ها"), endings("3 ان"), endings("3 ات"), endings("3 ون"), endings("3 ين"),
    endings("3 يه"), endings("3 ية"), endings("2 ه"), endings("2 ة"), endings("2 ي"))

  static let all: [String: LightStemmer] = [
    "arabic": arabic, "light_french": french,
    "minimal_english": LightStemmer(
      endings("2 us>us ss>ss aies>aies eies>eies 3 ies>y 2 ies>ies aes>aes oes>oes ees>ees s")),
    "minimal_french": LightStemmer(
      first(
        endings("5 aux>al x"),
        longer(
          than: 5, endings("s"), endings("r"), endings("e"), endings("é"),
          undoubling(isEverywhere: false)))),
    "light_german": LightStemmer(
      folding("aäàáâ oöòóô iïìíî uüùúû"), endings("5 ern 4 em en er es 3 e " + afterConsonant("s")),
      endings("5 est 4 er en " + afterConsonant("st"))),
    "minimal_german": LightStemmer(
      longer(than: 4, folding("aä oö uü"), endings("6 nen 5 en se es er 0 n e s r"))),
    "light_spanish": LightStemmer(
      longer(than: 4, folding(vowels), endings("o a e eses>es ces>z os as es"))),
    "light_italian": LightStemmer(
      longer(than: 5, folding(vowels), endings("ie he e hi ii i ia a io o"))),
    "light_portuguese": LightStemmer(
      longer(
        than: 3,
        endings(
          """
          4 res>r ses>s les>l zes>z 3 ns>m 4 eis>el éis>el ais>al óis>ol is>il 3 ões>ão ães>ão
          6 mente 3 s
          """),
        endings(
          """
          7 inha>inho iaca>iaco eira>eiro 6 osa>oso ica>ico ida>ido ada>ado iva>ivo ama>amo ona>ão
          ora>or esa>ês na>no
          """), endings("4 e a o"), folding(vowels + " aã oõ cç"))),
    "persian": LightStemmer(
      endings("3 ات"), endings("3 ان"), endings("5 ترين"), endings("3 تر"), endings("3 يي"),
      endings("2 ي"), endings("3 ها"),
      { word in
        if word.count > 2, word.last == "\u{200C}" { word.removeLast() }
        return true
      }),
    "light_swedish": LightStemmer(
      endings("4 s"),
      endings(
        """
        7 elser heten 6 arne erna ande else aste orna aren 5 are ast het 4 ar er or en at te et
        3 t a e n
        """)),
  ]
}
