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

  init(last: Int64, source: (any TimestampSource)?) {
    self.last = last
    self.source = source
  }

  /// Discards the timestamps that were generated after the last stored one.
  func resume(from stored: Int64) { last = stored }

  func next(nowMilliseconds: Int64) -> Int64 {
    last = source?.nextTimestamp() ?? max(last + 1, nowMilliseconds * 1000)
    return last
  }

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
