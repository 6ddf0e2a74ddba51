import EngineAPI

/// Chooses the access path of a query.
///
///     filter ─► terms ─► bounds of each field ─► a scan for each usable index ─► trial
///
/// As in MongoDB, any usable index beats a collection scan, and several candidates compete in a
/// ``PlanTrial``.
///
/// **Invariant:** a scan may produce documents that do not match, but it omits none that do. The
/// exceptions are those that a user asks for: `min()`, `max()`, and a hint of an index that omits
/// documents.
///
/// **Source:** MongoDB 7.0, db/query/query_planner.cpp and planner_ixselect.cpp. **Differs:** there
/// is no plan cache and no index intersection.
struct Planner {
  let collection: Collection
  let context: CommandContext
  let filter: Filter
  let sort: BSONDocument
  /// A name or a key pattern; `$natural` for a collection scan.
  let hint: BSONValue?
  /// The fields that the query returns; nil for whole documents.
  let neededPaths: [String]?
  let options: PlanOptions
  let conjuncts: [Filter]
  let terms: [QueryTerm]
  /// The bounds of `$expr` that an index can serve.
  let expressionBounds: [ExpressionBound]
  /// The conditions that an `$or` implies for the sort fields, so that an ordered scan can start at
  /// those bounds.
  let sortBounds: [(path: String, filter: Filter)]

  init(
    collection: Collection, context: CommandContext, filter: Filter, sort: BSONDocument = .empty,
    hint: BSONValue? = nil, neededPaths: [String]? = nil, options: PlanOptions = PlanOptions()
  ) {
    self.collection = collection
    self.context = context
    self.filter = filter
    self.sort = sort
    self.hint = hint?.document?.isEmpty == true ? nil : hint
    self.neededPaths = neededPaths
    self.options = options
    conjuncts = filter.conjuncts
    terms = QueryTerm.all(in: conjuncts)
    expressionBounds = filter.expressionBounds.filter { $0.indexComparison != nil }
    sortBounds = sort.isEmpty ? [] : conjuncts.flatMap { $0.impliedConditions(on: sort) }
  }

  func plan() throws(EngineError) -> QueryPlan {
    if let plan = try rangePlan() { return plan }
    if let plan = identityPlan() { return plan }
    if let plan = try specialPlan() { return plan }
    if let plan = try naturalPlan() { return plan }
    var candidates = try candidates()
    guard !candidates.isEmpty else {
      return QueryPlan(path: try areaPath() ?? .scan(isForward: true), needsSort: !sort.isEmpty)
    }
    let trial = try PlanTrial(planner: self).run(candidates)
    let winner = candidates.remove(at: trial.winner)
    var chosen = plan(winner, rejected: candidates)
    chosen.trials = trial.results
    return chosen
  }

  func plan(_ path: AccessPath, rejected: [AccessPath] = []) -> QueryPlan {
    guard case .index(var scan) = path else {
      return QueryPlan(
        path: path, needsSort: !sort.isEmpty && !path.isMergedUnion, rejected: rejected)
    }
    let needsSort = !sort.isEmpty && scan.order == .none
    if !needsSort, !scan.filtersDocuments, scan.keyFilter == nil { scan.skip = options.skip }
    return QueryPlan(path: .index(scan), needsSort: needsSort, rejected: rejected)
  }

  /// `{_id: 5}` matches one document at most, so there is nothing to choose.
  private func identityPlan() -> QueryPlan? {
    guard case .path("_id", .compare(.equal, let value)) = filter, hint == nil,
      let index = collection.indexes.first, index.definition.isID
    else { return nil }
    switch value {
    case .int32, .int64, .double, .decimal128, .objectID, .binary, .date, .bool: break
    case .string, .document:
      guard index.definition.collation == context.collation else { return nil }
    default: return nil
    }
    let key = KeyInterval.key(value, index.definition.collation)
    return QueryPlan(
      path: .identity(record: key.withUnsafeBytes { index.tree.record(of: $0) }), needsSort: false)
  }

  static func failure(_ code: ErrorCode, _ reason: String) -> EngineError {
    .server(code, failureText(reason))
  }

  static func failureText(_ reason: String) -> String {
    "error processing query: planner returned error :: caused by :: " + reason
  }

