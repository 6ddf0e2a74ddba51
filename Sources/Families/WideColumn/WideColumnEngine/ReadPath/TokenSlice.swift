import EngineAPI

/// A WHERE clause's restrictions on `token(…)`.
struct TokenSlice {
  var start: Int64?
  var startIsInclusive = true
  var end: Int64?
  var endIsInclusive = true
  var isEqual = false

  /// The keys that a scan reads. The smallest token is also where the ring ends, so as an upper
  /// bound it excludes nothing.
  var range: KeyRange {
    var lower = [StorageKey.dataSection]
    if let start {
      lower = StorageKey.lowerBound(ofToken: start)
      if !startIsInclusive { lower = StorageKey.successor(of: lower) }
    }
    var upper = [StorageKey.dataSection + 1]
    if let end, end != .min {
      upper = StorageKey.lowerBound(ofToken: end)
      if endIsInclusive { upper = StorageKey.successor(of: upper) }
    }
    return KeyRange(lower, upper)
  }

  /// Whether a listed partition is read. Unlike a scan, this test wraps around the ring.
  func contains(_ token: Int64) -> Bool {
    let isAfterStart = start.map { startIsInclusive ? token >= $0 : token > $0 } ?? true
    let isBeforeEnd = end.map { endIsInclusive ? token <= $0 : token < $0 } ?? true
    if let start, let end, start > end { return isAfterStart || isBeforeEnd }
    return isAfterStart && isBeforeEnd
  }

  mutating func add(
    _ comparison: RelationOperator, _ token: Int64, names: String
  ) throws(EngineError) {
    if isEqual {
      throw .invalidRequest(
        "\(names) cannot be restricted by more than one relation if it includes an Equal")
    }
    switch comparison {
    case .equal:
      guard start == nil, end == nil else {
        throw .invalidRequest(
          "Columns \"\(names)\" cannot be restricted by both an equality and an inequality relation"
        )
      }
      start = token
      end = token
      isEqual = true
    case .greater, .greaterOrEqual:
      guard start == nil else {
        throw .invalidRequest(
          "More than one restriction was found for the start bound on \(names)")
      }
      start = token
      startIsInclusive = comparison == .greaterOrEqual
    default:
      guard end == nil else {
        throw .invalidRequest("More than one restriction was found for the end bound on \(names)")
      }
      end = token
      endIsInclusive = comparison == .lessOrEqual
    }
  }
}
