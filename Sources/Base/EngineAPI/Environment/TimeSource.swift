/// The clock from which an engine reads the time.
public protocol TimeSource: AnyObject {
  /// Milliseconds since 1970-01-01T00:00:00Z. May jump when the wall clock is set.
  var nowMilliseconds: Int64 { get }
  /// Monotonic nanoseconds since an arbitrary origin. Use it for durations, not for timestamps.
  var monotonicNanoseconds: UInt64 { get }
  /// The time that has passed within the running statement; nil if it is not measured. Unlike
  /// ``monotonicNanoseconds`` it may affect results, because a replay gets the same readings.
  func readElapsedMilliseconds() -> Int64?
  /// How long the running statement waited in its ``StatementQueue``. It counts toward timeouts.
  var queuedMilliseconds: Int64 { get }
  /// Measures the process once in a statement, and gives a replay the same result.
  /// - Returns: nil if this clock keeps no readings.
  func recorded(_ measure: () -> ProcessStatus?) -> ProcessStatus?
  /// Whether the statement runs while another is paused. A replay, in which none is, gets the
  /// value of the original run.
  func recorded(isInterleaved: Bool) -> Bool
}

extension TimeSource {
  public func readElapsedMilliseconds() -> Int64? { nil }

  public var queuedMilliseconds: Int64 { 0 }

  public func recorded(_ measure: () -> ProcessStatus?) -> ProcessStatus? { nil }

  public func recorded(isInterleaved: Bool) -> Bool { isInterleaved }

  /// Microseconds since the Unix epoch, at the clock's resolution.
  public var nowMicroseconds: Int64 { nowMilliseconds * 1000 }
}

/// A real clock that can wait without using the processor.
public protocol WaitingClock: TimeSource {
  func wait(milliseconds: Int64)
}

/// A clock that advances only on request. Used by `--clock virtual`, tests and lessons.
public final class VirtualClock: TimeSource {
  /// The default start time of a virtual clock: 2024-01-01T00:00:00Z.
  public static let defaultStartMilliseconds: Int64 = 1_704_067_200_000

  private var nanoseconds: UInt64 = 0
  private let startMilliseconds: Int64

  public init(startMilliseconds: Int64 = VirtualClock.defaultStartMilliseconds) {
    self.startMilliseconds = startMilliseconds
  }

  public var nowMilliseconds: Int64 { startMilliseconds + Int64(nanoseconds / 1_000_000) }

  public var monotonicNanoseconds: UInt64 { nanoseconds }

  /// Moves the clock forward.
  public func advance(byNanoseconds duration: UInt64) { nanoseconds += duration }

  /// Moves the clock forward by a nonnegative number of milliseconds.
  public func advance(byMilliseconds duration: Int64) {
    precondition(duration >= 0, "a clock never goes back")
    nanoseconds += UInt64(duration) * 1_000_000
  }
}

/// A clock that its owner sets before each statement, which supports replay and clock offsets.
///
/// The shell gives one to every engine. It copies the real (or virtual) time into it before each
/// statement and freezes it while the statement runs, so a replay can reproduce the readings.
/// Durations still come from the stopwatch, because they are only displayed and never affect
/// results.
public final class StatementClock: TimeSource {
  public var nowMilliseconds: Int64
  /// The clock that measures durations. If nil, all durations are zero.
  public let stopwatch: (any TimeSource)?

  public init(nowMilliseconds: Int64 = 0, stopwatch: (any TimeSource)? = nil) {
    self.nowMilliseconds = nowMilliseconds
    self.stopwatch = stopwatch
  }

  public var monotonicNanoseconds: UInt64 { stopwatch?.monotonicNanoseconds ?? 0 }

  /// While a statement is measured, the difference between this clock and the stopwatch's date.
  private var offsetMilliseconds: Int64?
  private var elapsed = ElapsedTimes()

  public func readElapsedMilliseconds() -> Int64? {
    guard let offsetMilliseconds, let stopwatch else { return elapsed.replay() }
    let passed = stopwatch.nowMilliseconds &+ offsetMilliseconds &- nowMilliseconds
    return elapsed.record(max(0, passed))
  }

  public func recorded(_ measure: () -> ProcessStatus?) -> ProcessStatus? {
    if elapsed.statuses.isEmpty, let status = measure() { elapsed.statuses = [status] }
    return elapsed.statuses.first
  }

  public func recorded(isInterleaved: Bool) -> Bool {
    if isInterleaved { elapsed.isInterleaved = true }
    return elapsed.isInterleaved
  }

  /// How long the statement was queued. Reset by ``endStatement()``.
  public var queuedMilliseconds: Int64 {
    get { elapsed.queuedMilliseconds }
    set { elapsed.queuedMilliseconds = newValue }
  }

  /// Measures elapsed time until ``endStatement()``.
  public func beginMeasuring(offsetMilliseconds: Int64) {
    self.offsetMilliseconds = offsetMilliseconds
    elapsed.rewind()
  }

  /// Frees the clock for another statement while the current one is paused.
  /// - Returns: a function that restores the paused statement's readings.
  public func setAside() -> () -> Void {
    let saved = (nowMilliseconds, offsetMilliseconds, elapsed)
    (offsetMilliseconds, elapsed) = (nil, ElapsedTimes())
    return { [self] in (nowMilliseconds, offsetMilliseconds, elapsed) = saved }
  }

  /// Replays recorded readings until ``endStatement()``.
  public func beginReplaying(_ recorded: ElapsedTimes) {
    elapsed = recorded
    elapsed.rewind()
  }

  /// Stops measuring or replaying.
  /// - Returns: the statement's readings of elapsed time; nil if it made none.
  @discardableResult
  public func endStatement() -> ElapsedTimes? {
    offsetMilliseconds = nil
    guard !elapsed.isEmpty else { return nil }
    defer { elapsed = ElapsedTimes() }
    return elapsed
  }
}
