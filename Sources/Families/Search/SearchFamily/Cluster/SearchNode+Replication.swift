import EngineAPI
import SearchEngine
import Simulation
import Topologies

/// Primary-backup replication of one shard, and peer recovery.
///
/// A primary acknowledges a write only when every node in the in-sync set has it. A copy that
/// cannot get the write must first leave that set. Only the master can remove it, and only at the
/// request of the current term's primary. A replaced primary therefore cannot acknowledge a write
/// that its successor lacks.
extension SearchNode {
  /// Runs a batch on the primary.
  /// - Parameter respond: called with nil if the coordinator must retry.
  func write(
    _ batch: ShardBatch, requiredCopies: Int, scope: Strictness.Scope,
    respond: @escaping (ShardBatch?) -> Void
  ) {
    guard let copy = copies[batch.shard], let group = copy.group, let shard = state[batch.shard],
      shard.primary?.isStarted == true, shard.activeCount >= requiredCopies, master != nil
    else { return respond(nil) }
    perform(batch, on: copy, group, scope, after: nil, respond)
  }

  /// - Parameter update: the mapping update that the next write has already waited for.
  private func perform(
    _ batch: ShardBatch, on copy: ShardCopy, _ group: ReplicationGroup, _ scope: Strictness.Scope,
    after update: (position: Int, fields: JSON, failure: ClusterFailure?)?,
    _ respond: @escaping (ShardBatch?) -> Void
  ) {
    guard copy.group === group, let shard = state[batch.shard] else { return respond(nil) }
    assert(isMember && group.term == shard.term, "a primary writes only in its own term")
    var batch = batch
    let before = copy.store.nextSequenceNumber
    let result = cluster.attempt(on: id) { () throws(EngineError) -> JSON? in
      // Unlike a replica, the primary validates the client's writes.
      try cluster.budget.strictness.run(in: scope) { () throws(EngineError) in
        try copy.store.perform(&batch, term: group.term, with: catalog)
      }
    }
    guard let additions = result else { return }
    if copy.store.nextSequenceNumber != before {
      cluster.changes += 1
      if let receipt = batch.receipt as? WriteReceipt { noteWrite(on: copy, for: receipt) }
    }
    guard let fields = additions else {
      group.writes.append(
        ReplicationGroup.Write(
          batch: batch, end: copy.store.nextSequenceNumber,
          targets: requiredNodes(shard, group).filter { group.replicas[$0] != nil },
          startedAt: network.now, respond: respond))
      return replicate(copy)
    }
    if let update, update.position == batch.doneCount, update.fields == fields {
      batch.failNext(update.failure ?? .mappingNotUpdated(batch.shard))
      return perform(batch, on: copy, group, scope, after: nil, respond)
    }
    editMetadata(
      "mapping/auto_put", deadline: network.now + Self.faultTimeout,
      edit: { draft, view in draft.addFields(fields, to: shard.id, view) },
      done: { [self] (reply: ClusterFailure??) in
        if case .none = reply { batch.fail(.masterNotDiscovered) }
        perform(
          batch, on: copy, group, scope, after: (batch.doneCount, fields, reply ?? nil), respond)
      })
  }

  /// Enters the primary's latest operation in the ledger, unless every copy syncs it.
  private func noteWrite(on copy: ShardCopy, for receipt: WriteReceipt) {
    guard copy.store.syncIntervalMilliseconds != nil, let term = copy.group?.term else { return }
    let id = "\(copy.store.id)" + copy.store.id.uuid
    cluster.ledger.add(receipt, at: Int(copy.store.nextSequenceNumber) - 1, in: "\(id) \(term)") {
      WriteLedger.Log(id: id, leaderTerm: term, entryTerm: term)
    }
  }

  /// The other nodes that must have a write before it is acknowledged.
  private func requiredNodes(_ shard: ShardRouting, _ group: ReplicationGroup) -> [Int] {
    let recovered = group.replicas.filter { $0.value.startsAt != nil }.keys
    return Set(shard.inSync).union(recovered).subtracting([id]).sorted()
  }

  /// Retries after a new cluster state, and once per check interval.
  func resume(_ copy: ShardCopy) {
    guard let group = copy.group else { return }
    for replica in group.replicas.values { replica.isBackingOff = false }
    replicate(copy)
    // Without a master, the outcome of a write that lacks a replica cannot be decided.
    while master == nil, let first = group.writes.first,
      network.now - first.startedAt > 2 * Self.faultTimeout
    {
      group.writes.removeFirst().respond(nil)
    }
  }

