/// How an index is read for a query.
struct IndexScan {
  /// The place of the index in its collection.
  let index: Int
  let name: String
  var ranges: [KeyRange]
  var isForward = true
  /// The keys have all that is asked for: documents need not be read.
  var isCovered = false
  /// All that the query asks is that a field has the value of one key.
  var isExact = false
  /// The documents come in the order that the query wants.
  var isSorted = false
  /// Fields whose values are bounded, from the first on.
  var boundFieldCount = 0
  /// Of each field, for `explain`.
  var intervals: [(path: String, intervals: [KeyInterval])]
}

/// The way into a collection that a query takes.
enum AccessPath {
  /// All documents in their order, or the other way round.
  case scan(isForward: Bool)
  indirect case index(IndexScan)
  /// The document with one `_id`; nil if there is none.
  case identity(record: Int?)
  /// Of the branches of an `$or`.
  case union([IndexScan])
  /// Through a text index.
  case text(TextQuery)
  /// The nearest first.
  indirect case near(GeoShape.NearQuery, indexName: String)
  /// There is no collection.
  case nothing
}

/// A plan with what was thought of besides it.
struct QueryPlan {
  var path: AccessPath
  /// Sorting is left to do.
  var needsSort: Bool
  var rejected: [IndexScan] = []

  var isIdentity: Bool { if case .identity = path { true } else { false } }
}
