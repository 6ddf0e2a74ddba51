/// Generates strictly increasing timestamps in microseconds since 1970, even if the engine's clock
/// stops or goes backward.
///
/// Every commit log record stores the last timestamp, so a reopened engine continues with the same
/// sequence.
final class WriteClock {
  /// The last generated timestamp.
  private(set) var last: Int64
  /// Set on a node of a cluster, whose timestamps must be comparable with those of other nodes.
  let source: (any TimestampSource)?
  /// A view cell has at most this timestamp, or the highest one in its base row.
  private var viewFloor: Int64

  init(last: Int64, source: (any TimestampSource)?) {
    self.last = last
    self.source = source
    viewFloor = last
  }

  /// Discards the timestamps that were generated after the last stored one.
  func resume(from stored: Int64) { last = stored }

  func next(nowMilliseconds: Int64) -> Int64 {
    last = source?.nextTimestamp() ?? max(last + 1, nowMilliseconds * 1000)
    return last
  }

  /// The timestamp for a replica's update of a view row, higher than those of its earlier updates.
  /// - Parameter base: the base write's timestamp, if it is the highest in its row. All replicas
  ///   share it, so it is used unless an earlier update may have had a higher one.
  func nextForView(preferring base: Int64?, nowMilliseconds: Int64) -> Int64 {
    let own = next(nowMilliseconds: nowMilliseconds)
    if let base, base > viewFloor, base < own, base > own - Self.viewLagMicrosecondsMax {
      return base
    }
    viewFloor = max(viewFloor, own)
    return own
  }

  /// Call this when view rows arrive that this node has not computed.
  func noteLoadedViews() { viewFloor = max(viewFloor, source?.latestTimestamp ?? last) }

  /// Less than the lowest `gc_grace_seconds`, so the base row has not lost a newer tombstone.
  private static let viewLagMicrosecondsMax: Int64 = 500_000

  /// Advances the clock to a client's timestamp, so that later writes supersede it. A timestamp far
  /// in the future is ignored, since adopting it would make other clients' writes ineffective.
  func observe(_ timestamp: Int64, nowMilliseconds: Int64) {
    if timestamp / 1000 <= nowMilliseconds + Self.leadMillisecondsMax {
      last = max(last, timestamp)
      source?.observe(timestamp)
    }
  }

  private static let leadMillisecondsMax: Int64 = 1000

  /// A stamp that sorts new list elements after all earlier ones.
  func nextListStamp() -> Int64 {
    last = source?.nextTimestamp() ?? last + 1
    return last
  }
}
