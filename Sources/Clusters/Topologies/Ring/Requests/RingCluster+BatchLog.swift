import EngineAPI
import Simulation

/// Logged batches. The coordinator first stores the whole batch on two other nodes. If it does not
/// remove the batch again in time, they send its updates to the replicas.
///
/// **Source:** Cassandra 4.0, `StorageProxy.mutateAtomically` and `BatchlogManager`.
extension RingCluster {
  func logBatch(
    _ updates: [PartitionData], _ plans: [ReplicaPlan], _ run: StatementRun,
    done: @escaping Completion<Void>
  ) {
    let coordinator = members[run.coordinator]
    let holders = batchLogHolders(of: coordinator)
    guard !holders.isEmpty else {
      let cause = "A logged batch stores its batch log on another node of the data center."
      return done(.failure(unavailable("ONE", upCount: 0, of: 1, cause)))
    }
    let batch = NodeStore.Entry(
      key: NodeStore.batchKey(id: coordinator.time.nextTimestamp(), coordinator: coordinator.id),
      createdMilliseconds: coordinator.time.nowMilliseconds, updates: updates)
    var (stored, isOpen) = (NodeSet(), true)
    changes += 1
    for node in holders {
      network.request(("BATCH_STORE_REQ", "BATCH_STORE_RSP"), from: coordinator.id, to: node) {
        [self] in
        attempt(on: node, run) { (_) throws(EngineError) in
          try members[node].record { (store) throws(EngineError) in
            try store.addBatch(batch, replayableFrom: network.now + 2 * Self.writeTimeout)
          }
        }
      } receive: { [self] in
        stored.insert(node)
        guard isOpen, stored.count == holders.count else { return }
        isOpen = false
        send(updates, plans, run) { [self] result in
          if case .success = result { removeBatch(batch.key, from: holders, run) }
          done(result)
        }
      }
    }
    network.after(Self.writeTimeout, on: coordinator.id) { [self] in
      guard isOpen else { return }
      isOpen = false
      let silent = names(holders.filter { !stored.contains($0) }) + " (batch log)"
      let timeout = errors.tooFewResponses(
        isRead: false, stored.count, of: holders.count, silent: silent)
      done(.failure(run.replicaFailure ?? timeout))
    }
  }

  /// Up to two live nodes of the coordinator's data center, on other racks if possible.
  private func batchLogHolders(of coordinator: RingMember) -> [Int] {
    let others = present.filter {
      $0 !== coordinator && $0.status != .joining
        && $0.location.dataCenter == coordinator.location.dataCenter
    }
    guard !others.isEmpty else { return [coordinator.id] }
    let live = others.filter { gossip.liveNodes[coordinator.id].contains($0.id) }
    let rack = coordinator.location.rack
    return (live.filter { $0.location.rack != rack } + live.filter { $0.location.rack == rack })
      .prefix(2).map(\.id)
  }

  private func removeBatch(_ key: [UInt8], from holders: [Int], _ run: StatementRun) {
    for node in holders {
      network.send("BATCH_REMOVE_REQ", from: run.coordinator, to: node) { [self] in
        attempt(on: node) { (process) throws(EngineError) in try process.store.removeBatch(key) }
      }
    }
  }

  /// A replayed update is stored as a hint for each replica, so that it survives another crash.
  func replayBatches(on member: RingMember, _ store: NodeStore, before time: Tick? = nil)
    throws(EngineError)
  {
    let due = store.batches.filter { $0.value <= time ?? network.now }.keys
    for key in due.sorted(by: { $0.lexicographicallyPrecedes($1) }) {
      guard let batch = try store.batch(key) else { continue }
      network.note("replays a logged batch", at: member.id)
      for update in batch.updates {
        try hintAllReplicas(update, createdMilliseconds: batch.createdMilliseconds, in: store)
      }
      try store.removeBatch(key)
    }
  }
}
