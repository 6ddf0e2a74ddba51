import EngineAPI

/// The source of the rows of a database whose heaps are only a transaction's cache.
///
/// Code must fetch the part of a heap or an index that it is about to read. A fetch may suspend the
/// statement, and only adds frozen row versions. It does nothing for a temporary table.
protocol RemoteStorage: AnyObject {
  func fetchAll(_ heap: ObjectID) throws(EngineError)
  /// Fetches the rows that have an entry in some intervals of an index's storage.
  func fetch(_ intervals: [KeyInterval], in index: ObjectID, of heap: ObjectID) throws(EngineError)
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
