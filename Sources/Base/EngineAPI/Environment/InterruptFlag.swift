import Synchronization

/// Whether the running statement has been asked to stop, and by what. Set from a signal handler.
///
/// A statement that may take long polls it by way of its ``StatementBudget`` (a relaxed load:
/// 0.3 ns). Its effects up to then are undone or whole, as its family defines.
public final class InterruptFlag: Sendable {
  /// What a statement is stopped by; several may come together.
  public enum Cause: UInt8, Sendable, CaseIterable {
    /// Ctrl-C.
    case request = 1
    /// The time that the session gives a statement is over.
    case statementTimeout = 2
    /// The time of the whole run is over.
    case timeLimit = 4
    /// The process has been asked to end.
    case end = 8
  }

  /// Causes after which no further statement is to begin.
  private static let final = UInt64(Cause.timeLimit.rawValue | Cause.end.rawValue)
  private static let every: UInt64 = 0xFF

  /// The causes in the lowest byte; above them the number of the ``Holder`` that runs.
  private let state = Atomic<UInt64>(0)
  private let holderCount = Atomic<UInt64>(0)
  private let isDeferred = Atomic<Bool>(false)
  private let wantsPause = Atomic<Bool>(false)

  public init() {}

  public var isSet: Bool {
    state.load(ordering: .relaxed) & Self.every != 0 && !isDeferred.load(ordering: .relaxed)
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

  /// Whether no further statement is to begin.
  public var isFinal: Bool { state.load(ordering: .relaxed) & Self.final != 0 }

  /// The cause that counts, in the order of their declaration; nil while the flag is not set.
  public var cause: Cause? {
    let set = UInt8(truncatingIfNeeded: state.load(ordering: .relaxed))
    return Cause.allCases.first { set & $0.rawValue != 0 }
  }

  /// Asks for a stop; what has asked before still does.
  public func set(_ cause: Cause = .request) {
    state.bitwiseOr(UInt64(cause.rawValue), ordering: .relaxed)
  }

  /// Forgets all causes but the final ones.
  public func clear() { state.bitwiseAnd(~Self.every | Self.final, ordering: .relaxed) }

  /// Forgets one cause; what else has asked for a stop still does.
  public func clear(_ cause: Cause) {
    state.bitwiseAnd(~UInt64(cause.rawValue), ordering: .relaxed)
  }

  /// One of several sessions that run in turn under the same flag. It can be stopped from any
  /// thread, and then only its own statement is.
  public struct Holder: Sendable {
    private let flag: InterruptFlag
    private let number: UInt64

    public init(of flag: InterruptFlag) {
      self.flag = flag
      number = flag.holderCount.add(1, ordering: .relaxed).newValue
    }

    /// What runs from here on is this session's.
    public func begin() {
      var state = flag.state.load(ordering: .relaxed)
      var isDone = false
      while !isDone, state >> 8 != number {
        (isDone, state) = flag.state.weakCompareExchange(
          expected: state, desired: state & InterruptFlag.every | number << 8, ordering: .relaxed)
      }
    }

    /// The session's statement is over: whatever asked it to stop has no more to ask.
    public func end() {
      var state = flag.state.load(ordering: .relaxed)
      var isDone = false
      while !isDone, state >> 8 == number {
        (isDone, state) = flag.state.weakCompareExchange(
          expected: state, desired: state & InterruptFlag.final, ordering: .relaxed)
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

    /// Asks the session's statement to stop.
    /// - Returns: false if another session runs, or has run last, or after ``end()``. Then nothing
    ///   happens.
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
