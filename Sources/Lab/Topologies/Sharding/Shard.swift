import EngineAPI

/// One of several databases that together hold all rows: a disk, and an engine while its node runs.
package final class Shard {
  /// An open engine with its clients.
  package final class Running {
    package let engine: any Engine
    package let clock: StatementClock
    /// By client.
    var sessions: [String: any Session] = [:]
    /// Clients by the names of their sessions: one that has left a session behind in a transaction
    /// goes on in another.
    var clients: [String: String] = [:]
    /// Clients whose last statement waits.
    var waiting: Set<String> = []
    /// What the engine had counted when it was last looked at.
    var changeCount: Int?

    init(engine: any Engine, clock: StatementClock) {
      (self.engine, self.clock) = (engine, clock)
      changeCount = engine.changeCount
    }

    /// A name that no open session has.
    func name(for client: String) -> String {
      var (name, number) = (client, 1)
      while clients[name] != nil {
        number += 1
        name = "\(client)/\(number)"
      }
      return name
    }

    /// A transaction over several shards is over: its client goes on in the session, unless it has
    /// another one by now.
    /// - Parameter client: nil if it is gone.
    func giveBack(_ session: any Session, to client: String?) {
      if let client, sessions[client] == nil {
        (sessions[client], clients[session.name]) = (session, client)
      } else {
        clients[session.name] = nil
        session.close()
      }
    }
  }

  /// What a transaction over several shards has done here. Its session has the locks until it is
  /// known what becomes of it.
  struct Part {
    var transaction: Int
    /// Whose session it is; nil for one that was made to do all of it again.
    var client: String?
    /// Brings it back if the node goes down meanwhile.
    var deeds: [ShardClient.ReplayableStatement]
    /// Nil while the node is down.
    var session: (any Session)?
    /// It has made or changed tables.
    var hasDefined = false
  }

  enum Standing {
    case serving
    /// It is being filled, and nobody asks it yet.
    case staging
    /// Another one has its rows. Its place may be taken by a new shard.
    case gone
  }

  let folder: FolderDisk
  let disk: RecordingDisk
  package var running: Running?
  var parts: [Part] = []
  var standing: Standing

  init(_ number: Int, on disk: any Disk, _ standing: Standing) {
    folder = FolderDisk("\(Self.prefix(of: number))", of: disk)
    self.disk = RecordingDisk(folder)
    self.standing = standing
  }

  /// What the names of its files begin with.
  static func prefix(of number: Int) -> String { "n\(number + 1)." }
}
