import EngineAPI
import Simulation

/// A join or a leave, with the ranges that it streams.
package final class RangeMovement {
  package let node: Int
  package let isJoin: Bool
  /// The ring before and after the movement.
  package let past: Placement
  package let future: Placement
  package internal(set) var streams: [RangeStream] = []
  package internal(set) var isFinished = false
  /// The last statement before a join.
  var precedingRun: StatementRun?

  init(of node: Int, isJoin: Bool, from past: Placement, to future: Placement) {
    (self.node, self.isJoin, self.past, self.future) = (node, isJoin, past, future)
  }

  package var partitionCount: Int { streams.reduce(0) { $0 + $1.partitionCount } }
}

/// Bootstrap and decommission. While ranges are streamed, their future replicas are *pending*: they
/// receive every write and serve no reads. Each range is streamed from the replica that loses it,
/// so every acknowledged write stays on as many replicas as before.
///
/// **Source:** Cassandra 4.0, `StorageService.bootstrap`, `decommission` and `RangeStreamer`.
/// **Differs:** all nodes learn of the change at once, so there is no 30-second ring delay.
extension RingCluster {
  static let memberCountMax = 9

  package func join() throws(EngineError) {
    try checkNoMovement()
    guard present.count < Self.memberCountMax else {
      throw .cluster("a cluster can have at most \(Self.memberCountMax) nodes")
    }
    let location = emptiestLocation
    let current = TokenRing(placement.ring.entries, locations: members.map(\.location))
    let future = Placement(current.adding(location, tokenCount: settings.tokensPerNode))
    let member = try addMember(at: location, .joining)
    let movement = RangeMovement(of: member.id, isJoin: true, from: placement, to: future)
    movement.precedingRun = lastRun
    self.movement = movement
    try save()
    begin(movement)
    try cluster.apply(.start(member.id))
  }

  var emptiestLocation: NodeLocation {
    func emptiest(of count: Int, _ used: [Int]) -> Int {
      (0..<count).min { one, other in used.count { $0 == one } < used.count { $0 == other } } ?? 0
    }
    let locations = present.map(\.location)
    let dataCenter = emptiest(of: settings.dataCenterCount, locations.map(\.dataCenter))
    let racks = locations.filter { $0.dataCenter == dataCenter }.map(\.rack)
    return NodeLocation(dataCenter: dataCenter, rack: emptiest(of: settings.rackCount, racks))
  }

  /// Decommissions a node. If it is stopped, other replicas stream its ranges, as with `nodetool
  /// removenode`. If it is still joining, the join is abandoned.
  package func leave(_ node: Int) throws(EngineError) {
    let member = try presentMember(node)
    if let movement, !movement.isFinished, movement.node == node {
      for stream in movement.streams { stream.isCanceled = true }
      self.movement = nil
      if movement.isJoin { return try remove(member) }
      // Planning again uses other sources if the node has stopped in the meantime.
      member.status = .normal
      try save()
    }
    try checkNoMovement()
    let current = TokenRing(placement.ring.entries, locations: members.map(\.location))
    let future = Placement(current.removing(node))
    for table in database.tables { try check(table, without: member, in: future) }
    let movement = RangeMovement(of: node, isJoin: false, from: placement, to: future)
    (self.movement, member.status) = (movement, .leaving)
    try save()
    begin(movement)
  }

  private func check(_ table: RingTable, without member: RingMember, in future: Placement)
    throws(EngineError)
  {
    for range in placement.ranges(of: member.id, table.strategy) {
      let replicas = placement.replicas(of: range.upperBound, table.strategy)
      guard future.replicas(of: range.upperBound, table.strategy).count >= replicas.count else {
        throw .cluster(
          "without \(member.name), too few nodes remain for the \(table.strategy.factor) replicas "
            + "of \(table.qualifiedName)",
          hint: "Add a node with \\join first, or lower the replication factor.")
      }
      guard replicas.contains(where: isRunning) else {
        throw .cluster(
          "no running node has the data of \(table.qualifiedName) that \(member.name) replicates",
          hint: "Start it first: \\start \(member.name).")
      }
    }
  }

