import EngineAPI

/// The source of the rows of a database whose heaps are only a transaction's cache.
///
/// Code must fetch the part of a heap or an index that it is about to read. A fetch may suspend the
/// statement, and only adds frozen row versions. It does nothing for a temporary table.
protocol RemoteStorage: AnyObject {
  func fetchAll(_ heap: ObjectID) throws(EngineError)
  /// Fetches the rows that have an entry in some intervals of an index's storage.
  func fetch(_ intervals: [KeyInterval], in index: ObjectID, of heap: ObjectID) throws(EngineError)
  /// Fetches the next rows of a scan that may stop early.
  /// - Returns: the last row's encoded index key, or nil if the scan now has all its rows. Further
  ///   rows with that key may follow.
  func fetchNext(_ scan: inout PagedFetch, of heap: ObjectID) throws(EngineError) -> [UInt8]?
  /// Fetches the state from which the rows of a sequence or a system table are computed.
  func fetchState(of relation: Relation) throws(EngineError)
  /// Makes the statement's later fetches from a table take locks, even in a lone query.
  func lock(_ table: ObjectID, isExclusive: Bool) throws(EngineError)
  /// - Throws: `40001`, which restarts the statement, if a write would use a stale catalog.
  func requireLatestCatalog() throws(EngineError)
  /// The approximate number of committed rows; nil if the heap itself has all of them.
  func rowCount(of heap: ObjectID) -> Int?
  /// - Throws: `0A000` if the feature would describe or affect only the cache.
  func require(_ feature: GatewayFeature) throws(EngineError)
}

/// The progress of a scan that fetches an interval in growing pages, because a LIMIT may stop it.
struct PagedFetch {
  /// The size of the first page if the LIMIT is not known.
  static let defaultRowCount = 32
  private static let growthFactor = 4

  /// An index's storage, or nil for the table's own key order.
  let index: ObjectID?
  let isBackward: Bool
  /// The keys that have not been fetched.
  private(set) var rest: KeyInterval
  /// The size of the next page.
  private(set) var rowCount: Int

  init(_ keys: KeyInterval, in index: ObjectID?, isBackward: Bool = false, rowCount: Int) {
    (rest, self.index, self.isBackward, self.rowCount) = (keys, index, isBackward, max(rowCount, 1))
  }

  /// Removes the next keys from ``rest``, up to and including one of them.
  /// - Returns: the removed keys; nil, without any change, if no others would remain.
  mutating func takePage(through key: [UInt8]) -> KeyInterval? {
    let cut = isBackward ? key : key + [0]
    guard cut != rest.start, cut != rest.end else { return nil }
    let lower = KeyInterval(start: rest.start, end: cut)
    let upper = KeyInterval(start: cut, end: rest.end)
    (rest, rowCount) = (isBackward ? lower : upper, rowCount * Self.growthFactor)
    return isBackward ? upper : lower
  }
}

/// Something that a statement uses, and that a gateway may have to refuse.
package enum GatewayFeature {
  /// A command or a clause that is always refused, such as `LISTEN`.
  case command(String)
  case function(String)
  case systemTable(String)
  case systemColumn
  case setting(name: String, value: String)
}

/// A half-open interval of keys in ``KeyEncoding``.
package struct KeyInterval: Hashable {
  package let start: [UInt8]
  /// Nil if there is no upper bound.
  package let end: [UInt8]?

  package static var all: KeyInterval { KeyInterval(prefix: []) }

  /// The keys that start with these bytes.
  package init(prefix: [UInt8]) { (start, end) = (prefix, Self.successor(of: prefix)) }

  fileprivate init(start: [UInt8], end: [UInt8]?) { (self.start, self.end) = (start, end) }

  init(_ values: some Sequence<SQLValue>, _ order: KeyOrder) {
    self.init(prefix: KeyEncoding.encode(values, order))
  }

  /// - Returns: nil if no key is between the two prefixes.
  init?(
    from lower: KeyInterval, _ includesLower: Bool, to upper: KeyInterval, _ includesUpper: Bool
  ) {
    guard let first = includesLower ? lower.start : lower.end else { return nil }
    (start, end) = (first, includesUpper ? upper.end : upper.start)
    if let end, !first.lexicographicallyPrecedes(end) { return nil }
  }

  private static func successor(of prefix: [UInt8]) -> [UInt8]? {
    guard let last = prefix.lastIndex(where: { $0 != 0xFF }) else { return nil }
    var next = Array(prefix[...last])
    next[last] += 1
    return next
  }
}
