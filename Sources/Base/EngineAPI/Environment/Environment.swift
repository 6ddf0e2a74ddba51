/// An engine's only access to the outside world: time, randomness, a disk and a statement budget.
///
/// Replaying the same statements over the same disk image, with the same clock readings and seed,
/// therefore produces the same state, byte for byte.
public struct Environment {
  /// Reads the time; virtual in tests and under `--clock virtual`.
  public let time: any TimeSource
  /// The engine's own folder: flat, holding only its files.
  public let disk: any Disk
  /// Polled by statements once a batch: set by Ctrl-C, and when time or memory come to an end.
  public let budget: StatementBudget
  /// What every generator of the engine is derived from.
  public let seed: UInt64
  /// How many calls of what users wrote may stand in each other, as far as the stack reaches.
  public let callDepthMax: Int

  /// What a statement may use of the stack: three quarters, as not all who go down ask.
  public var stackSizeBytes: Int { callDepthMax * Self.callSizeBytes / 4 * 3 }

  /// What one such call takes of the stack at most, in a debug build.
  public static let callSizeBytes = 64 << 10
  /// What fits on the stack of any thread.
  public static let smallCallDepthMax = 120

  public init(
    time: any TimeSource, disk: any Disk, budget: StatementBudget, seed: UInt64,
    callDepthMax: Int = smallCallDepthMax
  ) {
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

  public var interrupt: InterruptFlag { budget.interrupt }

  /// A generator for one concern, independent of those of all other concerns.
  ///
  /// Drawing from one never shifts another, so adding a draw somewhere changes nothing elsewhere.
  public func random(for concern: String) -> SeededRandom {
    SeededRandom(seed: StableHash.hash(concern, seed: seed))
  }
}
