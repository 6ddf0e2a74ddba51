import DocumentEngine
import EngineAPI

/// Partial aggregation: each shard returns one document per group, and the router merges them.
///
///     shards   $match … $group (partial)
///     router                   $group (merging) ─► the remaining stages
///
/// **Source:** MongoDB 7.0 manual, "Aggregation Pipeline and Sharded Collections".
extension CommandRouter {
  /// The stages that process each document separately.
  private static let streamingStages: Set = [
    "$match", "$project", "$addFields", "$set", "$unset", "$unwind", "$replaceRoot", "$replaceWith",
  ]

  /// - Returns: nil unless the command is an aggregation that can be split at a group.
  func group(on nodes: [Int]) throws(EngineError) -> BSONDocument? {
    guard command.name == "aggregate", let stages = command["pipeline"]?.array,
      let index = stages.firstIndex(where: {
        !Self.streamingStages.contains($0.document?.firstName ?? "")
      }),
      let (partial, merging) = Self.split(stages[index].document ?? [:]),
      let empty = definition(of: namespace),
      // An invalid command must fail in its original form.
      (try? command.documents { () throws(EngineError) in try command.runLocally(over: [empty]) })
        != nil
    else { return nil }
    let request = command.document.setting("pipeline", .array(stages[..<index] + [partial]))
    let groups = try scatter(nodes, "partial groups of \(namespace.collection)") {
      (shard, node) throws(EngineError) in
      let groups = try shard.fetch(request, in: namespace.database)
      transport.noteMoved(groups.count, from: node)
      return groups
    }
    // Groups appear in the order of their first documents, as they do without the split.
    let sorted = groups.joined().sorted {
      BSONOrder.compare($0["first"] ?? .null, $1["first"] ?? .null) < 0
    }
    var local = command
    local.document = aggregation(of: sorted, merging + stages[(index + 1)...])
    return try command.reply(
      withCursorOver: try local.documents { () throws(EngineError) in try local.runLocally(over: [])
      })
  }

  /// The command with other stages, and with a list of documents instead of its collection.
  func aggregation(of documents: [BSONDocument], _ stages: [BSONValue]) -> BSONDocument {
    let source: BSONValue = ["$documents": ["$literal": .array(documents.map { .document($0) })]]
    let request = command.document.setting("aggregate", 1).removing("hint")
      .setting("pipeline", .array([source] + stages))
    return collation(command["collation"]).map { request.setting("collation", $0) } ?? request
  }

  /// - Returns: nil if the stage does not group, or has an accumulator that needs all documents.
  private static func split(_ stage: BSONDocument) -> (partial: BSONValue, merging: [BSONValue])? {
    var (group, following) = (stage["$group"]?.document ?? [:], [BSONValue]())
    if let name = stage["$count"]?.text, name != "_id" {
      (group, following) = (["_id": .null, name: ["$sum": 1]], [["$unset": "_id"]])
    } else if let key = stage["$sortByCount"] {
      (group, following) = (["_id": key, "count": ["$sum": 1]], [["$sort": ["count": -1]]])
    }
    guard let key = group["_id"] else { return nil }
    var partial: BSONDocument = ["_id": key, "first": ["$min": "$_id"]]
    var merging: BSONDocument = ["_id": "$_id"]
    for (index, field) in group.removing("_id").enumerated() {
      guard let name = field.value.document?.firstName, let argument = field.value.document?[name]
      else { return nil }
      let steps: (partial: String, merging: String)
      switch name {
      case "$sum", "$count": steps = (SplitSumStep.partial.rawValue, SplitSumStep.sum.rawValue)
      case "$avg": steps = (SplitSumStep.partial.rawValue, SplitSumStep.mean.rawValue)
      case "$min", "$max": steps = (name, name)
      default: return nil
      }
      partial.append("p\(index)", [steps.partial: name == "$count" ? 1 : argument])
      merging.append(field.name, [steps.merging: .string("$p\(index)")])
    }
    return (["$group": .document(partial)], [["$group": .document(merging)]] + following)
  }

  /// Merges the shards' distinct values.
  /// - Returns: nil for other commands, and if a collation decides which values are equal.
  func distinct(on nodes: [Int]) throws(EngineError) -> BSONDocument? {
    guard command.name == "distinct", collation(command["collation"]).isSimpleCollation else {
      return nil
    }
    let all = try send(command.document, to: nodes).flatMap { $0["values"]?.array ?? [] }
    var values: [BSONValue] = []
    for value in all.sorted(by: { BSONOrder.compare($0, $1) < 0 })
    where values.last.map({ BSONOrder.compare($0, value) }) != 0 {
      values.append(value)
    }
    return ["values": .array(values), "ok": 1.0]
  }
}
