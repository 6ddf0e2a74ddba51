import EngineAPI
import KeyValueEngine
import Simulation
import Topologies

/// The command stream: PSYNC, the entries, and their acknowledgments.
///
/// **Source:** replication.c in Redis 7.0. **Differs:** the simulated network can lose messages, so
/// the primary resends from its backlog where TCP would retransmit.
extension RedisServer {
  typealias Entry = ReplicationHistory.Entry

  func runReplicationCron() {
    let (now, timeout) = (network.now, seconds(.timeout))
    for replica in replicas where now - replica.lastHeard > timeout {
      note("disconnects the replica n\(replica.node + 1) after repl-timeout")
      reset(replica.connection, of: replica.node)
    }
    guard primary != nil else {
      guard !replicas.isEmpty, now - lastPing >= seconds(.pingPeriod) else { return }
      lastPing = now
      return feed(.ping)
    }
    guard let link, link.isUp else { return connectToPrimary(isRetry: true) }
    guard now - link.lastHeard > timeout else { return acknowledge(.heartbeat) }
    note("loses the link to its primary after repl-timeout")
    closeLink()
  }

  // MARK: - Primary

  func feed(_ content: ReplicationHistory.Content) { forward(history.entry(for: content)) }

  private func forward(_ entry: Entry) {
    history.append(entry, backlogSizeBytes: node.setting(.backlogSize))
    for replica in replicas { stream([entry], to: replica) }
  }

  private func stream(_ entries: [Entry], to replica: Replica) {
    guard let first = entries.first, let last = entries.last else { return }
    let verb =
      switch last.content {
      case _ where entries.count > 1:
        "resent commands, offsets \(first.offsets.lowerBound) to \(last.offsets.upperBound)"
      case .record: "command stream, offset \(last.offsets.upperBound)"
      case .ping: "heartbeat PING"
      case .acknowledgmentRequest: "REPLCONF GETACK"
      }
    send(verb, to: replica.node) { [id, historyID = history.id] in
      $0.receive(entries, of: historyID, on: replica.connection, from: id)
    }
  }

  private func handleSync(of replica: Int, on connection: Int, id known: String, offset: Int) {
    // A replica serves replicas of its own only while its link is up.
    guard primary == nil || link?.isUp == true else { return }
    let common = history.commonOffset(withID: known)
    let isPartial = offset <= common ?? -1 && offset >= history.backlogStart
    let (newID, end) = (history.id, history.offset)
    let isRepeated = replicas.contains { $0.connection == connection }
    replicas.removeAll { $0.node == replica }
    replicas.append(
      Replica(
        node: replica, connection: connection, acknowledged: isPartial ? offset : 0,
        lastHeard: network.now, expected: 0))
    replicas.sort { $0.node < $1.node }
    guard !isPartial else {
      if !isRepeated { resyncCounts.partial += 1 }
      let entries = history.entries(after: offset)
      return send("+CONTINUE", to: replica) { $0.continueSync(on: connection, newID, entries) }
    }
    if !isRepeated { resyncCounts.full += 1 }
    if !isRepeated, offset > 0 { resyncCounts.refused += 1 }
    let (dataset, new) = (
      node.dataset,
      ReplicationHistory(id: newID, offset: end, firstID: history.firstID, lineage: history.lineage)
    )
    send("+FULLRESYNC with a snapshot", to: replica) {
      $0.load(dataset, new, common: common, on: connection)
    }
  }

  private func handleAcknowledgment(
    _ offset: Int, of historyID: String, _ reason: AcknowledgmentReason, on connection: Int,
    from sender: Int
  ) {
    guard historyID == history.id,
      let index = replicas.firstIndex(where: { $0.connection == connection })
    else { return reset(connection, of: sender) }
    let replica = replicas[index]
    replicas[index].acknowledged = max(replica.acknowledged, offset)
    replicas[index].lastHeard = network.now
    if reason == .heartbeat { replicas[index].expected = history.offset }
    if reason == .gap || reason == .heartbeat && offset < replica.expected {
      guard offset >= history.backlogStart else { return reset(connection, of: sender) }
      stream(history.entries(after: offset), to: replica)
    }
    for wait in waits where acknowledgedCount(of: wait.offset) >= wait.count { finishWait(wait.id) }
  }

  /// Closes a connection, and reports that to its other end.
  private func reset(_ connection: Int, of other: Int) {
    replicas.removeAll { $0.connection == connection }
    send("connection reset", to: other) { server in
      server.replicas.removeAll { $0.connection == connection }
      guard server.link?.connection == connection else { return }
      server.linkDidFail()
      server.connectToPrimary()
    }
  }

  func disconnectReplicas() {
    for replica in replicas { reset(replica.connection, of: replica.node) }
  }

  // MARK: - WAIT

  func acknowledgedCount(of offset: Int) -> Int { replicas.count { $0.acknowledged >= offset } }

