import Experiments
import EngineAPI

/// An asynchronous event and the session that it concerns.
public enum HostEvent {
  case finished(HostedSession, Result<Outcome, EngineError>)
  case pushed(HostedSession, Push)
}

extension EngineHost {
  /// Only a ``ResumingEngine`` delivers events while one of its statements is paused.
  private var hasEvents: Bool { (!isBusy || resuming != nil) && !engine.events.isEmpty }

  /// Continues the unblocked statements of the shell's sessions. A server continues its clients'.
  private func continueShellStatements() {
    while !isBusy, let hosted = nextUnblocked(where: { $0.listener == nil }) {
      continueStatement(of: hosted)
    }
  }

  /// Delivers events to the sessions that have a listener.
  public func notifyListeners() {
    if !hasEvents { return }
    let events = engine.events.take { existingSession(named: $0.session)?.listener != nil }
    for event in events { _ = hostEvent(event) }
  }

  /// The events since the last call, in order, except those of closed sessions and those that go to
  /// a listener.
  public func takeEvents() -> [HostEvent] {
    continueShellStatements()
    return takeEngineEvents()
  }

  func takeEngineEvents() -> [HostEvent] {
    hasEvents ? engine.events.take().compactMap(hostEvent) : []
  }

  /// The messages pushed to one session.
  public func takePushes(of hosted: HostedSession) -> [HostEvent] {
    if !hasEvents { return [] }
    return engine.events.take { event in
      if case .finished = event { return false }
      return event.session == hosted.name
    }
    .compactMap(hostEvent)
  }

  /// Removes and returns the results of blocked statements, leaving pushed messages queued.
  public func takeFinishedWaits() -> [HostEvent] {
    continueShellStatements()
    return takeEngineFinishedWaits()
  }

  func takeEngineFinishedWaits() -> [HostEvent] {
    if !hasEvents { return [] }
    return engine.events.take { if case .finished = $0 { true } else { false } }
      .compactMap(hostEvent)
  }

  private func hostEvent(_ event: EngineEvent) -> HostEvent? {
    guard let session = existingSession(named: event.session) else {
      load?.receive(event)
      return nil
    }
    let result: HostEvent
    switch event {
    case .finished(let wait):
      session.waitCount = max(0, session.waitCount - 1)
      result = .finished(session, wait.result)
    case .pushed(let push, _): result = .pushed(session, push)
    }
    guard let listener = session.listener else { return result }
    listener(result)
    return nil
  }
}
