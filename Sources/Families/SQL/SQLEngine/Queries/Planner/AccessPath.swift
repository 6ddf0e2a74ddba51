/// The sort order that the parent node prefers, and the number of rows that it will fetch.
struct RequiredOrdering {
  var terms: [SortTerm]
  /// The number of rows that will be fetched; nil for all rows.
  var rowLimit: Double?
  /// Whether there is a LIMIT, even if its value is not known yet.
  var isLimited = false
}

/// A costed candidate for scanning a table, from which no plan node has been built yet.
struct AccessPath {
  enum ScanMethod {
    case sequential
    case index(IndexPath)
    case indexOnly(IndexPath)
    case bitmap(BitmapPath)
    case nearest(NearestPath)
    case tuples(TuplePath)
    case ranges(RangePath)
  }

  var method: ScanMethod
  var startupCost: Double
  var totalCost: Double
  /// The sort order of the output.
  var order: [SortTerm] = []
  /// Expressions that are constant across the output rows.
  var fixed: [BoundExpression] = []

  /// Whether a LIMIT can stop the scan before it has read all its rows.
  func stopsEarly(for wanted: RequiredOrdering?) -> Bool {
    guard let wanted, wanted.stopsEarly else { return false }
    switch method {
    case .sequential, .index, .indexOnly: return wanted.terms.isSatisfied(by: order, fixed: fixed)
    case .bitmap, .nearest, .tuples, .ranges: return false
    }
  }

  /// Whether conditions on the keys of B-trees select the rows.
  var isKeyed: Bool {
    switch method {
    case .index(let path), .indexOnly(let path): path.hasConditions
    case .bitmap(let path): path.rechecked.isEmpty
    case .sequential, .nearest, .tuples, .ranges: false
    }
  }
}

/// The tree of bitmap index scans that feeds a bitmap heap scan.
indirect enum BitmapPath {
  case index(IndexPath, rows: Double, cost: Double)
  case lossy(LossyPath, rows: Double, cost: Double)
  case and([BitmapPath], rows: Double, cost: Double)
  /// A BitmapOr over the branches of an OR. `position` is the OR's index in the scan's conditions.
  case or([Branch], position: Int, rows: Double, cost: Double)

  struct Branch {
    var path: BitmapPath
    var conditions: [BoundExpression]
  }

  var rows: Double {
    switch self {
    case .index(_, let rows, _), .lossy(_, let rows, _), .and(_, let rows, _),
      .or(_, _, let rows, _):
      rows
    }
  }

  var cost: Double {
    switch self {
    case .index(_, _, let cost), .lossy(_, _, let cost), .and(_, _, let cost),
      .or(_, _, _, let cost):
      cost
    }
  }

  /// The positions of the conditions that a GIN or BRIN index applies outside an OR. A partial
  /// index's predicate comes first, because it may guard the others.
  var rechecked: [Int] {
    switch self {
    case .index, .or: []
    case .lossy(let path, _, _): path.implied + path.searched
    case .and(let parts, _, _): parts.flatMap(\.rechecked)
    }
  }

  /// Whether the bitmap identifies whole heap blocks instead of rows.
  var hasWholeBlocks: Bool {
    switch self {
    case .index: false
    case .lossy(let path, _, _): path.index.method == "brin"
    case .and(let parts, _, _): parts.allSatisfy(\.hasWholeBlocks)
    case .or(let branches, _, _, _): branches.allSatisfy(\.path.hasWholeBlocks)
    }
  }

  /// The conditions that this path enforces, and their indices.
  func used(of conditions: [BoundExpression]) -> (
    conditions: [BoundExpression], positions: Set<Int>
  ) {
    switch self {
    case .index(let path, _, _): return (path.used(of: conditions), path.covered)
    case .lossy(let path, _, _): return (path.searched.map { conditions[$0] }, path.covered)
    case .and(let parts, _, _):
      let all = parts.map { $0.used(of: conditions) }
      return (all.flatMap(\.conditions), all.reduce(into: []) { $0.formUnion($1.positions) })
    case .or(_, let position, _, _): return ([conditions[position]], [position])
    }
  }
}