  /// Advances replication on the primary.
  private func replicate(_ copy: ShardCopy) {
    guard !isStopped, let group = copy.group, let shard = state[copy.store.id] else { return }
    guard shard.primary?.isStarted == true else {
      return report(id, startedAs: copy.assignment, of: copy, group)
    }
    group.replicas = group.replicas.filter { shard.copy(on: $0.key)?.id == $0.value.assignment }
    for other in shard.copies where other.node != id {
      let replica = group.replicas[other.node] ?? ReplicationGroup.Replica(assignment: other.id)
      group.replicas[other.node] = replica
      if replica.hasFailed {
        report(other.node, startedAs: nil, of: copy, group)
        continue
      }
      if !other.isStarted, let start = replica.startsAt, replica.matched ?? -1 >= start {
        report(other.node, startedAs: other.id, of: copy, group)
      }
      if !replica.isBusy, !replica.isBackingOff, replica.matched != copy.store.nextSequenceNumber {
        send(to: other, replica, from: copy, group)
      }
    }
    acknowledgeWrites(of: copy, shard, group)
  }

  private func acknowledgeWrites(
    of copy: ShardCopy, _ shard: ShardRouting, _ group: ReplicationGroup
  ) {
    guard !group.writes.isEmpty else { return }
    let required = requiredNodes(shard, group)
    for node in required where group.replicas[node] == nil {
      report(node, startedAs: nil, of: copy, group)
    }
    let checkpoint =
      required.map { group.replicas[$0]?.matched ?? -1 }.min() ?? copy.store.nextSequenceNumber
    while let first = group.writes.first, first.end <= checkpoint {
      var write = group.writes.removeFirst()
      assert(
        recordAcknowledgment(upTo: write.end, in: shard),
        "every in-sync copy has an acknowledged write")
      let count = write.targets.count(where: { group.replicas[$0]?.matched ?? -1 >= first.end })
      write.batch.setCopies(successful: 1 + count, failed: write.targets.count - count)
      write.respond(write.batch)
    }
    copy.store.trimHistory(keepingFrom: checkpoint)
  }

  /// Reports to the master that a node's copy has recovered, or that it is stale.
  /// - Parameter assignment: nil for a stale copy.
  private func report(
    _ node: Int, startedAs assignment: Int?, of copy: ShardCopy, _ group: ReplicationGroup
  ) {
    guard let master, group.reported.insert(node).inserted else { return }
    let (shard, term) = (copy.store.id, group.term)
    func edit(_ state: inout ClusterState) {
      state.edit(shard, term: term) { routing in
        if let assignment { routing.start(copy: assignment) } else { routing.fail(node: node) }
      }
    }
    call(
      assignment == nil ? "shard/failure" : "shard/started", to: master, isToMaster: true,
      handle: { (master, respond: @escaping (Int?) -> Void) in
        master.submit(
          MasterTask(editState: edit, done: { respond($0 ? master.state.version : nil) }))
      },
      done: { [self] version in
        wait(forVersion: version ?? 0, atMost: Self.faultTimeout) { _ in
          group.reported.remove(node)
        }
      })
  }

  private func send(
    to target: ShardRouting.Copy, _ replica: ReplicationGroup.Replica, from copy: ShardCopy,
    _ group: ReplicationGroup
  ) {
    let transfer = copy.store.transfer(to: replica.position)
    serial += 1
    let (shard, version, message) = (copy.store.id, state.version, (group.term, serial))
    var verb = transfer.isWholeShard ? "recovery/file_chunk" : "recovery/translog_ops"
    if target.isStarted, !transfer.isWholeShard {
      verb = replica.position == nil ? "resync[r]" : "bulk[s][r]"
    }
    replica.isBusy = true
    call(
      "\(verb) \(shard)", to: target.node,
      handle: { (node, respond: @escaping (TransferReply?) -> Void) in
        node.wait(forVersion: version, atMost: Self.faultTimeout) { _ in
          respond(node.receive(transfer, for: shard, assignment: target.id, message))
        }
      },
      done: { [self] reply in
        replica.isBusy = false
        switch reply {
        case .stored(let position)?:
          (replica.position, replica.matched) = (position, position.nextSequenceNumber)
          if replica.startsAt == nil { replica.startsAt = copy.store.nextSequenceNumber }
        case .mismatch(let position)?: (replica.position, replica.matched) = (position, nil)
        case .rejected?: replica.isBackingOff = true
        case nil:
          replica.isBackingOff = true
          replica.hasFailed = !group.writes.isEmpty
        }
        if copy.group === group { replicate(copy) }
      })
  }

  private enum TransferReply {
    case stored(ShardPosition)
    /// The replica's position differs from the one that the primary assumed.
    case mismatch(ShardPosition)
    /// The sender is not this copy's primary in the replica's cluster state.
    case rejected
  }

  private func receive(
    _ transfer: ShardTransfer, for id: ShardID, assignment: Int, _ message: (Int, Int)
  ) -> TransferReply {
    guard let copy = copies[id], copy.assignment == assignment, let shard = state[id],
      shard.term == message.0, message > copy.lastMessage
    else { return .rejected }
    copy.lastMessage = message
    let isStored = cluster.attempt(on: self.id) { () throws(EngineError) in
      try copy.store.receive(transfer)
    }
    guard let isStored else { return .rejected }
    if shard.copy(on: self.id)?.isStarted == false { copy.store.refresh() }
    return isStored ? .stored(copy.store.position) : .mismatch(copy.store.position)
  }
}
