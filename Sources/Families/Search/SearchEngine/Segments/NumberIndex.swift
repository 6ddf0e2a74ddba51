import EngineAPI

/// An inverted index of a segment's numbers. It gives a numeric field what a keyword field has:
/// distinct values in order, the documents of each value, and the ordinals of each document.
///
///     column      doc 0: 30   doc 1: 10   doc 2: 10, 30
///     values      10          30
///     documents   1, 2        0, 2
///     ordinals    doc 0: 1    doc 1: 0    doc 2: 0, 1
///
/// It is derived from the column by the first search that needs it, and is never stored.
///
/// **Source:** it does the job of Lucene's one-dimensional BKD tree.
struct NumberIndex {
  private(set) var values: [Int64] = []
  /// The offset of each value's documents in ``documents``, plus a final end offset.
  private(set) var starts: [UInt32] = []
  /// A document occurs once for each time that it has a value.
  let documents: [UInt32]
  let ordinals: ValueColumn<UInt32>
  /// Whether any document has more than one value.
  let hasSeveralValues: Bool

  init(_ column: ValueColumn<Int64>) {
    var order = Array(0..<UInt32(column.values.count))
    order.stableSort(by: column.values)
    var ordinals = order
    for rank in order.indices {
      let position = Int(order[rank])
      if values.last != column.values[position] {
        values.append(column.values[position])
        starts.append(UInt32(rank))
      }
      ordinals[position] = UInt32(values.count - 1)
    }
    starts.append(UInt32(order.count))
    self.ordinals = ValueColumn(ordinals, replacing: column)
    guard !column.isSingleValued else {
      (documents, hasSeveralValues) = (order, false)
      return
    }
    var owners: [UInt32] = []
    owners.reserveCapacity(order.count)
    column.forEach(of: Array(0..<UInt32(column.documentCount)), missing: nil) { document, _ in
      owners.append(document)
    }
    documents = order.map { owners[Int($0)] }
    hasSeveralValues = zip(owners, owners.dropFirst()).contains { $0 == $1 }
  }

  /// The documents that have a value in a range, in order.
  func documents(in range: ClosedRange<Int64>) -> [UInt32] {
    let first = values.lowerBound(range.lowerBound)
    let end = values.partitionPoint { $0 <= range.upperBound }
    let postings = Int(starts[first])..<Int(starts[end])
    guard ordinals.isSingleValued, end - first > 1, postings.count > documents.count / 4 else {
      let found = Array(documents[postings])
      return end - first == 1 ? found.unique : found.ascending(below: ordinals.documentCount)
    }
    // A scan without branches is faster than sorting that many documents.
    let (low, width) = (UInt32(first), UInt32(end - first))
    return [UInt32](unsafeUninitializedCapacity: postings.count + 1) { found, foundCount in
      var (count, document): (Int, UInt32) = (0, 0)
      for ordinal in ordinals.values {
        found.initializeElement(at: count, to: document)
        count &+= Int(counting: ordinal &- low < width)
        document &+= 1
      }
      foundCount = count
    }
  }
}

/// Holds a field's ``NumberIndex`` once a search has needed it.
final class LazyNumberIndex {
  fileprivate var cached: NumberIndex?
}

extension FieldIndex {
  /// Returns the number index, building it on first use; nil if the field has no numbers in this
  /// segment.
  func numberIndex(_ budget: StatementBudget) throws(SearchError) -> NumberIndex? {
    guard let numbers, lazyNumberIndex.cached == nil else { return lazyNumberIndex.cached }
    try PlanRunner.poll(budget, taking: 32 * numbers.values.count)
    lazyNumberIndex.cached = NumberIndex(numbers)
    return lazyNumberIndex.cached
  }
}
