import EngineAPI

/// The parts of a Redis server that involve other servers: replication, Sentinel and the cluster
/// bus. A standalone engine has no delegate.
package protocol ServerDelegate: AnyObject {
  /// Runs before a client's command is executed or queued.
  /// - Throws: a redirect, or the reason why this server cannot run the command now.
  func admit(_ command: CommandAdmission) throws(EngineError)
  /// Runs before the first write of a script.
  func admitWrite() throws(EngineError)
  /// Receives each change after it is logged, and each published message.
  func propagate(_ record: ReplicationRecord)
  /// Runs a command that concerns other servers, such as ROLE or CLUSTER.
  /// - Returns: nil if the server does not have the command.
  func reply(to words: [[UInt8]], protocolVersion: Int) throws(EngineError) -> Reply?
  /// The `name:value` lines of an INFO section that replace those of a standalone server.
  func infoLines(of section: String) -> [String]
  /// The value of a setting that CONFIG SET cannot change, such as `replicaof`.
  func fixedSetting(_ name: String) -> String?
  /// Runs after CONFIG SET.
  func saveConfiguration() throws(EngineError)
  /// A copy of the keys of all shards; nil if this server has them all.
  func mergedShards() throws(EngineError) -> KeyValueNode?
}

/// The facts that determine whether a server may run a command. For EXEC, they cover all queued
/// commands.
package struct CommandAdmission {
  package var keys: [[UInt8]]
  package var isWrite = false
  /// Whether the keys are shard channels, which every node of the shard serves.
  package var usesShardChannels = false
  /// Whether a replica that does not serve stale data still runs it.
  package var isAllowedWhenStale = true
  /// Whether the client's previous command was ASKING.
  package var isAsking = false
  /// Whether the client has sent READONLY.
  package var readsFromReplica = false

  package init(keys: [[UInt8]] = []) { self.keys = keys }
}

/// One step of the command stream from a primary to its replicas.
package struct ReplicationRecord: Sendable {
  package enum Kind: Sendable {
    case write, expiry, publication, shardPublication
  }

  package let kind: Kind
  /// One command, or those of a transaction or script.
  package let commands: [[[UInt8]]]
  let databaseIndex: Int
  /// The primary's time. Replaying at that time gives relative TTLs the same absolute expiry.
  let time: Int64

  /// The size of the commands in RESP, which replication offsets count.
  package var sizeBytes: Int {
    func header(_ count: Int) -> Int { String(count).utf8.count + 3 }
    return commands.reduce(0) { size, words in
      words.reduce(size + header(words.count)) { $0 + header($1.count) + $1.count + 2 }
    }
  }

  /// The beginning of the commands, for views.
  package var text: String {
    LoggedCommands(commands, databaseIndex: databaseIndex, time: time).text
  }
}

/// A server's keys and functions, as a full resynchronization transfers them.
package struct Dataset: Sendable {
  package var values: [(address: KeyAddress, value: EncodedValue)] = []
  var libraries: [[UInt8]] = []
}
