/// Numbers the input across all hosts: one number per statement or command.
public final class StepNumbers {
  package private(set) var last: UInt64 = 0
  private var holdCount = 0
  /// The name of a held step that has not begun.
  private var nextName: String?
  private var engineCount = 0
  /// For a copy: the original, which numbers the engines of both.
  private var original: StepNumbers?
  private var names: [UInt64: String] = [:]
  /// The steps in which time passed by itself. `\undo` reverts them with the change before them.
  package var played: Set<UInt64> = []
  /// The steps of each script that has ended, in order. A script includes those that it ran.
  private var scripts: [(steps: ClosedRange<UInt64>, name: String)] = []

  public init() {}

  /// A numbering that continues from here independently, so that ``holdLast()`` in one workbench
  /// never extends a step of another.
  package func copied() -> StepNumbers {
    let copy = StepNumbers()
    copy.last = last
    copy.names = names
    copy.scripts = scripts
    copy.original = original ?? self
    copy.played = played
    return copy
  }

  package var isHeld: Bool { holdCount > 0 }

  /// The number of the current step, which is new unless the numbers are held.
  package func next() -> UInt64 {
    if holdCount == 0 { last += 1 }
    if holdCount == 1, let name = nextName.take() { begin(as: name) }
    return last
  }

  /// A number that no other engine of these hosts has had.
  package func nextEngineNumber() -> Int {
    if let original { return original.nextEngineNumber() }
    engineCount += 1
    return engineCount
  }

  /// Groups everything until the matching ``release()`` into one new step with this name.
  public func hold(as name: String) {
    if holdCount == 0 || holdCount == 1 && nextName.take() != nil { begin(as: name) }
    holdCount += 1
  }

  /// Like ``hold(as:)``, but there is no step if nothing runs.
  package func holdNext(as name: String) {
    if holdCount == 0 { nextName = name }
    holdCount += 1
  }

  private func begin(as name: String) {
    last += 1
    names[last] = name
  }

  /// Adds everything until the matching ``release()`` to the last step, as a consequence of it.
  public func holdLast() { holdCount += 1 }

  public func release() {
    assert(holdCount > 0, "a release without a hold")
    holdCount -= 1
    if holdCount == 0 { nextName = nil }
  }

  /// Makes `\undo` revert all steps after `start` together.
  package func endScript(named name: String, after start: UInt64) {
    guard last > start else { return }
    while let inner = scripts.last, inner.steps.lowerBound > start { scripts.removeLast() }
    scripts.append((start + 1...last, name))
  }

  /// The finished script that a step was part of.
  package func script(containing step: UInt64) -> (steps: ClosedRange<UInt64>, name: String)? {
    scripts.last { $0.steps.lowerBound <= step }.flatMap { $0.steps.contains(step) ? $0 : nil }
  }

  /// Names a step that has grown since it began.
  package func rename(_ step: UInt64, to name: String) { names[step] = name }

  /// The name of a step that was more than a single statement.
  public func name(of step: UInt64) -> String? { names[step] }
}
