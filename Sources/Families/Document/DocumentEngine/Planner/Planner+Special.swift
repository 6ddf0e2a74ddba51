import EngineAPI

/// Plans for `$text` and `$near`, which each require a special index, and for geospatial area
/// queries.
extension Planner {
  func specialPlan() throws(EngineError) -> QueryPlan? {
    let operators = filter.specialOperators
    guard let special = operators.first else { return nil }
    guard operators.count == 1 else {
      throw .server(.badValue, "a query may have only one $text or $near expression")
    }
    if case .text(let query) = special { return try textPlan(query) }
    for case .path(let path, .within(.near(var query))) in conjuncts {
      query.path = path
      let name = try query.index(in: collection).name
      return QueryPlan(path: .near(query, indexName: name), needsSort: !sort.isEmpty)
    }
    throw .server(.badValue, "geo $near must be top-level expr")
  }

  /// Finds the candidates of `$geoWithin` or `$geoIntersects` in a geospatial index.
  /// - Returns: nil without an index, or if there are so many that a collection scan is faster.
  func areaPath() throws(EngineError) -> AccessPath? {
    for case .path(let path, let condition) in conjuncts {
      guard let (circle, isSphere) = condition.area?.bounds else { continue }
      for index in visibleIndexes.map({ collection.indexes[$0] }) {
        guard var search = GeoSearch(index, path: path, within: circle, isSphere: isSphere) else {
          continue
        }
        // To reach a limit, a scan reads about limit × count / matches documents.
        let count = Double(collection.records.count)
        let wanted = Double(options.limit.saturatingAdd(options.skip))
        let countMax = max(256, Int(min(count / 2, 4 * (count * wanted).squareRoot())))
        var records: [Int] = []
        while search.distanceMin != nil, records.count <= countMax {
          if let record = try search.advance(context) { records.append(record) }
        }
        guard records.count <= countMax else { break }
        return .area(
          records: records.sorted(), keysExamined: search.keysExamined, indexName: index.name)
      }
    }
    return nil
  }

  private func textPlan(_ query: TextQuery) throws(EngineError) -> QueryPlan {
    guard hint == nil else { throw .server(.badValue, "text and hint not allowed in same query") }
    query.matcher = try TextMatcher(query, collection)
    var (rest, required) = (conjuncts, conjuncts)
    while let position = rest.firstIndex(where: { !$0.specialOperators.isEmpty }) {
      if case .text = rest[position] { break }
      guard case .or(var branches) = rest[position],
        let own = branches.firstIndex(where: { !$0.specialOperators.isEmpty })
      else { throw .server(.badValue, "text expression not allowed in nor") }
      rest = branches.remove(at: own).conjuncts
      required += rest
      guard let scans = try scans(ofBranches: branches, and: [], visibleIndexes) else {
        throw Self.failure(
          .noQueryExecutionPlans,
          "Failed to produce a solution for TEXT under OR - other non-TEXT clauses under OR have"
            + " to be indexed as well.")
      }
      query.alternatives += scans
    }
    let fields = collection.indexes.first { $0.definition.isText }?.definition.fields ?? []
    for field in fields.prefix(while: { $0.kind != .text }) {
      let hasEquality = required.contains {
        if case .path(field.path, .compare(.equal, _)) = $0 { true } else { false }
      }
      guard hasEquality else {
        throw Self.failure(
          .noQueryExecutionPlans,
          "failed to use text index to satisfy $text query (if text index is compound, are"
            + " equality predicates given for all prefix fields?)")
      }
    }
    return QueryPlan(path: .text(query), needsSort: !sort.isEmpty)
  }
}

extension Condition {
  fileprivate var area: GeoShape? {
    switch self {
    case .within(let shape), .intersects(let shape): shape
    default: nil
    }
  }
}

extension Filter {
  /// The filter's `$text` and `$near` operators, at any depth.
  fileprivate var specialOperators: [Filter] {
    switch self {
    case .text, .path(_, .within(.near)): [self]
    case .not(let part): part.specialOperators
    case .and(let parts), .or(let parts), .nor(let parts): parts.flatMap(\.specialOperators)
    default: []
    }
  }
}
