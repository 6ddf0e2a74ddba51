import EngineAPI

/// Lets a person stop whatever simulates. Worlds are made deep inside of what is shown, so they
/// find the flag here.
public enum Simulating {
  /// The flag of the work that is running; nil if it cannot be interrupted.
  @TaskLocal public static var interrupt: InterruptFlag?

  /// Runs something that simulates.
  /// - Throws: `interrupted`. Time flies and nothing happens in worlds from then on, so the work
  ///   comes to an end soon; what it came to is dropped.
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
