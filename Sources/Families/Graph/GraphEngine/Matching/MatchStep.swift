/// A step that a plan takes to find what a pattern describes.
enum MatchStep {
  case start(node: Int, NodeAccess)
  /// Follows an edge from a known node; the other end is new, or must be the one that is known.
  case expand(edge: Int, from: Int, isInto: Bool)
  /// The relationship is known, and so are its ends.
  case ends(edge: Int)
  /// `known` has the slots that are filled after this step.
  case shortest(edge: Int, known: Set<Int>)
  case filter(Int)
  case path(Int)
}

/// How a plan finds a node that no relationship leads to.
enum NodeAccess {
  /// Reads the nodes with a label, or all nodes.
  case scan(label: String?, ValueJoin?)
  case seek(IndexSeek)
  case seekNumber(Evaluator)
}
