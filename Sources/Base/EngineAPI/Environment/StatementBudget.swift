/// What a running statement may use up: time, memory, and a second core.
///
/// One place answers whether a statement may go on. It is polled once a batch and before anything
/// that takes much memory at once:
///
///     Ctrl-C, --timeout, the statement's timer ──► InterruptFlag ─┐
///     machine, container, process ──────────────► MemoryGauge ───┴─► poll ─► nil, or why not
///
/// The gauge is read once for every ``readingIntervalBytes`` that statements say they take, so a
/// poll costs three comparisons. A poll without a size stands for ``batchSizeBytes``.
public final class StatementBudget {
  /// Why a statement may not go on.
  public enum Stop: Equatable, Sendable {
    case interrupted(InterruptFlag.Cause)
    /// So much was wanted at once, and there is less.
    case memory(wantedBytes: Int, freeBytes: Int)
  }

  /// What a poll without a size counts for.
  public static let batchSizeBytes = 1 << 20
  public static let readingIntervalBytes = 16 << 20

  public let interrupt: InterruptFlag
  /// The statement that it was last used for.
  public let statement = StatementCopy()
  /// How often a poll has found too little memory. That depends on the machine, so a statement
  /// during which this grows cannot be replayed.
  public private(set) var memoryStopCount = 0
  /// Pauses long statements; nil if no other client can be waiting.
  public var scheduler: (any StatementScheduler)?
  private let memory: (any MemoryGauge)?
  private let timer: (any StatementTimer)?
  private let secondCore: (any SecondCore)?
  private let intervalBytes: Int
  /// Said to be taken since the gauge was read last.
  private var takenBytes = 0

  /// - Parameter intervalBytes: 0 reads the gauge at every poll, for tests.
  public init(
    interrupt: InterruptFlag, memory: (any MemoryGauge)? = nil, timer: (any StatementTimer)? = nil,
    secondCore: (any SecondCore)? = nil, intervalBytes: Int = readingIntervalBytes
  ) {
    self.interrupt = interrupt
    self.memory = memory
    self.timer = timer
    self.secondCore = secondCore
    self.intervalBytes = intervalBytes
  }

  /// Whether the statement may go on, and take so much memory in one piece.
  /// - Returns: nil if it may.
  public func poll(taking sizeBytes: Int = batchSizeBytes) -> Stop? {
    if interrupt.isPauseRequested { scheduler?.pause() }
    takenBytes &+= sizeBytes
    if takenBytes >= intervalBytes, let stop = readMemory(sizeBytes) { return stop }
    return interrupt.isSet ? interrupt.cause.map { .interrupted($0) } : nil
  }

  private func readMemory(_ wantedBytes: Int) -> Stop? {
    takenBytes = 0
    guard let memory else { return nil }
    let free = memory.freeBytes(wanted: wantedBytes)
    guard free < wantedBytes else { return nil }
    memoryStopCount += 1
    return .memory(wantedBytes: wantedBytes, freeBytes: max(0, free))
  }

  /// Has work done ahead of its use, where there is a second core; see ``SecondCore/offer(_:)``.
  public func offer<Result: Sendable>(_ work: @escaping @Sendable () -> Result) -> () -> Result {
    secondCore?.offer(work) ?? work
  }

  /// Interrupts whatever runs in so many milliseconds, with
  /// ``InterruptFlag/Cause/statementTimeout``.
  public func startTimer(milliseconds: Int64) { timer?.start(milliseconds: max(1, milliseconds)) }

  /// The statement is over: neither the timer nor what it has done concerns the next one.
  public func stopTimer() {
    timer?.stop()
    interrupt.clear(.statementTimeout)
  }
}

extension StatementBudget {
  /// - Throws: `interrupted`, or `limit` if there is no memory.
  public func checkLimits(taking sizeBytes: Int = 0) throws(EngineError) {
    switch poll(taking: sizeBytes) {
    case nil: return
    case .interrupted: throw .interrupted()
    case .memory(let wanted, _):
      throw EngineError(
        "memory", .limit, "out of memory: cannot allocate \(counted(wanted, "more byte"))")
    }
  }
}

/// How much memory the process may still take: told by whoever knows the machine.
public protocol MemoryGauge: AnyObject {
  /// Bytes that can be allocated now without danger for the process; 0 or less if there are none.
  /// - Parameter wanted: below this it is worth looking for what can be given back.
  func freeBytes(wanted: Int) -> Int
}

/// Sets the interrupt flag when a statement's time is over. There is one statement at a time.
public protocol StatementTimer: AnyObject {
  /// Begins anew, whatever was counted before.
  func start(milliseconds: Int64)
  func stop()
}
