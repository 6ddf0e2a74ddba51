import EngineAPI

extension EngineHost {
  /// The state of a host as a value: the end of its journal. Moving in time only edits this value,
  /// and no engine runs until it is restored.
  public struct Snapshot {
    package var family: Family
    package var lineage: Int
    package var journal: UndoHistory
    package var redoStack: [RedoEntry] = []
    var seeds: SeedSequence
    /// Whether the host's running engine is in another state.
    package var isMoved = false
  }

  /// The workbench's state at the start of an undo operation.
  package struct UndoStart {
    /// Identifies the undo operation across hosts, so that their redo entries can be matched.
    package var number: UInt64
    /// The newest step number when the undo began.
    package var lastStep: UInt64
    /// The value of ``WorkbenchClock/movedMilliseconds`` when the undo began.
    package var clockMilliseconds: Int64

    package init(number: UInt64, steps: StepNumbers, clock: WorkbenchClock) {
      (self.number, lastStep, clockMilliseconds) = (number, steps.last, clock.movedMilliseconds)
    }
  }

  /// Undone history that can be reapplied by a redo.
  public struct RedoEntry {
    /// The complete journal from before the undo.
    package var journal: UndoHistory
    package var undoStart: UndoStart
    /// The first step of `journal` that is not applied.
    package var nextStep: UInt64
    /// The lineages that can only be redone together.
    package var partners: Set<Int> = []
    /// The partners that are redone even if they are not the current fork.
    package var forks: [Int] = []

    /// Identifies the undo operation. Entries that were undone together on different hosts share
    /// it.
    public var number: UInt64 { undoStart.number }
  }

  /// The current state with its history, sessions and open transactions.
  public func snapshot() -> Snapshot {
    if awaitsJournalRestart || stepAwaitingImage != nil {
      takeImage()
    }
    return Snapshot(
      family: family, lineage: lineage, journal: journal, redoStack: redoStack, seeds: seeds)
  }

  /// The committed data and the sessions' settings, without a history. It needs no journal, and
  /// restoring it repeats no statement. A cluster restarts from it.
  package func snapshotOfFiles(reseeds: Bool = true) throws(EngineError) -> Snapshot {
    if let openingError { throw openingError }
    // The copy starts now, and not at the last statement, which a recording may leave out.
    if !isBusy { configuration.clock.set(clock) }
    var journal = UndoHistory()
    journal.samples = self.journal.samples.suffix(1).map { (step: 0, indexes: $0.indexes) }
    journal.begin(try segmentFromFiles(seed: reseeds ? seeds.next() : seeds.base))
    if family.support(CopySupport.self) == .filesOnly { journal.segments[0].engineStatements = [] }
    guard !journal.endsAfterRestartImage || engine.restartFidelity != .unneeded else {
      throw .unsettled(family)
    }
    return Snapshot(family: family, lineage: lineage, journal: journal, seeds: seeds)
  }

  /// The snapshot that restores the committed data fastest. A cluster is replayed, which keeps its
  /// faults, unless it is large and a restart makes no difference.
  package func snapshotOfData() throws(EngineError) -> Snapshot {
    let fidelity = engine.restartFidelity
    guard fidelity != .unneeded, journal.isRecording else { return try snapshotOfFiles() }
    guard fidelity == .complete else { return snapshot() }
    let files = try snapshotOfFiles()
    return files.journal.imageSizeBytes > UndoHistory.sizeBytesPerImage ? files : snapshot()
  }

  /// Returns an exact, independent copy in memory.
  /// - Parameter position: the journal position to copy; nil for the current state.
  /// - Throws: a `history` error if the journal cannot reproduce the state.
  public func copied(
    as configuration: Configuration, at position: UndoHistory.Position? = nil,
    skipsSlowQueries: Bool = false
  ) throws(EngineError) -> EngineHost {
    var (snapshot, configuration) = (snapshot(), configuration)
    if let position, snapshot.journal.isRecording { snapshot.journal.truncate(at: position) }
    if snapshot.journal.endsAfterRestartImage {
      snapshot.journal.discard("the cluster's history is too long to repeat exactly")
    }
    (configuration.hasCheapImages, configuration.keepsTrail) = (true, false)
    guard skipsSlowQueries else { return try EngineHost(snapshot, as: configuration) }
    return try Self.restoring(snapshot, as: configuration, disk: MemoryDisk())
  }
}

extension EngineHost.Snapshot {
  private static let redoCountMax = 32

  /// Undoes the events after a position. Repeated calls for the same undo operation extend one redo
  /// entry.
  /// - Parameter step: the first step that is undone.
  package mutating func rewind(
    to position: UndoHistory.Position, before step: UInt64, _ start: EngineHost.UndoStart,
    partners: Set<Int> = []
  ) {
    if redoStack.last?.number != start.number {
      redoStack.append(.init(journal: journal, undoStart: start, nextStep: step))
      if redoStack.count > Self.redoCountMax { redoStack.removeFirst() }
    }
    redoStack[redoStack.count - 1].nextStep = step
    redoStack[redoStack.count - 1].partners.formUnion(partners)
    truncate(at: position, before: step)
  }

  /// Makes the newest redo entry one that is reapplied in all of these forks at once.
  package mutating func linkRedo(to forks: [Int]) {
    redoStack[redoStack.count - 1].forks = forks
    redoStack[redoStack.count - 1].partners.formUnion(forks)
  }

  /// Undoes `step` and all later steps, without creating a redo entry.
  package mutating func dropSteps(from step: UInt64) {
    truncate(at: journal.position(undoing: step), before: step)
  }

  /// Reapplies the most recent redo entry, up to but not including `step`.
  package mutating func redo(before step: UInt64 = .max) {
    guard var entry = redoStack.popLast() else { return }
    (journal, isMoved) = (entry.journal, true)
    guard step < .max, journal.stepNumber(from: step) != nil || !entry.partners.isEmpty else {
      return
    }
    entry.nextStep = max(step, entry.nextStep)
    dropSteps(from: entry.nextStep)
    redoStack.append(entry)
  }

  private mutating func truncate(at position: UndoHistory.Position, before step: UInt64) {
    journal.samples.removeAll { $0.step >= step }
    if !journal.hasOnlyCommands(from: position) { isMoved = true }
    journal.truncate(at: position)
  }

  func expectRestorable() throws(EngineError) {
    guard journal.isRecording else {
      let reason = journal.unavailableReason ?? "nothing has been recorded"
      throw EngineError("history", .limit, "can't copy the \(family.name) family: \(reason)")
    }
    let end = journal.end
    guard journal.endsAfterRestartImage,
      (0..<end.event).contains(where: {
        journal.event(at: .init(segment: end.segment, event: $0))?.isWrite == true
      })
    else { return }
    throw EngineError(
      "history", .limit, "the \(family.name) cluster has no image of that step",
      hint: "After a long history, it keeps images only for statements from the prompt or a script."
    )
  }
}

extension EngineError {
  static func unsettled(_ family: Family) -> EngineError {
    EngineError("unsettled", .conflict, "the \(family.name) family has an open transaction")
  }
}
