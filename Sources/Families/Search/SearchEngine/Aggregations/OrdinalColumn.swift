import EngineAPI

/// The values of a ``ValueSource`` in one segment, as ordinals: the ranks of its distinct values.
///
/// Aggregations loop over these small integers, and compute a key or a bucket once for each
/// distinct value instead of once for each document.
///
/// 1. Keys ascend with their ordinals. Neighbors can be equal, as times in one millisecond are.
/// 2. The ordinal ``count`` represents a missing value.
struct OrdinalColumn {
  let ordinals: ValueColumn<UInt32>
  /// The number of distinct values.
  let count: Int
  let isNumeric: Bool
  /// Whether a document can have a key twice.
  let hasRepeats: Bool
  /// The key of documents without a value; nil if they have none.
  let missing: BucketKey?
  /// The key of an ordinal below ``count``.
  let key: (Int) -> BucketKey

  private var missingOrdinal: UInt32? { missing == nil ? nil : UInt32(count) }

  /// Whether a table with one entry per ordinal is cheap relative to `documentCount`.
  func isDense(for documentCount: Int) -> Bool { count <= 64 * documentCount }

  /// The number of documents with each key. A key can be listed more than once.
  func counts(of documents: [UInt32]) -> [(key: BucketKey, count: Int)] {
    guard !hasRepeats else { return groups(of: documents, isMonotonic: false) { $0 }.counts }
    // Adjacent documents often share an ordinal. Four counters per ordinal let the CPU overlap the
    // increments.
    let (size, laneCount) = (count + 1, count < 4096 ? 4 : 1)
    var counts = [UInt32](repeating: 0, count: size * laneCount)
    counts.withUnsafeMutableBufferPointer { counts in
      var lane = 0
      ordinals.forEach(of: documents, missing: missingOrdinal) { _, ordinal in
        counts[lane + Int(ordinal)] += 1
        lane = lane + size == counts.count ? 0 : lane + size
      }
    }
    var result: [(key: BucketKey, count: Int)] = []
    for ordinal in 0..<size {
      var sum = 0
      for lane in 0..<laneCount { sum += Int(counts[lane * size + ordinal]) }
      if sum > 0, let key = ordinal < count ? key(ordinal) : missing { result.append((key, sum)) }
    }
    return result
  }

  /// Groups documents by the buckets of their values.
  /// - Parameter isMonotonic: whether each bucket is one interval of values.
  func groups<Key: Hashable>(
    of documents: [UInt32], isMonotonic: Bool, by bucket: (BucketKey) -> Key?
  ) -> DocumentGroups<Key> {
    let (unknown, excluded): (Int32, Int32) = (-2, -1)
    var slots = [Int32](repeating: unknown, count: count + 1)
    var groups = DocumentGroups<Key>()
    func assign(_ ordinal: Int) {
      guard let own = (ordinal < count ? key(ordinal) : missing).flatMap(bucket) else {
        slots[ordinal] = excluded
        return
      }
      var (first, end) = (ordinal, ordinal + 1)
      if isMonotonic, ordinal < count {
        func isInside(_ other: Int) -> Bool { bucket(key(other)) == own }
        if first > 0, isInside(first - 1) { first = (0..<first).partitionPoint { !isInside($0) } }
        if end < count, isInside(end) { end = (end..<count).partitionPoint(isInside) }
      }
      let slot = Int32(groups.slot(for: own))
      for other in first..<end { slots[other] = slot }
    }
    ordinals.forEach(of: documents, missing: missingOrdinal) { document, ordinal in
      if slots[Int(ordinal)] == unknown { assign(Int(ordinal)) }
      let slot = slots[Int(ordinal)]
      if slot != excluded { groups.add(document, toSlot: Int(slot)) }
    }
    return groups
  }

  /// Returns the documents that have an ordinal in `range`.
  /// - Parameter includesMissing: whether documents without a value are included.
  func filter(_ documents: [UInt32], in range: Range<Int>, includesMissing: Bool) -> [UInt32] {
    var (found, last) = ([UInt32](), UInt32.max)
    let lacking = UInt32(count)
    ordinals.forEach(of: documents, missing: includesMissing ? lacking : nil) { document, ordinal in
      guard range.contains(Int(ordinal)) || ordinal == lacking, document != last else { return }
      found.append(document)
      last = document
    }
    return found
  }
}
