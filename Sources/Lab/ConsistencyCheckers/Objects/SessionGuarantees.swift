/// What a client may expect of its own session, however far behind the copy is that answers.
///
/// A version is older than another one if its write was over before the other one began, or comes
/// before it by cause. Versions that were written at once are in no order, and break nothing.
///
/// **Source:** D. Terry et al., "Session Guarantees for Weakly Consistent Replicated Data".
public struct SessionGuarantees: Sendable {
  /// Reads that missed a write of the same client.
  public private(set) var lostOwnWriteCount = 0
  /// Reads of something older than the same client had read before.
  public private(set) var backwardReadCount = 0
  /// Nobody misses a write of its own.
  var hasOwnWrites: Bool { lostOwnWriteCount == 0 }
  /// Nobody reads something older than before.
  var hasMonotonicReads: Bool { backwardReadCount == 0 }
  /// Who sees a write sees what its client had written before.
  private(set) var hasMonotonicWrites = true
  /// Who sees a write sees what its client had read before.
  private(set) var hasWritesBehindReads = true

  private let versions: RegisterVersions
  private let past: CausalPast?

  init(_ versions: RegisterVersions) {
    self.versions = versions
    past = CausalPast(versions)
    let writes = LatestOperations(versions) { if case .write = $0.action { true } else { false } }
    let reads = LatestOperations(versions) { if case .read = $0.action { true } else { false } }
    var written: [Int: Int?] = [:]
    for read in versions.reads { written[read.operation] = .some(read.write) }
    /// By client: behind which place of each client its newest write stands that was seen.
    var seen = versions.clients.map { _ in [Int](repeating: 0, count: versions.clients.count) }
    for read in versions.reads {
      let (number, write) = (read.operation, read.write)
      let (client, key) = (versions.operations[number].client, versions.operations[number].key)
      let place = versions.places[number]
      if isOlder(write, than: writes.latest(of: client, on: key, before: place)) {
        lostOwnWriteCount += 1
      }
      if let last = reads.latest(of: client, on: key, before: place), let seen = written[last],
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
          hasWritesBehindReads = false
        }
      }
      if let write {
        let writer = versions.operations[write].client
        seen[client][writer] = max(seen[client][writer], versions.places[write])
      }
    }
  }

  /// - Parameters:
  ///   - write: nil for what was there at first.
  ///   - other: nil for nothing in particular.
  private func isOlder(_ write: Int?, than other: Int?) -> Bool {
    guard let other, write != other else { return false }
    guard let write else { return true }
    if let end = versions.operations[write].end, end < versions.operations[other].call {
      return true
    }
    return past?.contains(write, before: other) ?? false
  }
}
