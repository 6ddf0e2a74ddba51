import EngineAPI
import Storage
import UnicodeText

/// Keeps the broker's definitions equal to its ``Catalog``.
extension NodeBroker {
  /// The state that a new cluster inherits from a standalone broker.
  package struct Conversion {
    /// The first record of each node's catalog.
    package let catalogRecord: [UInt8]
    /// The messages that each member of a quorum queue starts with.
    package let quorumQueues: [(placement: QueuePlacement, messages: [UInt8])]
  }

  /// Makes a single broker the first node of a cluster. Its classic queues stay, and the messages
  /// of its quorum queues are removed and returned.
  package static func convert(_ environment: Environment, nodes: [Int]) throws(EngineError)
    -> Conversion
  {
    let engine = try QueueEngine(environment)
    let broker = engine.broker
    var entries: [CatalogEntry] = []
    var quorumQueues: [(placement: QueuePlacement, messages: [UInt8])] = []
    for definition in Self.durableDefinitions(of: broker) {
      var entry = CatalogEntry(definition: definition, version: (0, 0), isDurable: true)
      if definition.kind == .policy { try ClusterContext.check(try definition.table("definition")) }
      if let queue = broker.metadata.queue(definedBy: definition) {
        try ClusterContext.check(queue.arguments, prefix: "x-")
        let count = ClusterContext.memberCount(for: queue.arguments, queue.kind)
        let placement = QueuePlacement(
          id: "1x0x\(queue.number)", isQuorum: queue.kind != .classic,
          nodes: Array(nodes.prefix(count)))
        entry.placement = placement
        if placement.isQuorum, queue.readyCount > 0 {
          quorumQueues.append((placement, try takeMessages(of: queue, from: broker)))
        }
      }
      entries.append(entry)
    }
    try engine.commit()
    // The journal has no entry for emptying a stream.
    if broker.queues.all.contains(where: { $0.kind == .stream }) {
      _ = try engine.perform(.checkpoint)
    }
    try engine.close()
    return Conversion(catalogRecord: Catalog.record(of: entries), quorumQueues: quorumQueues)
  }

  /// All catalog entries, including tombstones, to send to a connecting node.
  package var definitions: [CatalogEntry] { context.catalog.sorted }

  /// The whole catalog as one record.
  package var catalogRecord: [UInt8] { Catalog.record(of: definitions) }

  /// The journal is written before the catalog, so after a crash they can differ by an
  /// unacknowledged change. The catalog wins.
  func adoptCatalog() throws(EngineError) {
    context.recording = .nothing
    defer { context.recording = .all }
    for definition in Self.durableDefinitions(of: broker).reversed()
    where context.catalog.entries[definition.key]?.isDeleted != false {
      try DefinitionEditor(broker).drop(definition)
    }
    let present = Dictionary(Self.durableDefinitions(of: broker).map { ($0.key, $0) }) { first, _ in
      first
    }
    for entry in definitions where !entry.isDeleted {
      if let queue = broker.metadata.queue(definedBy: entry.definition),
        let placement = entry.placement
      {
        context.attach(queue, placement)
      } else if present[entry.definition.key] != entry.definition {
        try add(entry)
      }
    }
  }

