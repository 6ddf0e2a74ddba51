/// A processor beside the one that runs the engines, handed in as the clock is.
///
/// It is given work that needs values alone and gives a value. So no answer tells which core has
/// done the work, or when, and an engine without a second core answers the same.
public protocol SecondCore: AnyObject {
  /// Offers work whose result will be wanted soon.
  /// - Returns: a function that gives the result, and does the work itself if that has not begun.
  ///   Letting go of the function withdraws the offer.
  func offer<Result: Sendable>(_ work: @escaping @Sendable () -> Result) -> () -> Result
}
