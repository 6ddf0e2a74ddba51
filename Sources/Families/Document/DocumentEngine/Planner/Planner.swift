import EngineAPI

/// Chooses the way into a collection.
///
///     filter ─► conjuncts ─► intervals of each field ─► a scan for each index that can use them
///                                                          └─ the one with the fewest keys wins
///
/// The keys of each candidate are counted, no further than to the best one so far. MongoDB lets
/// candidates run against each other for a while, which comes to the same.
///
/// The filter is asked of each document all the same, so a scan may give more than it should, never
/// less.
///
/// **Source:** MongoDB 7.0, db/query/planner_ixselect.cpp and index_bounds_builder.cpp.
struct Planner {
  /// Counting goes no further: what is left to choose between is large either way.
  private static let countMax = 2_000
  /// More stretches of keys are not made of several `$in`.
  private static let rangeCountMax = 4_000

  let collection: Collection
  let context: CommandContext
  let filter: Filter
  let sort: BSONDocument
  /// A name or a key pattern; `$natural` for none.
  let hint: BSONValue?
  /// The fields that are asked for; nil for whole documents.
  let neededPaths: [String]?
  /// What each field is asked, by its path.
  private let conditions: [(path: String, condition: Condition)]
  /// The same of what `$expr` says.
  private let expressionBounds: [ExpressionBound]

  init(
    collection: Collection, context: CommandContext, filter: Filter, sort: BSONDocument,
    hint: BSONValue?, neededPaths: [String]? = nil
  ) {
    self.collection = collection
    self.context = context
    self.filter = filter
    self.sort = sort
    self.hint = hint
    self.neededPaths = neededPaths
    var conditions: [(path: String, condition: Condition)] = []
    var bounds: [ExpressionBound] = []
    for part in filter.conjuncts {
      switch part {
      case .path(let path, let condition):
        conditions.append((path, condition))
        guard case .elementMatches(let inner) = condition else { continue }
        for case .path(let below, let condition) in inner.conjuncts {
          conditions.append((path + "." + below, condition))
        }
      case .expression(_, let found): bounds += found
      default: break
      }
    }
    (self.conditions, expressionBounds) = (conditions, bounds)
  }

  func plan() throws(EngineError) -> QueryPlan {
    if let plan = identityPlan() { return plan }
    if case .text(let query)? = filter.conjuncts.first(where: {
      if case .text = $0 { true } else { false }
    }) {
      return QueryPlan(path: .text(query), needsSort: !sort.isEmpty)
    }
    if let near = try nearPlan() { return near }
    if let plan = try hintedPlan() { return plan }
    if let natural = sort["$natural"] {
      return QueryPlan(path: .scan(isForward: natural.double ?? 1 > 0), needsSort: false)
    }
    var candidates = collection.indexes.indices.compactMap { scan(at: $0, isForced: false) }
    if candidates.isEmpty {
      if let union = unionPlan() { return union }
      return QueryPlan(path: .scan(isForward: true), needsSort: !sort.isEmpty)
    }
    let best = cheapest(candidates)
    var chosen = candidates.remove(at: best)
    chosen.isExact = isExact(chosen)
    return QueryPlan(
      path: .index(chosen), needsSort: !sort.isEmpty && !chosen.isSorted, rejected: candidates)
  }

  /// `{_id: 5}`: one document at most, so there is nothing to choose.
  private func identityPlan() -> QueryPlan? {
    guard case .path("_id", .compare(.equal, let value)) = filter, hint == nil || hint == [:],
      let index = collection.indexes.first, index.definition.isID,
      index.definition.collation == context.collation
    else { return nil }
    switch value {
    case .int32, .int64, .double, .string, .objectID, .binary, .date: break
    default: return nil
    }
    let key = KeyInterval.key(value, context.collation)
    return QueryPlan(
      path: .identity(record: key.withUnsafeBytes { index.tree.record(of: $0) }), needsSort: false)
  }

