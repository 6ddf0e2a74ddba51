import EngineAPI

/// One partition of a sharded database: a disk and, while its node is running, an engine.
package final class Shard {
  /// An open engine and its sessions.
  package final class Running {
    package let engine: any Engine
    package let clock: StatementClock
    /// The open sessions, by client name.
    var sessions: [String: any Session] = [:]
    /// Client names by session name. They can differ, because a client whose session is held by a
    /// prepared transaction gets a new one.
    var clients: [String: String] = [:]
    /// The names of the clients that are blocked in a statement.
    var waiting: Set<String> = []
    /// The engine's change count at the last flush.
    var changeCount: Int?

    init(engine: any Engine, clock: StatementClock) {
      (self.engine, self.clock) = (engine, clock)
      changeCount = engine.changeCount
    }

    /// Returns an unused session name for a client.
    func name(for client: String) -> String {
      var (name, number) = (client, 1)
      while clients[name] != nil {
        number += 1
        name = "\(client)/\(number)"
      }
      return name
    }

    /// Returns a session to its client after a two-phase commit, or closes it if the client has
    /// another one by now.
    /// - Parameter client: nil if the client has disconnected.
    func release(_ session: any Session, to client: String?) {
      if let client, sessions[client] == nil {
        (sessions[client], clients[session.name]) = (session, client)
      } else {
        clients[session.name] = nil
        session.close()
      }
    }
  }

  /// This shard's branch of a cross-shard transaction. Its session holds the locks until the
  /// outcome is known.
  struct TransactionBranch {
    var transaction: Int
    /// The client that owns the session; nil if the session was created by replay.
    var client: String?
    /// The branch's statements, which are replayed to restore it after a crash.
    var statements: [ShardClient.ReplayableStatement]
    /// The session that holds the locks; nil while the node is down.
    var session: (any Session)?
    /// Whether the transaction has run DDL.
    var hasDDL = false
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
  var branches: [TransactionBranch] = []
  var status: Status

  init(on folder: FolderDisk, _ status: Status) {
    self.folder = folder
    self.disk = RecordingDisk(folder)
    self.status = status
  }

  /// The prefix of a shard's file names.
  static func prefix(of number: Int) -> String { "n\(number + 1)." }
}
