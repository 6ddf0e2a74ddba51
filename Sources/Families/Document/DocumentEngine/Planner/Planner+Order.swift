import EngineAPI

/// Whether a scan gives the query's order, and whether its keys cover the query.
///
/// **Source:** MongoDB 7.0, db/query/planner_analysis.cpp.
extension Planner {
  /// The most scans that a merge combines, as in MongoDB.
  static let mergedScanCountMax = 200

  func order(_ scan: inout IndexScan, _ index: Index) {
    guard !sort.isEmpty else { return }
    var wanted: [(position: Int, isReversed: Bool)] = []
    for (path, value) in sort {
      guard let position = scan.fields.firstIndex(where: { $0.path.isSamePath(as: path) }),
        let direction = value.double, canSort(by: position, scan, index)
      else { return }
      // A field with a single value has no effect on the order.
      guard !scan.fields[position].isPoint else { continue }
      wanted.append((position, (direction < 0) != scan.fields[position].isDescending))
    }
    guard wanted.count(where: { index.isMultikey($0.position) }) <= 1 else { return }
    scan.sortFields = wanted
    let start = wanted.first?.position ?? 0
    let varying = scan.fields.indices.filter { $0 >= start && !scan.fields[$0].isPoint }
    let isInIndexOrder =
      varying.starts(with: wanted.map(\.position))
      && wanted.allSatisfy { $0.isReversed == wanted[0].isReversed }
    let scanCount = scan.fields[..<start].reduce(1) { count, field in
      let limit = Self.mergedScanCountMax + 1
      return field.intervals.allSatisfy(\.isPoint) && !field.intervals.isEmpty
        ? min(count * field.intervals.count, limit) : limit
    }
    if isInIndexOrder, scanCount <= Self.mergedScanCountMax {
      scan.order = scanCount == 1 ? .index : .merge(prefixCount: start)
      scan.isForward = wanted.first?.isReversed != true
    } else if !scan.filtersDocuments, !wanted.contains(where: { index.isMultikey($0.position) }) {
      scan.order = .keys
    }
  }

  /// Whether the keys within the bounds sort as their documents do.
  private func canSort(by position: Int, _ scan: IndexScan, _ index: Index) -> Bool {
    let field = index.definition.fields[position]
    guard field.kind != .hashed, !field.hasPositionalComponent else { return false }
    if index.definition.collation != context.collation,
      scan.fields[position].intervals.contains(where: { $0.overlaps(.string, through: .array) })
    {
      return false
    }
    // An array sorts by its smallest or largest element, which bounds may exclude.
    let hasRange = options.min != nil || options.max != nil
    return !scan.fields.indices.contains {
      (hasRange || scan.fields[$0].isBounded) && index.sharedArrayDepth(position, $0) != nil
    }
  }

  /// Reads one key for each group, if every key within the bounds is a result.
  func skipDuplicates(_ scan: inout IndexScan, _ index: Index) {
    guard let path = options.groupPath, !scan.filtersDocuments, scan.keyFilter == nil,
      sort.isEmpty || scan.order == .index, !index.isMultikey, index.definition.collation == nil,
      context.collation == nil,
      let position = scan.fields.firstIndex(where: { $0.path.isSamePath(as: path) }),
      index.storesValue(of: position)
    else { return }
    scan.distinctPosition = position
  }

  func cover(_ scan: inout IndexScan, _ index: Index) {
    guard let neededPaths, !scan.filtersDocuments else { return }
    let fields = index.definition.fields
    let paths = neededPaths + (scan.order == .none ? sort.names : [])
    scan.isCounting = paths.isEmpty
    scan.isCovered =
      paths.isEmpty
      || index.definition.collation == nil
        && paths.allSatisfy { path in
          fields.indices.contains {
            fields[$0].path.isSamePath(as: path) && index.storesValue(of: $0)
          }
        }
    guard scan.isCovered, scan.keyFilter == nil, let path = options.distinctPath else { return }
    scan.distinctPosition = fields.firstIndex { $0.path.isSamePath(as: path) }
  }
}
