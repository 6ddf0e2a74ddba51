/// The state of other sessions as a statement has read it, in pg_stat_activity for example.
///
/// A statement that runs again after a wait must read the same rows, or it would diverge from its
/// ``StatementJournal``. Reads beyond the recorded ones get the current state.
struct SessionObservations {
  enum Source { case activity, locks, blockers }

  private var readings: [Source: [[[SQLValue]]]] = [:]
  private var positions: [Source: Int] = [:]

  mutating func rewind() { positions = [:] }

  fileprivate mutating func next(_ source: Source) -> [[SQLValue]]? {
    let position = positions[source, default: 0]
    positions[source] = position + 1
    return position < readings[source]?.count ?? 0 ? readings[source]?[position] : nil
  }

  fileprivate mutating func record(_ rows: [[SQLValue]], of source: Source) {
    readings[source, default: []].append(rows)
  }
}

extension SQLSession {
  /// Reads the state of other sessions, or replays what an earlier run of the statement read here.
  func observe(_ source: SessionObservations.Source, _ read: () -> [[SQLValue]]) -> [[SQLValue]] {
    if let earlier = run?.observations.next(source) { return earlier }
    let rows = read()
    run?.observations.record(rows, of: source)
    return rows
  }
}
