import EngineAPI

/// The members of a cluster and its routing table. With the mappings and settings in a
/// ``NodeCatalog``, it forms Elasticsearch's cluster state.
package struct ClusterState: Equatable, Sendable {
  package var version = 0
  /// Each member node's incarnation (start count) at the time it joined.
  package private(set) var members: [Int: Int] = [:]
  /// The node whose shards are moving away, before it is removed.
  package var leaving: Int?
  /// The nodes that were permanently removed.
  package private(set) var retired: [Int] = []
  var nextCopyID = 1
  /// The routing table of each index, keyed by index name.
  package internal(set) var indices: [String: IndexRouting] = [:]

  package init() {}

  package var nodes: [Int] { members.keys.sorted() }
  package var sortedIndices: [IndexRouting] { indices.sorted { $0.key < $1.key }.map(\.value) }
  package var shards: [ShardRouting] { sortedIndices.flatMap(\.shards) }

  package subscript(id: ShardID) -> ShardRouting? {
    guard let index = indices[id.index], index.uuid == id.uuid else { return nil }
    return index.shards[id.number]
  }

  /// Changes a shard's entry, unless another primary has been chosen since `term`.
  package mutating func edit(_ id: ShardID, term: Int, _ change: (inout ShardRouting) -> Void) {
    guard var shard = self[id], shard.term == term else { return }
    change(&shard)
    indices[id.index]?.shards[id.number] = shard
  }

  /// Adds a node. A restarted node is removed first, because it has lost its role in each shard.
  package mutating func join(_ node: Int, incarnation: Int) {
    guard incarnation > members[node] ?? 0, !retired.contains(node) else { return }
    remove(node)
    members[node] = incarnation
  }

  package mutating func remove(_ node: Int) {
    guard members.removeValue(forKey: node) != nil else { return }
    editShards { shard, _, _ in
      guard let copy = shard.copy(on: node) else { return }
      let isReplaced = copy.source != nil || shard.copies.contains { $0.source == node }
      if !isReplaced { shard.departed.append(node) }
      shard.unassign(node)
    }
  }

  /// Permanently removes a node and its shard copies.
  package mutating func retire(_ node: Int) {
    remove(node)
    leaving = nil
    if !retired.contains(node) { retired.append(node) }
    editShards { shard, _, _ in
      shard.departed.removeAll { $0 == node }
      if shard.inSync.count > 1 { shard.fail(node: node) }
    }
  }

  /// Visits the shards in order. The closure also gets their index, and ``nextCopyID``.
  mutating func editShards(_ change: (inout ShardRouting, IndexRouting, inout Int) -> Void) {
    for index in sortedIndices {
      var edited = index
      for number in edited.shards.indices { change(&edited.shards[number], index, &nextCopyID) }
      indices[index.name] = edited
    }
  }

  /// Adds and removes routing tables to match a catalog's indices.
  package mutating func adopt(_ catalog: NodeCatalog) {
    let all = catalog.engine.catalog.indices
    indices = indices.filter { all[$0.key]?.uuid == $0.value.uuid }
    for (name, index) in all {
      let shards =
        indices[name]?.shards ?? (0..<index.shardCount).map { ShardRouting(id: index.shardID($0)) }
      let delay = index.settings["index.unassigned.node_left.delayed_timeout"]?.text ?? "1m"
      indices[name] = IndexRouting(
        replicaCount: index.replicaCount,
        delayMilliseconds: Int(min(max(0, Duration.milliseconds(delay) ?? 60_000), 1e15)),
        shards: shards)
    }
  }

  /// Spreads the shards of existing indices over the nodes of a new cluster.
  package mutating func allocateExistingShards(nodeCount: Int) {
    var count = 0
    editShards { shard, _, _ in
      shard.inSync = [count % nodeCount]
      count += 1
    }
  }

  /// - Parameter names: nil for all indices.
  package func health(of names: [String]? = nil) -> ClusterHealth {
    var health = ClusterHealth()
    for index in names?.compactMap({ indices[$0] }) ?? sortedIndices {
      for shard in index.shards { health.add(shard, of: index) }
    }
    return health
  }
}

/// The state is stored as a delta from an earlier state. Numbers are varints, and lists are
/// length-prefixed:
///
///     version, next copy ID, optional leaving node, retired nodes, members, their incarnations,
///     names of deleted indices, changed indices
///     index: name, UUID, replicas, delay, shards
///     shard: term, in-sync nodes, departed nodes, copies
///     copy:  node, ID, is primary, is started, optional source
extension ClusterState {
  package func append(changesSince old: ClusterState, to bytes: inout [UInt8]) {
    bytes.append(number: version)
    bytes.append(number: nextCopyID)
    bytes.append(optional: leaving) { $0.append(number: $1) }
    for list in [retired, nodes, nodes.compactMap { members[$0] }] { Self.append(list, to: &bytes) }
    bytes.append(list: old.indices.keys.filter { indices[$0] == nil }.sorted()) {
      $0.append(text: $1)
    }
    bytes.append(list: sortedIndices.filter { old.indices[$0.name] != $0 }) { bytes, index in
      bytes.append(text: index.name)
      bytes.append(text: index.uuid)
      bytes.append(number: index.replicaCount)
      bytes.append(number: index.delayMilliseconds)
      bytes.append(list: index.shards) { Self.append($1, to: &$0) }
    }
  }

  private static func append(_ numbers: [Int], to bytes: inout [UInt8]) {
    bytes.append(list: numbers) { $0.append(number: $1) }
  }

  private static func append(_ shard: ShardRouting, to bytes: inout [UInt8]) {
    bytes.append(number: shard.term)
    append(shard.inSync, to: &bytes)
    append(shard.departed, to: &bytes)
    bytes.append(list: shard.copies) { bytes, copy in
      bytes.append(number: copy.node)
      bytes.append(number: copy.id)
      bytes.append(flag: copy.isPrimary)
      bytes.append(flag: copy.isStarted)
      bytes.append(optional: copy.source) { $0.append(number: $1) }
    }
  }

  package mutating func readChanges(_ reader: inout RecordReader) throws(RecordError) {
    version = try Self.number(&reader)
    nextCopyID = try Self.number(&reader)
    leaving = try reader.optional(Self.number)
    retired = try reader.list(Self.number)
    let nodes = try reader.list(Self.number)
    members = Dictionary(zip(nodes, try reader.list(Self.number))) { $1 }
    for _ in 0..<(try reader.count()) {
      let name = try reader.text()
      indices[name] = nil
    }
    for _ in 0..<(try reader.count()) {
      let (name, uuid) = (try reader.text(), try reader.text())
      var index = IndexRouting(
        replicaCount: try reader.number(), delayMilliseconds: try reader.number(), shards: [])
      for number in 0..<(try reader.count()) {
        index.shards.append(
          ShardRouting(
            id: ShardID(index: name, uuid: uuid, number: number), term: try reader.number(),
            inSync: try reader.list(Self.number)))
        index.shards[number].departed = try reader.list(Self.number)
        index.shards[number].copies = try reader.list(Self.copy)
      }
      guard !index.shards.isEmpty else { throw reader.makeError("an index has no shards") }
      indices[name] = index
    }
  }

  private static func number(_ reader: inout RecordReader) throws(RecordError) -> Int {
    try reader.number()
  }

  private static func copy(_ reader: inout RecordReader) throws(RecordError) -> ShardRouting.Copy {
    ShardRouting.Copy(
      node: try reader.number(), id: try reader.number(), isPrimary: try reader.flag(),
      isStarted: try reader.flag(), source: try reader.optional(number))
  }
}
