import Synchronization

/// Records whether the running statement should stop, and why. It can be set from a signal handler.
///
/// Long-running statements poll it through their ``StatementBudget`` (a relaxed load: 0.3 ns). Each
/// family defines whether an interrupted statement's effects are rolled back or complete.
public final class InterruptFlag: Sendable {
  /// The reason for an interrupt. Several causes can be set at once.
  public enum Cause: UInt8, Sendable, CaseIterable {
    /// A cancel request, such as Ctrl-C.
    case request = 1
    /// The session's statement timeout has expired.
    case statementTimeout = 2
    /// The time limit for the whole run has expired.
    case timeLimit = 4
    /// The process has been asked to terminate.
    case termination = 8
  }

  /// The causes after which no new statement may start.
  private static let finalCauses = UInt64(Cause.timeLimit.rawValue | Cause.termination.rawValue)
  private static let causeMask: UInt64 = 0xFF

  /// The low byte holds the cause bits; the upper bits hold the number of the running ``Holder``.
  private let state = Atomic<UInt64>(0)
  private let holderCount = Atomic<UInt64>(0)
  private let isDeferred = Atomic<Bool>(false)
  private let wantsPause = Atomic<Bool>(false)

  public init() {}

  public var isSet: Bool {
    state.load(ordering: .relaxed) & Self.causeMask != 0 && !isDeferred.load(ordering: .relaxed)
  }

  /// Whether the running statement should let other clients run; see ``StatementScheduler``.
  public var isPauseRequested: Bool {
    get { wantsPause.load(ordering: .relaxed) }
    set { wantsPause.store(newValue, ordering: .relaxed) }
  }

  /// Hides the flag from work that must not stop halfway, such as a replica applying its log.
  /// - Returns: the previous setting, which the caller restores afterward.
  @discardableResult
  public func setDeferred(_ isDeferred: Bool) -> Bool {
    self.isDeferred.exchange(isDeferred, ordering: .relaxed)
  }

  /// Whether a final cause is set, so that no new statement may start.
  public var isFinal: Bool { state.load(ordering: .relaxed) & Self.finalCauses != 0 }

  /// The first cause that is set, in declaration order; nil if the flag is clear.
  public var cause: Cause? {
    let set = UInt8(truncatingIfNeeded: state.load(ordering: .relaxed))
    return Cause.allCases.first { set & $0.rawValue != 0 }
  }

  /// Requests an interrupt. Causes that are already set remain set.
  public func set(_ cause: Cause = .request) {
    state.bitwiseOr(UInt64(cause.rawValue), ordering: .relaxed)
  }

  /// Clears all causes except the final ones.
  public func clear() { state.bitwiseAnd(~Self.causeMask | Self.finalCauses, ordering: .relaxed) }

  /// Clears one cause and leaves the others set.
  public func clear(_ cause: Cause) {
    state.bitwiseAnd(~UInt64(cause.rawValue), ordering: .relaxed)
  }

  /// A session's handle to a flag shared by sessions that run one at a time. Any thread can use it
  /// to interrupt that session's statement without affecting the others.
  public struct Holder: Sendable {
    private let flag: InterruptFlag
    private let number: UInt64

    public init(of flag: InterruptFlag) {
      self.flag = flag
      number = flag.holderCount.add(1, ordering: .relaxed).newValue
    }

    /// Marks this session as the one that is running.
    public func begin() {
      var state = flag.state.load(ordering: .relaxed)
      var isDone = false
      while !isDone, state >> 8 != number {
        (isDone, state) = flag.state.weakCompareExchange(
          expected: state, desired: state & InterruptFlag.causeMask | number << 8,
          ordering: .relaxed)
      }
    }

    /// Marks the session's statement as finished and clears its pending interrupts, except final
    /// ones.
    public func end() {
      var state = flag.state.load(ordering: .relaxed)
      var isDone = false
      while !isDone, state >> 8 == number {
        (isDone, state) = flag.state.weakCompareExchange(
          expected: state, desired: state & InterruptFlag.finalCauses, ordering: .relaxed)
      }
    }

    /// Gives up the flag for a pause, after which ``begin()`` takes it again.
    /// - Returns: false, and changes nothing, if the statement has been asked to stop, must not be
    ///   disturbed, or is not this session's.
    public func suspend() -> Bool {
      !flag.isDeferred.load(ordering: .relaxed)
        && flag.state.compareExchange(expected: number << 8, desired: 0, ordering: .relaxed)
          .exchanged
    }

    /// Interrupts this session's running statement.
    /// - Returns: false, with no effect, if another session is running or ran last, or after
    ///   ``end()``.
    @discardableResult public func set(_ cause: Cause = .request) -> Bool {
      var state = flag.state.load(ordering: .relaxed)
      while state >> 8 == number {
        let (isDone, now) = flag.state.weakCompareExchange(
          expected: state, desired: state | UInt64(cause.rawValue), ordering: .relaxed)
        if isDone { return true }
        state = now
      }
      return false
    }
  }
}
