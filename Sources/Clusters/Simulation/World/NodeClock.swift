/// A node's local clock, which can have an offset and a drift relative to true time.
package struct NodeClock: Equatable, Sendable {
  private var offset: Tick = 0
  private var driftPartsPerMillion = 0
  /// The true time at which the current drift rate took effect.
  private var start: Tick = 0

  /// - Parameter now: the true time.
  func reading(at now: Tick) -> Tick {
    now + offset + (now - start) / 1_000_000 * driftPartsPerMillion
  }

  /// Converts a duration on this clock to true time.
  func trueDuration(of duration: Tick) -> Tick {
    driftPartsPerMillion == 0
      ? duration
      : Int(Double(duration) * 1_000_000 / Double(1_000_000 + driftPartsPerMillion))
  }

  /// Steps the clock forward or backward.
  mutating func jump(by duration: Tick) { offset += duration }

  /// - Parameter partsPerMillion: must exceed -1,000,000. Real clocks drift less than 100 ppm.
  mutating func drift(partsPerMillion: Int, at now: Tick) {
    offset = reading(at: now) - now
    start = now
    driftPartsPerMillion = max(partsPerMillion, -999_999)
  }

  var isAccurate: Bool { offset == 0 && driftPartsPerMillion == 0 }

  /// The clock's offset from true time.
  package func error(at now: Tick) -> Tick { reading(at: now) - now }
}
