import EngineAPI

/// Searches a GiST index on ranges, through an ``IntervalSet`` that it first brings up to date with
/// the heap. Writes, VACUUM and recovery therefore need nothing besides the index's B+tree.
///
/// Every bound counts as inclusive, and a multirange as one range. The scan rechecks each row.
struct RangeSource: CandidateSource {
  /// A position on the line of values. Empty ranges and NULLs have one of their own.
  private enum Point {
    case empty, lowest
    case value(SQLValue)
    case highest
  }

  private let index: IndexDefinition
  private let relation: Relation
  private let keyPositions: [Int]
  private let prefixOrder: KeyOrder
  private let prefix: [any Evaluator]
  private let symbol: String?
  private let value: (any Evaluator)?

  init(_ path: RangePath, of relation: Relation, _ compiler: ExpressionCompiler) throws(EngineError)
  {
    (index, self.relation, symbol) = (path.index, relation, path.search?.symbol)
    keyPositions = path.equalities.map(\.keyPosition) + [path.keyPosition]
    prefixOrder = KeyOrder(terms: path.equalities.map { path.index.order.terms[$0.keyPosition] })
    prefix = try compiler.compile(path.equalities.map(\.value))
    value = try compiler.compile(ifAny: path.search?.value)
  }

  func candidates(in heap: Heap, _ context: ExecutionContext) throws(EngineError) -> [Int] {
    let tree = try context.session.database.tree(index.storage)
    let start = KeyEncoding.encode(try prefix.values([], context), prefixOrder)
    let windows = windows(for: try value?.value([], context) ?? .null)
    let set = try currentSet(of: tree, heap, context)
    let found: [Int] = windows.flatMap {
      set.versions(from: Self.key(start, $0.lower), through: Self.key(start, $0.upper))
    }.filter { !heap.version($0).isRemoved }
    tree.usage.scanCount += 1
    tree.usage.fetchCount += found.count { heap.isVisible($0, to: context.visibility) }
    heap.recorder?.noteSearch(of: index.storage, in: heap)
    context.work.countEntries(in: tree, count: found.count)
    SerializableReads(context)?.readWholeIndex(index.storage)
    return found.sorted()
  }

  /// Disjoint intervals, one of which every matching key overlaps.
  private func windows(for operand: SQLValue) -> [(lower: Point, upper: Point)] {
    guard let symbol else { return [(.empty, .highest)] }
    guard !operand.isNull else { return [] }
    let (lower, upper) = Self.extent(of: operand)
    if case .empty = lower { return [(.empty, symbol == "@>" ? .highest : .empty)] }
    switch symbol {
    case "<@": return [(.empty, .empty), (lower, upper)]
    case "@>", "=": return [(lower, lower)]
    case "<<", "&<": return [(.lowest, upper)]
    case ">>", "&>": return [(lower, .highest)]
    default: return [(lower, upper)]
    }
  }

  private func currentSet(of tree: BTreeIndex, _ heap: Heap, _ context: ExecutionContext)
    throws(EngineError) -> IntervalSet
  {
    // Removed versions stay in a set until they are the majority.
    tree.intervalSets.removeAll {
      $0.count > 2 * heap.liveCount + 100 || $0.versionCount > heap.versionCount
    }
    let known = tree.intervalSets.first { $0.keyPositions == keyPositions }
    if let known, known.versionCount == heap.versionCount { return known }
    let set = known ?? IntervalSet(keyPositions: keyPositions)
    if known == nil { tree.intervalSets.append(set) }
    let keys = try IndexKeys(index, relation, context.session)
    let end = heap.versionCount
    var entries: [IntervalSet.Entry] = []
    for version in set.versionCount..<end {
      try context.checkInterrupt(atRow: version)
      guard !heap.version(version).isRemoved else { continue }
      do throws(EngineError) {
        guard let values = try keys.key(of: heap.row(version), context) else { continue }
        let start = KeyEncoding.encode(keyPositions.map { values[$0] }, prefixOrder)
        let (lower, upper) = Self.extent(of: values[keyPositions[keyPositions.count - 1]])
        entries.append(
          .init(lower: Self.key(start, lower), upper: Self.key(start, upper), version: version))
      } catch {
        // A row without a valid key was rejected, or deleted before the index was built.
        guard error.code.hasPrefix("22") || error.code.hasPrefix("23") else { throw error }
      }
    }
    // Another statement may have added some while this one was paused.
    set.add(entries.filter { $0.version >= set.versionCount }, upTo: max(end, set.versionCount))
    return set
  }

  private static func extent(of value: SQLValue) -> (lower: Point, upper: Point) {
    let ranges: [SQLRange]
    switch value {
    case .null: ranges = []
    case .range(let range): ranges = [range]
    case .multirange(let parts): ranges = parts
    default: return (.value(value), .value(value))
    }
    guard let first = ranges.first, let last = ranges.last, !first.isEmpty else {
      return (.empty, .empty)
    }
    return (first.lower.map(Point.value) ?? .lowest, last.upper.map(Point.value) ?? .highest)
  }

  private static func key(_ prefix: [UInt8], _ point: Point) -> TreeKey {
    var bytes = prefix
    switch point {
    case .empty: bytes.append(0)
    case .lowest: bytes.append(1)
    case .value(let value):
      bytes.append(2)
      KeyEncoding.append(value, as: .none, to: &bytes)
    case .highest: bytes.append(3)
    }
    return TreeKey(bytes, version: 0)
  }
}
