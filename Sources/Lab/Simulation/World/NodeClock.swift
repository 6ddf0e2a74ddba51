/// What a node takes for the time: it may be wrong, and go too fast or too slow.
package struct NodeClock: Equatable, Sendable {
  private var offset: Tick = 0
  private var driftPartsPerMillion = 0
  /// Since when it goes at this speed.
  private var start: Tick = 0

  /// - Parameter now: the true time.
  func reading(at now: Tick) -> Tick {
    now + offset + (now - start) / 1_000_000 * driftPartsPerMillion
  }

  /// How long a stretch of its own time truly is.
  func trueDuration(of duration: Tick) -> Tick {
    driftPartsPerMillion == 0
      ? duration
      : Int(Double(duration) * 1_000_000 / Double(1_000_000 + driftPartsPerMillion))
  }

  /// Sets it forward or back.
  mutating func jump(by duration: Tick) { offset += duration }

  /// - Parameter partsPerMillion: above -1,000,000; real clocks stay within a hundred.
  mutating func drift(partsPerMillion: Int, at now: Tick) {
    offset = reading(at: now) - now
    start = now
    driftPartsPerMillion = max(partsPerMillion, -999_999)
  }

  /// How far it is from the true time.
  package func error(at now: Tick) -> Tick { reading(at: now) - now }
}
