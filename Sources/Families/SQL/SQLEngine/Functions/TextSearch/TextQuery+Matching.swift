/// Evaluates a query against a document (the `@@` operator).
///
/// **Source:** PostgreSQL 15, tsvector_op.c (TS_execute, TS_phrase_execute).
extension TextQuery {
  /// The positions at which a subphrase ends or, if it is negated, does not end.
  private struct PhraseMatches {
    var positions: Set<Int>
    var isNegated = false
    /// The distance from the subphrase's start to its end.
    var width = 0
  }

  func matches(_ vector: TextVector) -> Bool { root.map { Self.evaluate($0, vector) } ?? false }

  static func evaluate(_ node: Node, _ vector: TextVector) -> Bool {
    evaluate(node) { word in
      !matching(word, vector).isEmpty
    } positions: { word in
      let positions = matching(word, vector).flatMap(\.positions).filter {
        word.weights == 0 || word.weights >> $0.weight & 1 == 1
      }
      return Set(positions.map(\.number))
    }
  }

  static func evaluate(_ node: Node, contains: (Word) -> Bool, positions: (Word) -> Set<Int>)
    -> Bool
  {
    switch node {
    case .word(let word): return contains(word)
    case .not(let operand): return !evaluate(operand, contains: contains, positions: positions)
    case .and(let a, let b):
      return evaluate(a, contains: contains, positions: positions)
        && evaluate(b, contains: contains, positions: positions)
    case .or(let a, let b):
      return evaluate(a, contains: contains, positions: positions)
        || evaluate(b, contains: contains, positions: positions)
    case .phrase:
      let found = phraseMatches(of: node, positions)
      return found.isNegated || !found.positions.isEmpty
    }
  }

  /// The document's words that match a query word.
  static func matching(_ word: Word, _ vector: TextVector) -> [TextVector.Word] {
    vector.find(word.lexeme, isPrefix: word.isPrefix).filter { found in
      word.weights == 0 || found.positions.contains { word.weights >> $0.weight & 1 == 1 }
    }
  }

  private static func phraseMatches(of node: Node, _ positions: (Word) -> Set<Int>) -> PhraseMatches
  {
    switch node {
    case .word(let word): return PhraseMatches(positions: positions(word))
    case .not(let operand):
      var found = phraseMatches(of: operand, positions)
      found.isNegated.toggle()
      return found
    case .and(let a, let b):
      return aligned(phraseMatches(of: a, positions), phraseMatches(of: b, positions), intersection)
    case .or(let a, let b):
      return aligned(phraseMatches(of: a, positions), phraseMatches(of: b, positions), union)
    case .phrase(let a, let b, let distance):
      let (left, right) = (phraseMatches(of: a, positions), phraseMatches(of: b, positions))
      var result = intersection(shifted(left, by: distance + right.width), right)
      result.width = distance + left.width + right.width
      return result
    }
  }

  private static func shifted(_ positions: PhraseMatches, by distance: Int) -> PhraseMatches {
    PhraseMatches(
      positions: Set(positions.positions.map { $0 + distance }), isNegated: positions.isNegated,
      width: positions.width)
  }

  /// Aligns operands of different widths, and then combines their positions.
  private static func aligned(
    _ a: PhraseMatches, _ b: PhraseMatches,
    _ combine: (PhraseMatches, PhraseMatches) -> PhraseMatches
  ) -> PhraseMatches {
    let width = max(a.width, b.width)
    var result = combine(shifted(a, by: width - a.width), shifted(b, by: width - b.width))
    result.width = width
    return result
  }

  private static func intersection(_ a: PhraseMatches, _ b: PhraseMatches) -> PhraseMatches {
    switch (a.isNegated, b.isNegated) {
    case (false, false): PhraseMatches(positions: a.positions.intersection(b.positions))
    case (true, false): PhraseMatches(positions: b.positions.subtracting(a.positions))
    case (false, true): PhraseMatches(positions: a.positions.subtracting(b.positions))
    case (true, true): PhraseMatches(positions: a.positions.union(b.positions), isNegated: true)
    }
  }

  private static func union(_ a: PhraseMatches, _ b: PhraseMatches) -> PhraseMatches {
    switch (a.isNegated, b.isNegated) {
    case (false, false): PhraseMatches(positions: a.positions.union(b.positions))
    case (true, false):
      PhraseMatches(positions: a.positions.subtracting(b.positions), isNegated: true)
    case (false, true):
      PhraseMatches(positions: b.positions.subtracting(a.positions), isNegated: true)
    case (true, true):
      PhraseMatches(positions: a.positions.intersection(b.positions), isNegated: true)
    }
  }
}
