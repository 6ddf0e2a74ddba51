import EngineAPI

/// How one index can serve the query.
extension Planner {
  /// A term with its bounds on a field of the index.
  private struct Assignment {
    let position: Int
    /// nil for bounds that an `$expr` or an `$or` implies.
    let term: QueryTerm?
    let bounds: FieldBounds.Bounds
  }

  /// The scans of an index whose first field has a condition. There are several if conditions on
  /// an array cannot be combined, because a different element may meet each of them.
  func scans(of position: Int, isHinted: Bool) -> [IndexScan] {
    let index = collection.indexes[position]
    let definition = index.definition
    guard let first = definition.fields.first else { return [] }
    if first.kind == .wildcard {
      return impliesPartialFilter(of: definition) ? wildcardScans(position, index) : []
    }
    guard definition.hasOrderedKeys,
      terms.contains(where: { $0.path.isSamePath(as: first.path) })
        || expressionBounds.contains(where: { $0.path?.isSamePath(as: first.path) == true })
        || sortBounds.contains(where: { $0.path.isSamePath(as: first.path) }),
      isHinted || impliesPartialFilter(of: definition)
    else { return [] }
    let all = definition.fields.indices.flatMap { assignments(to: $0, of: index) }.filter {
      !definition.isSparse || excludesMissing($0)
    }
    var (found, used) = ([IndexScan](), Set<Int>())
    for lead in all.indices where all[lead].position == 0 && found.count < 4 {
      guard !used.contains(lead) else { continue }
      var chosen = [lead]
      for other in all.indices where other != lead {
        guard
          !index.isMultikey || chosen.allSatisfy({ canCombine(all[$0], all[other], in: index) })
        else { continue }
        chosen.append(other)
      }
      used.formUnion(chosen)
      found.append(scan(position, index, chosen.map { all[$0] }))
    }
    return found
  }

  /// A full index scan, if the index is hinted or provides the sort order or the distinct values.
  func wholeScan(of position: Int, isHinted: Bool) -> IndexScan? {
    guard isHinted || !sort.isEmpty || options.distinctPath ?? options.groupPath != nil else {
      return nil
    }
    let index = collection.indexes[position]
    let definition = index.definition
    guard !definition.isText, !definition.fields.contains(where: { $0.kind == .wildcard })
    else { return nil }
    let scan = scan(position, index, [])
    if isHinted { return scan }
    guard scan.order == .index || scan.distinctPosition == 0 else { return nil }
    return !definition.isSparse && impliesPartialFilter(of: definition) ? scan : nil
  }

  // MARK: - Bounds

  private func assignments(to position: Int, of index: Index) -> [Assignment] {
    let definition = index.definition
    let field = definition.fields[position]
    let builder = FieldBounds(
      collation: definition.collation, hasSameCollation: definition.collation == context.collation,
      isMultikey: index.isMultikey(position),
      omitsMissing: definition.isSparse && definition.fields.count == 1)
    var found: [Assignment] = []
    for term in terms where term.path.isSamePath(as: field.path) {
      guard let bounds = bounds(of: term, field, builder) else { continue }
      // A sparse index cannot serve null, whose hash looks like any other key.
      if field.kind == .hashed, definition.isSparse,
        builder.bounds(of: term.filter)?.intervals.contains(where: \.hasNull) != false
      {
        continue
      }
      found.append(Assignment(position: position, term: term, bounds: bounds))
    }
    guard !builder.isMultikey, field.kind != .hashed else { return found }
    for bound in expressionBounds where bound.path?.isSamePath(as: field.path) == true {
      guard let comparison = bound.indexComparison,
        builder.hasSameCollation || bound.value.text == nil
      else { continue }
      let intervals = KeyInterval.all.restricted(comparison, bound.value, builder.collation)
      found.append(
        Assignment(
          position: position, term: nil, bounds: .init(intervals: intervals, check: .document)))
    }
    for bound in sortBounds
    where bound.path.isSamePath(as: field.path) && !field.hasPositionalComponent {
      guard var bounds = builder.bounds(of: bound.filter) else { continue }
      bounds.check = .document
      found.append(Assignment(position: position, term: nil, bounds: bounds))
    }
    return found
  }

  private func bounds(of term: QueryTerm, _ field: IndexDefinition.Field, _ builder: FieldBounds)
    -> FieldBounds.Bounds?
  {
    if field.kind == .hashed { return hashedBounds(of: term) }
    var builder = builder
    // `a.0` is null if any document in the array lacks a field 0, whatever the key is.
    if field.hasPositionalComponent { builder.isMultikey = true }
    guard var bounds = builder.bounds(of: term.filter) else { return nil }
    if field.hasPositionalComponent, bounds.intervals.contains(where: \.hasNull) { return nil }
    if neededPaths == [], case .path(_, let condition) = term.filter,
      builder.isExactButNull(condition)
    {
      bounds.check = .nothing
    }
    if term.element != nil || field.hasPositionalComponent
      || builder.isMultikey && bounds.check == .key
    {
      bounds.check = .document
    }
    return bounds
  }

