/// How a query reads one index.
struct IndexScan {
  /// The bounds of one field of the key.
  struct Field {
    var path: String
    var intervals: [KeyInterval] = [.all]
    var isDescending = false

    var isBounded: Bool { intervals.count != 1 || !intervals[0].isAll }
    var isPoint: Bool { intervals.count == 1 && intervals[0].isPoint }
  }

  /// How the scan produces the order that the query asks for.
  enum Order: Equatable {
    /// The scan does not provide the order, or the query has no sort.
    case none
    /// The index stores its keys in the requested order.
    case index
    /// One scan for each combination of values of the first fields, merged (`SORT_MERGE`).
    case merge(prefixCount: Int)
    /// The keys are sorted in memory before any document is read.
    case keys
  }

  /// The position of the index in its collection.
  let index: Int
  let name: String
  var fields: [Field]
  /// The keys between `min()` and `max()`, which replace the bounds of the fields.
  var explicitRange: KeyRange?
  var isForward = true
  var order = Order.none
  /// For a merge or a sort of keys: the fields to compare, and whether to reverse their order.
  var sortFields: [(position: Int, isReversed: Bool)] = []
  /// The conditions that are tested on the values of a key.
  var keyFilter: Filter?
  /// The paths whose conditions need no document, because of the bounds or the key filter.
  var indexResolvedPaths: [String] = []
  /// Whether some condition can be tested only on the document.
  var filtersDocuments = true
  /// The keys have all fields that the query needs, so no document is read.
  var isCovered = false
  /// The query counts documents and needs none of their fields.
  var isCounting = false
  /// The scan skips further keys with the same values up to this field (`DISTINCT_SCAN`).
  var distinctPosition: Int?
  /// The number of keys to skip without reading their documents.
  var skip = 0

  /// The number of fields up to the last one with bounds.
  var boundFieldCount: Int { fields.lastIndex(where: \.isBounded).map { $0 + 1 } ?? 0 }

  /// The keys within the bounds, if they are contiguous.
  var singleRange: KeyRange? {
    if let explicitRange { return explicitRange }
    var (prefix, range) = ([UInt8](), KeyRange.all)
    let count = boundFieldCount
    for (position, field) in fields.prefix(count).enumerated() {
      guard field.intervals.count == 1 else { return nil }
      let interval = field.intervals[0]
      if position == count - 1 {
        range = interval.stored(isDescending: field.isDescending)
      } else {
        guard interval.isPoint else { return nil }
        prefix += field.isDescending ? interval.lower.map(~) : interval.lower
      }
    }
    return prefix.isEmpty
      ? range : KeyRange(lower: prefix + range.lower, upper: prefix + range.upper)
  }

  /// The scans that a merge combines; otherwise just this one.
  var parts: [IndexScan] {
    guard case .merge(let count) = order else { return [self] }
    return (0..<count).reduce([self]) { scans, position in
      scans.flatMap { scan in
        fields[position].intervals.map { point in
          var part = scan
          (part.fields[position].intervals, part.order) = ([point], .index)
          return part
        }
      }
    }
  }

  /// A field's bounds as `explain` prints them, in the order in which they are read.
  func boundsText(of field: Field, countMax: Int) -> [String] {
    let isReversed = field.isDescending == isForward
    return (isReversed ? field.intervals.reversed() : field.intervals).prefix(countMax).map {
      $0.text(isReversed: isReversed)
    }
  }
}

/// How a query finds its documents.
enum AccessPath {
  /// A collection scan, in insertion order or in reverse.
  case scan(isForward: Bool)
  indirect case index(IndexScan)
  /// A point lookup by `_id`; `record` is nil if no document has that `_id`.
  case identity(record: Int?)
  /// One scan for each branch of an `$or`. Scans that have the query's order are merged.
  case union([IndexScan])
  /// A search of a text index.
  case text(TextQuery)
  /// A geospatial search that returns documents by increasing distance.
  indirect case near(NearQuery, indexName: String)
  /// The records that a geospatial index has near an area, in insertion order.
  case area(records: [Int], keysExamined: Int, indexName: String)
  /// The collection does not exist, so there are no results.
  case nothing

  var isMergedUnion: Bool {
    if case .union(let scans) = self { scans.first?.order == .index } else { false }
  }

  var scans: [IndexScan] {
    switch self {
    case .index(let scan): [scan]
    case .union(let scans): scans
    default: []
    }
  }
}

/// The chosen access path, with the candidates that lost.
struct QueryPlan {
  var path: AccessPath
  /// The documents must still be sorted.
  var needsSort: Bool
  var rejected: [AccessPath] = []
  var trials: [PlanTrial.Result] = []

  var isIdentity: Bool { if case .identity = path { true } else { false } }

  /// The number of results that the access path skips by itself.
  var skip: Int { if case .index(let scan) = path { scan.skip } else { 0 } }
}

/// The options of a query, other than its filter and sort, that affect its plan.
struct PlanOptions {
  var skip = 0
  var limit = Int.max
  /// The index keys of `min()` and `max()`.
  var min: BSONDocument?
  var max: BSONDocument?
  /// The query needs only one document for each value at this path.
  var distinctPath: String?
  /// Like ``distinctPath``, but the query needs the whole first document in its order.
  var groupPath: String?
}