/// Enumerates the access paths for one table and its conditions, and picks the cheapest.
///
/// **Source:** PostgreSQL 15, `indxpath.c`, for the paths considered: a scan of each index, and
/// bitmap scans of one index, several indexes (AND), or the branches of an OR.
struct AccessPathSearch {
  let planner: Planner
  let table: ScannedTable
  let size: TableSize
  let conditions: [BoundExpression]
  /// The columns needed for conditions or output.
  let neededColumns: Set<Int>
  let wanted: RequiredOrdering?
  /// The expected number of times that the scan runs.
  let loops: Double
  /// The estimated number of rows that satisfy all conditions.
  let rows: Double

  private var settings: PlannerSettings { planner.settings }

  func best() -> AccessPath {
    var best = sequential()
    var bestCost = cost(of: best)
    // A partial index limits the scan by its predicate alone.
    let found = table.indexes.compactMap { IndexPath.path($0, table, conditions) }.filter {
      $0.hasConditions || $0.index.predicate != nil
    }
    // A gateway fetches and locks the whole table unless a B-tree condition limits the scan.
    let isRemote = planner.session.database.remote != nil
    let seeksRange = seeksCorrelatedRange(found)
    let needsKeys = isRemote || seeksRange
    let fetchesPages = isRemote && wanted?.stopsEarly == true
    func rank(_ path: AccessPath) -> Int {
      guard needsKeys else { return 0 }
      return path.isKeyed ? 2 : fetchesPages && path.stopsEarly(for: wanted) ? 1 : 0
    }
    func consider(_ path: AccessPath) {
      let price = cost(of: path)
      if rank(path) != rank(best) ? rank(path) > rank(best) : price < bestCost {
        best = path
        bestCost = price
      }
    }
    // Only a bitmap scan can fall back to reading the table if a pattern has no prefix.
    for path in found.filter({ !$0.dependsOnPatterns }) + ordered(found) {
      for way in indexAccessPaths(path) { consider(way) }
    }
    // A bitmap scan cannot stop early.
    if !(best.isKeyed && (fetchesPages || seeksRange)), let path = bitmap(found) { consider(path) }
    if let path = tuplePath() { consider(path) }
    for path in RangePath.all(table, conditions) { consider(accessPath(path)) }
    for path in NearestPath.all(table, conditions, wanted, planner.session) {
      consider(nearest(path))
    }
    return best
  }

  /// Whether a subquery wants any first rows of a range that an index has. A sequential scan only
  /// seems as fast: the rows of a range are often adjacent, and for some outer rows there are none.
  private func seeksCorrelatedRange(_ found: [IndexPath]) -> Bool {
    guard let wanted, wanted.stopsEarly, wanted.terms.isEmpty, settings.allowsIndexScan else {
      return false
    }
    return found.contains { $0.bounds.contains { $0.values.contains(where: planner.isOuterValue) } }
  }

  /// A path's effective cost: includes a sort if the order is wrong, and otherwise counts only the
  /// fraction of rows that will be fetched.
  private func cost(of path: AccessPath) -> Double {
    guard let wanted else { return path.totalCost }
    let limit = wanted.rowLimit.map { min($0, rows) }
    guard !wanted.terms.isSatisfied(by: path.order, fixed: path.fixed) else {
      // As in PostgreSQL, a LIMIT that is a parameter is assumed to take a tenth of the rows.
      let share = limit.map { $0 / max(rows, 1) } ?? (wanted.isLimited ? 0.1 : 1)
      return path.startupCost + (path.totalCost - path.startupCost) * share
    }
    return path.totalCost + settings.sort(rows: rows, limit: limit).total
  }

  private func sequential() -> AccessPath {
    AccessPath(
      method: .sequential, startupCost: PlannerSettings.penalty(settings.allowsSequentialScan),
      totalCost: settings.sequentialScan(size, conditionCount: conditions.count + parsingCost))
  }

