import EngineAPI

/// One partition of a sharded database: a disk and, while its node is running, an engine.
package final class Shard {
  /// An open engine and its sessions.
  package final class Running {
    package let engine: any Engine
    package let clock: StatementClock
    /// The open sessions, by client name.
    var sessions: [String: any Session] = [:]
    /// The names of the clients that are blocked in a statement.
    var waiting: Set<String> = []
    /// The engine's change count at the last flush.
    var changeCount: Int?

    init(engine: any Engine, clock: StatementClock) {
      (self.engine, self.clock) = (engine, clock)
      changeCount = engine.changeCount
    }

  }

  enum Status {
    case serving
    /// The shard is being filled and serves no requests yet.
    case staging
    /// The shard's rows have moved to another one. A new shard may reuse its slot.
    case removed
  }

  let folder: FolderDisk
  let disk: RecordingDisk
  package var running: Running?
  /// The numbers of the transactions that the shard has prepared, and that still hold their locks.
  var prepared: [Int] = []
  var status: Status

  init(on folder: FolderDisk, _ status: Status) {
    self.folder = folder
    self.disk = RecordingDisk(folder)
    self.status = status
  }

  /// The prefix of a shard's file names.
  static func prefix(of number: Int) -> String { "n\(number + 1)." }
}