  private func isExact(_ scan: IndexScan) -> Bool {
    let index = collection.indexes[scan.index]
    guard scan.ranges.count == 1, index.definition.fields.count == 1, !index.isMultikey[0],
      case .path(let path, .compare(.equal, let value)) = filter
    else { return false }
    let field = index.definition.fields[0]
    guard field.path == path, field.kind == .ascending, !field.namesElement else { return false }
    switch value {
    case .int32, .string, .objectID, .bool, .date: return true
    case .double(let number): return !number.isNaN
    default: return false
    }
  }

  private func cheapest(_ candidates: [IndexScan]) -> Int {
    guard candidates.count > 1 else { return 0 }
    var (best, bestCost) = (0, Int.max)
    for (place, scan) in candidates.enumerated() {
      let tree = collection.indexes[scan.index].tree
      var cost = 0
      for range in scan.ranges where cost < Self.countMax {
        cost += 1 + tree.count(in: range, max: Self.countMax - cost)
      }
      // What has to be sorted is read to its end, and costs more.
      if !sort.isEmpty, !scan.isSorted { cost *= 2 }
      let isBetter =
        cost < bestCost
        || cost == bestCost && scan.boundFieldCount > candidates[best].boundFieldCount
      if isBetter { (best, bestCost) = (place, cost) }
    }
    return best
  }

  // MARK: - Hints

  private func hintedPlan() throws(EngineError) -> QueryPlan? {
    guard let hint, hint != [:] else { return nil }
    if let natural = hint.document?["$natural"] {
      return QueryPlan(path: .scan(isForward: natural.double ?? 1 > 0), needsSort: !sort.isEmpty)
    }
    let place = collection.indexes.firstIndex { index in
      hint.text.map { $0 == index.name } ?? (hint.document == index.definition.key)
    }
    guard let place, let scan = scan(at: place, isForced: true) else {
      throw .server(
        .badValue,
        "error processing query: planner returned error :: caused by :: hint provided"
          + " does not correspond to an existing index")
    }
    return QueryPlan(path: .index(scan), needsSort: !sort.isEmpty && !scan.isSorted)
  }

  private func nearPlan() throws(EngineError) -> QueryPlan? {
    for case .path(let path, .within(.near(var query))) in filter.conjuncts {
      query.path = path
      let index = collection.indexes.first { index in
        index.definition.fields.contains {
          $0.path == path && ($0.kind == .sphere || $0.kind == .plane)
        }
      }
      guard let index else {
        throw .server(
          .noQueryExecutionPlans,
          "error processing query: planner returned error :: caused by ::"
            + " unable to find index for $geoNear query")
      }
      return QueryPlan(path: .near(query, indexName: index.name), needsSort: !sort.isEmpty)
    }
    return nil
  }

  /// `$or`: each branch through an index of its own, or none of them.
  private func unionPlan() -> QueryPlan? {
    for case .or(let branches) in filter.conjuncts {
      var scans: [IndexScan] = []
      for branch in branches {
        let planner = Planner(
          collection: collection, context: context, filter: branch, sort: [:], hint: nil)
        let found = collection.indexes.indices.compactMap { planner.scan(at: $0, isForced: false) }
        guard !found.isEmpty else { break }
        scans.append(found[planner.cheapest(found)])
      }
      if scans.count == branches.count {
        return QueryPlan(path: .union(scans), needsSort: !sort.isEmpty)
      }
    }
    return nil
  }
}

// MARK: - One index

