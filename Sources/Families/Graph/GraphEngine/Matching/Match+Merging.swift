/// Consecutive MATCH clauses are planned as one pattern, so that the plan can start in any of them.
///
///     MATCH (s)-->(b) MATCH (b)-->(p:Part {code: 7})      starts at the index on Part(code)
///
/// A relationship may still match once in each clause; see ``RelationshipPattern/clauseNumber``.
///
/// **Source:** Neo4j plans the MATCH clauses between two projections as one query graph.
/// **Differs:** clauses with hints, path selectors, quantified paths or subqueries stay apart.
extension Match {
  /// The planner compares all start nodes only up to this number.
  private static var nodeCountMax: Int { MatchPlanner.comparedNodeCountMax }

  /// One clause with the same matches as this clause and the next; nil if they must stay apart.
  /// - Parameter scope: the variables of the clauses before this one.
  func merged(with next: Match, in scope: Scope) -> Match? {
    guard isMergeable, next.isMergeable, nodeCount + next.nodeCount <= Self.nodeCountMax else {
      return nil
    }
    // A name must keep its meaning: undefined if only the next clause defines it, and bound if it
    // is an earlier relationship.
    let (names, nextNames) = (declaredNames, next.declaredNames)
    let outer = predicates.flatMap(\.freeVariables).filter { !names.contains($0) }
    guard outer.allSatisfy({ scope[$0] != nil }), nextNames.isDisjoint(with: namesOtherThanNodes),
      names.isDisjoint(with: next.namesOtherThanNodes)
    else { return nil }
    let number = (patterns.flatMap(\.hops).map(\.link.clauseNumber).max() ?? 0) + 1
    var merged = self
    for var pattern in next.patterns {
      for index in pattern.hops.indices { pattern.hops[index].link.clauseNumber = number }
      merged.patterns.append(pattern)
    }
    if let second = next.condition {
      merged.condition =
        condition.map { Expression(.binary(.and, $0, second), at: $0.span) } ?? second
    }
    return merged
  }

  private var isMergeable: Bool {
    !isOptional && hints.isEmpty
      && patterns.allSatisfy { $0.selector == .all && $0.hops.allSatisfy { $0.link.group == nil } }
      && predicates.allSatisfy(\.isRepeatable)
  }

  private var nodeCount: Int { patterns.reduce(0) { $0 + 1 + $1.hops.count } }

  private var declaredNames: Set<String> {
    Set(patterns.flatMap(\.elementVariables) + patterns.compactMap(\.variable))
  }

  private var namesOtherThanNodes: [String] {
    patterns.flatMap(\.hops).compactMap(\.link.variable) + patterns.compactMap(\.variable)
  }

  /// The WHERE, and the property maps and conditions inside the patterns.
  private var predicates: [Expression] {
    var found = [condition]
    for pattern in patterns {
      found += [pattern.condition, pattern.start.properties, pattern.start.condition]
      for hop in pattern.hops {
        found += [hop.link.properties, hop.link.condition, hop.node.properties, hop.node.condition]
      }
    }
    return found.compactMap { $0 }
  }
}
