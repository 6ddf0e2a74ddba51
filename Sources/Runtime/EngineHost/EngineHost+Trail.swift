import EngineAPI

/// Moving a cluster's ``Trail`` forward, and restoring from it.
extension EngineHost {
  /// A cluster that starts with more data would take too long and too much memory to copy.
  private static let trailedImageSizeBytesMax = 4 << 20

  /// The processor time of a replay from the cluster's start; 0 if it is not measured.
  package var replayNanoseconds: UInt64 { trail?.totalNanoseconds ?? 0 }

  private var canTrail: Bool {
    trail?.isAbandoned == false && journal.isRecording && !journal.isPaused
      && !journal.endsAfterRestartImage && !isBusy
      && journal.segments.last?.image?.sizeBytes ?? .max <= Self.trailedImageSizeBytesMax
  }

  /// Called after each statement.
  /// - Parameter movedTime: the statement was a command of the cluster, and not a client's.
  func follow(since start: UInt64, movedTime: Bool) {
    guard let trail, journal.isRecording else { return }
    let end = journal.end
    let last =
      end.event > 0 ? journal.event(at: .init(segment: end.segment, event: end.event - 1)) : nil
    // The statements of one step, and the opening of its session, are undone together.
    let changeStart =
      !movedTime && last?.isWrite == true
      ? last.map { journal.position(undoing: $0.step).event } : nil
    trail.note(
      eventCount: end.event,
      nanoseconds: configuration.trailStopwatch.monotonicNanoseconds - start,
      changeStart: changeStart)
    if !trail.isBehind { advanceTrail(to: trail.target) }
  }

  package var isTrailBehind: Bool {
    guard let trail, trail.isBehind, canTrail else { return false }
    return trail.slowestNanoseconds < 2 * Trail.lagNanoseconds
  }

  /// Replays for a few milliseconds.
  package func catchUpTrail() {
    guard let trail else { return }
    let (stopwatch, target) = (configuration.trailStopwatch, trail.target)
    let end = stopwatch.monotonicNanoseconds + 4_000_000
    repeat {
      guard case let count = trail.copy?.eventCount ?? 0, count < target, canTrail else {
        return trail.isBehind = false
      }
      advanceTrail(to: count + 1)
    } while stopwatch.monotonicNanoseconds < end && !configuration.budget.interrupt.isSet
  }

  private func advanceTrail(to eventCount: Int) {
    guard let trail, eventCount > trail.copy?.eventCount ?? 0, canTrail,
      !configuration.budget.interrupt.isSet
    else { return }
    do throws(EngineError) {
      var copy: Trail.Copy
      if let started = trail.copy { copy = started } else { copy = try startCopy() }
      try replay(&copy, along: journal, before: eventCount)
      // Sharing the journal would make the next event copy it.
      copy.host.journal = UndoHistory()
      if !trail.isAbandoned { trail.copy = copy }
    } catch {
      (trail.copy, trail.isBehind, trail.isAbandoned) = (nil, true, error.category != .interrupted)
    }
  }

  private func startCopy() throws(EngineError) -> Trail.Copy {
    var start = Snapshot(family: family, lineage: lineage, journal: journal, seeds: seeds)
    start.journal.truncate(at: .init(segment: journal.end.segment, event: 0))
    let memory = MemoryDisk()
    let handover = configuration.hasCheapImages ? nil : HandoverDisk(memory, for: disk)
    var own = configuration
    own.keepsTrail = false
    return Trail.Copy(
      host: try EngineHost(start, as: own, disk: handover ?? memory), memory: memory,
      handover: handover,
      seed: journal.segments[journal.end.segment].seed)
  }

  private func replay(_ copy: inout Trail.Copy, along source: UndoHistory, before end: Int)
    throws(EngineError)
  {
    let segment = source.end.segment
    copy.host.journal = source
    copy.host.journal.digest = copy.digest
    try copy.host.replay(.init(segment: segment, event: copy.eventCount), of: source, before: end)
    (copy.eventCount, copy.digest) = (end, copy.host.journal.digest)
    copy.lastStep = source.event(at: .init(segment: segment, event: end - 1))?.step
  }

  /// Brings the trailing copy into the state of a snapshot, and gives it up.
  /// - Returns: nil if the snapshot is before the copy, or on another branch.
  func takeTrailingCopy(for snapshot: Snapshot) throws(EngineError) -> Trail.Copy? {
    guard let trail, var copy = trail.copy, snapshot.journal.isRecording,
      case let end = snapshot.journal.end,
      snapshot.journal.segments[end.segment].seed == copy.seed,
      !snapshot.journal.endsAfterRestartImage,
      end.event >= copy.eventCount,
      snapshot.journal.event(at: .init(segment: end.segment, event: copy.eventCount - 1))?.step
        == copy.lastStep
    else { return nil }
    trail.giveUpCopy()
    do throws(EngineError) { try replay(&copy, along: snapshot.journal, before: end.event) } catch {
      copy.host.dropSessions()
      guard error.category == .interrupted else { return nil }
      throw error
    }
    for hosted in copy.host.hostedSessions {
      hosted.journalNumber = copy.host.journal.number(of: hosted.client)
    }
    copy.host.finishReplay()
    return copy
  }
}
