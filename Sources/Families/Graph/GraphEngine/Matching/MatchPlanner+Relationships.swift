import EngineAPI

/// Starts a pattern at a relationship index instead of at a node.
///
/// **Source:** Neo4j 5 Cypher Manual, "Operators in detail": `DirectedRelationshipIndexSeek`.
extension MatchPlanner {
  /// The seeks for a single relationship of one type, if neither it nor its ends are bound yet.
  func seeks(forEdge index: Int) -> [FoundSeek] {
    let edge = graph.edges[index]
    guard choices.usesIndexes, !edge.isBound, edge.selector == .all, edge.pattern.length == nil,
      !knownNodes.contains(edge.start), !knownNodes.contains(edge.end),
      let types = edge.pattern.types?.alternatives, types.count == 1
    else { return [] }
    return graph.conditions.enumerated().compactMap { position, condition in
      guard let (key, operation, value) = test(condition.expression, of: edge.name),
        isBound(value), value.isRepeatable,
        let index = store.index(onLabel: types[0], key: key, isForRelationships: true)
      else { return nil }
      return FoundSeek(
        index: index, condition: position, key: key, operation: operation, value: value)
    }
  }

  /// The estimated rows of a relationship seek. An undirected pattern matches in both directions.
  func estimate(of seek: FoundSeek, onEdge index: Int) -> Double {
    estimate(of: seek) * (graph.edges[index].pattern.direction == .either ? 2 : 1)
  }
}

extension QueryCompiler {
  /// A stage that emits one row for each relationship that a seek finds.
  static func rows(of seek: IndexSeek, intoRelationship slot: Int) -> Stage {
    rowStage { (frame, next) throws(EngineError) in
      try seek.run(frame) { (number) throws(EngineError) in
        try frame.context.step()
        frame.slots[slot] = .relationship(RelationshipID(number: number))
        return try next(frame)
      }
    }
  }
}
