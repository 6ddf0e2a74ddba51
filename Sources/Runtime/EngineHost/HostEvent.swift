import EngineAPI

/// An asynchronous event and the session that it concerns.
public enum HostEvent {
  case finished(HostedSession, Result<Outcome, EngineError>)
  case pushed(HostedSession, Push)
  /// The number of messages that were dropped because they were not read.
  case dropped(HostedSession, Int)
}

extension EngineHost {
  /// Only a ``ResumingEngine`` delivers events while one of its statements is paused.
  private var hasEvents: Bool { (!isBusy || resuming != nil) && !engine.events.isEmpty }

  /// Continues the unblocked statements of the shell's sessions. A server continues its clients'.
  private func continueShellStatements() {
    while !isBusy, let conversation = nextUnblocked(where: { $0.listener == nil }) {
      continueStatement(of: conversation)
    }
  }

  /// Delivers events to the sessions that have a listener.
  public func notifyListeners() {
    if !hasEvents { return }
    let events = engine.events.take { existingSession(named: $0.session)?.listener != nil }
    for event in events { _ = hosted(event) }
  }

  /// The events since the last call, in order, except those of closed sessions and those that go to
  /// a listener.
  public func takeEvents() -> [HostEvent] {
    continueShellStatements()
    return takeEngineEvents()
  }

  func takeEngineEvents() -> [HostEvent] {
    hasEvents ? engine.events.take().compactMap(hosted) : []
  }

  /// The messages pushed to one session.
  public func takePushes(of conversation: HostedSession) -> [HostEvent] {
    if !hasEvents { return [] }
    return engine.events.take { event in
      if case .finished = event { return false }
      return event.session == conversation.name
    }
    .compactMap(hosted)
  }

  /// Removes and returns the results of blocked statements, leaving pushed messages queued.
  public func takeFinishedWaits() -> [HostEvent] {
    continueShellStatements()
    return takeEngineFinishedWaits()
  }

  func takeEngineFinishedWaits() -> [HostEvent] {
    if !hasEvents { return [] }
    return engine.events.take { if case .finished = $0 { true } else { false } }
      .compactMap(hosted)
  }

  private func hosted(_ event: EngineEvent) -> HostEvent? {
    guard let conversation = existingSession(named: event.session) else { return nil }
    let hosted: HostEvent
    switch event {
    case .finished(let wait):
      conversation.waitCount = max(0, conversation.waitCount - 1)
      hosted = .finished(conversation, wait.result)
    case .pushed(let push, _): hosted = .pushed(conversation, push)
    case .dropped(let count, _): hosted = .dropped(conversation, count)
    }
    guard let listener = conversation.listener else { return hosted }
    listener(hosted)
    return nil
  }
}
