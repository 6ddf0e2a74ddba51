/// Evaluates a query against a document (the `@@` operator).
///
/// **Source:** PostgreSQL 15, tsvector_op.c (TS_execute, TS_phrase_execute).
extension TextQuery {
  /// The positions at which a subphrase ends or, if it is negated, does not end.
  private struct Places {
    var places: Set<Int>
    var isNegated = false
    /// The distance from the subphrase's start to its end.
    var width = 0
  }

  func matches(_ vector: TextVector) -> Bool { root.map { Self.holds($0, vector) } ?? false }

  static func holds(_ node: Node, _ vector: TextVector) -> Bool {
    holds(node) { word in
      !matching(word, vector).isEmpty
    } positions: { word in
      let positions = matching(word, vector).flatMap(\.positions).filter {
        word.weights == 0 || word.weights >> $0.weight & 1 == 1
      }
      return Set(positions.map(\.place))
    }
  }

  static func holds(_ node: Node, contains: (Word) -> Bool, positions: (Word) -> Set<Int>) -> Bool {
    switch node {
    case .word(let word): return contains(word)
    case .not(let operand): return !holds(operand, contains: contains, positions: positions)
    case .and(let a, let b):
      return holds(a, contains: contains, positions: positions)
        && holds(b, contains: contains, positions: positions)
    case .or(let a, let b):
      return holds(a, contains: contains, positions: positions)
        || holds(b, contains: contains, positions: positions)
    case .phrase:
      let found = places(of: node, positions)
      return found.isNegated || !found.places.isEmpty
    }
  }

  /// The document's words that match a query word.
  static func matching(_ word: Word, _ vector: TextVector) -> [TextVector.Word] {
    vector.find(word.lexeme, isPrefix: word.isPrefix).filter { found in
      word.weights == 0 || found.positions.contains { word.weights >> $0.weight & 1 == 1 }
    }
  }

  private static func places(of node: Node, _ positions: (Word) -> Set<Int>) -> Places {
    switch node {
    case .word(let word): return Places(places: positions(word))
    case .not(let operand):
      var found = places(of: operand, positions)
      found.isNegated.toggle()
      return found
    case .and(let a, let b):
      return aligned(places(of: a, positions), places(of: b, positions), both)
    case .or(let a, let b):
      return aligned(places(of: a, positions), places(of: b, positions), either)
    case .phrase(let a, let b, let distance):
      let (left, right) = (places(of: a, positions), places(of: b, positions))
      var result = both(moved(left, by: distance + right.width), right)
      result.width = distance + left.width + right.width
      return result
    }
  }

  private static func moved(_ places: Places, by distance: Int) -> Places {
    Places(
      places: Set(places.places.map { $0 + distance }), isNegated: places.isNegated,
      width: places.width)
  }

  /// Aligns operands of different widths, and then combines their positions.
  private static func aligned(
    _ a: Places, _ b: Places, _ combine: (Places, Places) -> Places
  ) -> Places {
    let width = max(a.width, b.width)
    var result = combine(moved(a, by: width - a.width), moved(b, by: width - b.width))
    result.width = width
    return result
  }

  private static func both(_ a: Places, _ b: Places) -> Places {
    switch (a.isNegated, b.isNegated) {
    case (false, false): Places(places: a.places.intersection(b.places))
    case (true, false): Places(places: b.places.subtracting(a.places))
    case (false, true): Places(places: a.places.subtracting(b.places))
    case (true, true): Places(places: a.places.union(b.places), isNegated: true)
    }
  }

  private static func either(_ a: Places, _ b: Places) -> Places {
    switch (a.isNegated, b.isNegated) {
    case (false, false): Places(places: a.places.union(b.places))
    case (true, false): Places(places: a.places.subtracting(b.places), isNegated: true)
    case (false, true): Places(places: b.places.subtracting(a.places), isNegated: true)
    case (true, true): Places(places: a.places.intersection(b.places), isNegated: true)
    }
  }
}
