/// A clock that never lets an effect come before its cause, and stays near the true time.
///
/// It is the latest time that its node has seen, on its own clock or in a message, and a counter
/// for what happens within that moment.
///
/// **Source:** S. Kulkarni et al., "Logical Physical Clocks", 2014.
struct HybridClock: Comparable, Sendable {
  private(set) var time: Tick = 0
  private(set) var count = 0

  /// Something happens here.
  /// - Parameter now: by the node's own clock.
  mutating func tick(at now: Tick) {
    if now > time { (time, count) = (now, 0) } else { count += 1 }
  }

  /// A message with the sender's stamp arrives.
  mutating func receive(_ other: HybridClock, at now: Tick) {
    let latest = max(time, other.time)
    if now > latest {
      (time, count) = (now, 0)
    } else {
      count = 1 + max(time == latest ? count : 0, other.time == latest ? other.count : 0)
      time = latest
    }
  }

  static func < (one: HybridClock, other: HybridClock) -> Bool {
    (one.time, one.count) < (other.time, other.count)
  }
}
