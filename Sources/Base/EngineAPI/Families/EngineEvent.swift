/// An event that is not the immediate result of a statement, such as the end of a lock wait.
public enum EngineEvent {
  /// A statement that had to wait has its answer.
  case finished(FinishedWait)
  /// A session was sent something.
  case pushed(Push, to: String)
  /// So many messages to a session were given up, as nobody took them.
  case dropped(Int, to: String)

  /// The name of the session that it concerns.
  public var session: String {
    switch self {
    case .finished(let wait): wait.session
    case .pushed(_, let session), .dropped(_, let session): session
    }
  }
}

/// What a session is sent without asking.
public enum Push: Equatable, Sendable {
  case reply(Reply)
  case record(Record)
}

/// A statement that had to wait and now has its answer.
public struct FinishedWait {
  /// The session that waited.
  public var session: String
  public var result: Result<Outcome, EngineError>

  public init(session: String, result: Result<Outcome, EngineError>) {
    self.session = session
    self.result = result
  }
}

/// Events of an engine, in the order in which they happened.
///
/// Answers are kept until they are taken: there are no more of them than sessions. Messages are
/// not: of more than ``pushCountMax`` the oldest go, and ``EngineEvent/dropped(_:to:)`` stands in
/// their place.
public struct EventQueue {
  public static let pushCountMax = 100_000

  private var events: [EngineEvent] = []
  private var pushCount = 0

  public init() {}

  public var isEmpty: Bool { events.isEmpty }

  public var count: Int { events.count }

  /// Adds an answer.
  public mutating func append(_ wait: FinishedWait) { events.append(.finished(wait)) }

  /// Adds a message to a session.
  public mutating func append(_ push: Push, to session: String) {
    if pushCount >= Self.pushCountMax { dropOldest() }
    events.append(.pushed(push, to: session))
    pushCount += 1
  }

  /// All events.
  public mutating func take() -> [EngineEvent] {
    if events.isEmpty { return [] }
    defer { (events, pushCount) = ([], 0) }
    return events
  }

  /// The events that a condition picks; the others stay.
  public mutating func take(where isWanted: (EngineEvent) -> Bool) -> [EngineEvent] {
    if events.isEmpty { return [] }
    let taken = events.filter(isWanted)
    if taken.isEmpty { return [] }
    events.removeAll(where: isWanted)
    pushCount = events.count { if case .pushed = $0 { true } else { false } }
    return taken
  }

  /// Gives up half of the messages, so that the work for each stays the same.
  private mutating func dropOldest() {
    var left = pushCount / 2
    var dropped: [(session: String, count: Int)] = []
    var places: [String: Int] = [:]
    var kept: [EngineEvent] = []
    for event in events {
      let (session, count): (String, Int)
      switch event {
      case .pushed(_, let name) where left > 0: (session, count) = (name, 1)
      case .dropped(let before, let name): (session, count) = (name, before)
      default:
        kept.append(event)
        continue
      }
      if case .pushed = event { left -= 1 }
      if let place = places[session] {
        dropped[place].count += count
      } else {
        places[session] = dropped.count
        dropped.append((session, count))
      }
    }
    events = dropped.map { .dropped($0.count, to: $0.session) } + kept
    pushCount -= pushCount / 2
  }
}
