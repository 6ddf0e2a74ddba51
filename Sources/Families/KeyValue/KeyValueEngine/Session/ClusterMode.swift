import EngineAPI

/// Redis's cluster mode: the restrictions of an engine that holds only some of the keys.
///
/// The shard router checks the keys that a command names. The engine itself refuses the commands
/// that could reach other keys, so the rules also hold inside scripts and transactions.
///
/// **Source:** Redis documentation, "Redis cluster specification"; the replies of Redis 7.0.
package final class ClusterMode {
  /// The hash slot of a key; nil if another shard owns the key.
  let localSlot: ([UInt8]) -> Int?

  package init(localSlot: @escaping ([UInt8]) -> Int?) { self.localSlot = localSlot }

  /// Checks the keys of a command that a script calls.
  /// - Returns: the script's slot from now on.
  func slot(of keys: [[UInt8]], usedBy script: ScriptRun) throws(EngineError) -> Int? {
    let slots = Set(keys.map(localSlot))
    guard let first = slots.first else { return script.slot }
    guard slots.count == 1, let slot = first else {
      throw .reply(
        "ERR Script attempted to access a non local key in a cluster node", .constraint,
        hint: "Pass all of the script's keys as arguments, after the number of keys.")
    }
    guard script.allowsCrossSlotKeys || slot == script.slot ?? slot else {
      throw .reply(
        "ERR Script attempted to access keys that do not hash to the same slot", .constraint)
    }
    return slot
  }
}

/// The shard engine interface that lets a router deliver messages from all shards to subscribers.
package protocol PublishingEngine: AnyObject {
  /// Called with each PUBLISH message and each keyspace notification.
  var relay: ((_ message: [UInt8], _ channel: [UInt8]) -> Void)? { get set }
  /// Delivers a message to this engine's subscribers only.
  func deliver(_ message: [UInt8], to channel: [UInt8])
  /// The setting `notify-keyspace-events`, as a bit mask.
  var notificationMask: Int { get set }
}

extension KeyValueEngine: PublishingEngine {
  var relay: (([UInt8], [UInt8]) -> Void)? {
    get { keyspace.publications.relay }
    set { keyspace.publications.relay = newValue }
  }

  func deliver(_ message: [UInt8], to channel: [UInt8]) {
    keyspace.publications.deliver(message, to: channel)
  }

  var notificationMask: Int {
    get { keyspace.settings.pointee.notifications.rawValue }
    set { keyspace.settings.pointee.notifications = EventClass(rawValue: newValue) }
  }
}

/// A command as the command table describes it.
package struct CommandDescription {
  package let words: [[UInt8]]
  /// In lowercase; nil if the command is unknown or has the wrong number of arguments.
  package private(set) var name: String?
  package private(set) var keys: [[UInt8]] = []
  /// False for the commands that run at once after MULTI, such as EXEC.
  package private(set) var isQueuedInTransaction = true
  /// Whether it may change keys.
  package private(set) var isWrite = false

  fileprivate init(_ words: Words) {
    self.words = words.map(\.copied)
    guard words.count > 0, let command = CommandTable.shared.command(words[0]),
      command.accepts(wordCount: words.count)
    else { return }
    name = command.name
    keys = command.keyIndexes(in: words).map { words[$0].copied }
    isQueuedInTransaction = !command.flags.contains(.notQueued)
    isWrite =
      command.flags.contains(.write) || command.name == "debug" && words[1].isWord("populate")
    // Redis does not declare this key, so its clients must choose the node themselves.
    if name == "debug", words.count > 2, words[1].isWord("object") { keys = [words[2].copied] }
  }
}

/// The interface of a node's session that a shard router or a coordinator uses.
package protocol ClusterNodeSession: Session {
  /// The database that SELECT has chosen.
  var databaseIndex: Int { get }
  /// The commands since MULTI; nil outside of a transaction.
  var queuedCommands: [[[UInt8]]]? { get }
  /// Whether the transaction cannot move to another node, because of WATCH or an error.
  var isTransactionBound: Bool { get }
  /// Whether a command of the session is waiting.
  var isBlocked: Bool { get }
  /// Whether the session accepts only the commands of pub/sub.
  var isSubscriber: Bool { get }
  /// Whether the session runs its commands even during CLIENT PAUSE.
  var ignoresPause: Bool { get set }
  /// Subjects the session to ``ServerDelegate/admit(_:)``.
  func requireAdmission()
  /// - Parameter text: a line as typed, or a RESP array.
  func describe(text: [UInt8]) -> CommandDescription
  func describe(words: [[UInt8]]) -> CommandDescription
  /// Applies to all sessions of the engine.
  func enter(_ mode: ClusterMode)
}

extension KeyValueSession: ClusterNodeSession {
  func requireAdmission() { needsAdmission = true }

  var isBlocked: Bool { wait != nil }

  var isTransactionBound: Bool { isDirtyExec || !watchedKeys.isEmpty }

  var isSubscriber: Bool { protocolVersion == 2 && subscriptionCount + shardChannels.count > 0 }

  func describe(text: [UInt8]) -> CommandDescription {
    text.withUnsafeBytes { CommandDescription((try? words(of: $0)) ?? Words(start: nil, count: 0)) }
  }

  func describe(words: [[UInt8]]) -> CommandDescription { CommandDescription(splitter.copy(words)) }

  func enter(_ mode: ClusterMode) { engine.clusterMode = mode }
}

extension Call {
  /// The log can hold such a command from before the data was sharded, so replay is exempt.
  func refuseInCluster(_ reason: String) throws(EngineError) {
    guard client.engine.clusterMode != nil, !keyspace.isReplaying else { return }
    throw .reply("ERR \(reason)", .unsupported)
  }
}
