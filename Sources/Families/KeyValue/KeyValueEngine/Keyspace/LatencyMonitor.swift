/// Records, per event, the latencies that exceed `latency-monitor-threshold`.
///
/// **Source:** Redis documentation, "Redis latency monitoring".
struct LatencyMonitor {
  struct Sample: Equatable {
    /// The Unix time in seconds. Only the highest latency of each second is kept.
    var time: Int64
    var milliseconds: Int64
  }

  static let sampleCountMax = 160

  /// The samples of each event, sorted by event name.
  private(set) var events: [(name: String, samples: [Sample], greatest: Int64)] = []

  mutating func add(_ event: String, nanoseconds: UInt64, now: Int64) {
    let sample = Sample(time: now / 1000, milliseconds: Int64(nanoseconds / 1_000_000))
    let position = events.firstIndex { $0.name >= event } ?? events.count
    if position == events.count || events[position].name != event {
      events.insert((event, [], 0), at: position)
    }
    events[position].greatest = max(events[position].greatest, sample.milliseconds)
    if let last = events[position].samples.last, last.time == sample.time {
      let index = events[position].samples.count - 1
      events[position].samples[index].milliseconds = max(last.milliseconds, sample.milliseconds)
      return
    }
    events[position].samples.append(sample)
    if events[position].samples.count > Self.sampleCountMax {
      events[position].samples.removeFirst()
    }
  }

  /// - Returns: the number of events removed.
  mutating func remove(_ names: [String]) -> Int {
    let before = events.count
    events.removeAll { names.isEmpty || names.contains($0.name) }
    return before - events.count
  }
}