  // MARK: - Candidates

  private func candidates() throws(EngineError) -> [AccessPath] {
    if hint == nil, context.budget.forces(.noIndexes) { return [] }
    let hinted = try hintedIndex()
    let positions = hinted.map { [$0] } ?? visibleIndexes
    var found = positions.flatMap { scans(of: $0, isHinted: hinted != nil) }.map(AccessPath.index)
    found += try unions(positions)
    // An index without bounds is useful only for its sort order.
    if !found.contains(where: { $0.scans.count == 1 && $0.scans[0].order == .index }) {
      let whole = positions.lazy.compactMap { wholeScan(of: $0, isHinted: false) }
      if let scan = whole.first { found.append(.index(scan)) }
    }
    guard let hinted, found.isEmpty else { return found }
    guard let scan = wholeScan(of: hinted, isHinted: true) else {
      throw Self.failure(.noQueryExecutionPlans, "the hinted index cannot answer this query")
    }
    return [.index(scan)]
  }

  /// An `$or` can use indexes only if each of its branches can.
  private func unions(_ positions: [Int]) throws(EngineError) -> [AccessPath] {
    var found: [AccessPath] = []
    for case (let position, .or(let branches)) in conjuncts.enumerated() where found.count < 4 {
      // Bounds on one field already express such an `$or`.
      let path = conjuncts[position].singlePath
      if path != nil, branches.allSatisfy({ $0.conjuncts.count == 1 }) { continue }
      let others = terms.filter { $0.conjunct != position && $0.element == nil }.map(\.filter)
      if let scans = try scans(ofBranches: branches, and: others, positions) {
        found.append(.union(scans))
        if let merged = try mergedUnion(of: branches, and: others, positions) {
          found.append(merged)
        }
      }
    }
    return found
  }

  /// A `SORT_MERGE` of the branches, if their indexes encode the sort fields in the same way.
  private func mergedUnion(of branches: [Filter], and others: [Filter], _ positions: [Int])
    throws(EngineError) -> AccessPath?
  {
    guard !sort.isEmpty,
      let scans = try scans(ofBranches: branches, and: others, positions, order: sort)?.flatMap(
        \.parts),
      scans.count > 1, scans.count <= Self.mergedScanCountMax,
      scans.allSatisfy({ $0.isForward == scans[0].isForward })
    else { return nil }
    return .union(scans)
  }

  private func isMergeable(_ scan: IndexScan) -> Bool {
    let index = collection.indexes[scan.index]
    return scan.order != .none && scan.order != .keys && scan.sortFields.count == sort.count
      && index.definition.collation == context.collation
      && !scan.sortFields.contains { index.isMultikey($0.position) }
  }

  /// The best scan for each branch of an `$or`; nil if a branch has none.
  /// - Parameters:
  ///   - others: the conditions outside of the `$or`, which narrow each scan.
  ///   - order: a sort that every scan must provide.
  func scans(
    ofBranches branches: [Filter], and others: [Filter], _ positions: [Int],
    order: BSONDocument = .empty
  )
    throws(EngineError) -> [IndexScan]?
  {
    try context.checkDepth()
    var found: [IndexScan] = []
    for branch in branches {
      try context.spend()
      let planner = Planner(
        collection: collection, context: context, filter: .and([branch] + others), sort: order)
      let paths =
        QueryTerm.all(in: branch.conjuncts).map(\.path) + branch.expressionBounds.compactMap(\.path)
      let usable = positions.flatMap { planner.scans(of: $0, isHinted: false) }.filter { scan in
        scan.fields.contains { paths.contains($0.path) }
          && (order.isEmpty || planner.isMergeable(scan))
      }
      guard usable.isEmpty else {
        found.append(usable[try PlanTrial(planner: planner).run(usable.map { .index($0) }).winner])
        continue
      }
      var nested: [IndexScan]?
      for case .or(let inner) in branch.conjuncts where nested == nil {
        nested = try scans(ofBranches: inner, and: others, positions, order: order)
      }
      guard let nested else { return nil }
      found += nested
    }
    return found
  }

  var visibleIndexes: [Int] {
    collection.indexes.indices.filter { !collection.indexes[$0].definition.isHidden }
  }
}
