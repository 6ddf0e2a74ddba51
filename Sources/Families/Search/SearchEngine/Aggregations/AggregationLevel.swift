import EngineAPI

/// The aggregations in one `aggs` object, ready to be computed for any number of buckets.
struct AggregationLevel {
  typealias Entry = (definition: Aggregator.Definition, compute: Aggregator.Computation)

  var aggregations: [Entry] = []
  /// The pipeline aggregations in dependency order.
  private(set) var pipelines: [PipelineAggregation] = []

  var isEmpty: Bool { aggregations.isEmpty && pipelines.isEmpty }

  subscript(name: String) -> Entry? { aggregations.first { $0.definition.name == name } }

  /// Checks that each bucket aggregation in a path contains the next one.
  private func check(_ path: BucketPath) throws(SearchError) {
    var level = self
    for step in path.steps where !step.hasPrefix("'") {
      guard let definition = level[step]?.definition else {
        if step.hasPrefix("_") || level.pipelines.contains(where: { $0.name == step }) { return }
        if step == path.first { return }
        throw .validation("No aggregation [\(step)] found for path [\(path.text)]")
      }
      if AggregationKind.all[definition.type]?.shape == .metric { return }
      level = definition.inner
    }
  }

  /// Adds pipelines in the order of their dependencies.
  /// - Throws: if a path names no aggregation of this level, or the paths form a cycle.
  mutating func add(_ unordered: [PipelineAggregation], _ budget: StatementBudget)
    throws(SearchError)
  {
    guard !unordered.isEmpty else { return }
    var ready = Set(aggregations.map(\.definition.name) + ["_count", "_key"])
    let known = ready.union(unordered.map(\.name))
    for pipeline in unordered {
      try pipeline.check(in: self)
      for path in pipeline.paths {
        guard known.contains(path.first) else {
          throw .validation("No aggregation found for path [\(path.text)]")
        }
        try check(path)
      }
    }
    var waiting = unordered
    while let first = waiting.first {
      try PlanRunner.poll(budget)
      guard
        let next = waiting.firstIndex(where: { $0.paths.allSatisfy { ready.contains($0.first) } })
      else {
        throw .illegalArgument("Cyclical dependency found with pipeline aggregator [\(first.name)]")
      }
      ready.insert(waiting[next].name)
      pipelines.append(waiting.remove(at: next))
    }
  }
}
