import EngineAPI

/// Lets the user interrupt a simulation. Worlds are created deep inside view code, so they read the
/// flag from this task-local value.
public enum SimulationControl {
  /// The flag of the work that is running; nil if it cannot be interrupted.
  @TaskLocal public static var interrupt: InterruptFlag?

  /// Runs simulation work that `interrupt` can cancel.
  /// - Throws: `interrupted`. After an interrupt, worlds advance time without delivering events, so
  ///   the work finishes quickly and its result is discarded.
  public static func run<Result>(
    until interrupt: InterruptFlag, _ work: () throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    let result = $interrupt.withValue(interrupt) { () -> Swift.Result<Result, EngineError> in
      do throws(EngineError) { return .success(try work()) } catch { return .failure(error) }
    }
    guard !interrupt.isSet else { throw .interrupted() }
    return try result.get()
  }
}
