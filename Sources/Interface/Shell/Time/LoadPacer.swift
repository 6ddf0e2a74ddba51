/// Divides the time that a running load must cover into slices, so that keys are read in between.
///
///     real time × speed ──► backlog ──nextSlice──► the workbench advances ──► finishSlice
///
/// Invariants:
/// 1. A slice is sized to take about ``workNanoseconds`` of real time.
/// 2. The backlog is bounded. Time beyond it is dropped, so Loupe's time slows down and never races
///    to catch up.
struct LoadPacer {
  private static let workNanoseconds = 3e6
  private static let backlogNanosecondsMax = 250e6
  /// The real time between two slices while the machine keeps up.
  private static let restNanoseconds: UInt64 = 20_000_000
  /// The real time over which the achieved speed is measured.
  private static let windowNanoseconds = 2e9

  /// The achieved speed, if it is clearly less than the requested one.
  private(set) var reducedSpeed: Double?
  var hasReportedSlowdown = false
  /// When the next slice is due.
  private(set) var dueNanoseconds: UInt64
  private var sliceStartNanoseconds: UInt64
  private var backlogMilliseconds = 0.0
  private var sliceMillisecondsMax = 1
  private var window = (elapsed: 0.0, dropped: 0.0)

  init(at now: UInt64) { (dueNanoseconds, sliceStartNanoseconds) = (now, now) }

  /// Ignores the real time since the last slice, which a typed statement has used.
  mutating func resume(at now: UInt64) { sliceStartNanoseconds = now }

  /// - Returns: the milliseconds by which to advance now; can be 0.
  mutating func nextSlice(at now: UInt64, speed: Double) -> Int {
    let elapsed = Double(now) - Double(sliceStartNanoseconds)
    sliceStartNanoseconds = now
    let wanted = backlogMilliseconds + max(0, elapsed) * speed / 1e6
    backlogMilliseconds = min(wanted, 1 + Self.backlogNanosecondsMax * speed / 1e6)
    window.elapsed += elapsed
    window.dropped += (wanted - backlogMilliseconds) * 1e6 / speed
    if window.elapsed >= Self.windowNanoseconds {
      let share = max(0, 1 - window.dropped / window.elapsed)
      (reducedSpeed, window) = (share < 0.9 ? share * speed : nil, (0, 0))
    }
    return min(Int(backlogMilliseconds), sliceMillisecondsMax)
  }

  mutating func finishSlice(of milliseconds: Int, at now: UInt64) {
    backlogMilliseconds -= Double(milliseconds)
    dueNanoseconds = backlogMilliseconds >= 1 ? now : now + Self.restNanoseconds
    guard milliseconds > 0 else { return }
    let cost = max(1, Double(now) - Double(sliceStartNanoseconds))
    let fitting = Int(Double(milliseconds) * Self.workNanoseconds / cost)
    sliceMillisecondsMax = max(1, min(fitting, 2 * sliceMillisecondsMax, 1000))
  }
}
