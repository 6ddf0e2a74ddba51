import EngineAPI
import SQLSyntax

/// fuzzystrmatch: edit distance between strings and phonetic matching of English names.
///
/// **Source:** PostgreSQL 15, manual, "fuzzystrmatch". Differs: metaphone and dmetaphone are not
/// implemented.
enum FuzzyExtension {
  static let bundle = BundledExtension(
    name: "fuzzystrmatch", version: "1.1",
    comment: "determine similarities and distance between strings", functions: functions)

  private static func distance(_ a: [SQLValue], _ costs: EditDistance = EditDistance())
    throws(EngineError) -> Int
  {
    let source = UTF8Text.scalars(a[0].bytes).map(\.value)
    let target = UTF8Text.scalars(a[1].bytes).map(\.value)
    guard source.count <= 255, target.count <= 255 else {
      throw .sql(
        .invalidParameterValue, "levenshtein argument exceeds maximum length of 255 characters")
    }
    return costs.between(source, target)
  }

  private static func costs(_ a: [SQLValue]) -> EditDistance {
    var costs = EditDistance()
    (costs.insertion, costs.deletion) = (a[2].position, a[3].position)
    costs.replacement = a[4].position
    return costs
  }

  /// Returns the Soundex code: the first letter, then three digits for the following consonants.
  private static func soundex(_ text: [UInt8]) -> [UInt8] {
    let codes = Array("01230120022455012623010202".utf8)
    func code(_ letter: UInt8) -> UInt8 { codes[Int(letter - 65)] }
    let letters = text.map { ASCII.uppercased($0) }.drop { !ASCII.isLetter($0) }
    guard let first = letters.first else { return [] }
    var result = [first]
    var last = code(first)
    for letter in letters.dropFirst() where result.count < 4 {
      guard ASCII.isLetter(letter) else { continue }
      let next = code(letter)
      if next != last, next != 48 { result.append(next) }
      // H and W do not separate consonants that have the same code.
      if letter != 72, letter != 87 { last = next }
    }
    return result + [UInt8](repeating: 48, count: 4 - result.count)
  }

  private static let functions: [FunctionDefinition] = [
    function("levenshtein(text, text) int4") { a, _ throws(EngineError) in
      .int(try distance(a))
    },
    function("levenshtein(text, text, int4, int4, int4) int4") { a, _ throws(EngineError) in
      .int(try distance(a, costs(a)))
    },
    function("levenshtein_less_equal(text, text, int4) int4") { a, _ throws(EngineError) in
      .int(min(try distance(a), max(a[2].position, -1) + 1))
    },
    function("soundex(text) text") { a, _ in .text(soundex(a[0].bytes)) },
    function("difference(text, text) int4") { a, _ in
      .int(zip(soundex(a[0].bytes), soundex(a[1].bytes)).count { $0 == $1 })
    },
  ]
}
