import EngineAPI

/// The last rebalances of a group, with the partitions that each one moved. Only views read it.
///
/// An eager rebalance revokes every partition before it assigns any, so the members' state does not
/// show which ones moved. The history compares each assignment with the previous one instead.
struct RebalanceHistory: Equatable, Sendable {
  /// A partition that changed its owner.
  struct Move: Equatable, Sendable {
    var partition: TopicPartition
    /// The previous owner; nil if the partition had none.
    var from: String?
    /// The new owner; nil if the partition was revoked and has not been reassigned yet.
    var to: String?
  }

  /// One completed rebalance.
  struct Rebalance: Equatable, Sendable {
    var generation: Int32
    var milliseconds: Int64
    var cause: String
    /// The first moves in partition order, out of ``moveCount`` in total.
    var moves: [Move]
    var moveCount: Int
  }

  private struct Owner: Equatable, Sendable {
    /// A session keeps its identity when it rejoins. Drivers may share one client ID.
    var identity: String
    var name: String
  }

  private static let rebalancesKeptMax = 8
  private static let movesKeptMax = 32

  /// The recent rebalances, oldest first.
  private(set) var rebalances: [Rebalance] = []
  private var owners: [TopicPartition: Owner] = [:]
  /// The partitions revoked by the last rebalance. A cooperative group assigns them in the next
  /// one.
  private var revoked: [TopicPartition: Owner] = [:]

  init() {}

  /// The member that a partition was assigned to most recently.
  func lastOwner(of partition: TopicPartition) -> String? {
    (owners[partition] ?? revoked[partition])?.name
  }

  /// Records a group's current assignment.
  mutating func record(
    _ members: [ConsumerGroup.Member], generation: Int32, cause: String, at milliseconds: Int64
  ) {
    var current: [TopicPartition: Owner] = [:]
    for member in members {
      let identity = member.driver == nil ? member.clientID : member.id
      let owner = Owner(identity: identity, name: member.clientID)
      for partition in member.owned { current[partition] = owner }
    }
    let changed = Set(current.keys).union(owners.keys).filter { current[$0] != owners[$0] }
    let moves = changed.sorted().prefix(Self.movesKeptMax).map {
      Move(partition: $0, from: lastOwner(of: $0), to: current[$0]?.name)
    }
    if rebalances.count == Self.rebalancesKeptMax { rebalances.removeFirst() }
    rebalances.append(
      Rebalance(
        generation: generation, milliseconds: milliseconds, cause: cause, moves: moves,
        moveCount: changed.count))
    revoked = members.isEmpty ? [:] : owners.filter { current[$0.key] == nil }
    owners = current
  }
}

extension RebalanceHistory {
  func encode(to output: inout [UInt8]) {
    output.append(list: rebalances) { output, rebalance in
      output.append(number: rebalance.generation)
      output.append(number: rebalance.milliseconds)
      output.append(text: rebalance.cause)
      output.append(list: rebalance.moves) { output, move in
        move.partition.encode(to: &output)
        for name in [move.from, move.to] { output.append(optional: name) { $0.append(text: $1) } }
      }
      output.append(number: rebalance.moveCount)
    }
    for table in [owners, revoked] {
      output.append(list: table.sorted { $0.key < $1.key }) { output, item in
        item.key.encode(to: &output)
        output.append(text: item.value.identity)
        output.append(text: item.value.name)
      }
    }
  }

  init(_ reader: inout RecordReader) throws(RecordError) {
    rebalances = try reader.list { (reader) throws(RecordError) in
      Rebalance(
        generation: try reader.number(), milliseconds: try reader.number(),
        cause: try reader.text(), moves: try reader.list(Self.move), moveCount: try reader.number())
    }
    owners = try Self.owners(&reader)
    revoked = try Self.owners(&reader)
  }

  private static func move(_ reader: inout RecordReader) throws(RecordError) -> Move {
    Move(
      partition: try TopicPartition(&reader),
      from: try reader.optional { (reader) throws(RecordError) in try reader.text() },
      to: try reader.optional { (reader) throws(RecordError) in try reader.text() })
  }

  private static func owners(_ reader: inout RecordReader) throws(RecordError)
    -> [TopicPartition: Owner]
  {
    var owners: [TopicPartition: Owner] = [:]
    for _ in 0..<(try reader.count()) {
      let partition = try TopicPartition(&reader)
      owners[partition] = Owner(identity: try reader.text(), name: try reader.text())
    }
    return owners
  }
}
