import EngineAPI

/// The parts into which an explained pipeline was compiled: a query, and the stages after it.
final class PipelineReport {
  /// A stage, and the number of documents that it has emitted.
  final class Entry {
    let stage: BSONValue
    /// Nil for a `$lookup` that was merged with the `$unwind` after it.
    var outputCount: Int?

    init(_ stage: BSONValue) { self.stage = stage }

    /// Wraps the stage that receives this one's output.
    func counting(_ next: any Stage) -> any Stage {
      outputCount = 0
      return MapStage(next) { (document, metadata, next) throws(EngineError) in
        self.outputCount? += 1
        return try next.take(document, metadata)
      }
    }
  }

  var filter = BSONDocument()
  var sort = BSONDocument()
  var entries: [Entry] = []

  /// Records stages that are about to be built, and returns their entries.
  func add(_ stages: [BSONValue]) -> [Entry] {
    entries += stages.map(Entry.init)
    return entries.suffix(stages.count)
  }

  /// Separates the leading stages that `explain` shows as part of the query's plan.
  /// - Returns: `last` is the last of those stages, if any of them ran as a stage.
  func split(_ plan: QueryPlan) -> (shape: ExplainedPlan.Shape, last: Entry?, rest: [Entry]) {
    var (shape, rest) = (ExplainedPlan.Shape(filter: filter, sort: sort), entries[...])
    var last: Entry?
    func take(_ name: String) -> BSONValue? {
      guard let value = rest.first?.stage.document?[name] else { return nil }
      last = rest.popFirst()
      return value
    }
    if plan.needsSort { _ = take("$sort") }
    shape.skip = take("$skip")?.integer ?? 0
    shape.limit = take("$limit")?.integer ?? 0
    shape.projection = take("$project")?.document ?? [:]
    return (shape, last, Array(rest))
  }
}
