/// The metadata that a query commits with each source offset: its stream time, followed in a join
/// of two streams by `;` and the offset at which the query started.
struct QueryProgress {
  var streamTime = Int64.min
  /// Earlier records were never read, so they do not belong in the join's state.
  var joinStartOffset: Int64 = 0

  var metadata: String {
    (streamTime == .min ? "" : "\(streamTime)") + (joinStartOffset > 0 ? ";\(joinStartOffset)" : "")
  }
}

extension QueryProgress {
  init(_ offset: CommittedOffset?) {
    let parts = (offset?.metadata ?? "").split(separator: ";", omittingEmptySubsequences: false)
    streamTime = Int64(parts[0]) ?? .min
    joinStartOffset = parts.dropFirst().first.flatMap { Int64($0) } ?? 0
  }
}
