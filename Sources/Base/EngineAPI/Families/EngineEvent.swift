/// An event that is not the immediate result of a statement, such as the end of a lock wait.
public enum EngineEvent {
  /// A blocked statement has finished.
  case finished(FinishedWait)
  /// A message was pushed to a session.
  case pushed(Push, to: String)
  /// This many messages to a session were dropped because they were not consumed.
  case dropped(Int, to: String)

  /// The name of the session that the event is for.
  public var session: String {
    switch self {
    case .finished(let wait): wait.session
    case .pushed(_, let session), .dropped(_, let session): session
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
/// Statement results are never dropped, since there is at most one per session. Beyond
/// ``pushCountMax`` pushed messages, the oldest are replaced by ``EngineEvent/dropped(_:to:)``.
public struct EventQueue {
  public static let pushCountMax = 100_000

  private var events: [EngineEvent] = []
  private var pushCount = 0

  public init() {}

  public var isEmpty: Bool { events.isEmpty }

  public var count: Int { events.count }

  /// Enqueues the result of a blocked statement.
  public mutating func append(_ wait: FinishedWait) { events.append(.finished(wait)) }

  /// Enqueues a message for a session.
  public mutating func append(_ push: Push, to session: String) {
    if pushCount >= Self.pushCountMax { dropOldest() }
    events.append(.pushed(push, to: session))
    pushCount += 1
  }

  /// Removes and returns all events.
  public mutating func take() -> [EngineEvent] {
    if events.isEmpty { return [] }
    defer { (events, pushCount) = ([], 0) }
    return events
  }

  /// Removes and returns the events that match a predicate.
  public mutating func take(where isWanted: (EngineEvent) -> Bool) -> [EngineEvent] {
    if events.isEmpty { return [] }
    let taken = events.filter(isWanted)
    if taken.isEmpty { return [] }
    events.removeAll(where: isWanted)
    pushCount = events.count { if case .pushed = $0 { true } else { false } }
    return taken
  }

  /// Drops the older half of the messages, which keeps the amortized cost per message constant.
  private mutating func dropOldest() {
    var left = pushCount / 2
    var dropped: [(session: String, count: Int)] = []
    var indexBySession: [String: Int] = [:]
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
      if let index = indexBySession[session] {
        dropped[index].count += count
      } else {
        indexBySession[session] = dropped.count
        dropped.append((session, count))
      }
    }
    events = dropped.map { .dropped($0.count, to: $0.session) } + kept
    pushCount -= pushCount / 2
  }
}
