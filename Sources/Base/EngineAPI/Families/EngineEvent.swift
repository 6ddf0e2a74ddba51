/// An event that is not the immediate result of a statement, such as the end of a lock wait.
public enum EngineEvent {
  /// A blocked statement has finished.
  case finished(FinishedWait)
  /// A message was pushed to a session.
  case pushed(Push, to: String)

  /// The name of the session that the event is for.
  public var session: String {
    switch self {
    case .finished(let wait): wait.session
    case .pushed(_, let session): session
    }
  }
}

/// An unsolicited message to a session.
public enum Push: Equatable, Sendable {
  case reply(Reply)
  case record(Record)
}

/// The result of a statement that was blocked and has now finished.
public struct FinishedWait {
  /// The name of the session that was blocked.
  public var session: String
  public var result: Result<Outcome, EngineError>

  public init(session: String, result: Result<Outcome, EngineError>) {
    self.session = session
    self.result = result
  }
}

/// An engine's undelivered events, in order of occurrence.
///
/// It drops nothing. A server drains it after each statement, and disconnects a client whose unread
/// output grows too large.
public struct EventQueue {
  private var events: [EngineEvent] = []

  public init() {}

  public var isEmpty: Bool { events.isEmpty }

  public var count: Int { events.count }

  /// Enqueues the result of a blocked statement.
  public mutating func append(_ wait: FinishedWait) { events.append(.finished(wait)) }

  /// Enqueues a message for a session.
  public mutating func append(_ push: Push, to session: String) {
    events.append(.pushed(push, to: session))
  }

  /// Removes and returns all events.
  public mutating func take() -> [EngineEvent] {
    if events.isEmpty { return [] }
    defer { events = [] }
    return events
  }

  /// Removes and returns the events that match a predicate.
  public mutating func take(where isWanted: (EngineEvent) -> Bool) -> [EngineEvent] {
    if events.isEmpty { return [] }
    let taken = events.filter(isWanted)
    if taken.isEmpty { return [] }
    events.removeAll(where: isWanted)
    return taken
  }
}
