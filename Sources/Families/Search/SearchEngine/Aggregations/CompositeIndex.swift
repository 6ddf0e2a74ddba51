import EngineAPI

/// The composite keys of all documents in a segment, in order, each with its documents. A page of a
/// `composite` aggregation is a binary search and a short scan in it.
struct CompositeIndex {
  /// The cache key: all inputs that a composite index depends on.
  struct Key: Equatable {
    /// The `sources` of the request.
    var sources: JSON
    var fields: [String]
    var areFloating: [Bool]
  }

  struct Source {
    var column: OrdinalColumn
    /// Maps an ordinal to its bucket's sort rank. Ordinals in the same bucket have equal ranks.
    var rank: (Int) -> Int64
    var isDescending: Bool
    /// Whether documents without a value sort first; nil if they are omitted.
    var isMissingFirst: Bool?
  }

  /// For each source, an ordinal in each key's bucket.
  private(set) var ordinals: [[UInt32]] = []
  /// The offset of each key's first entry in `documents`, plus a final end offset.
  private var starts: [UInt32] = []
  private var documents: [UInt32] = []
  private let documentCount: Int

  var count: Int { starts.count - 1 }

  /// Returns the first `size` keys from `start` that have matching documents, with those documents.
  func page(of matches: [UInt32], from start: Int, size: Int) -> [(Int, [UInt32])] {
    var page: [(Int, [UInt32])] = []
    // Use binary search until its total cost reaches that of building a bitmap.
    var bits: DocumentBits?
    for key in start..<count {
      if bits == nil, Int(starts[key + 1] - starts[start]) > matches.count / 16 {
        bits = DocumentBits(matches, below: documentCount)
      }
      var found: [UInt32] = []
      for document in documents[Int(starts[key])..<Int(starts[key + 1])]
      where bits?[document] ?? matches.binaryContains(document) { found.append(document) }
      if !found.isEmpty { page.append((key, found)) }
      if page.count == size { break }
    }
    return page
  }

  /// - Returns: nil if the documents have more than 16 combinations of values on average.
  init?(_ sources: [Source], documentCount: Int, _ budget: StatementBudget) throws(SearchError) {
    guard let (owners, columns) = try Self.rows(sources, documentCount, budget) else { return nil }
    self.documentCount = documentCount
    var order = Array(0..<UInt32(owners.count))
    var sortKeys: [[Int64]] = []
    for (source, column) in zip(sources, columns).reversed() {
      try PlanRunner.poll(budget, taking: 32 * owners.count)
      let ranks = (0..<source.column.count).map(source.rank) + [0]
      let flip: Int64 = source.isDescending ? -1 : 0
      sortKeys.append(column.map { ranks[Int($0)] ^ flip })
      guard let isMissingFirst = source.isMissingFirst else { continue }
      let lacking = UInt32(source.column.count)
      sortKeys.append(column.map { ($0 == lacking) == isMissingFirst ? 0 : 1 })
    }
    for keys in sortKeys { order.stableSort(by: keys) }
    var firstRows: [Int] = []
    for position in order {
      let row = Int(position)
      if firstRows.last.map({ first in sortKeys.contains { $0[first] != $0[row] } }) ?? true {
        firstRows.append(row)
        starts.append(UInt32(documents.count))
      } else if documents.last == owners[row] {
        continue
      }
      documents.append(owners[row])
    }
    starts.append(UInt32(documents.count))
    ordinals = columns.map { column in firstRows.map { column[$0] } }
  }

  /// One row for each combination of a document's values: the document, and an ordinal per source.
  private static func rows(_ sources: [Source], _ documentCount: Int, _ budget: StatementBudget)
    throws(SearchError) -> (owners: [UInt32], columns: [[UInt32]])?
  {
    var owners = Array(0..<UInt32(documentCount))
    var columns: [[UInt32]] = []
    for source in sources {
      let values = source.column.ordinals
      let countMax = owners.reduce(0) { $0 + max(1, values.positions(of: $1).count) }
      guard countMax <= min(16 * documentCount, Int(Int32.max)) else { return nil }
      try PlanRunner.poll(budget, taking: 8 * (sources.count + 2) * countMax)
      var (parents, column) = ([Int](), [UInt32]())
      for row in owners.indices {
        let positions = values.positions(of: owners[row])
        for position in positions {
          parents.append(row)
          column.append(values.values[position])
        }
        guard positions.isEmpty, source.isMissingFirst != nil else { continue }
        parents.append(row)
        column.append(UInt32(source.column.count))
      }
      owners = parents.map { owners[$0] }
      columns = columns.map { earlier in parents.map { earlier[$0] } } + [column]
    }
    return (owners, columns)
  }
}
