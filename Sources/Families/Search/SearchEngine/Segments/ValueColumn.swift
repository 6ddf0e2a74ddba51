/// The values of a field by document, each in order: what sorting, ranges and aggregations read.
struct ValueColumn<Value: Comparable & Sendable>: Sendable {
  /// Where the values of each document begin; one more than there are documents.
  private(set) var starts: [UInt32] = [0]
  private(set) var values: [Value] = []
  /// Whether every document has one value: then its number is the value's place.
  private(set) var isSingle = true

  var documentCount: Int { starts.count - 1 }

  subscript(document: UInt32) -> ArraySlice<Value> { values[positions(of: document)] }

  /// Where a document's values are in ``values``.
  func positions(of document: UInt32) -> Range<Int> {
    Int(starts[Int(document)])..<Int(starts[Int(document) + 1])
  }

  func hasSeveralValues(in documents: [UInt32]) -> Bool {
    !isSingle && documents.contains { positions(of: $0).count > 1 }
  }

  /// A column with one value for each value of another one.
  init<Other>(_ values: [Value], replacing other: ValueColumn<Other>) {
    (starts, self.values, isSingle) = (other.starts, values, other.isSingle)
  }

  /// - Parameter pairs: in the order of documents.
  init(_ pairs: [(document: UInt32, value: Value)], documentCount: Int, keepsOrder: Bool = false) {
    values.reserveCapacity(pairs.count)
    starts.reserveCapacity(documentCount + 1)
    var place = 0
    for document in 0..<UInt32(documentCount) {
      let start = values.count
      while place < pairs.count, pairs[place].document == document {
        values.append(pairs[place].value)
        place += 1
      }
      if values.count - start > 1, !keepsOrder { values[start...].sort() }
      if values.count != start + 1 { isSingle = false }
      starts.append(UInt32(values.count))
    }
  }

  /// Calls `body` with each value of some documents.
  /// - Parameter missing: the value of a document that has none; nil to skip it.
  @inline(__always)
  func forEach(of documents: [UInt32], missing: Value?, _ body: (UInt32, Value) -> Void) {
    values.withUnsafeBufferPointer { values in
      if isSingle {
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
