/// Checks the four session guarantees, which a client can rely on however far the replica that
/// serves it lags.
///
/// A version is older than another if its write completed before the other began, or causally
/// precedes it. Concurrent versions are unordered and cause no violation.
///
/// **Source:** D. Terry et al., "Session Guarantees for Weakly Consistent Replicated Data".
public struct SessionGuarantees: Sendable {
  /// The number of reads that missed an earlier write by the same client.
  public private(set) var missedOwnWriteCount = 0
  /// The number of reads that returned an older version than the same client's previous read.
  public private(set) var backwardReadCount = 0
  /// Read your writes: no client misses its own earlier write.
  var hasReadYourWrites: Bool { missedOwnWriteCount == 0 }
  /// Monotonic reads: no client reads an older version than it has already read.
  var hasMonotonicReads: Bool { backwardReadCount == 0 }
  /// Monotonic writes: a client that sees a write also sees the writer's earlier writes.
  private(set) var hasMonotonicWrites = true
  /// Writes follow reads: a client that sees a write also sees the versions that the writer had
  /// read.
  private(set) var hasWritesFollowReads = true

  private let versions: RegisterVersions
  private let past: CausalPast?

  init(_ versions: RegisterVersions) {
    self.versions = versions
    past = CausalPast(versions)
    let writes = LatestOperations(versions) { if case .write = $0.action { true } else { false } }
    let reads = LatestOperations(versions) { if case .read = $0.action { true } else { false } }
    var written: [Int: Int?] = [:]
    for read in versions.reads { written[read.operation] = .some(read.write) }
    /// For each reader and writer: the session position of the writer's newest write that the
    /// reader has seen.
    var seen = versions.clients.map { _ in [Int](repeating: 0, count: versions.clients.count) }
    for read in versions.reads {
      let (number, write) = (read.operation, read.write)
      let (client, key) = (versions.operations[number].client, versions.operations[number].key)
      let position = versions.positions[number]
      if isOlder(write, than: writes.latest(of: client, on: key, before: position)) {
        missedOwnWriteCount += 1
      }
      if let last = reads.latest(of: client, on: key, before: position), let seen = written[last],
        isOlder(write, than: seen)
      {
        backwardReadCount += 1
      }
      for other in versions.clients.indices where other != client && seen[client][other] > 0 {
        let end = seen[client][other]
        if isOlder(write, than: writes.latest(of: other, on: key, before: end)) {
          hasMonotonicWrites = false
        }
        if let last = reads.latest(of: other, on: key, before: end), let known = written[last],
          isOlder(write, than: known)
        {
          hasWritesFollowReads = false
        }
      }
      if let write {
        let writer = versions.operations[write].client
        seen[client][writer] = max(seen[client][writer], versions.positions[write])
      }
    }
  }

  /// - Parameters:
  ///   - write: nil for the initial value.
  ///   - other: nil if there is no write to compare with.
  private func isOlder(_ write: Int?, than other: Int?) -> Bool {
    guard let other, write != other else { return false }
    guard let write else { return true }
    if let end = versions.operations[write].end, end < versions.operations[other].call {
      return true
    }
    return past?.contains(write, before: other) ?? false
  }
}
