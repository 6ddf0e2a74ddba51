import EngineAPI

/// Decides, through further runs, whether the faults of a failed run have caused its failure.
///
///     control ─► repetition ─► … ─► shrinking ─► caused by the faults
///        └─ fails ─► other clock ─► same clock ─► caused by the clock
///
/// A control run has no faults. The faults are blamed only if every control run passes, and the
/// failure repeats twice.
struct FailureDiagnosis {
  enum Step {
    case run([ClientFault], switchesClock: Bool = false)
    case verdict(ApplicationShake.Verdict)
    /// The program fails only with this setting of ``Baseline/rewindsClock``.
    case switchClock
  }

  private enum Stage {
    case control, repetition, otherClock, sameClock
    /// The fault at this index is left out.
    case shrinking(Int, hasFailedOnce: Bool)
  }

  private static let failureCountMin = 2
  private static let repetitionCountMax = 4

  /// The faults and requests of the run to report.
  private(set) var schedule: [ClientFault]
  private(set) var log: RequestLog
  private(set) var repetitions = (count: 0, failedCount: 0)
  private let maySwitchClock: Bool
  private var stage = Stage.control

  /// The caller begins with a control run.
  init(_ schedule: [ClientFault], _ log: RequestLog, maySwitchClock: Bool) {
    (self.schedule, self.log, self.maySwitchClock) = (schedule, log, maySwitchClock)
  }

  mutating func next(hasPassed: Bool, injected: [ClientFault], _ run: RequestLog) -> Step {
    switch stage {
    case .otherClock:
      stage = .sameClock
      return hasPassed ? .run([], switchesClock: true) : .verdict(.failedWithoutFaults)
    case .sameClock: return hasPassed ? .verdict(.failedWithoutFaults) : .switchClock
    case _ where !hasPassed && injected.isEmpty:
      (schedule, log, stage) = ([], run, .otherClock)
      return maySwitchClock ? .run([], switchesClock: true) : .verdict(.failedWithoutFaults)
    case .control:
      stage = .repetition
      return schedule.isEmpty ? .verdict(.failedWithoutFaults) : .run(schedule)
    case .repetition:
      repetitions.count += 1
      if !hasPassed { repetitions.failedCount += 1 }
      if repetitions.failedCount == Self.failureCountMin { return shrink(at: 0) }
      stage = .control
      return repetitions.count < Self.repetitionCountMax ? .run([]) : .verdict(.unrepeatable)
    case .shrinking(let index, let hasFailedOnce):
      if hasPassed { return shrink(at: index + 1) }
      guard hasFailedOnce else { return shrink(at: index, hasFailedOnce: true) }
      (schedule, log) = (injected, run)
      return shrink(at: 0)
    }
  }

  private mutating func shrink(at index: Int, hasFailedOnce: Bool = false) -> Step {
    guard schedule.count > 1, index < schedule.count else { return .verdict(.failed) }
    stage = .shrinking(index, hasFailedOnce: hasFailedOnce)
    return .run(Array(schedule[..<index] + schedule[(index + 1)...]))
  }
}