  private func checkNoMovement() throws(EngineError) {
    guard let movement, !movement.isFinished else { return }
    throw .cluster(
      "\(members[movement.node].name) is still \(movement.isJoin ? "joining" : "leaving")",
      hint: "Only one node can join or leave at a time. `\\advance 10s` lets streaming continue.")
  }

  /// Streams again from the start if the folder was closed during a join or leave.
  func resumeMovement(of file: RingFile) {
    guard let member = members.first(where: { $0.status == .joining || $0.status == .leaving })
    else { return }
    let future = Placement(file.ring(of: [.normal, .joining]))
    let resumed = RangeMovement(
      of: member.id, isJoin: member.status == .joining, from: placement, to: future)
    movement = resumed
    begin(resumed)
  }

  // MARK: - Streaming

  private func begin(_ movement: RangeMovement) {
    network.note(movement.isJoin ? "starts to join" : "starts to leave", at: movement.node)
    // A write that began before now does not go to the pending replicas, so it must end first.
    let delay = lastWriteStart.map { $0 + Self.writeTimeout - network.now } ?? 0
    network.after(max(delay, Ticks.millisecond), on: nil) { [self] in
      guard self.movement === movement else { return }
      movement.streams = database.tables.flatMap { streams(of: $0, movement) }
      let each = Self.gathering(movement.streams.count + 1) { [self] result in
        if case .success = result { finish(movement) }
      }
      for stream in movement.streams {
        stream.run(in: self, isBulkLoad: true, retryCount: .max) { isComplete in
          each(isComplete ? .success(()) : .failure(.interrupted()))
        }
      }
      each(.success(()))
    }
  }

  private func streams(of table: RingTable, _ movement: RangeMovement) -> [RangeStream] {
    var transfers: [(source: Int, target: Int, range: ClosedRange<Int64>)] = []
    for range in (movement.isJoin ? movement.future : movement.past).ring.ranges {
      let before = movement.past.replicas(of: range.upperBound, table.strategy)
      let after = movement.future.replicas(of: range.upperBound, table.strategy)
      let losing = before.filter { !after.contains($0) }
      for (index, target) in after.filter({ !before.contains($0) }).enumerated() {
        var sources = index < losing.count ? [losing[index]] : before
        if sources == [movement.node], members[movement.node].process == nil, before.count > 1 {
          sources = before.filter { $0 != movement.node }
        }
        transfers += sources.map { ($0, target, range) }
      }
    }
    return members.indices.flatMap { source in
      members.indices.compactMap { target in
        let ranges = transfers.filter { $0.source == source && $0.target == target }.map(\.range)
        return ranges.isEmpty ? nil : RangeStream(table, ranges, from: source, to: target)
      }
    }
  }

  private func finish(_ movement: RangeMovement) {
    guard self.movement === movement else { return }
    let member = members[movement.node]
    (placement, movement.isFinished, member.status) = (movement.future, true, .normal)
    let moved = counted(movement.partitionCount, "partition")
    do throws(EngineError) {
      guard !movement.isJoin else {
        try save()
        return network.note("has joined, and received \(moved)", at: member.id)
      }
      if let heir = present.first(where: { $0 !== member && $0.process != nil }) {
        try transferHints(from: member, to: heir)
      }
      try remove(member)
      network.note("has left, and \(moved) moved to other nodes", at: member.id)
    } catch { network.note("fails: \(error.message)", at: member.id) }
  }

  private func remove(_ member: RingMember) throws(EngineError) {
    member.status = .left
    try cluster.remove(member.id)
    gossip.remove(member.id)
    try save()
    do throws(DiskError) { try member.disk.restore(DiskImage()) } catch { throw .device(error) }
  }

  // MARK: - Cleanup

  /// Removes the data that a node holds for ranges that it no longer replicates.
  /// - Returns: the number of partitions removed.
  package func cleanUp(_ table: RingTable, on member: RingMember) throws(EngineError) -> Int {
    try checkNoMovement()
    guard let replica = member.replica else { throw ReplicationErrors.down(member.id) }
    let owned = placement.ranges(of: member.id, table.strategy)
    let foreign = placement.ring.ranges.filter { !owned.contains($0) }
    var count = 0
    try replica.forEachPartition(of: table.id, in: foreign) { _ in count += 1 }
    guard count > 0 else { return 0 }
    changes += 1
    try replica.discard(foreign, of: table.id)
    return count
  }
}
