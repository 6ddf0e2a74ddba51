import EngineAPI

/// Statements that are paused in a poll of their budget, and what may use the engine meanwhile.
extension EngineHost {
  /// Whether a statement is paused. The engine may then be called only as ``admission(of:)`` says.
  public var isBusy: Bool { !pausedSessions.isEmpty }

  /// False inside ``runStep(named:sizeBytes:_:)``, where no other statement would be journaled.
  package var allowsPauses: Bool { !journal.isPaused }

  /// Whether sessions that are not paused may be read, as wire protocols and the prompt do.
  public var areSessionsReadable: Bool { !isBusy || interleaving != nil }

  /// Whether responses must be held back, because changes are not yet written to the disk.
  public var holdsResponses: Bool { isBusy && hasUnsettledChanges }

  /// The engine's decision about work that arrives now.
  public func admission(of work: PendingWork) -> Admission {
    var others = pausedSessions
    if case .resume(let session) = work { others.removeAll { $0.session === session } }
    guard !others.isEmpty else { return .run }
    guard let interleaving else { return .wait }
    if case .exclusive = work { return .wait }
    return interleaving.admission(of: work, beside: others.map(\.pausedStatement))
  }

  /// Marks a session's running statement as paused.
  /// - Returns: a function that must be called before the statement continues.
  package func pause(_ conversation: HostedSession) -> () -> Void {
    // The timers that ran before this statement must also precede the others in a replay.
    if !conversation.isOverlapping {
      journal.record(.advance, isStep: false, by: origin(0, isStep: false))
    }
    conversation.isOverlapping = true
    if conversation.arrivalNumber == nil { conversation.arrivalNumber = nextArrivalNumber() }
    let age = conversation.pausedMilliseconds ?? 0
    conversation.pausedMilliseconds = age
    let place = pausedSessions.firstIndex { $0.pausedMilliseconds ?? 0 < age }
    pausedSessions.insert(conversation, at: place ?? pausedSessions.count)
    let restoreClock = clock.setAside()
    let restoreEngine = interleaving?.setAsideStatement(of: conversation.session)
    let changeCount = interleaving?.changeCount ?? 0
    return { [self] in
      pausedSessions.removeAll { $0 === conversation }
      let othersChangeCount = (interleaving?.changeCount ?? 0) - changeCount
      conversation.othersChangeCount += othersChangeCount
      if othersChangeCount != 0 { isImageDue = true }
      restoreClock()
      restoreEngine?()
    }
  }

  /// Called when a statement that could have been paused has ended.
  package func endPausable(_ conversation: HostedSession) {
    conversation.arrivalNumber = nil
    guard conversation.pausedMilliseconds != nil else { return }
    conversation.pausedMilliseconds = nil
    if let entry = conversation.resumeEntry.take() { dequeue(entry) }
    reconsiderQueue()
  }
}
