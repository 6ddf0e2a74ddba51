import EngineAPI

/// The breadth-first search of `$graphLookup`.
struct GraphSearch {
  let join: Join
  let connectFrom: FieldPath
  let depthMax: Int
  let depthField: String?
  let restriction: DocumentTest?
  let context: CommandContext

  /// Returns each reachable document once. A missing start value reaches nothing.
  func run(from start: BSONValue?) throws(EngineError) -> [BSONValue] {
    var frontier = start.map { $0.array ?? [$0] } ?? []
    var (visited, seen) = (ValueSet([], context.collation), ValueSet())
    var (found, depth) = ([BSONValue](), 0)
    while !frontier.isEmpty, depth <= depthMax {
      var reached: [BSONValue] = []
      for value in frontier where visited.insert(value) {
        for match in try join.matches(value: value) {
          let isNew = try match.withView { (view) throws(EngineError) in
            guard try restriction?(view.start) ?? true,
              seen.insert(match["_id"] ?? .document(match))
            else { return false }
            try connectFrom.visitElements(in: view.start) { reached.append($0.value) }
            return true
          }
          guard isNew else { continue }
          try context.poll(taking: match.sizeBytes)
          guard let depthField else {
            found.append(.document(match))
            continue
          }
          found.append(.document(try Unwinding.set(depthField, .int64(Int64(depth)), in: match)))
        }
      }
      frontier = reached
      depth += 1
    }
    try context.check(
      .graphLookup, sizeBytes: found.reduce(0) { $0 + ($1.document?.sizeBytes ?? 0) })
    return found
  }
}