  /// Waits until some replicas have acknowledged an offset, and reports how many have.
  /// - Returns: the ID of the wait.
  @discardableResult
  func wait(
    for count: Int, offset: Int, timeout: Tick?, done: @escaping (Result<Int, EngineError>) -> Void
  ) -> Int {
    let waitID = deployment.nextNumber()
    waits.append(Wait(id: waitID, offset: offset, count: count, done: done))
    guard acknowledgedCount(of: offset) < count else {
      finishWait(waitID)
      return waitID
    }
    feed(.acknowledgmentRequest)
    if let timeout { network.after(timeout, on: id) { [weak self] in self?.finishWait(waitID) } }
    return waitID
  }

  private func finishWait(_ waitID: Int) {
    guard let index = waits.firstIndex(where: { $0.id == waitID }) else { return }
    let wait = waits.remove(at: index)
    assert(areAcknowledgmentsAccurate, "WAIT counts only offsets that replicas have reached")
    wait.done(.success(acknowledgedCount(of: wait.offset)))
  }

  // MARK: - Replica

  private enum AcknowledgmentReason {
    case heartbeat, request, gap
  }

  func connectToPrimary(isRetry: Bool = false) {
    guard let primary else { return }
    let connection = link?.connection ?? deployment.nextNumber()
    link = Link(connection: connection, lastHeard: network.now)
    send(isRetry ? "heartbeat PSYNC" : "PSYNC", to: primary) {
      [id, known = history.id, offset = history.offset] in
      $0.handleSync(of: id, on: connection, id: known, offset: offset)
    }
  }

  func linkDidFail() {
    if link?.isUp == true { linkDownSince = network.now }
    link = nil
  }

  func closeLink() {
    if let link, let primary { reset(link.connection, of: primary) }
    linkDidFail()
  }

  /// - Returns: whether the connection was waiting for the reply to its PSYNC.
  private func establish(_ connection: Int) -> Bool {
    guard link?.connection == connection, link?.isUp == false else { return false }
    link = Link(connection: connection, isUp: true, lastHeard: network.now)
    return true
  }

  private func continueSync(on connection: Int, _ newID: String, _ entries: [Entry]) {
    guard establish(connection), let primary else { return }
    assert(isPrefix(ofHistory: newID), "a partial resynchronization continues a shared history")
    if newID != history.id {
      history.shift(to: newID)
      disconnectReplicas()
    }
    note("partial resynchronization with n\(primary + 1) from offset \(history.offset)")
    receive(entries, of: newID, on: connection, from: primary)
    acknowledge(.request)
  }

  private func load(_ dataset: Dataset, _ new: ReplicationHistory, common: Int?, on connection: Int)
  {
    guard establish(connection), let primary else { return }
    discardedWriteCount = common.map { history.entries(after: $0).count { $0.write != nil } } ?? 0
    let before = node.keyCount
    disconnectReplicas()
    history = new
    guard cluster.attempt(on: id, { () throws(EngineError) in try node.load(dataset) }) != nil
    else { return }
    let loss =
      discardedWriteCount > 0
      ? " discards \(counted(discardedWriteCount, "write"))"
      : ": \(counted(node.keyCount, "key")), previously \(before)"
    network.note(
      "full resynchronization with n\(primary + 1)\(loss)", at: id, isLoss: discardedWriteCount > 0)
    acknowledge(.request)
  }

  private func receive(
    _ entries: [Entry], of historyID: String, on connection: Int, from sender: Int
  ) {
    guard link?.connection == connection else { return reset(connection, of: sender) }
    guard link?.isUp == true else { return }
    // A retried PSYNC can reach a primary that has restarted since it replied to the first one.
    guard historyID == history.id else { return closeLink() }
    link?.lastHeard = network.now
    var isAcknowledgmentDue = entries.count > 1
    for entry in entries where entry.offsets.lowerBound >= history.offset {
      guard entry.offsets.lowerBound == history.offset else {
        if link?.reportedGap != history.offset { acknowledge(.gap) }
        link?.reportedGap = history.offset
        return
      }
      switch entry.content {
      case .record(let record):
        guard cluster.attempt(on: id, { () throws(EngineError) in try node.apply(record) }) != nil
        else { return }
      case .ping: break
      case .acknowledgmentRequest: isAcknowledgmentDue = true
      }
      forward(entry)
    }
    assert(isPrefix(ofHistory: historyID), "a replica is never ahead of its primary")
    if isAcknowledgmentDue { acknowledge(.request) }
    bus?.continueManualFailover()
  }

  private func acknowledge(_ reason: AcknowledgmentReason) {
    guard let link, let primary else { return }
    let offset = history.offset
    let verb = reason == .heartbeat ? "heartbeat REPLCONF ACK" : "REPLCONF ACK \(offset)"
    send(verb, to: primary) { [id, historyID = history.id] in
      $0.handleAcknowledgment(offset, of: historyID, reason, on: link.connection, from: id)
    }
  }
}
