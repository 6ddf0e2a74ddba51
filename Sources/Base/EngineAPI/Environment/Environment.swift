/// An engine's only access to the outside world: time, randomness, a disk, a statement budget
/// and fibers.
///
/// Replaying the same statements over the same disk image, with the same clock readings and seed,
/// therefore produces the same state, byte for byte.
public struct Environment {
  /// The clock, which is virtual in tests and with `--clock virtual`.
  public let time: any TimeSource
  /// The engine's private, flat data directory.
  public let disk: any Disk
  /// Statements poll this once per batch to detect Ctrl-C, timeouts and memory exhaustion.
  public let budget: StatementBudget
  /// The seed from which all of the engine's random number generators are derived.
  public let seed: UInt64
  /// The maximum nesting depth of calls to user-defined code, as limited by the stack size.
  public let callDepthMax: Int
  /// The stacks on which statements can wait.
  public let fibers: FiberGroup

  /// The stack space that a statement may use. A quarter is held back because not all recursive
  /// code checks its depth.
  public var stackSizeBytes: Int { callDepthMax * Self.callSizeBytes / 4 * 3 }

  /// The maximum stack usage of one call to user-defined code, in a debug build.
  public static let callSizeBytes = 64 << 10
  /// A call depth that fits on any thread's stack.
  public static let smallCallDepthMax = 120

  public init(
    time: any TimeSource, disk: any Disk, budget: StatementBudget, seed: UInt64,
    callDepthMax: Int = smallCallDepthMax, fibers: FiberGroup? = nil
  ) {
    self.fibers = fibers ?? FiberGroup(callDepthMax: callDepthMax)
    self.time = time
    self.disk = disk
    self.budget = budget
    self.seed = seed
    self.callDepthMax = callDepthMax
  }

  public init(
    time: any TimeSource, disk: any Disk, interrupt: InterruptFlag, seed: UInt64,
    callDepthMax: Int = smallCallDepthMax
  ) {
    self.init(
      time: time, disk: disk, budget: StatementBudget(interrupt: interrupt), seed: seed,
      callDepthMax: callDepthMax)
  }

  /// Whether the engine is one node of a simulated cluster.
  public var isClusterNode = false

  public var interrupt: InterruptFlag { budget.interrupt }
  public var strictness: Strictness { budget.strictness }

  /// Returns an independent random number generator for one named purpose.
  ///
  /// Drawing from one generator never affects another, so adding a draw changes no other sequence.
  public func random(for concern: String) -> SeededRandom {
    SeededRandom(seed: StableHash.hash(concern, seed: seed))
  }
}
