/// How far `\clock` had moved the clock at each step, so that `\back` can restore it.
struct ClockMoves {
  private struct Move {
    var step: UInt64
    /// The total clock offset once this move is applied.
    var totalMilliseconds: Int64
    /// The argument of `\clock`; nil if an undo or redo set the clock.
    var milliseconds: Int64?
  }

  private static let countMax = 1 << 16

  /// The recorded moves, in step order.
  private var moves: [Move] = []
  /// The newest move that was dropped to bound memory.
  private var dropped = Move(step: 0, totalMilliseconds: 0)

  /// The newest step before which the clock can no longer be restored.
  var lastUnreachableStep: UInt64 { dropped.step }

  /// The newest step in which the clock was moved.
  var lastStep: UInt64 { moves.last?.step ?? 0 }

  mutating func note(step: UInt64, total: Int64, by milliseconds: Int64? = nil) {
    // A step of a running load moves the clock many times.
    let earlier = moves.last?.step == step ? moves.removeLast().milliseconds : nil
    let milliseconds = milliseconds.map { $0 + (earlier ?? 0) }
    if moves.count == Self.countMax {
      dropped = moves[Self.countMax / 2 - 1]
      moves.removeFirst(Self.countMax / 2)
    }
    moves.append(Move(step: step, totalMilliseconds: total, milliseconds: milliseconds))
  }

  /// The sum of all moves when a step began.
  func total(before step: UInt64) -> Int64 {
    let index = firstIndex(from: step)
    return (index == 0 ? dropped : moves[index - 1]).totalMilliseconds
  }

  /// By how much a step moved the clock; nil if it was not `\clock`.
  func milliseconds(of step: UInt64) -> Int64? {
    let index = firstIndex(from: step)
    return index < moves.count && moves[index].step == step ? moves[index].milliseconds : nil
  }

  private func firstIndex(from step: UInt64) -> Int {
    var (low, high) = (0, moves.count)
    while low < high {
      let middle = (low + high) / 2
      if moves[middle].step < step { low = middle + 1 } else { high = middle }
    }
    return low
  }
}
