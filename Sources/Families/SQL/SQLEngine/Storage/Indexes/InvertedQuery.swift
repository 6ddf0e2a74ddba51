import EngineAPI

/// The keys that a row must have in a GIN index to satisfy a condition. Having them is necessary
/// but not always sufficient.
enum InvertedQuery {
  case key(InvertedKey)
  /// Any lexeme that starts with the text.
  case prefix([UInt8])
  case all([InvertedQuery])
  case atLeast(Int, [InvertedQuery])

  static var everyRow: InvertedQuery { .all([]) }

  static func any(_ queries: [InvertedQuery]) -> InvertedQuery { .atLeast(1, queries) }

  /// Whether the index cannot rule out any row.
  var matchesEveryRow: Bool {
    switch self {
    case .key, .prefix: false
    case .all(let queries): queries.allSatisfy(\.matchesEveryRow)
    case .atLeast(let count, let queries): count < 1 || queries.contains(where: \.matchesEveryRow)
    }
  }

  /// The number of searches in the entry tree.
  var keyCount: Int {
    switch self {
    case .key, .prefix: 1
    case .all(let queries), .atLeast(_, let queries): queries.reduce(0) { $0 + $1.keyCount }
    }
  }

  /// Deeper parts of a tsquery are left to the recheck.
  fileprivate static let depthMax = 32

  /// Negated words are left out, and a phrase needs only its words.
  fileprivate init(_ root: TextQuery.Node, depth: Int = 0) {
    var isAny = false
    if case .or = root { isAny = true }
    var parts: [InvertedQuery] = []
    var pending = depth < Self.depthMax ? [root] : []
    if pending.isEmpty { parts.append(.everyRow) }
    while let node = pending.popLast() {
      switch node {
      case .word(let word):
        let key = InvertedKey(kind: .element, value: .text(word.lexeme))
        parts.append(word.isPrefix ? .prefix(word.lexeme) : .key(key))
      case .not: parts.append(.everyRow)
      case .or(let a, let b) where isAny: pending += [b, a]
      case .and(let a, let b) where !isAny, .phrase(let a, let b, _) where !isAny:
        pending += [b, a]
      default: parts.append(InvertedQuery(node, depth: depth + 1))
      }
    }
    self = isAny ? .any(parts) : .all(parts)
  }
}

extension TextQuery.Node {
  /// Whether every row that a GIN index finds for the query matches it.
  func isDecidedByKeys(depth: Int = 0) -> Bool {
    switch self {
    case .word(let word): word.weights == 0
    case .and(let a, let b), .or(let a, let b):
      depth < InvertedQuery.depthMax && a.isDecidedByKeys(depth: depth + 1)
        && b.isDecidedByKeys(depth: depth + 1)
    case .not, .phrase: false
    }
  }
}

/// The operators of each class.
extension InvertedClass {
  private static let nameTests = ["?", "?|", "?&"]
  private static let likes = ["~~", "~~*", LossyCondition.unicodeLike]
  /// The similarity operators of pg_trgm, with the names of their thresholds.
  private static let similarities = [
    "%": "similarity", "%>": "word_similarity", "%>>": "strict_word_similarity",
  ]

  /// The operators that an index of this class can search for, as `\why` lists them.
  var operatorNames: String {
    switch self {
    case .scalar: "="
    case .array: "@>, <@, && and ="
    case .jsonb, .hstore: "@>, ?, ?| and ?&"
    case .jsonbPath: "@>"
    case .lexemes: "@@"
    case .trigrams: "LIKE, ILIKE, =, %, <% and <<%"
    }
  }

  func supports(_ symbol: String, _ operand: SQLType) -> Bool {
    switch self {
    case .scalar(let type):
      symbol == "=" && KeyEncoding.areKeyCompatible(type.id, operand.id)
    case .array(let type): ["=", "@>", "<@", "&&"].contains(symbol) && type.id == operand.id
    case .jsonb, .hstore: symbol == "@>" || Self.nameTests.contains(symbol)
    case .jsonbPath: symbol == "@>"
    case .lexemes: symbol == "@@" && operand.id == .tsquery
    case .trigrams:
      (symbol == "=" || Self.likes.contains(symbol) || Self.similarities[symbol] != nil)
        && operand.id == .text
    }
  }

  /// Translates a condition whose operator this class supports.
  func query(_ condition: LossyCondition, _ session: any StorageContext) throws(EngineError)
    -> InvertedQuery
  {
    let (symbol, value) = (condition.symbol, condition.value)
    guard !value.isNull else { return .any([]) }
    if Self.nameTests.contains(symbol) {
      let names = (symbol == "?" ? [value] : value.array.elements).filter { !$0.isNull }
      let keys = names.map { InvertedQuery.key(InvertedKey(kind: .name, value: $0)) }
      return symbol == "?&" ? .all(keys) : .any(keys)
    }
    if Self.likes.contains(symbol) {
      let isUnicode = symbol == LossyCondition.unicodeLike
      return .all(Self.queries(TrigramExtension.trigrams(ofLike: value.bytes, isUnicode)))
    }
    if let name = Self.similarities[symbol] {
      // Each similarity is at most the share of the value's trigrams that the row has.
      let trigrams = Set(TrigramExtension.trigrams(of: value.bytes))
        .sorted { $0.lexicographicallyPrecedes($1) }
      let threshold = min(TrigramExtension.threshold(name, session.evaluation), 2)
      guard threshold > 0 else { return .everyRow }
      let count = (threshold * Double(trigrams.count) * 0.9999).rounded(.up)
      return .atLeast(max(1, Int(count)), Self.queries(trigrams))
    }
    if symbol == "@@" {
      return try session.evaluation.searches.query(value.bytes).root.map { InvertedQuery($0) }
        ?? .any([])
    }
    let keys = keys(of: value).map(InvertedQuery.key)
    let empty = InvertedQuery.key(InvertedKey(kind: .empty))
    switch symbol {
    case "=": return keys.isEmpty ? empty : .all(keys)
    case "@>": return .all(keys)
    case "&&": return .any(keys)
    default: return .any(keys + [empty])
    }
  }

  private static func queries(_ trigrams: [[UInt8]]) -> [InvertedQuery] {
    trigrams.map { .key(InvertedKey(kind: .element, value: .text($0))) }
  }
}
