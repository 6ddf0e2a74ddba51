/// A second processor core for parallel scans. Like the clock, it is passed to the engine.
///
/// It runs only pure functions of values, so results do not depend on which core did the work or
/// when, and they are the same without a second core.
public protocol SecondCore: AnyObject {
  /// Offers work whose result will be wanted soon.
  /// - Returns: a function that gives the result, and does the work itself if that has not begun.
  ///   Letting go of the function withdraws the offer.
  func offer<Result: Sendable>(_ work: @escaping @Sendable () -> Result) -> () -> Result
}
