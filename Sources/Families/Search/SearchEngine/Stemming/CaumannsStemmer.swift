/// The stemmer of the `german_stem` filter. It masks letter groups that must stay together, removes
/// the common endings repeatedly, and restores the groups.
///
/// **Source:** Caumanns, "A Fast and Simple Stemming Algorithm for German Words", 1999.
enum CaumannsStemmer {
  private static let masks: [(group: [Unicode.Scalar], mask: Unicode.Scalar)] = [
    ("sch", "$"), ("ch", "§"), ("ei", "%"), ("ie", "&"), ("ig", "#"), ("st", "!"),
  ].map { (entry: (String, Unicode.Scalar)) in (Array(entry.0.unicodeScalars), entry.1) }

  static func stem(_ bytes: [UInt8]) -> [UInt8] {
    var rest = LetterCase.lower(bytes).scalars[...]
    guard rest.allSatisfy(\.isJavaLetter) else { return rest.utf8Bytes }
    var (word, maskedCount) = ([Unicode.Scalar](), 0)
    while let letter = rest.first {
      if letter != word.last,
        let (group, mask) = masks.first(where: { rest.starts(with: $0.group) })
      {
        word.append(mask)
        maskedCount += group.count - 1
        rest = rest.dropFirst(group.count)
        continue
      }
      let plain: [Unicode.Scalar: [Unicode.Scalar]] = [
        "ä": ["a"], "ö": ["o"], "ü": ["u"], "ß": ["s", "*"],
      ]
      word += letter == word.last ? ["*"] : plain[letter] ?? [letter]
      if letter == "ß" { maskedCount += 1 }
      rest = rest.dropFirst()
    }
    strip(&word, maskedCount)
    // The plural of a feminine noun, such as Lehrerinnen.
    if word.count > 5, word.suffix(5).elementsEqual("erin*".unicodeScalars) {
      word.removeLast()
      strip(&word, maskedCount)
    }
    if word.last == "z" { word[word.count - 1] = "x" }
    var result: [Unicode.Scalar] = []
    for letter in word {
      result +=
        letter == "*"
        ? Array(result.suffix(1)) : masks.first { $0.mask == letter }?.group ?? [letter]
    }
    if result.count > 4,
      let start = result.indices.first(where: { result[$0...].starts(with: "gege".unicodeScalars) })
    {
      result.removeSubrange(start..<start + 2)
    }
    return result.utf8Bytes
  }

  private static func strip(_ word: inout [Unicode.Scalar], _ maskedCount: Int) {
    let endings = [(5, "nd"), (4, "em"), (4, "er"), (0, "e"), (0, "s"), (0, "n"), (0, "t")]
    while word.count > 3,
      let (_, ending) = endings.first(where: { length, ending in
        word.count + maskedCount > length
          && word.suffix(ending.count).elementsEqual(ending.unicodeScalars)
      })
    {
      word.removeLast(ending.count)
    }
  }
}
