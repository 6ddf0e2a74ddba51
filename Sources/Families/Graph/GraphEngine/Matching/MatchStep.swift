/// One step of a MATCH plan.
enum MatchStep {
  case start(node: Int, NodeAccess)
  /// Expands an edge from a bound node. With `isInto`, the other end is bound too.
  case expand(edge: Int, from: Int, isInto: Bool)
  /// Binds the endpoints of a relationship that is already bound.
  case ends(edge: Int)
  /// A shortest-path search. `known` has the slots that are filled after this step.
  case shortest(edge: Int, known: Set<Int>)
  case filter(Int)
  case path(Int)
}

/// The access path for a start node, which is not reached through a relationship.
enum NodeAccess {
  /// Reads the nodes with a label, or all nodes.
  case scan(label: String?, ValueJoin?)
  case seek(IndexSeek)
  case seekNumber(Evaluator)
}
