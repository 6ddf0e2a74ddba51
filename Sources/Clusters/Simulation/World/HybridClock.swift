/// A hybrid logical clock (HLC), which preserves causal order and stays close to physical time.
///
/// It combines the highest time that its node has seen, on its own clock or in a message, with a
/// logical counter that orders events with the same time.
///
/// **Source:** S. Kulkarni et al., "Logical Physical Clocks", 2014.
struct HybridClock: Comparable, Sendable {
  private(set) var time: Tick = 0
  private(set) var count = 0

  /// Advances the clock for a local event.
  /// - Parameter now: the node's physical clock reading.
  mutating func tick(at now: Tick) {
    if now > time { (time, count) = (now, 0) } else { count += 1 }
  }

  /// Advances the clock past the timestamp of a received message.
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
