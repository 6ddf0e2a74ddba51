/// One step of a MATCH plan.
enum MatchStep {
  case start(node: Int, NodeAccess)
  /// Finds relationships in an index, and binds their endpoints.
  case startAtEdge(edge: Int, IndexSeek)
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

extension MatchStep {
  /// The variables that a scan or a seek binds, if it finds the same entities for each input row.
  func independentVariables(_ graph: PatternGraph) -> Set<String>? {
    switch self {
    case .start(let node, let access):
      let name = graph.nodes[node].name
      let isCorrelated =
        switch access {
        case .scan(_, let join): join?.isCorrelated == true
        case .seek(let seek): seek.isCorrelated
        case .seekNumber:
          graph.conditions.map(\.expression.freeVariables).contains {
            $0.contains(name) && $0.count > 1
          }
        }
      return isCorrelated ? nil : [name]
    case .startAtEdge(let index, let seek) where !seek.isCorrelated:
      let edge = graph.edges[index]
      return [edge.name, graph.nodes[edge.start].name, graph.nodes[edge.end].name]
    default: return nil
    }
  }

  /// Whether this is a filter that reads no other variables.
  func filters(only names: Set<String>, _ graph: PatternGraph) -> Bool {
    guard case .filter(let index) = self else { return false }
    return graph.conditions[index].expression.freeVariables.isSubset(of: names)
  }
}
