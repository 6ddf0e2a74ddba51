import EngineAPI
import KeyValueEngine
import Storage
import Topologies

/// One node of the kv ring. An LSM tree on its disk stores each key's versions and tombstones, and
/// its kv engine holds the current value of each of those keys in memory.
///
/// | key | value |
/// | --- | --- |
/// | `k`, token, database, key | ``KeyState`` |
/// | `t` | the latest timestamp |
final class DynamoReplica: Replica {
  private static let (keyTag, timestampTag): (UInt8, UInt8) = (0x6B, 0x74)

  let node: KeyValueNode
  private(set) var lastTimestamp: Int64 = 0
  private let tree: LSMTree
  private let time: NodeTime
  private let budget: StatementBudget
  private let resolver: ConflictResolver

  init(_ environment: Environment, time: NodeTime, _ resolver: ConflictResolver) throws(EngineError)
  {
    var options = LSMTreeOptions(name: "versions")
    options.durability = .group
    options.memtableSizeBytesMax = 1 << 20
    options.blockCacheSizeBytesMax = 1 << 20
    (self.time, self.resolver, budget) = (time, resolver, environment.budget)
    node = try KeyValueNode(environment.withEmptyDisk)
    do throws(StorageError) {
      tree = try LSMTree.open(on: environment.disk, options: options, time: time)
      if let bytes = try tree.get([Self.timestampTag]) {
        lastTimestamp = Int64(orderedBytes: bytes)
      }
    } catch { throw error.engineError }
    try forEachPartition(of: KeyAddress.table) { (partition) throws(EngineError) in
      try materialize(try KeyState(partition.cells), at: KeyAddress(partition))
    }
  }

  var engine: any Engine { node.engine }
  /// A replica that lost one of its writes in a crash would reuse its dot for another write.
  var syncsEveryWrite: Bool { true }

  func sizeBytes(of table: UInt32) -> Int { tree.sizeBytes }

  func sync() throws(EngineError) {
    do throws(StorageError) { try tree.sync() } catch { throw error.engineError }
  }

  private static func treeKey(_ partition: PartitionData) -> [UInt8] {
    [keyTag] + partition.token.orderedBytes + partition.key
  }

  // MARK: - Writing

  func apply(_ update: PartitionData, isBulkLoad: Bool) throws(EngineError) -> [PartitionData] {
    let address = KeyAddress(update)
    let own = try state(at: address)
    let merged = resolver.merge(own, try KeyState(update.cells))
    guard merged != own else { return [] }
    var batch = WriteBatch()
    let encoded = merged.encoded
    budget.noteWrite(encoded)
    batch.put(Self.treeKey(update), encoded)
    batch.put([Self.timestampTag], time.latestTimestamp.orderedBytes)
    try write(batch)
    if !isBulkLoad { try sync() }
    try materialize(merged, at: address)
    return []
  }

  func discard(_ tokens: [ClosedRange<Int64>], of table: UInt32) throws(EngineError) {
    try forEachPartition(of: table, in: tokens) { (partition) throws(EngineError) in
      var batch = WriteBatch()
      batch.delete(Self.treeKey(partition))
      try write(batch)
      try node.setValue(nil, at: KeyAddress(partition))
    }
    try sync()
  }

  private func write(_ batch: WriteBatch) throws(EngineError) {
    do throws(StorageError) { _ = try tree.write(batch) } catch { throw error.engineError }
  }

  private func materialize(_ state: KeyState, at address: KeyAddress) throws(EngineError) {
    try node.setValue(try resolver.value(of: state, at: time.nowMilliseconds), at: address)
  }

  // MARK: - Reading

  func state(at address: KeyAddress) throws(EngineError) -> KeyState {
    try KeyState(try page(of: address.partition).partitions.first?.cells ?? [])
  }

  func page(of partition: PartitionData) throws(EngineError) -> ReplicaPage {
    do throws(StorageError) {
      let key = Self.treeKey(partition)
      return ReplicaPage(try tree.get(key).map { [Self.partition(key, $0)] } ?? [])
    } catch { throw error.engineError }
  }

  /// Reads about `countMax` keys. A page never ends between two keys with the same token.
  func page(in tokens: ClosedRange<Int64>, after key: [UInt8]? = nil, countMax: Int)
    throws(EngineError) -> ReplicaPage
  {
    var start = [Self.keyTag] + tokens.lowerBound.orderedBytes
    if let key {
      let last = KeyAddress(PartitionData(table: KeyAddress.table, token: 0, key: key))
      start = Self.treeKey(last.partition) + [0]
    }
    let end = ByteSearch.upperBound(ofPrefix: [Self.keyTag] + tokens.upperBound.orderedBytes)
    var page = ReplicaPage()
    do throws(StorageError) {
      let iterator = try tree.iterator(ReadOptions(from: start, to: end))
      try iterator.seekToFirst()
      while iterator.isValid {
        let partition = Self.partition(iterator.key, iterator.value)
        if page.partitions.count >= countMax, partition.token != page.partitions.last?.token {
          page.boundary = partition.token.orderedBytes
          break
        }
        page.partitions.append(partition)
        try iterator.next()
      }
    } catch { throw error.engineError }
    return page
  }

  func partitions(
    of table: UInt32, in tokens: ClosedRange<Int64>, after key: [UInt8]?, countMax: Int
  ) throws(EngineError) -> [PartitionData] {
    try page(in: tokens, after: key, countMax: countMax).partitions
  }

  private static func partition(_ key: [UInt8], _ value: [UInt8]) -> PartitionData {
    let token = Array(key.dropFirst().prefix(8))
    return PartitionData(
      table: KeyAddress.table, token: Int64(orderedBytes: token), key: Array(key.dropFirst(9)),
      cells: [ReplicaCell(key: token, value: value)])
  }
}

extension Replica {
  /// Downcasts the replica. Every replica of the kv ring is a ``DynamoReplica``.
  var dynamo: DynamoReplica {
    guard let replica = self as? DynamoReplica else { preconditionFailure("not a kv replica") }
    return replica
  }
}

extension Environment {
  /// A copy of this environment with an empty disk, for an engine whose data is stored elsewhere.
  var withEmptyDisk: Environment {
    Environment(
      time: time, disk: MemoryDisk(), budget: budget, seed: seed, callDepthMax: callDepthMax)
  }
}