extension Planner {
  /// How an index would serve the query.
  /// - Parameter isForced: somebody asked for it, so it is read even if nothing bounds it.
  /// - Returns: nil if it can't, or is no use.
  func scan(at place: Int, isForced: Bool) -> IndexScan? {
    let index = collection.indexes[place]
    let definition = index.definition
    guard isForced || !definition.isHidden else { return nil }
    let isHashed = definition.fields.contains { $0.kind == .hashed }
    guard definition.isPlain || isHashed || definition.fields.first?.kind == .wildcard else {
      return nil
    }
    // Keys under another collation have another order, unless no text is looked for.
    guard definition.collation == context.collation else { return nil }
    if let partial = definition.partialFilter, !implies(partial) { return nil }
    if definition.fields[0].kind == .wildcard { return wildcardScan(place, index) }
    guard isForced || !sort.isEmpty || asks(definition.fields[0].path) else { return nil }
    let bounds = FieldBounds(collation: definition.collation)
    var fields: [(path: String, intervals: [KeyInterval])] = []
    for (number, field) in definition.fields.enumerated() {
      var found = conditions.filter { $0.path == field.path }.compactMap {
        hashed($0.condition, field, bounds)
      }
      if !index.isMultikey[number], field.kind != .hashed, context.collation == nil {
        found += expressionBounds.filter { $0.path == field.path }.map { [$0.interval] }
      }
      // Of an array each element may meet another condition: only one of them bounds it.
      let intervals =
        index.isMultikey[number]
        ? found.min { Self.width($0) < Self.width($1) }
        : found.first.map { found.dropFirst().reduce($0, KeyInterval.intersection) }
      fields.append((field.path, intervals ?? [.all]))
    }
    var scan = makeScan(place, index, fields)
    orderScan(&scan, index)
    if definition.isSparse, !isForced, !excludesMissing(fields) { return nil }
    guard isForced || scan.boundFieldCount > 0 || scan.isSorted && !sort.isEmpty else { return nil }
    scan.isCovered = isCovered(by: index)
    return scan
  }

  private func asks(_ path: String) -> Bool {
    conditions.contains { $0.path == path } || expressionBounds.contains { $0.path == path }
  }

  /// Points are narrow, then what has two ends.
  private static func width(_ intervals: [KeyInterval]) -> Int {
    intervals.reduce(0) { $0 + ($1.isPoint ? 1 : 1000) }
  }

  private func hashed(
    _ condition: Condition, _ field: IndexDefinition.Field, _ bounds: FieldBounds
  ) -> [KeyInterval]? {
    guard field.kind == .hashed else {
      let found = bounds.intervals(condition)
      // `a.0` is null where any document in the array lacks a field 0, and has another key then.
      return field.namesElement && found?.contains(where: \.hasNull) == true ? nil : found
    }
    let values: [BSONValue]
    switch condition {
    case .compare(.equal, let value): values = [value]
    case .oneOf(let found, let patterns) where patterns.isEmpty: values = found
    default: return nil
    }
    // Missing and undefined have other hashes than null.
    guard !values.contains(where: { $0.isNull || $0.array != nil }) else { return nil }
    return KeyInterval.union(
      values.map { KeyInterval(point: .int64(ValueHash.hash($0)), nil) })
  }

  /// A sparse index lacks documents in which all its fields are missing.
  private func excludesMissing(_ fields: [(path: String, intervals: [KeyInterval])]) -> Bool {
    fields.contains { !$0.intervals.contains(where: \.hasNull) }
  }

  private func makeScan(
    _ place: Int, _ index: Index, _ fields: [(path: String, intervals: [KeyInterval])]
  ) -> IndexScan {
    var prefixes: [[UInt8]] = [[]]
    var ranges: [KeyRange]?
    var boundCount = 0
    for (field, bounds) in zip(index.definition.fields, fields) {
      if bounds.intervals.count == 1, bounds.intervals[0].isAll { break }
      boundCount += 1
      func range(_ interval: KeyInterval) -> KeyRange {
        field.isDescending
          ? interval.inverted : KeyRange(lower: interval.lower, upper: interval.upper)
      }
      let arePoints = bounds.intervals.allSatisfy(\.isPoint)
      if arePoints, prefixes.count * bounds.intervals.count <= Self.rangeCountMax {
        prefixes = prefixes.flatMap { prefix in
          bounds.intervals.map { prefix + (field.isDescending ? $0.lower.map(~) : $0.lower) }
        }
        continue
      }
      ranges = prefixes.flatMap { prefix in
        bounds.intervals.map { interval in
          let range = range(interval)
          return KeyRange(lower: prefix + range.lower, upper: prefix + range.upper)
        }
      }
      break
    }
    let all = boundCount == 0 ? [KeyRange.all] : ranges ?? prefixes.map { KeyRange(prefix: $0) }
    return IndexScan(
      index: place, name: index.name,
      ranges: all.sorted { $0.lower.lexicographicallyPrecedes($1.lower) },
      boundFieldCount: boundCount, intervals: fields)
  }

