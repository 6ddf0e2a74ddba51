/// The rules that Lucene 10's Snowball stemmers have and libstemmer 2.2 lacks.
enum SnowballRevisions {
  typealias Word = SuffixRules.Word

  static func revised(_ stem: @escaping Stemmers.Stem, _ algorithm: String) -> Stemmers.Stem {
    switch algorithm {
    case "english": { keepingDouble(of: $0, in: stem($0)) }
    case "german":
      { word in
        let old = stem(withUmlauts(word.scalars).utf8Bytes)
        let isSystem = word.scalars.ends(with: "system") && old.last == UInt8(ascii: "t")
        return isSystem ? old + "em".utf8 : old
      }
    case "swedish": { withoutFinalT(stem($0).scalars).utf8Bytes }
    // Both spellings get one stem. It keeps the cedilla of Elasticsearch 7.10.
    case "romanian": { stem($0.scalars.map { $0 == "ș" ? "ş" : $0 == "ț" ? "ţ" : $0 }.utf8Bytes) }
    default: stem
    }
  }

  /// `added` and `egging` keep their doubled consonant.
  private static func keepingDouble(of word: [UInt8], in stem: [UInt8]) -> [UInt8] {
    let word = word.drop { $0 == UInt8(ascii: "'") }
    guard stem.count == 2, "aeo".utf8.contains(stem[0]), "bdfgmnprt".utf8.contains(stem[1]),
      word.starts(with: stem + [stem[1]])
    else { return stem }
    return stem + [stem[1]]
  }

  /// `ae`, `oe` and `ue` are umlauts, except for a `u` after `q` or between vowels.
  private static func withUmlauts(_ word: Word) -> Word {
    let umlauts: [Unicode.Scalar: Unicode.Scalar] = ["a": "ä", "o": "ö", "u": "ü"]
    var (result, index) = (Word(), 0)
    while index < word.count {
      let isConsonant = word[index] == "u" && word[..<index].ends(withOneOf: "qaeiouyäöü")
      if !isConsonant, word.dropFirst(index + 1).first == "e", let umlaut = umlauts[word[index]] {
        result.append(umlaut)
        index += 2
      } else {
        result.append(word[index])
        index += 1
      }
    }
    return result
  }

  /// `öst` becomes `ös` after certain letters, if it is in Snowball's region R1.
  private static func withoutFinalT(_ stem: Word) -> Word {
    let (head, vowels) = (stem.dropLast(3), "aeiouyäåö".unicodeScalars)
    guard stem.ends(with: "öst"), head.count >= 3, head.ends(withOneOf: "iklnprtuv"),
      zip(head, head.dropFirst()).contains(where: { vowels.contains($0) && !vowels.contains($1) })
    else { return stem }
    return stem.dropLast()
  }
}
