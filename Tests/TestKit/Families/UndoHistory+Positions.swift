import EngineHost

extension UndoHistory {
  /// The position before the last steps of one host; nil if the journal does not reach it.
  public func undoPosition(stepCount: Int, skipsIdle: Bool) -> Position? {
    let numbers = stepNumbers(countMax: stepCount, skipsIdle: skipsIdle)
    guard numbers.count == stepCount, let step = numbers.last, step > lastUnreachableStep else {
      return nil
    }
    return position(before: step)
  }
}
