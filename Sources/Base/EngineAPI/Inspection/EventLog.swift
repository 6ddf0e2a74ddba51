/// A fixed-capacity ring buffer of an engine's most recent events.
public struct EventLog<Event: Equatable & Sendable>: Equatable, Sendable {
  public let countMax: Int
  private var ring: [Event] = []
  private var first = 0
  /// The total number of events ever appended.
  public private(set) var totalCount = 0

  public init(countMax: Int) {
    precondition(countMax > 0, "an event log keeps at least one event")
    self.countMax = countMax
  }

  /// Appends an event, evicting the oldest one if the log is full.
  public mutating func append(_ event: Event) {
    totalCount += 1
    if ring.count < countMax {
      ring.append(event)
    } else {
      ring[first] = event
      first = (first + 1) % countMax
    }
  }

  /// The retained events, oldest first.
  public var events: [Event] { Array(ring[first...] + ring[..<first]) }

  /// Removes all events but keeps `totalCount`.
  public mutating func removeAll() {
    ring.removeAll()
    first = 0
  }
}
