import EngineAPI
import SQLSyntax

/// A `tsquery`: lexemes combined with Boolean and phrase operators.
///
///     'fat' & ( 'rat' | !'cat' ) <-> 'dog':*AB
///
/// Values are stored in this text form.
///
/// **Source:** PostgreSQL 15, manual, "Text Search Types"; tsquery.c, tsvector_op.c.
struct TextQuery {
  struct Word: Hashable {
    var lexeme: [UInt8]
    /// Whether the word is a prefix match (`:*`).
    var isPrefix = false
    /// A bit mask of the weights to match, with A as the highest bit; 0 matches any weight.
    var weights = 0
  }

  indirect enum Node: Equatable {
    case word(Word)
    case not(Node)
    case and(Node, Node)
    case or(Node, Node)
    /// The right operand must follow the left one at exactly `distance` positions.
    case phrase(Node, Node, distance: Int)
  }

  /// Nil for the empty query, which matches nothing.
  var root: Node?

  init(_ root: Node?) { self.root = root }

  static let distanceMax = 16384
  /// The maximum nesting depth. A phrase nests one level for each word.
  static let depthMax = 8192
  /// The maximum total size of a query's words, as in PostgreSQL.
  static let textSizeMaxBytes = 1 << 20

  static let tooLarge = EngineError.sql(.programLimitExceeded, "tsquery is too large")

  // MARK: - Text output

  var text: [UInt8] { root.map { Self.text(of: $0, within: 0, isRightOfPhrase: false) } ?? [] }

  private static func precedence(of node: Node) -> Int {
    switch node {
    case .or: 1
    case .and: 2
    case .phrase: 3
    case .not: 4
    case .word: 5
    }
  }

  private static func text(of node: Node, within outer: Int, isRightOfPhrase: Bool) -> [UInt8] {
    let rank = precedence(of: node)
    let inner: [UInt8]
    switch node {
    case .word(let word): return text(of: word)
    case .not(let operand):
      return [33] + text(of: operand, within: rank, isRightOfPhrase: false)
    case .and(let a, let b): inner = joined(a, " & ", b, rank)
    case .or(let a, let b): inner = joined(a, " | ", b, rank)
    case .phrase(let a, let b, let distance):
      inner =
        text(of: a, within: rank, isRightOfPhrase: false)
        + Array((distance == 1 ? " <-> " : " <\(distance)> ").utf8)
        + text(of: b, within: rank, isRightOfPhrase: true)
    }
    return rank < outer || rank == 3 && isRightOfPhrase
      ? Array("( ".utf8) + inner + Array(" )".utf8) : inner
  }

  private static func joined(_ a: Node, _ mark: String, _ b: Node, _ rank: Int) -> [UInt8] {
    text(of: a, within: rank, isRightOfPhrase: false) + Array(mark.utf8)
      + text(of: b, within: rank, isRightOfPhrase: false)
  }

  private static func text(of word: Word) -> [UInt8] {
    var result = TextVector.quoted(word.lexeme)
    guard word.isPrefix || word.weights != 0 else { return result }
    result.append(UInt8(ascii: ":"))
    if word.isPrefix { result.append(UInt8(ascii: "*")) }
    for weight in (0...3).reversed() where word.weights >> weight & 1 == 1 {
      result.append(UInt8(68 - weight))
    }
    return result
  }

  // MARK: - Traversal

  /// The number of lexemes and operators.
  var nodeCount: Int { root.map(Self.count) ?? 0 }

  private static func count(_ node: Node) -> Int {
    switch node {
    case .word: 1
    case .not(let operand): 1 + count(operand)
    case .and(let a, let b), .or(let a, let b), .phrase(let a, let b, _): 1 + count(a) + count(b)
    }
  }

  /// The query's distinct words, in order of appearance.
  var words: [Word] {
    var found: [Word] = []
    var known: Set<Word> = []
    func walk(_ node: Node) {
      switch node {
      case .word(let word): if known.insert(word).inserted { found.append(word) }
      case .not(let operand): walk(operand)
      case .and(let a, let b), .or(let a, let b), .phrase(let a, let b, _):
        walk(a)
        walk(b)
      }
    }
    if let root { walk(root) }
    return found
  }

  /// The indexable part of the query, which omits negated terms.
  var positivePart: TextQuery {
    func kept(_ node: Node) -> Node? {
      switch node {
      case .word: return node
      case .not: return nil
      case .and(let a, let b):
        guard let a = kept(a) else { return kept(b) }
        return kept(b).map { .and(a, $0) } ?? a
      case .or(let a, let b):
        guard let a = kept(a), let b = kept(b) else { return nil }
        return .or(a, b)
      case .phrase(let a, let b, let distance):
        guard let a = kept(a) else { return kept(b) }
        return kept(b).map { .phrase(a, $0, distance: distance) } ?? a
      }
    }
    return TextQuery(root.flatMap(kept))
  }
}
