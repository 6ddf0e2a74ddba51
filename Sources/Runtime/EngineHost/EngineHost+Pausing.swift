import EngineAPI

/// Statements that are paused in a poll of their budget, and what may use the engine meanwhile.
extension EngineHost {
  /// Whether a statement is paused. The engine may then be called only as ``admission(of:)`` says.
  public var isBusy: Bool { !pausedSessions.isEmpty }

  /// False inside `runStep`, where no other statement would be journaled.
  package var allowsPauses: Bool { !journal.isPaused }

  /// Whether sessions that are not paused may be read, as wire protocols and the prompt do.
  public var areSessionsReadable: Bool { !isBusy || interleaving != nil }

  /// Whether responses must be held back, because changes are not yet written to the disk.
  public var holdsResponses: Bool { isBusy && hasBufferedChanges }

  /// The engine's decision about work that arrives now.
  public func admission(of work: PendingWork) -> Admission {
    var others = pausedSessions
    if case .resume(let session) = work { others.removeAll { $0.session === session } }
    guard !others.isEmpty else { return .run }
    guard let interleaving else { return .wait }
    if case .exclusive = work { return .wait }
    return interleaving.admission(of: work, alongside: others.map(\.pausedStatement))
  }

  /// Marks a session's running statement as paused.
  /// - Returns: a function that must be called before the statement continues.
  package func pause(_ hosted: HostedSession) -> () -> Void {
    // The timers that ran before this statement must also precede the others in a replay.
    if !hosted.isOverlapping {
      journal.record(.advance, by: origin(0, isStep: false))
    }
    hosted.isOverlapping = true
    if hosted.arrivalNumber == nil { hosted.arrivalNumber = nextArrivalNumber() }
    let age = hosted.pausedMilliseconds ?? 0
    hosted.pausedMilliseconds = age
    let index = pausedSessions.firstIndex { $0.pausedMilliseconds ?? 0 < age }
    pausedSessions.insert(hosted, at: index ?? pausedSessions.count)
    let restoreClock = clock.setAside()
    let restoreEngine = interleaving?.setAsideStatement(of: hosted.session)
    let changeCount = interleaving?.changeCount ?? 0
    let digest = configuration.budget.writeDigest
    let scope = exchange(&configuration.budget.strictness.scope, with: .enforced)
    return { [self] in
      configuration.budget.strictness.scope = scope
      pausedSessions.removeAll { $0 === hosted }
      let othersChangeCount = (interleaving?.changeCount ?? 0) - changeCount
      hosted.othersChangeCount += othersChangeCount
      if othersChangeCount != 0 { isImageDue = true }
      configuration.budget.writeDigest = digest
      restoreClock()
      restoreEngine?()
    }
  }

  /// Called when a statement that could have been paused has ended.
  package func endPausable(_ hosted: HostedSession) {
    hosted.arrivalNumber = nil
    guard hosted.pausedMilliseconds != nil else { return }
    hosted.pausedMilliseconds = nil
    if let entry = hosted.resumeEntry.take() { dequeue(entry) }
    reconsiderQueue()
  }
}
