/// Numbers what is typed, across all hosts: one number for a statement or a command, and one for
/// all that a file does which a command runs. `\undo` takes back what has the highest number.
public final class StepNumbers {
  package private(set) var last: UInt64 = 0
  private var holdCount = 0
  private var names: [UInt64: String] = [:]

  public init() {}

  /// The number of what happens now: a new one, unless numbers are held.
  package func next() -> UInt64 {
    if holdCount == 0 { last += 1 }
    return last
  }

  /// Everything until the matching ``release()`` is one step, of this name.
  public func hold(as name: String) {
    if holdCount == 0 {
      last += 1
      names[last] = name
    }
    holdCount += 1
  }

  /// Everything until the matching ``release()`` belongs to the last step: it follows from it.
  public func holdLast() { holdCount += 1 }

  public func release() { holdCount -= 1 }

  /// Names a step that has grown since it began.
  package func rename(_ step: UInt64, to name: String) { names[step] = name }

  /// What a step that was more than a statement was called.
  public func name(of step: UInt64) -> String? { names[step] }
}
