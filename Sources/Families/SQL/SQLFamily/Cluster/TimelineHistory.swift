/// The timelines that a node's WAL has passed through. Each promotion starts a new one.
///
///     timeline 1  ──────────┬────── x        the old primary's last records
///     timeline 2            └──────────►     fork at the promoted standby's last LSN
///
/// **Source:** PostgreSQL 15, manual, 26.3.5 "Timelines".
struct TimelineHistory: Equatable {
  struct Entry: Equatable {
    var id: Int
    var startLSN: UInt64
    /// Distinguishes two promotions that chose the same ID and LSN.
    var origin: String
  }

  /// How up to date a WAL is: the timeline of its last record, and its end.
  struct Position: Comparable {
    var timeline: Int
    var lsn: UInt64

    static func < (a: Position, b: Position) -> Bool { (a.timeline, a.lsn) < (b.timeline, b.lsn) }
  }

  /// The timelines after the first, which has the ID 1 and starts at 0.
  var forks: [Entry] = []

  var current: Int { forks.last?.id ?? 1 }
  var previous: Int { forks.dropLast().last?.id ?? 1 }

  func position(endingAt lsn: UInt64) -> Position {
    Position(timeline: forks.last { $0.startLSN < lsn }?.id ?? 1, lsn: lsn)
  }

  /// Starts a timeline. A standby's history may list timelines that its WAL has not reached.
  mutating func fork(_ entry: Entry) {
    forks = forks.filter { $0.startLSN < entry.startLSN } + [entry]
  }

  /// The point where a WAL with this history diverges from another history; nil if it is a prefix
  /// of that one.
  func divergence(from other: TimelineHistory, endingAt lsn: UInt64) -> Position? {
    let commonCount = zip(forks, other.forks).prefix { $0.0 == $0.1 }.count
    let starts = [forks, other.forks].compactMap { $0.dropFirst(commonCount).first?.startLSN }
    guard let fork = starts.min(), fork < lsn else { return nil }
    return Position(timeline: forks.prefix(commonCount).last?.id ?? 1, lsn: fork)
  }
}
