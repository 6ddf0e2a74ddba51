import EngineAPI

/// A node's state outside the Raft protocol: a disk with the committed data and, on demand, an
/// engine over a copy of that disk.
final class ReplicaMachine {
  /// An open engine. It runs on a copy of the disk, because opening an engine writes to it.
  final class Running {
    let engine: any Engine
    let disk: RecordingDisk
    let clock: StatementClock
    var sessions: [String: any Session] = [:]
    /// Disk operations that no statement caused, such as those of opening the engine. They are
    /// replicated with the next write.
    var pendingOperations: [DiskOperation] = []
    /// The last log index that the engine reflected when it was opened.
    let index: Int
    /// The term in which the engine serves as leader; nil for a read-only follower engine.
    let term: Int?

    init(
      engine: any Engine, disk: RecordingDisk, clock: StatementClock, index: Int, term: Int?
    ) {
      (self.engine, self.disk, self.clock) = (engine, disk, clock)
      (self.index, self.term) = (index, term)
    }
  }

  /// A session paired with its engine, which it keeps alive even after the node has discarded it.
  struct BoundSession {
    let session: any Session
    let running: Running
  }

  let disk: MemoryDisk
  /// The index of the last log entry applied to `disk`.
  var appliedIndex = 0
  var running: Running? { didSet { viewed = nil } }
  /// The engine that views use while none is running, and the state that it was opened in.
  var viewed: (key: [Int], running: Running)?

  init(_ image: DiskImage) { disk = MemoryDisk(image) }

  /// Whether a session has an open transaction, which replacing the engine would abort.
  var hasOpenTransaction: Bool {
    running?.sessions.values.contains { $0.restoreStatements == nil } ?? false
  }
}
