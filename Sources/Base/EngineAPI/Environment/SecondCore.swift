/// A second processor core for parallel scans. Like the clock, it is passed to the engine.
///
/// It runs only pure functions of values, so results do not depend on which core did the work or
/// when, and they are the same without a second core.
public protocol SecondCore: AnyObject {
  /// Submits work whose result will be needed soon.
  /// - Returns: a function that returns the result, running the work itself if it has not started.
  ///   Releasing the function withdraws the work.
  func offer<Result: Sendable>(_ work: @escaping @Sendable () -> Result) -> () -> Result
}
