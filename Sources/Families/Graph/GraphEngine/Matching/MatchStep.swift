/// A step that a plan takes to find what a pattern describes.
enum MatchStep {
  case scanAll(node: Int)
  case scanLabel(node: Int, label: String)
  case seek(node: Int, IndexSeek)
  case seekNumber(node: Int, Evaluator)
  /// Follows an edge from a known node; the other end is new, or must be the one that is known.
  case expand(edge: Int, from: Int, isInto: Bool)
  /// The relationship is known, and so are its ends.
  case ends(edge: Int)
  /// `known` has the slots that are filled after this step.
  case shortest(edge: Int, known: Set<Int>)
  case filter(Int)
  case path(Int)
}

/// What is looked for in an index.
struct IndexSeek {
  enum Bounds {
    case equal(Evaluator)
    /// `IN [a, b]`
    case oneOf(Evaluator)
    case range(lower: Evaluator?, includesLower: Bool, upper: Evaluator?, includesUpper: Bool)
    case prefix(Evaluator)
  }

  /// Its place among the store's indexes.
  var index: Int
  var bounds: Bounds
  var words: String
}
