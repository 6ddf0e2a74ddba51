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
  /// Whether work has to go through the queue.
  package var isContended: Bool { isBusy || !queue.entries.isEmpty }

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
    let admission = admission(of: entry.work)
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

}
