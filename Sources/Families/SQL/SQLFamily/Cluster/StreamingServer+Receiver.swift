import EngineAPI
import SQLEngine
import Simulation
import Topologies

/// A standby's end of its replication connection.
struct WALReceiver {
  /// The node that `primary_conninfo` names.
  var upstream: Int?
  var applicationName = ""
  /// The ID of the current connection. Messages from other connections are ignored.
  var connection = 0
  var isStreaming = false
  /// When a message last arrived, or the last attempt to connect began.
  var lastContact: Tick = 0
  var receiptMilliseconds: Int64 = 0
  var start = TimelineHistory.Position(timeline: 1, lsn: 0)
  var latestEndLSN: UInt64 = 0
  /// The reason why this node cannot stream from its upstream node; nil if none is known.
  var failureReason: String?
  /// When replay began waiting for a conflicting read-only transaction.
  var conflictStart: Tick?
}

/// The WAL receiver and the startup process of a standby.
extension StreamingServer {
  /// `wal_retrieve_retry_interval`.
  private static let retryInterval = 5 * Ticks.second

  /// `max_standby_streaming_delay`, whose value -1 means no limit.
  private var conflictDelayMax: Tick {
    let text = database.settings["max_standby_streaming_delay"] ?? "30s"
    guard let count = Int(text.prefix(while: \.isNumber)) else { return .max }
    let units: [Substring: Int] = ["s": 1000, "min": 60_000, "h": 3_600_000, "d": 86_400_000]
    return count * (units[text.drop(while: \.isNumber)] ?? 1) * Ticks.millisecond
  }

  private var status: StandbyStatus {
    StandbyStatus(
      node: id, connection: receiver.connection, flushLSN: database.flushLSN,
      replayLSN: database.replayLSN)
  }

  /// Switches to another upstream node, or stops streaming if `node` is nil.
  func follow(_ node: Int?, as applicationName: String) {
    let node = node == id ? nil : node
    guard node != receiver.upstream || applicationName != receiver.applicationName else { return }
    if let old = receiver.upstream, receiver.isStreaming {
      let (id, connection) = (self.id, receiver.connection)
      send("CopyDone", to: old) { (upstream) throws(EngineError) in
        if upstream.senders[id]?.connection == connection { upstream.senders[id] = nil }
      }
    }
    (receiver.upstream, receiver.applicationName, receiver.failureReason) = (
      node, applicationName, nil
    )
    disconnect()
    connect()
  }

  func disconnect() {
    (receiver.isStreaming, receiver.connection) = (false, model.newConnectionID())
    receiver.lastContact = network.now - Self.retryInterval
  }

  func connect() {
    guard let upstream = receiver.upstream else { return }
    receiver.lastContact = network.now
    let (status, history, name) = (self.status, self.history, receiver.applicationName)
    let wantsBackup = model.store != nil
    send("START_REPLICATION", to: upstream) { (server) throws(EngineError) in
      try server.accept(status, named: name, history: history, wantsBackup: wantsBackup)
    }
  }

  func didConnect(_ connection: Int, history: TimelineHistory) throws(EngineError) {
    guard connection == receiver.connection, let upstream = receiver.upstream else { return }
    if history != self.history {
      // More WAL may have arrived since the request that the upstream node has checked.
      guard self.history.divergence(from: history, endingAt: database.flushLSN) == nil else {
        return disconnect()
      }
      network.note("follows n\(upstream + 1) on timeline \(history.current)", at: id)
      file.history = history
      try file.write(to: disk)
      closeSenders()
    }
    (receiver.isStreaming, receiver.failureReason, receiver.start) = (true, nil, position)
    receiver.latestEndLSN = database.flushLSN
    noteContact()
  }

  /// Makes cascading standbys reconnect, so that they learn of a new timeline.
  func closeSenders() {
    for (node, sender) in senders.sorted(by: { $0.key < $1.key }) {
      send("CopyDone", to: node) { (standby) throws(EngineError) in
        guard standby.receiver.connection == sender.connection else { return }
        standby.disconnect()
        standby.connect()
      }
    }
    senders = [:]
  }

