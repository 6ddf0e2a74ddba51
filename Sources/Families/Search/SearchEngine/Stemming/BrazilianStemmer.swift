/// Elasticsearch's `brazilian` stemmer: a variant of Snowball's Portuguese stemmer that works on
/// words without accents, and finds its regions once.
enum BrazilianStemmer {
  typealias Word = SuffixRules.Word

  private static let plain = Dictionary(
    uniqueKeysWithValues: zip("áâãéêíóôõúüçñ".unicodeScalars, "aaaeeiooouucn".unicodeScalars))
  private static let adverbs = SuffixRules("amente")
  private static let derivations = SuffixRules(
    """
    uciones>u imentos amentos adores adoras logias>logias encias>ente idades acoes imento amento
    adora ismos istas logia>log ucion>u encia>ente mente idade acao ezas icos icas ismo avel ivel
    ista osos osas ador ivas ivos eza ico ica oso osa iva ivo
    """)
  private static let agents = SuffixRules("eiras>eir eira>eir")
  private static let verbs = SuffixRules(
    """
    issemos essemos assemos ariamos eriamos iriamos iremos eremos aremos avamos iramos eramos aramos
    asseis esseis isseis arieis erieis irieis irmos iamos armos ermos areis ereis ireis asses esses
    isses astes assem essem issem ardes erdes irdes ariam eriam iriam arias erias irias estes istes
    aveis aria eria iria asse esse isse aste este iste arei erei irei aram eram iram avam arem erem
    irem ando endo indo arao erao irao adas idas aras eras iras avas ares eres ires ados idos amos
    emos imos ieis ada ida ara era ira>ira iam ado ido ias ais eis ear ia ei am em ar er ir as es is
    eu iu ou
    """)
  private static let residues = SuffixRules("os a i o")

  static func stem(_ token: inout Word) {
    var word = LetterCase.lower(token.utf8Bytes).scalars.map { plain[$0] ?? $0 }
    let punctuation = "\"'-,;.?!".unicodeScalars
    if word.count > 1, punctuation.contains(word[0]) { word.removeFirst() }
    if word.count > 1, punctuation.contains(word[word.count - 1]) { word.removeLast() }
    guard 3..<30 ~= word.count else { return }
    defer { token = word }
    guard word.allSatisfy(\.isJavaLetter) else { return }
    let first = region(of: word, from: 0)
    let (second, start) = (region(of: word, from: first), verbRegion(of: word))
    let tail = word[start...]
    func remove(_ ending: String) { if word.ends(with: ending) { word.removeLast() } }
    if adverbs.apply(to: &word, from: first) || derivations.apply(to: &word, from: second)
      || agents.apply(to: &word, from: start - 1) || verbs.apply(to: &word, from: start)
    {
      if tail.ends(with: "ci") { remove("i") }
    } else {
      residues.apply(to: &word, from: start)
    }
    guard tail.ends(with: "e") else { return }
    remove("e")
    if tail.ends(with: "gue") { remove("u") } else if tail.ends(with: "cie") { remove("i") }
  }

  private static func isVowel(_ letter: Unicode.Scalar) -> Bool {
    "aeiou".unicodeScalars.contains(letter)
  }

  /// The position after the first consonant that follows a vowel.
  private static func region(of word: Word, from start: Int) -> Int {
    let rest = word[start...].dropLast().drop { !isVowel($0) }.drop(while: isVowel)
    return rest.isEmpty ? word.count : rest.startIndex + 1
  }

  private static func verbRegion(of word: Word) -> Int {
    let inner = word[2...].dropLast()
    if !isVowel(word[1]), let vowel = inner.firstIndex(where: isVowel) { return vowel + 1 }
    if word[..<2].allSatisfy(isVowel), let other = inner.firstIndex(where: { !isVowel($0) }) {
      return other + 1
    }
    return 3
  }
}
