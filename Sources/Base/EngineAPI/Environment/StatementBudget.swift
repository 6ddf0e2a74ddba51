/// The resources available to a running statement: time, memory and a second core.
///
/// This is the single check for whether a statement may continue. It is polled once per batch and
/// before every large allocation:
///
///     Ctrl-C, --timeout, the statement's timer ──► InterruptFlag ─┐
///     machine, container, process ──────────────► MemoryGauge ───┴─► poll ─► nil, or a Stop
///
/// The gauge is read once per ``readingIntervalBytes`` of reported allocations, so a poll costs
/// three comparisons. A poll without a size counts as ``batchSizeBytes``.
public final class StatementBudget {
  /// The reason that a statement must stop.
  public enum Stop: Equatable, Sendable {
    case interrupted(InterruptFlag.Cause)
    /// An allocation of `wantedBytes` would exceed the free memory.
    case memory(wantedBytes: Int, freeBytes: Int)
  }

  /// The allocation size assumed for a poll that specifies none.
  public static let batchSizeBytes = 1 << 20
  public static let readingIntervalBytes = 16 << 20

  public let interrupt: InterruptFlag
  /// A copy of the most recently started statement.
  public let statement = StatementCopy()
  /// Whether statements fail where the real system fails.
  public let strictness = Strictness()
  /// How often a poll has found too little memory. That depends on the machine, so a statement
  /// during which this grows cannot be replayed.
  public private(set) var memoryStopCount = 0
  /// Pauses long statements; nil if no other client can be waiting.
  public var scheduler: (any StatementScheduler)?
  /// Gets a turn after each batch; nil unless a real server is connected.
  public var backgroundWork: (any BackgroundWork)?
  /// Stops a statement, as a timeout would, once it returns true. It is asked after each batch.
  public var isOverLimit: (() -> Bool)?
  /// See ``forces(_:)``.
  public var forcedPath: ForcedPath?
  /// Set while engines open files that are likely to be opened again.
  public var recoveryCache: RecoveryCache?
  /// The number of polls so far: a measure of work that does not depend on the machine.
  public private(set) var pollCount = 0
  /// The sum of the hashes of all writes. A replay must add the same amount as the original run.
  public var writeDigest: UInt64 = 0
  /// How long a script's statement has slept. No real time passes, so the workbench moves its clock
  /// by this much afterward.
  public var sleptMilliseconds: Int64 = 0
  /// See ``ProcessStatus/ports``.
  public var ports: [String: Int] = [:]

  private let memory: (any MemoryGauge)?
  private let timer: (any StatementTimer)?
  private let secondCore: (any SecondCore)?
  private let intervalBytes: Int
  /// The bytes reported as allocated since the gauge was last read.
  private var allocatedBytes = 0

  /// Creates a budget.
  /// - Parameter intervalBytes: the bytes allocated between gauge readings. Tests pass 0 to read
  ///   the gauge at every poll.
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

  /// Measures the process; nil without a gauge.
  public func processStatus() -> ProcessStatus? {
    var status = memory?.processStatus()
    status?.ports = ports
    return status
  }

  /// Checks whether the statement may continue and allocate `sizeBytes` at once.
  /// - Parameter endsBatch: false after a single operation, which ``pollCount`` leaves out.
  /// - Returns: nil if it may, or else the reason to stop.
  public func poll(taking sizeBytes: Int = batchSizeBytes, endsBatch: Bool = true) -> Stop? {
    if interrupt.isPauseRequested { scheduler?.pause() }
    if endsBatch {
      pollCount &+= 1
      backgroundWork?.step()
      if isOverLimit?() == true { return .interrupted(.statementTimeout) }
    }
    allocatedBytes &+= sizeBytes
    if allocatedBytes >= intervalBytes, let stop = readMemory(sizeBytes) { return stop }
    return interrupt.isSet ? interrupt.cause.map { .interrupted($0) } : nil
  }

  private func readMemory(_ wantedBytes: Int) -> Stop? {
    allocatedBytes = 0
    guard let memory else { return nil }
    let free = memory.freeBytes(wanted: wantedBytes)
    guard free < wantedBytes else { return nil }
    memoryStopCount += 1
    return .memory(wantedBytes: wantedBytes, freeBytes: max(0, free))
  }

  /// Adds a write to ``writeDigest``.
  /// - Parameter bytes: the user's data, without log positions or other bookkeeping that can differ
  ///   in an engine that was opened from an image.
  public func noteWrite(_ bytes: UnsafeRawBufferPointer) {
    writeDigest &+= StableHash.hash(bytes)

  }

  /// Like the above, for an array.
  public func noteWrite(_ bytes: [UInt8]) { bytes.withUnsafeBytes { noteWrite($0) } }

  /// Starts `work` early on the second core, if there is one; see ``SecondCore/offer(_:)``.
  public func offer<Result: Sendable>(_ work: @escaping @Sendable () -> Result) -> () -> Result {
    secondCore?.offer(work) ?? work
  }

  /// Starts a timer that interrupts the running statement with
  /// ``InterruptFlag/Cause/statementTimeout``.
  public func startTimer(milliseconds: Int64) { timer?.start(milliseconds: max(1, milliseconds)) }

  /// Stops the timer and clears any timeout it raised, so that the next statement is unaffected.
  public func stopTimer() {
    timer?.stop()
    interrupt.clear(.statementTimeout)
  }
}

extension StatementBudget {
  /// Polls the budget and throws if the statement must stop.
  /// - Throws: an `interrupted` error, or a `limit` error if memory is exhausted.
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

/// Reports how much more memory the process may allocate. The platform layer implements it.
public protocol MemoryGauge: AnyObject {
  /// The number of bytes that the process can safely allocate now; 0 or less if none.
  /// - Parameter wanted: if less than this is free, the gauge should try to release memory first.
  func freeBytes(wanted: Int) -> Int
  func processStatus() -> ProcessStatus?
}

/// Sets the interrupt flag when a statement times out. It times one statement at a time.
public protocol StatementTimer: AnyObject {
  /// Starts the timer, replacing any earlier deadline.
  func start(milliseconds: Int64)
  func stop()
}
