/// Numbers the input across all hosts: one number per statement or command, and one for a whole
/// file that a command runs. `\undo` reverts the highest number.
public final class StepNumbers {
  package private(set) var last: UInt64 = 0
  private var holdCount = 0
  private var engineCount = 0
  private var names: [UInt64: String] = [:]

  public init() {}

  package var isHeld: Bool { holdCount > 0 }

  /// The number of the current step, which is new unless the numbers are held.
  package func next() -> UInt64 {
    if holdCount == 0 { last += 1 }
    return last
  }

  /// A number that no other engine of these hosts has had.
  func nextEngineNumber() -> Int {
    engineCount += 1
    return engineCount
  }

  /// Groups everything until the matching ``release()`` into one new step with this name.
  public func hold(as name: String) {
    if holdCount == 0 {
      last += 1
      names[last] = name
    }
    holdCount += 1
  }

  /// Adds everything until the matching ``release()`` to the last step, as a consequence of it.
  public func holdLast() { holdCount += 1 }

  public func release() { holdCount -= 1 }

  /// Names a step that has grown since it began.
  package func rename(_ step: UInt64, to name: String) { names[step] = name }

  /// The name of a step that was more than a single statement.
  public func name(of step: UInt64) -> String? { names[step] }
}
