import EngineAPI

extension Relation {
  /// A sequence's state according to PostgreSQL's WAL, where each record covers 32 further values.
  ///
  /// **Source:** PostgreSQL 15, `SEQ_LOG_VALS`. **Differs:** the records are counted from the start
  /// value, and not from the last checkpoint or `setval`.
  func recovered(_ state: SequenceState) -> SequenceState? {
    guard let sequence else { return nil }
    guard !isUnlogged else { return SequenceState(last: sequence.start, isCalled: false) }
    guard state.isCalled else { return state }
    let (last, step) = (Int128(state.last), Int128(sequence.increment))
    let used = abs((last - Int128(sequence.start)) / step) % 33
    let left = (Int128(step > 0 ? sequence.maximum : sequence.minimum) - last) / step
    return SequenceState(last: Int64(last + min(32 - used, left) * step), isCalled: true)
  }
}

/// A sequence's last value, and whether `nextval` has returned it (`is_called`).
struct SequenceState: Equatable, Sendable {
  var last: Int64
  var isCalled: Bool
}
