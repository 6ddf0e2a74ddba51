import EngineAPI
import TextAnalysis

/// pg_trgm: measures text similarity by the number of shared trigrams (three-character sequences).
///
///     'cat' → "  c" " ca" "cat" "at "
///
/// **Source:** PostgreSQL 15, manual, "pg_trgm".
enum TrigramExtension {
  static let bundle = BundledExtension(
    name: "pg_trgm", version: "1.6",
    comment: "text similarity measurement and index searching based on trigrams",
    functions: functions,
    operators: operators + wordOperators(isStrict: false) + wordOperators(isStrict: true),
    types: BuiltinTypes.indexKeyTypes(prefix: "gtrgm"))

  /// Returns a string's trigrams in order, and the index of each word's first trigram.
  private static func sequence(_ text: [UInt8]) -> (trigrams: [[UInt8]], wordStarts: [Int]) {
    var trigrams: [[UInt8]] = []
    var wordStarts: [Int] = []
    let scalars = UTF8Text.scalars(Folding.lowercased(text))
    for word in scalars.split(whereSeparator: { !isInWord($0) }) {
      wordStarts.append(trigrams.count)
      trigrams += windows(of: [" ", " "] + word + [" "])
    }
    return (trigrams, wordStarts)
  }

  private static func isInWord(_ scalar: Unicode.Scalar) -> Bool {
    guard !scalar.isASCII else {
      return ("a"..."z").contains(scalar) || ("0"..."9").contains(scalar)
    }
    return scalar.properties.isAlphabetic || scalar.properties.numericType != nil
  }

  private static func windows(of scalars: [Unicode.Scalar]) -> [[UInt8]] {
    scalars.indices.dropLast(2).map { UTF8Text.bytes(scalars[$0..<($0 + 3)]) }
  }

  /// A string's trigrams, with duplicates.
  static func trigrams(of text: [UInt8]) -> [[UInt8]] { sequence(text).trigrams }

  /// The trigrams that every match of a LIKE or ILIKE pattern has. A word is not padded where it
  /// touches a wildcard, because it may continue there.
  /// - Parameter isUnicode: whether a collation folds the case. It may treat i and sigma
  ///   differently from the index, so they count as wildcards.
  static func trigrams(ofLike pattern: [UInt8], _ isUnicode: Bool) -> [[UInt8]] {
    var trigrams: [[UInt8]] = []
    var word: [Unicode.Scalar] = [" ", " "]
    var rest = UTF8Text.scalars(Folding.lowercased(pattern))[...]
    func endWord() {
      if word.last.map(isInWord) == true { trigrams += windows(of: word + [" "]) }
      word = [" ", " "]
    }
    while let first = rest.popFirst() {
      guard let scalar = first == "\\" ? rest.popFirst() : first else { return [] }
      if first == "%" || first == "_" || isUnicode && "iı\u{307}σς".unicodeScalars.contains(scalar)
      {
        trigrams += windows(of: word)
        word = []
      } else if isInWord(scalar) {
        word.append(scalar)
      } else {
        endWord()
      }
    }
    endWord()
    return trigrams
  }

  private static func jaccardIndex(_ common: Int, _ a: Int, _ b: Int) -> Double {
    a == 0 || b == 0 ? 0 : Double(Float(common) / Float(a + b - common))
  }

  private static func similarity(_ a: [SQLValue]) -> Double {
    let left = Set(sequence(a[0].bytes).trigrams)
    let right = Set(sequence(a[1].bytes).trigrams)
    return jaccardIndex(left.intersection(right).count, left.count, right.count)
  }

  /// The greatest similarity between the first string and any continuous extent of trigrams in the
  /// second.
  /// - Parameter isStrict: whether the extent must start and end at word boundaries.
  private static func wordSimilarity(_ a: [SQLValue], isStrict: Bool, _ budget: StatementBudget)
    throws(EngineError) -> Double
  {
    let wanted = Set(sequence(a[0].bytes).trigrams)
    let (trigrams, starts) = sequence(a[1].bytes)
    guard !wanted.isEmpty else { return 0 }
    let ends = Set(starts.dropFirst() + [trigrams.count])
    let begins = isStrict ? starts : trigrams.indices.filter { wanted.contains(trigrams[$0]) }
    var best = 0.0
    for begin in begins {
      try budget.check()
      var seen: Set<[UInt8]> = []
      var common = 0
      for end in begin..<trigrams.count {
        guard seen.insert(trigrams[end]).inserted || isStrict else { continue }
        if wanted.contains(trigrams[end]), seen.count > 0 {
          common = seen.intersection(wanted).count
        }
        guard !isStrict || ends.contains(end + 1) else { continue }
        best = max(best, jaccardIndex(common, wanted.count, seen.count))
        // No longer extent can beat the best similarity found so far.
        if Double(wanted.count) / Double(seen.count) < best { break }
      }
    }
    return best
  }

  static func threshold(_ name: String, _ context: EvaluationContext) -> Double {
    let usual = ["similarity": 0.3, "word_similarity": 0.6, "strict_word_similarity": 0.5]
    return context.catalog.setting("pg_trgm.\(name)_threshold").flatMap { Double($0) }
      ?? usual[name] ?? 0.3
  }

  private static let functions: [FunctionDefinition] = [
    function("similarity(text, text) float4") { a, _ in .double(similarity(a)) },
    function("word_similarity(text, text) float4") { a, context throws(EngineError) in
      .double(try wordSimilarity(a, isStrict: false, context.budget))
    },
    function("strict_word_similarity(text, text) float4") { a, context throws(EngineError) in
      .double(try wordSimilarity(a, isStrict: true, context.budget))
    },
    function("show_trgm(text) text[]") { a, _ in
      let sorted = Set(sequence(a[0].bytes).trigrams).sorted { $0.lexicographicallyPrecedes($1) }
      return .array(SQLArray(sorted.map { .text($0) }, of: .text))
    },
    function("show_limit() float4", .stable) { _, context in
      .double(Double(Float(threshold("similarity", context))))
    },
    function("set_limit(float4) float4", .volatile) { a, context throws(EngineError) in
      context.settings = try context.catalog.changeSetting(
        "pg_trgm.similarity_threshold", to: "\(Float(a[0].double))", isLocal: false)
      return a[0]
    },
  ]

  private static let operators: [OperatorDefinition] = [
    operation("text % text = bool", .stable) { a, context in
      .bool(similarity(a) >= Double(Float(threshold("similarity", context))))
    },
    operation("text <-> text = float4") { a, _ in .double(Double(Float(1 - similarity(a)))) },
  ]

  /// `<%` and `<<->`, or the strict `<<%` and `<<<->`, and their commutators.
  private static func wordOperators(isStrict: Bool) -> [OperatorDefinition] {
    let setting = isStrict ? "strict_word_similarity" : "word_similarity"
    let names =
      isStrict
      ? [("<<%", "<<<->"), ("%>>", "<->>>")] : [("<%", "<<->"), ("%>", "<->>")]
    return zip(names, [false, true]).flatMap { name, isReversed in
      @Sendable func similarity(_ a: [SQLValue], _ budget: StatementBudget) throws(EngineError)
        -> Double
      { try wordSimilarity(isReversed ? a.reversed() : a, isStrict: isStrict, budget) }
      return [
        operation("text \(name.0) text = bool", .stable) { a, context throws(EngineError) in
          .bool(try similarity(a, context.budget) >= threshold(setting, context))
        },
        operation("text \(name.1) text = float4") { a, context throws(EngineError) in
          .double(Double(Float(1 - (try similarity(a, context.budget)))))
        },
      ]
    }
  }
}