  /// The upstream node has a different history, or has removed the WAL that this node needs.
  func cannotStream(_ connection: Int, history theirs: TimelineHistory, backup: DiskImage?)
    throws(EngineError)
  {
    guard connection == receiver.connection, let upstream = receiver.upstream else { return }
    if let backup { return try rejoin(upstream, backup, history: theirs) }
    var obstacle = "n\(upstream + 1) has already removed the WAL that \(name) needs"
    if let fork = history.divergence(from: theirs, endingAt: database.flushLSN) {
      let lsn = ReplicatedDatabase.text(ofLSN: fork.lsn)
      obstacle = "\(name) has WAL after \(lsn) that n\(upstream + 1) lacks"
    }
    if obstacle != receiver.failureReason { network.note("cannot stream: \(obstacle)", at: id) }
    (receiver.isStreaming, receiver.failureReason) = (false, obstacle)
  }

  func receive(_ message: WALMessage) throws(EngineError) {
    guard message.connection == receiver.connection, receiver.isStreaming else { return }
    guard message.history == history else { return disconnect() }
    noteContact()
    receiver.latestEndLSN = max(receiver.latestEndLSN, message.endLSN)
    database.retainedLSN = message.retainedLSN
    guard message.startLSN <= database.flushLSN else { return report(hasGap: true) }
    assert(isStandby, "only a standby receives WAL")
    try database.receive(message.records)
    try replay()
    guard isAlive else { return }
    report(isRoutine: message.records.isEmpty)
    stream()
  }

  private func noteContact() {
    receiver.lastContact = network.now
    receiver.receiptMilliseconds = cluster.nodes[id].nowMilliseconds
  }

  private func report(hasGap: Bool = false, isRoutine: Bool = false) {
    guard receiver.isStreaming, let upstream = receiver.upstream else { return }
    var update = status
    assert(update.replayLSN <= update.flushLSN, "only flushed WAL is replayed")
    update.hasGap = hasGap
    send(isRoutine ? "heartbeat reply" : "StandbyStatusUpdate", to: upstream) {
      [update] (server) throws(EngineError) in server.receive(update)
    }
  }

  private func replay() throws(EngineError) {
    let isOverdue = receiver.conflictStart.map { network.now - $0 >= conflictDelayMax }
    do throws(EngineError) {
      let isDone = try database.replay(cancelsConflicts: isOverdue ?? (conflictDelayMax == 0))
      receiver.conflictStart = isDone ? nil : receiver.conflictStart ?? network.now
    } catch {
      // The WAL is on the disk, and crash recovery can apply every kind of record.
      network.note("restarts to replay its WAL: \(error.message)", at: id)
      try model.restart(id)
    }
  }

  func replayAndReport() throws(EngineError) {
    let before = database.replayLSN
    try replay()
    if isAlive, database.replayLSN != before { report() }
  }

  /// Checks the replication connection once per second.
  func checkReceiver() throws(EngineError) {
    guard isAlive else { return }
    if receiver.isStreaming, network.now - receiver.lastContact >= Self.connectionTimeout {
      network.note("terminates its WAL receiver: timeout", at: id)
      disconnect()
    }
    guard network.now - receiver.lastContact >= Self.retryInterval else { return }
    // A status update also detects whether the other end has dropped the connection.
    if receiver.isStreaming {
      if network.now - receiver.lastContact >= 3 * Self.retryInterval { report(isRoutine: true) }
    } else {
      connect()
    }
  }

  var receiverStatus: WALReceiverStatus? {
    guard receiver.isStreaming, let upstream = receiver.upstream else { return nil }
    let address = cluster.address(of: upstream)
    var status = WALReceiverStatus(host: address.host, port: address.port)
    (status.startLSN, status.startTimeline) = (receiver.start.lsn, receiver.start.timeline)
    status.latestEndLSN = receiver.latestEndLSN
    status.receiptTime = receiver.receiptMilliseconds * 1000
    return status
  }
}