  /// Finds out whether the keys have the order of the query, in one direction or the other.
  ///
  /// A scan gives documents in the order of the keys, however many stretches it has. Fields of
  /// which only one value is read say nothing about the order.
  private func orderScan(_ scan: inout IndexScan, _ index: Index) {
    guard !sort.isEmpty, index.definition.isPlain else { return }
    let wanted = Array(sort)
    var direction: Bool?
    var next = 0
    for (place, field) in index.definition.fields.enumerated() where next < wanted.count {
      let intervals = scan.intervals[place].intervals
      let isMultikey = index.isMultikey[place]
      if intervals.count == 1, intervals[0].isPoint, !isMultikey {
        if field.path == wanted[next].name { next += 1 }
        continue
      }
      guard field.path == wanted[next].name, let number = wanted[next].value.double else { return }
      // An array is sorted by an element that may lie outside of the bounds.
      if isMultikey, intervals.count != 1 || !intervals[0].isAll { return }
      let isSame = (number < 0) == field.isDescending
      guard direction ?? isSame == isSame else { return }
      direction = isSame
      next += 1
    }
    guard next == wanted.count else { return }
    scan.isSorted = true
    scan.isForward = direction ?? true
  }

  /// `{$**: 1}` serves one path of the query.
  private func wildcardScan(_ place: Int, _ index: Index) -> IndexScan? {
    let root = index.definition.fields[0].path
    let bounds = FieldBounds(collation: nil)
    let keys = WildcardKeys(index.definition)
    for (path, condition) in conditions where keys.isWanted(path) {
      let isBelow = root.isEmpty || path == root || path.hasPrefix(root + ".")
      guard isBelow, !path.split(separator: ".").contains(where: { Int($0) != nil }),
        let intervals = bounds.intervals(condition),
        // What is missing has no key here, and neither have whole documents.
        !intervals.contains(where: {
          $0.lower == [BSONType.null.order] || $0.lower.first == BSONType.document.order
        })
      else { continue }
      let prefix = KeyInterval.key(.string(path), nil)
      let ranges = intervals.map {
        KeyRange(lower: prefix + $0.lower, upper: prefix + $0.upper)
      }
      return IndexScan(
        index: place, name: index.name, ranges: ranges, boundFieldCount: 1,
        intervals: [(path, intervals)])
    }
    return nil
  }

  /// Whether all that the query looks at is in the keys.
  private func isCovered(by index: Index) -> Bool {
    guard let neededPaths, index.definition.isPlain, !index.isMultikey.contains(true) else {
      return false
    }
    let names = index.definition.fields.map(\.path)
    // A dotted path would have to be put together with its neighbours.
    guard names.allSatisfy({ !$0.contains(".") }) else { return false }
    guard neededPaths.allSatisfy(names.contains) else { return false }
    return filter.conjuncts.allSatisfy { part in
      if case .path(let path, _) = part { names.contains(path) } else { false }
    }
  }

  /// Whether every document that the query matches is in a partial index.
  private func implies(_ partial: BSONDocument) -> Bool {
    guard let wanted = try? FilterParser(context).parse(partial) else { return false }
    return wanted.conjuncts.allSatisfy { part in
      guard case .path(let path, let needed) = part else { return false }
      return conditions.contains { $0.path == path && Self.implies($0.condition, needed) }
    }
  }

  private static func implies(_ condition: Condition, _ needed: Condition) -> Bool {
    let bounds = FieldBounds(collation: nil)
    guard let given = bounds.intervals(condition) else { return false }
    if case .exists = needed {
      return !given.contains { $0.lower == [BSONType.null.order] }
    }
    guard let wanted = bounds.intervals(needed) else { return false }
    return given.allSatisfy { inner in
      wanted.contains { outer in
        !inner.lower.lexicographicallyPrecedes(outer.lower)
          && !outer.upper.lexicographicallyPrecedes(inner.upper)
      }
    }
  }
}