  /// The cost of the conditions' calls to `to_tsvector`, each of which counts as 100 operators.
  private var parsingCost: Int {
    100
      * conditions.count { condition in
        condition.contains { part in
          guard case .call(let call) = part else { return false }
          return call.name == "to_tsvector" && !part.isFixed
        }
      }
  }

  /// Index paths that are useful only for their order: unconditional scans and backward scans.
  private func ordered(_ found: [IndexPath]) -> [IndexPath] {
    guard let wanted, !wanted.terms.isEmpty else { return [] }
    var result: [IndexPath] = []
    let all = table.indexes.compactMap { IndexPath.path($0, table, conditions) }
    for path in all {
      var backward = path
      backward.isBackward = true
      for candidate in [path, backward] where candidate.isOrdered {
        let isKnown = !candidate.isBackward && candidate.hasConditions && !path.dependsOnPatterns
        if !isKnown,
          wanted.terms.isSatisfied(by: candidate.order(table), fixed: candidate.fixed(table))
        {
          result.append(candidate)
        }
      }
    }
    return result
  }

  /// The fraction of the table's rows that an index path selects.
  private func selectivity(of path: IndexPath, _ conditions: [BoundExpression]) -> Double {
    if path.isUnique { return 1 / max(size.rows, 1) }
    let share = path.selectivity(conditions, planner)
    guard let predicate = path.index.predicate.flatMap({ table.byColumn($0.bound) }) else {
      return share
    }
    return min(share, planner.selectivity(predicate))
  }

  private func indexAccessPaths(_ path: IndexPath) -> [AccessPath] {
    let order = path.order(table)
    let fixed = path.fixed(table)
    let rest = conditions.count - path.covered.count
    func way(isIndexOnly: Bool) -> AccessPath {
      let price = settings.indexScan(
        size, share: selectivity(of: path, conditions), correlation: correlation(path),
        conditionCount: path.keyTestCount,
        filterCount: rest + parsingCost, isIndexOnly: isIndexOnly,
        loops: loops)
      let penalty = PlannerSettings.penalty(
        isIndexOnly ? settings.allowsIndexOnlyScan : settings.allowsIndexScan)
      return AccessPath(
        method: isIndexOnly ? .indexOnly(path) : .index(path), startupCost: price.start + penalty,
        totalCost: price.total + penalty, order: order, fixed: fixed)
    }
    guard isCovering(path.index) else { return [way(isIndexOnly: false)] }
    return [way(isIndexOnly: true), way(isIndexOnly: false)]
  }

  private func isCovering(_ index: IndexDefinition) -> Bool {
    let stored = index.keys.compactMap(\.attribute) + index.included
    return index.method == "btree" && !stored.isEmpty
      && neededColumns.allSatisfy { stored.contains($0) }
  }

  private func correlation(_ path: IndexPath) -> Double {
    guard let attribute = path.index.keys.first?.attribute,
      let known = planner.tableStatistics(table.relation.id)?.columns[attribute]?.correlation
    else { return 0 }
    return path.index.keys.count > 1 ? known * 0.75 : known
  }

  // MARK: - Bitmap scans

  private func bitmap(_ found: [IndexPath]) -> AccessPath? {
    var singles: [(path: BitmapPath, covered: Set<Int>)] = []
    for path in found { singles.append((leaf(path, conditions), path.served)) }
    for path in LossyPath.all(table, conditions) {
      singles.append((leaf(path, conditions), path.covered))
    }
    for (position, condition) in conditions.enumerated() {
      if let path = disjunction(condition, at: position) { singles.append((path, [position])) }
    }
    singles.sort { ($0.path.rows, $0.path.cost) < ($1.path.rows, $1.path.cost) }
    guard let first = singles.first else { return nil }
    var chosen = [first.path]
    var covered = first.covered
    var best = heapScan(first.path)
    for single in singles.dropFirst() where single.covered.isDisjoint(with: covered) {
      let parts = chosen + [single.path]
      let both = BitmapPath.and(
        parts,
        rows: max(1, parts.reduce(size.rows) { $0 * ($1.rows / max(size.rows, 1)) }),
        cost: parts.reduce(0) { $0 + $1.cost })
      let path = heapScan(both)
      guard path.totalCost < best.totalCost else { continue }
      best = path
      chosen = parts
      covered.formUnion(single.covered)
    }
    return best
  }

