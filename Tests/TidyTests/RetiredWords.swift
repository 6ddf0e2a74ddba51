/// Words that were once used in place of the field's terms, and that no identifier may contain.
enum RetiredWords {
  private static let replacements = [
    "place places": "index, offset, position, slot or location",
    "answer answers answered answering": "result, reply, response or output",
    "moment moments": "timestamp, instant or time",
    "conversation conversations": "session", "dialogue dialogues": "handler or transcript",
    "tell tells told telling": "report, notify or describe",
    "stand stands standing": "seek, position or status", "patience": "timeout",
    "recipe recipes": "configuration", "exposure": "unsynced writes",
    "preamble": "setup or restore statements", "wish wishes wished": "request or query",
    "errand errands deed deeds": "task or action", "mend mends mended": "repair",
    "reckon reckoned": "compute", "anew": "again", "fate": "outcome", "farewell": "shutdown",
    "reception stirred talk foreseen debt debts vain": "the field's term",
    "who whoever somebody nobody everybody asker": "the actor: client, leader or replica",
  ]

  private static let replacementsByWord = Dictionary(
    uniqueKeysWithValues: replacements.flatMap { words, replacement in
      words.split(separator: " ").map { (String($0), replacement) }
    })

  /// A learner does answer an exercise, and one enum label is a published JSON key.
  private static func isAllowed(_ word: String, in file: SourceFile) -> Bool {
    if file.module.hasPrefix("Lessons") { return word.hasPrefix("answer") }
    return word == "answered" && file.module == "Simulation"
  }

  /// The retired words in a line of code, with their replacements. Test names are prose, and are
  /// skipped.
  static func find(in line: ArraySlice<UInt8>, of file: SourceFile) -> [(String, String)] {
    guard !line.contains(UInt8(ascii: "`")) else { return [] }
    return words(in: line).compactMap { word in
      guard let replacement = replacementsByWord[word] else { return nil }
      return isAllowed(word, in: file) ? nil : (word, replacement)
    }
  }

  /// Splits camel-case identifiers into lowercase words.
  private static func words(in line: ArraySlice<UInt8>) -> [String] {
    var words: [String] = []
    var word: [UInt8] = []
    func endWord() {
      if word.count > 2 { words.append(String(decoding: word, as: UTF8.self)) }
      word.removeAll(keepingCapacity: true)
    }
    for byte in line {
      let isUppercase = (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(byte)
      let isLowercase = (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte)
      if !isLowercase { endWord() }
      if isLowercase || isUppercase { word.append(byte | 0x20) }
    }
    endWord()
    return words
  }
}
