import EngineAPI
import Simulation

/// Lets the time of a `World` follow the workbench's clock while drivers are served.
///
/// Statements wait for other nodes synchronously there, so no client depends on a timer firing
/// punctually. The world catches up before each statement, and a few times per second when idle.
struct WallClockFollower {
  private static let intervalMilliseconds: Int64 = 500
  /// After a longer jump of the clock, the world does not catch up on the remainder.
  private static let stepMillisecondsMax: Int64 = 30_000

  private var lastMilliseconds: Int64?
  /// The part of the world's time that the workbench's clock already shows.
  private(set) var followed: Tick = 0

  var isFollowed: Bool { lastMilliseconds != nil }

  var nextDeadlineMilliseconds: Int64? { lastMilliseconds.map { $0 + Self.intervalMilliseconds } }

  /// - Parameter time: nil to stop following.
  mutating func follow(_ time: (any TimeSource)?) {
    lastMilliseconds = time.map { lastMilliseconds ?? $0.nowMilliseconds }
  }

  /// The duration by which the caller must now advance the world; nil if no time has passed.
  mutating func takeElapsedTime(on time: any TimeSource) -> Tick? {
    guard let last = lastMilliseconds else { return nil }
    lastMilliseconds = time.nowMilliseconds
    let passed = Int(min(time.nowMilliseconds - last, Self.stepMillisecondsMax)) * Ticks.millisecond
    guard passed > 0 else { return nil }
    followed += passed
    return passed
  }
}
