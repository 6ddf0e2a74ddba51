import EngineAPI

/// The order in which waiting work gets a busy engine.
///
/// Invariants:
/// 1. Of two entries that the engine admits, the earlier one starts first.
/// 2. Work may overtake an entry that the engine refuses, so that one blocked `ALTER TABLE` does
///    not stop all short queries.
/// 3. Once only later statements are known to keep an entry waiting, no more work overtakes it,
///    unless the two are independent. An entry therefore cannot starve.
extension EngineHost {
  /// Whether a session's work has to go through the queue.
  package func isContended(for hosted: HostedSession?) -> Bool {
    isBusy || !queue.entries.isEmpty || blockingResult.map { $0.owner !== hosted } == true
  }

  func nextArrivalNumber() -> Int {
    arrivalCount += 1
    return arrivalCount
  }

  package func enqueue(_ work: PendingWork, number: Int? = nil) -> QueuedWork {
    let entry = QueuedWork(work, number: number ?? nextArrivalNumber())
    queue.entries.append(entry)
    return entry
  }

  package func dequeue(_ entry: QueuedWork) { queue.entries.removeAll { $0 === entry } }

  /// Makes later work wait until each entry has been offered to the engine again.
  package func reconsiderQueue() {
    for entry in queue.entries where !entry.closesQueue { entry.wasRefused = false }
  }

  /// The engine's decision about an entry, or `wait` if it is not the entry's turn.
  package func admission(of entry: QueuedWork) -> Admission {
    let admission = waitsForResult(entry) ? .wait : admission(of: entry.work)
    guard case .run = admission else {
      entry.wasRefused = true
      return admission
    }
    let earlier = queue.entries.prefix { $0 !== entry }
    guard earlier.allSatisfy(\.wasRefused) else { return .wait }
    guard earlier.contains(where: { holdsBack($0, entry.work) }) else { return .run }
    entry.wasRefused = true
    return .wait
  }

  private func holdsBack(_ entry: QueuedWork, _ work: PendingWork) -> Bool {
    switch work {
    case .open, .close, .cancelWait, .read: return false
    default: break
    }
    if !entry.closesQueue {
      let paused = pausedSessions.map(\.pausedStatement)
      guard paused.contains(where: { $0.number > entry.number }),
        !paused.contains(where: {
          $0.number < entry.number && interleaving?.blocks($0, entry.work) == true
        })
      else { return false }
    }
    return interleaving?.isIndependent(work, of: entry.work) != true
  }

  package func timeout(of work: PendingWork) -> (milliseconds: Int64, error: EngineError)? {
    interleaving?.timeout(of: work)
  }

  // MARK: - Results that are computed on demand

  /// The engine computes the remaining rows of such a result before it runs anything else. That
  /// must happen on behalf of the result's own session, or another client could cancel it.
  private var blockingResult: ClientRows? {
    guard let openResult, openResult.isComputing else { return nil }
    return openResult.owner.pausedMilliseconds == nil ? openResult : nil
  }

  package func waitsForResult(_ entry: QueuedWork) -> Bool {
    switch entry.work {
    case .open, .flushBuffers, .resume, .exclusive: false
    case .text(_, let session), .words(_, let session), .request(_, let session),
      .close(let session), .read(let session), .unblock(let session), .cancelWait(let session):
      blockingResult.map { $0.owner.session !== session } == true
    }
  }

  /// Keeps track of a client's result, if other clients have to wait for it.
  package func tracked(_ rows: any RowSource, of hosted: HostedSession) -> any RowSource {
    guard queue.resumesWaits, resuming != nil else { return rows }
    let result = ClientRows(rows, of: hosted)
    openResult = result
    return result
  }
}
