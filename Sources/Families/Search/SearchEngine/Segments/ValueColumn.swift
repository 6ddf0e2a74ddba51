/// Doc values: the sorted values of a field for each document, used by sorts, range queries and
/// aggregations.
struct ValueColumn<Value: Comparable & Sendable>: Sendable {
  /// The offset of each document's values, plus a final end offset.
  private(set) var starts: [UInt32] = [0]
  private(set) var values: [Value] = []
  /// Whether every document has exactly one value, so that a document number indexes ``values``
  /// directly.
  private(set) var isSingleValued = true

  var documentCount: Int { starts.count - 1 }

  subscript(document: UInt32) -> ArraySlice<Value> { values[positions(of: document)] }

  /// Returns the range of a document's values in ``values``.
  func positions(of document: UInt32) -> Range<Int> {
    Int(starts[Int(document)])..<Int(starts[Int(document) + 1])
  }

  func hasSeveralValues(in documents: [UInt32]) -> Bool {
    !isSingleValued && documents.contains { positions(of: $0).count > 1 }
  }

  /// A column with one value for each value of another one.
  init<Other>(_ values: [Value], replacing other: ValueColumn<Other>) {
    (starts, self.values, isSingleValued) = (other.starts, values, other.isSingleValued)
  }

  /// - Parameter pairs: sorted by document number.
  init(_ pairs: [(document: UInt32, value: Value)], documentCount: Int, keepsOrder: Bool = false) {
    values.reserveCapacity(pairs.count)
    starts.reserveCapacity(documentCount + 1)
    var pairIndex = 0
    for document in 0..<UInt32(documentCount) {
      let start = values.count
      while pairIndex < pairs.count, pairs[pairIndex].document == document {
        values.append(pairs[pairIndex].value)
        pairIndex += 1
      }
      if values.count - start > 1, !keepsOrder { values[start...].sort() }
      if values.count != start + 1 { isSingleValued = false }
      starts.append(UInt32(values.count))
    }
  }

  /// Calls `body` with each value of the given documents.
  /// - Parameter missing: the value to use for a document without one; nil to skip the document.
  @inline(__always)
  func forEach(of documents: [UInt32], missing: Value?, _ body: (UInt32, Value) -> Void) {
    values.withUnsafeBufferPointer { values in
      if isSingleValued {
        for document in documents { body(document, values[Int(document)]) }
        return
      }
      starts.withUnsafeBufferPointer { starts in
        for document in documents {
          let (start, end) = (Int(starts[Int(document)]), Int(starts[Int(document) + 1]))
          for position in start..<end { body(document, values[position]) }
          if start == end, let missing { body(document, missing) }
        }
      }
    }
  }
}
