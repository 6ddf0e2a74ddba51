import EngineAPI

/// A seek in a range index.
struct IndexSeek {
  struct Bound {
    var value: Evaluator
    var isInclusive: Bool
  }

  enum Bounds {
    case equal(Evaluator)
    /// A list membership test, such as `IN [a, b]`.
    case oneOf(Evaluator)
    case range(lower: Bound?, upper: Bound?)
    case prefix(Evaluator)
  }

  /// The index's position among the store's indexes.
  var index: Int
  var bounds: Bounds
  var words: String
  /// Whether the bounds depend on the row.
  var isCorrelated = false

  /// The end of the operator's name in a plan.
  var operatorName: String { isOrdered ? "IndexSeekByRange" : "IndexSeek" }

  /// Whether it reads the entries in the order of their values.
  var isOrdered: Bool {
    switch bounds {
    case .equal, .oneOf: false
    case .range, .prefix: true
    }
  }

  /// A ``NodeFinder``, which finds relationships in an index of those. Only an equality is exact;
  /// the other conditions remain as filters.
  func run(_ frame: Frame, _ take: (UInt32) throws(EngineError) -> Bool) throws(EngineError) -> Bool
  {
    switch bounds {
    case .equal(let value): return try Self.find(value, in: index, frame, take)
    case .oneOf(let list):
      let values = try Lists.values(of: try frame.context.admit(try list(frame))) ?? []
      var found: [UInt32] = []
      for hash in Set(values.filter { !$0.isNull }.map { StoredValue.hash(of: $0) }) {
        found += frame.store.indexes[index].entries.find(hash).numbers
      }
      for node in found.sorted() where !(try take(node)) { return false }
      return true
    case .prefix, .range:
      guard let keys = try keyRange(frame) else { return true }
      return try frame.store.orderedEntries(of: index).forEach(in: keys) {
        (entry) throws(EngineError) in try take(entry.number)
      }
    }
  }

  /// An equality seek. It is static, so that a caller that runs it for each row copies no seek.
  @inline(__always)
  static func find(
    _ value: Evaluator, in index: Int, _ frame: Frame, _ take: (UInt32) throws(EngineError) -> Bool
  ) throws(EngineError) -> Bool {
    let (value, store) = (try frame.context.admit(try value(frame)), frame.store)
    if value.isNull { return true }
    if case .float(let number) = value, number.isNaN { return true }
    if case .list = value, GraphValue.equals(value, value) != true { return true }
    let wanted = StoredValue(value)
    defer { wanted.release() }
    let found = store.indexes[index].entries.find(wanted.hash)
    if wanted.kind == .integer, store.indexes[index].hasOnlyIntegers {
      return try found.forEach(take)
    }
    let key = store.indexes[index].keys[0]
    let isForRelationships = store.indexes[index].definition.isForRelationships
    return try found.forEach { (number) throws(EngineError) in
      let properties =
        isForRelationships
        ? store.relationshipProperties[Int(number)] : store.nodeProperties[Int(number)]
      return properties.find(key)?.pointee.isSame(as: wanted) == true ? try take(number) : true
    }
  }

  /// A node with fewer links is expanded without consulting the index.
  static var hubDegreeMin: Int { 64 }

  /// The links of a hub (a high-degree node) that lead to the nodes that this seek finds, in the
  /// order of the hub's adjacency list. They are read from the other end.
  /// - Returns: nil if reading the hub's list is about as fast, or if the seek's value is an error,
  ///   which the filter then reports.
  func links(of hub: UInt32, in near: AdjacencyColumn, reverse: AdjacencyColumn, _ frame: Frame)
    -> [AdjacencyList.Link]?
  {
    var allowance = near.degree(of: Int(hub)) / 4
    var links: [AdjacencyList.Link] = []
    let isComplete = try? run(frame) { node in
      allowance -= 1 + reverse.degree(of: Int(node))
      guard allowance >= 0 else { return false }
      for link in reverse[Int(node)].links where link.neighbor == hub {
        links.append(.init(relationship: link.relationship, type: link.type, neighbor: node))
      }
      return true
    }
    return isComplete == true ? links.sorted { $0.relationship < $1.relationship } : nil
  }

  /// The keys that an ordered seek reads; nil if no value can match.
  func keyRange(_ frame: Frame) throws(EngineError) -> OrderedEntries.KeyRange? {
    switch bounds {
    case .equal, .oneOf: return nil
    case .prefix(let prefix):
      guard case .text(let prefix) = try prefix(frame) else { return nil }
      // Without its two-byte terminator, a string's key is a prefix of the keys of all strings that
      // start with it.
      let start = Array(GraphValue.text(prefix).key.dropLast(2))
      var end = start
      while end.last == 0xFF { end.removeLast() }
      end[end.count - 1] += 1
      return (start, end)
    case .range(let lower, let upper):
      let (low, high) = (try lower?.value(frame), try upper?.value(frame))
      if low?.isNull == true || high?.isNull == true { return nil }
      let lowKey = try low.map(frame.context.admit)?.key
      let highKey = try high.map(frame.context.admit)?.key
      // The first byte of a key is the value's kind, and values of two kinds do not compare.
      guard let kind = (lowKey ?? highKey)?.first, (highKey?.first ?? kind) == kind else {
        return nil
      }
      // Keys of lists are not in the order of `<`, so the filter decides.
      if case .list? = (low ?? high)?.unpacked { return ([kind], [kind + 1]) }
      // Appending a zero gives the next greater key.
      return (
        lowKey.map { lower?.isInclusive == true ? $0 : $0 + [0] } ?? [kind],
        highKey.map { upper?.isInclusive == true ? $0 + [0] : $0 } ?? [kind + 1]
      )
    }
  }
}