  private func hashedBounds(of term: QueryTerm) -> FieldBounds.Bounds? {
    let values: [BSONValue]
    switch term.filter {
    case .path(_, .compare(.equal, let value)): values = [value]
    case .path(_, .oneOf(let found, let patterns)) where patterns.isEmpty: values = found
    default: return nil
    }
    // A hashed index ignores the collation.
    let hasStrings = values.contains { $0.text != nil || $0.document != nil }
    guard !values.contains(where: { $0.array != nil }), !hasStrings || context.collation == nil
    else { return nil }
    var hashes = values.map { ValueHash.hash($0) }
    if values.contains(where: \.isNull) {
      hashes += [BSONValue.null, .undefined].map { ValueHash.hash($0) }
    }
    let points = hashes.map { KeyInterval(point: .int64($0), nil) }
    return .init(intervals: KeyInterval.union(points), check: .document)
  }

  /// Whether a matching document has a single key that is within both bounds. If the two paths go
  /// through the same array, only an `$elemMatch` on that array guarantees it.
  private func canCombine(_ a: Assignment, _ b: Assignment, in index: Index) -> Bool {
    guard let depth = index.sharedArrayDepth(a.position, b.position) else { return true }
    guard let element = a.term?.element, element == b.term?.element else { return false }
    return depth <= element.depth
  }

  /// Whether no document without the field matches, so that a sparse index has all that do.
  private func excludesMissing(_ assignment: Assignment) -> Bool {
    if case .path(_, .exists)? = assignment.term?.filter { return true }
    return !assignment.bounds.intervals.contains(where: \.hasNull)
  }

  private func scan(_ position: Int, _ index: Index, _ assignments: [Assignment]) -> IndexScan {
    let definition = index.definition
    var scan = IndexScan(
      index: position, name: index.name,
      fields: definition.fields.map { .init(path: $0.path, isDescending: $0.isDescending) })
    var checks = conjuncts.map { _ in FieldBounds.Check.document }
    for assignment in assignments {
      let (field, intervals) = (scan.fields[assignment.position], assignment.bounds.intervals)
      scan.fields[assignment.position].intervals =
        field.isBounded ? KeyInterval.intersection(field.intervals, intervals) : intervals
      if let term = assignment.term { checks[term.conjunct] = assignment.bounds.check }
    }
    let onKeys = conjuncts.indices.filter { checks[$0] == .key }
    if !onKeys.isEmpty { scan.keyFilter = .and(onKeys.map { conjuncts[$0] }) }
    scan.filtersDocuments = checks.contains(.document)
    scan.indexResolvedPaths = scan.fields.map(\.path).filter { path in
      !terms.contains { $0.path.isSamePath(as: path) && checks[$0.conjunct] == .document }
    }
    if definition.hasOrderedKeys {
      order(&scan, index)
      cover(&scan, index)
      skipDuplicates(&scan, index)
    }
    return scan
  }

  /// `{"$**": 1}` serves one path of the query. Its keys are pairs of a path and a value.
  private func wildcardScans(_ position: Int, _ index: Index) -> [IndexScan] {
    let definition = index.definition
    let keys = WildcardKeys(definition)
    let builder = FieldBounds(
      collation: definition.collation, hasSameCollation: definition.collation == context.collation,
      isMultikey: index.isMultikey)
    var found: [IndexScan] = []
    for term in terms where keys.isIndexed(term.path) && found.count < 4 {
      guard !term.path.split(separator: ".").contains(where: { Int($0) != nil }),
        let intervals = builder.bounds(of: term.filter)?.intervals,
        // Missing fields and embedded documents have no keys.
        !intervals.contains(where: { $0.hasNull || $0.overlaps(.document, through: .document) })
      else { continue }
      if !index.isMultikey,
        let same = found.firstIndex(where: { $0.fields[1].path.isSamePath(as: term.path) })
      {
        found[same].fields[1].intervals = KeyInterval.intersection(
          found[same].fields[1].intervals, intervals)
        continue
      }
      let path = IndexScan.Field(
        path: "$_path", intervals: [KeyInterval(point: .string(term.path), nil)])
      found.append(
        IndexScan(
          index: position, name: index.name,
          fields: [path, .init(path: term.path, intervals: intervals)]))
    }
    return found
  }

  // MARK: - Partial indexes

  /// Whether every document that matches the query has keys in the index.
  private func impliesPartialFilter(of definition: IndexDefinition) -> Bool {
    guard let document = definition.partialFilter else { return true }
    let wanted = try? context.parsingStoredDefinition { () throws(EngineError) in
      try FilterParser(context).parse(document)
    }
    let builder = FieldBounds(
      collation: definition.collation, hasSameCollation: definition.collation == context.collation,
      isMultikey: true)
    return wanted.map { implies($0, builder) } ?? false
  }

  private func implies(_ wanted: Filter, _ builder: FieldBounds) -> Bool {
    switch wanted {
    case .and(let parts): return parts.allSatisfy { implies($0, builder) }
    case .or(let parts): return parts.contains { implies($0, builder) }
    case .path(let path, let needed):
      return terms.contains { term in
        guard term.path.isSamePath(as: path), case .path(_, let given) = term.filter else {
          return false
        }
        switch (given, needed) {
        case (.exists, .exists): return true
        case (.types(let given), .types(let needed)): return given.isSubset(of: needed)
        case (.compare(.equal, .null), .compare(.equal, .null)): return term.element == nil
        default: break
        }
        guard let inner = builder.bounds(of: given)?.intervals else { return false }
        if case .exists = needed { return !inner.contains(where: \.hasNull) }
        guard let outer = builder.bounds(of: needed), outer.check == .nothing else { return false }
        return inner.allSatisfy { part in outer.intervals.contains { $0.contains(part) } }
      }
    default: return false
    }
  }
}
