import EngineAPI

/// An index that finds candidate rows in no useful order: GIN or BRIN. It serves only bitmap scans,
/// which recheck each candidate.
protocol LossyIndex: AnyObject {
  /// Indexes a row version that is already in the heap.
  func insert(_ values: [SQLValue], version: Int, in heap: Heap)

  func remove(version: Int)

  /// An independent index with the same contents.
  func copy() -> any LossyIndex

  func removeEntries(where isDead: (_ version: Int) -> Bool)

  /// Whether a search for a row version's own values finds it, for tests.
  func covers(_ values: [SQLValue], version: Int, in heap: Heap) -> Bool

  /// Whether the index can search for `key symbol value`, where the value has the given type.
  func supports(_ symbol: String, _ operand: SQLType?, atKey position: Int) -> Bool

  /// The row versions that may satisfy all conditions, in ascending order.
  func candidates(for conditions: [LossyCondition], in heap: Heap, _ session: any StorageContext)
    throws(EngineError) -> [Int]
}

/// A condition on one key of a ``LossyIndex``, with the key as the left operand.
struct LossyCondition {
  /// The symbols of conditions that are not a plain operator.
  static let isNull = "IS NULL"
  static let isNotNull = "IS NOT NULL"
  static let equalsAny = "= ANY"
  /// ILIKE under a collation that also folds the case of non-ASCII letters.
  static let unicodeLike = "ILIKE"

  var keyPosition: Int
  var symbol: String
  /// The right operand; NULL for a test without one.
  var value = SQLValue.null
}

extension IndexDefinition {
  /// Whether this is a GIN or BRIN index. Earlier releases accepted unique ones, which need a
  /// B+tree.
  var isLossy: Bool { (method == "gin" || method == "brin") && !isUnique && exclusion.isEmpty }

  /// The `pages_per_range` of a BRIN index.
  var pagesPerRange: Int {
    let option = options.first { $0.hasPrefix("pages_per_range=") }
    return option.flatMap { Int($0.drop { $0 != "=" }.dropFirst()) }.map { max($0, 1) } ?? 128
  }
}
