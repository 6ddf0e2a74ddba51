/// The operations on an index or a shard since it was opened, for `_stats`.
struct OperationCounts {
  var indexed = 0
  var deleted = 0
  var gets = 0
  var missedGets = 0

  mutating func recordGet(isFound: Bool) {
    gets += 1
    if !isFound { missedGets += 1 }
  }
}
