import EngineAPI

/// The engine's calls to its ``ServerDelegate``.
extension KeyValueEngine {
  private static let staleCommands = Set(["client", "cluster", "config", "latency", "pubsub"])
    .union(CommandTraits.flags.first { $0.name == "stale" }?.commands ?? [])

  func admit(
    _ command: Command, _ words: Words, for session: KeyValueSession, by server: any ServerDelegate
  ) throws(EngineError) {
    var admission = CommandAdmission()
    (admission.isAsking, admission.readsFromReplica) = (session.isAsking, session.readsFromReplica)
    let queued = command.name == "exec" ? session.queuedCommands : nil
    // ASKING covers one command, or one transaction.
    if session.queuedCommands == nil ? command.name != "multi" : queued != nil {
      session.isAsking = false
    }
    Self.add(command, words, to: &admission)
    var splitter = WordSplitter()
    defer { splitter.destroy() }
    for parts in queued ?? [] {
      let words = splitter.copy(parts)
      guard let command = CommandTable.shared.command(words[0]) else { continue }
      Self.add(command, words, to: &admission)
    }
    do throws(EngineError) { try server.admit(admission) } catch {
      guard queued != nil else {
        session.flagTransaction()
        throw error
      }
      session.endTransaction()
      guard ["READONLY", "NOREPLICAS", "MASTERDOWN"].contains(error.code) else { throw error }
      throw .reply("EXECABORT Transaction discarded because of: \(error.message)", .conflict)
    }
  }

  private static func add(_ command: Command, _ words: Words, to admission: inout CommandAdmission)
  {
    admission.keys += command.keyIndexes(in: words).map { words[$0].copied }
    if command.flags.contains(.publishSubscribe) { admission.usesShardChannels = true }
    if !staleCommands.contains(command.name) { admission.isAllowedWhenStale = false }
    switch command.name {
    case "function":
      let writes = ["load", "delete", "flush", "restore"]
      if writes.contains(words[1].text.lowercased()) { admission.isWrite = true }
    case "debug": if words[1].isWord("populate") { admission.isWrite = true }
    default: if command.flags.contains(.write) { admission.isWrite = true }
    }
  }

  func propagate(
    _ commands: [[[UInt8]]], _ kind: ReplicationRecord.Kind = .write, databaseIndex: Int,
    at now: Int64
  ) {
    delegate?.propagate(
      ReplicationRecord(kind: kind, commands: commands, databaseIndex: databaseIndex, time: now))
  }

  /// Sends the DEL or HDEL for an expiration. In a transaction, it keeps its position among the
  /// commands.
  func propagateExpiry(_ command: [[UInt8]], databaseIndex: Int) {
    let deletion = [command]
    guard transactionRecord == nil else {
      transactionRecord?.append(contentsOf: selecting(databaseIndex, deletion))
      return
    }
    propagate(deletion, .expiry, databaseIndex: databaseIndex, at: environment.time.nowMilliseconds)
  }
}

extension Call {
  /// The reply to a command that only a server in a replicated deployment has.
  func delegatedReply() throws(EngineError) -> Reply? {
    guard let server = client.engine.delegate else { return nil }
    let name = self.name
    guard ["asking", "readonly", "readwrite"].contains(name) else {
      return try server.reply(to: words.map(\.copied), protocolVersion: client.protocolVersion)
    }
    guard count == 1 else { throw .wrongArgumentCount(name) }
    guard client.engine.clusterMode != nil else {
      throw .reply("ERR This instance has cluster support disabled")
    }
    if name == "asking" {
      client.isAsking = true
    } else {
      client.readsFromReplica = name == "readonly"
    }
    return .ok
  }

  /// Passes a published message on to the other servers.
  func propagatePublication(_ kind: ReplicationRecord.Kind) {
    guard client.engine.delegate != nil else { return }
    client.engine.propagate([words.map(\.copied)], kind, databaseIndex: 0, at: now)
  }
}

extension KeyValueSession {
  /// This session, or one in a copy of all shards if the client is not tied to one node.
  func sessionOverAllKeys() throws(EngineError) -> KeyValueSession {
    guard !name.contains("@") else { return self }
    let merged =
      if let merge = engine.mergeShards { try merge() } else { try engine.delegate?.mergedShards() }
    guard let merged else { return self }
    let session = KeyValueSession(name: name, id: 0, engine: merged.base)
    session.ownedEngine = merged.base
    return session
  }
}

extension KeyValueSession: Replicable {
  var replicationRequirement: ReplicationRequirement? { nil }

  var replicaNodes: ReplicaNodes {
    get { engine.replicaNodes }
    set { engine.replicaNodes = newValue }
  }
}
