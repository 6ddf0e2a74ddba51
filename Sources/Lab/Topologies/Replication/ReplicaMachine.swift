import EngineAPI

/// What a node has besides its part of the protocol: a disk with what was committed, and an engine
/// over a copy of it while somebody asks one.
final class ReplicaMachine {
  /// An open engine. Opening writes to the disk, so it has a copy.
  final class Running {
    let engine: any Engine
    let disk: RecordingDisk
    let clock: StatementClock
    var sessions: [String: any Session] = [:]
    /// Sessions whose last statement waits.
    var waiting: Set<String> = []
    /// What has been done to the disk besides what statements did, as in opening it: it goes with
    /// the next of them.
    var openOperations: [DiskOperation] = []
    /// Up to where the log is in it.
    let index: Int
    /// Leads this term; nil for one that is only read.
    let term: Int?

    init(
      engine: any Engine, disk: RecordingDisk, clock: StatementClock, index: Int, term: Int?
    ) {
      (self.engine, self.disk, self.clock) = (engine, disk, clock)
      (self.index, self.term) = (index, term)
    }
  }

  /// A session with the engine that it needs: that may be no node's any longer.
  struct Place {
    let session: any Session
    let running: Running
  }

  let disk: MemoryDisk
  /// The last entry that is in `disk`.
  var appliedIndex = 0
  var running: Running? { didSet { viewed = nil } }
  /// The engine that views use while none is running, and the state that it was opened in.
  var viewed: (key: [Int], running: Running)?

  init(_ image: DiskImage) { disk = MemoryDisk(image) }

  /// Whether somebody reads in a transaction that a newer engine would tear.
  var isHeld: Bool { running?.sessions.values.contains { $0.preamble == nil } ?? false }
}