  /// Applies those of another node's entries that are newer than the local ones.
  /// - Returns: the entries that were applied.
  package func merge(_ entries: [CatalogEntry]) throws(EngineError) -> [CatalogEntry] {
    var changes: [(new: CatalogEntry, old: CatalogEntry?)] = []
    for var entry in entries {
      let old = context.catalog.entries[entry.definition.key]
      if !entry.isDurable, let placement = entry.placement, placement.home == context.node,
        context.queues[placement.id] == nil
      {
        // The queue was lost when this node stopped.
        entry.isDeleted = true
      }
      if context.catalog.add(entry) { changes.append((entry, old)) }
    }
    guard !changes.isEmpty else { return [] }
    let ordered = changes.map { (key: $0.new.definition.key, new: $0.new, old: $0.old) }
      .sorted { $0.key < $1.key }
    defer { context.recording = .all }
    try step { () throws(EngineError) in
      context.recording = .deletions
      for change in ordered.reversed() where change.new.isDeleted && change.old?.isDeleted == false
      {
        try DefinitionEditor(broker).drop(change.new.definition)
      }
      var hasReplaced = false
      for (key, entry, old) in ordered where context.catalog.entries[key]?.isDeleted == false {
        if let old, !old.isDeleted, Self.isRebuilt(entry, after: old) {
          context.recording = .nothing
          try DefinitionEditor(broker).drop(old.definition)
          (context.recording, hasReplaced) = (.deletions, true)
        }
        try add(entry)
      }
      guard hasReplaced else { return }
      for entry in definitions where entry.definition.kind == .binding && !entry.isDeleted {
        try add(entry)
      }
    }
    return changes.map(\.new)
  }

  /// Whether ``adopt(_:)`` would discard a durable change that ``merge(_:)`` keeps.
  package func hasDefinitions(missingFrom entries: [CatalogEntry]) -> Bool {
    let others = Dictionary(entries.map { ($0.definition.key, $0) }) { first, _ in first }
    return definitions.contains { own in
      own.isDurable && (others[own.definition.key].map(own.supersedes) ?? !own.isDeleted)
    }
  }

  /// Replaces this node's definitions with another node's. Each change that only this node has is
  /// overwritten by a new version, so that no later merge brings it back.
  package func adopt(_ entries: [CatalogEntry]) throws(EngineError) {
    var adopted = Dictionary(entries.map { ($0.definition.key, $0) }) { first, _ in first }
    let time = max(context.catalog.latestTime, entries.map(\.version.time).max() ?? 0) + 1
    for own in definitions {
      let key = own.definition.key
      guard var other = adopted[key] else {
        adopted[key] = own.tombstone
        continue
      }
      // A Raft member that has lost its log must not rejoin.
      let isLost = other.placement.map { context.catalog.deletedQuorumQueues.contains($0.id) }
      guard own.supersedes(other), isLost != true else { continue }
      other.version = (time, context.node)
      adopted[key] = other
    }
    _ = try merge(adopted.sorted { $0.key < $1.key }.map(\.value))
  }

  /// Exchanges and queues are immutable, so a new version means that the object was recreated.
  private static func isRebuilt(_ entry: CatalogEntry, after old: CatalogEntry) -> Bool {
    entry.definition.kind == .exchange
      ? entry.definition != old.definition : entry.placement != old.placement
  }

  private func add(_ entry: CatalogEntry) throws(EngineError) {
    context.applied = entry
    defer { context.applied = nil }
    do throws(EngineError) { try DefinitionEditor(broker).add(entry.definition) } catch {
      // Another node has deleted the virtual host, user, exchange or queue that it refers to.
      guard error.category == .usage else { throw error }
    }
  }

  /// Empties a queue.
  /// - Returns: its messages, in the format with which a ``QuorumReplica`` starts.
  private static func takeMessages(of queue: Queue, from broker: Broker) throws(EngineError)
    -> [UInt8]
  {
    var bytes: [UInt8] = []
    if let log = queue.stream {
      try withEngineError { () throws(StorageError) in try log.loadPages(broker.wal.pages) }
      log.encode(to: &bytes)
      log.reset(broker.wal.pages)
    } else {
      bytes.append(list: try queue.ready(queue.readyCount, broker.wal.pages)) {
        TransientStateWriter.append($1, to: &$0)
      }
      _ = try broker.purge(queue)
    }
    return bytes
  }

  private static func durableDefinitions(of broker: Broker) -> [Definition] {
    [.setting("sync", broker.wal.syncPolicy.rawValue)]
      + broker.metadata.definitions(ofDurableOnly: true)
  }
}