  private func leaf(_ path: IndexPath, _ conditions: [BoundExpression]) -> BitmapPath {
    let share = selectivity(of: path, conditions)
    let price = settings.indexScan(
      size, share: share, correlation: 0,
      conditionCount: path.keyTestCount, filterCount: 0,
      isIndexOnly: true, loops: loops)
    return .index(path, rows: max(1, size.rows * share), cost: price.entries)
  }

  /// A BitmapOr path for an OR condition; nil unless every branch can use an index.
  private func disjunction(_ condition: BoundExpression, at position: Int) -> BitmapPath? {
    guard case .or(let branches) = condition, !condition.hasSubquery else { return nil }
    var parts: [BitmapPath.Branch] = []
    for branch in branches {
      let own = branch.conjuncts
      let paths =
        IndexPath.all(table, own, outer: conditions).map { leaf($0, own) }
        + LossyPath.all(table, own).map { leaf($0, own) }
      guard let path = paths.min(by: { $0.rows < $1.rows }) else { return nil }
      parts.append(BitmapPath.Branch(path: path, conditions: own))
    }
    return .or(
      parts, position: position, rows: min(size.rows, parts.reduce(0) { $0 + $1.path.rows }),
      cost: parts.reduce(0) { $0 + $1.path.cost })
  }

  private func heapScan(_ path: BitmapPath) -> AccessPath {
    let price = settings.bitmapHeap(
      size, found: path.rows, conditionCount: 1,
      filterCount: max(0, conditions.count - 1) + parsingCost,
      bitmap: path.cost)
    return AccessPath(method: .bitmap(path), startupCost: price.start, totalCost: price.total)
  }
}

extension [SortTerm] {
  /// Whether rows sorted by `order` also satisfy these sort terms.
  /// - Parameter fixed: expressions that are constant across all rows.
  func isSatisfied(by order: [SortTerm], fixed: [BoundExpression]) -> Bool {
    var rest = order[...]
    for term in self {
      if fixed.contains(where: { $0.matches(term.expression) }) || term.expression.isFixed {
        continue
      }
      guard let next = rest.first, next.expression.matches(term.expression),
        next.isDescending == term.isDescending, next.nullsFirst == term.nullsFirst
      else { return false }
      rest = rest.dropFirst()
    }
    return true
  }
}

extension [SortTerm] {
  /// Rewrites the sort terms to use a projection's output columns, up to the first term that it
  /// lacks.
  func renamed(_ items: [LogicalPlan.Computed]) -> [SortTerm] {
    var result: [SortTerm] = []
    for term in self {
      guard let item = items.first(where: { $0.expression.matches(term.expression) }) else {
        break
      }
      var renamed = term
      renamed.expression = .column(item.id, item.expression.type)
      result.append(renamed)
    }
    return result
  }
}

extension RequiredOrdering {
  /// Translates the ordering to a projection's input; nil if a term becomes volatile or has a
  /// subquery.
  func substituting(_ items: [LogicalPlan.Computed]) -> RequiredOrdering? {
    var result = self
    for index in result.terms.indices {
      let expression = result.terms[index].expression.substituting(items)
      guard !expression.isVolatile, !expression.hasSubquery else { return nil }
      result.terms[index].expression = expression
    }
    return result
  }

  /// Nil unless the terms use only these columns.
  func restricted(to columns: Set<ColumnID>) -> RequiredOrdering? {
    terms.allSatisfy { $0.expression.columns.isSubset(of: columns) } ? self : nil
  }
}
