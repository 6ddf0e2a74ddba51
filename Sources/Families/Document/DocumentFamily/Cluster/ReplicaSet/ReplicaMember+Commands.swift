import DocumentEngine
import EngineAPI
import Simulation
import Topologies

/// A command waits for its read concern, runs in the engine, and waits for its write concern.
extension ReplicaMember {
  private typealias Limit = (milliseconds: Int, error: EngineError)

  /// MongoDB's `maxAcceptableLogicalClockDriftSecs`: one year.
  private static let clockDriftSecondsMax: Int64 = 365 * 86_400

  func run(_ request: MemberRequest, done: @escaping (MemberResponse) -> Void) {
    var request = request
    request.startTimer(at: network.now)
    do throws(EngineError) {
      try gossip(request.clusterTime)
      if let reply = try statusReply(to: request) { return done(response(.success(reply))) }
      if request.name == "replSetStepDown" {
        return try stepDown(request.command) { [self] error in
          done(response(error.map { .failure($0) } ?? .success(["ok": 1.0])))
        }
      }
      if request.name == "replSetStepUp" {
        startElection(isDryRun: false)
        model.cluster.changes += 1
        let limit: Limit = (1000, .server(.commandFailed, "Election failed."))
        return wait(until: { [self] in isPrimary }, needsPrimary: false, limits: [limit]) {
          [self] in
          done(response($0.map { .failure($0) } ?? .success(["ok": 1.0])))
        }
      }
      let (read, write) = (
        try ReadConcern(of: request.command), try WriteConcern(of: request.command)
      )
      try checkState(for: request, read)
      let prepare = request.name == "createIndexes" ? awaitCommitQuorum : awaitVisibility
      try prepare(request, read) { [self, request] error in
        guard let error else { return execute(request, read, write, done: done) }
        var failure = response(.failure(error))
        // The build's abort is a write, whose wait for the write concern fails in the same way.
        if request.name == "createIndexes" { failure.concernError = error }
        done(failure)
      }
    } catch { done(response(.failure(error))) }
  }

  private func response(_ result: Result<BSONDocument, EngineError>) -> MemberResponse {
    var response = MemberResponse(result)
    (response.operationTime, response.clusterTime) = (store.last.timestamp, store.clusterTime)
    response.node = id
    return response
  }

  private func gossip(_ time: BSONTimestamp) throws(EngineError) {
    guard time > store.clusterTime else { return }
    let limit = network.milliseconds(at: id) / 1000 + Self.clockDriftSecondsMax
    guard Int64(time.seconds) <= limit, time.increment < 1 << 31 else {
      throw .server(
        .clusterTimeFailsRateLimiter,
        "New $clusterTime, \(time.seconds), is too far from this node's wall clock time")
    }
    store.advanceClock(to: time)
  }

  private func checkState(for request: MemberRequest, _ concern: ReadConcern) throws(EngineError) {
    let command = request.command
    if command.isWriteCommand || command["autocommit"] != nil {
      guard isPrimary, !isSteppingDown else { throw .notWritablePrimary }
    }
    guard command.isReadCommand || concern.level == .linearizable, !isPrimary else { return }
    guard store.hasData else {
      throw .server(.notPrimaryOrSecondary, "node is not in primary or recovering state")
    }
    guard request.allowsSecondary else {
      throw .server(
        .notPrimaryNoSecondaryOk, "not primary and secondaryOk=false",
        hint: "Use a read preference other than 'primary' to read from a secondary.")
    }
    guard concern.level != .linearizable else {
      throw .server(
        .notWritablePrimary, "cannot satisfy linearizable read concern on non-primary node")
    }
  }

  private func timeLimits(of request: MemberRequest) -> [Limit] {
    guard let deadline = request.deadline else { return [] }
    let remaining = max(0, deadline - network.now)
    return [((remaining + Ticks.millisecond - 1) / Ticks.millisecond, .timeLimitExceeded)]
  }

  private func readsCommitted(_ request: MemberRequest, _ concern: ReadConcern) -> Bool {
    (concern.level == .majority || concern.level == .snapshot)
      && request.command["autocommit"] == nil && request.command.isReadCommand
  }

  /// An index build on a collection with documents ends only when enough members are ready.
  private func awaitCommitQuorum(
    _ request: MemberRequest, _: ReadConcern, done: @escaping (EngineError?) -> Void
  ) throws(EngineError) {
    let (command, quorum) = (request.command, request.command["commitQuorum"] ?? "votingMembers")
    func needed() -> Int? {
      quorum == "majority"
        ? configuration.majority
        : quorum == "votingMembers" ? configuration.voters.count : quorum.integer
    }
    guard let count = needed(), (0...configuration.members.count).contains(count) else {
      throw .server(
        .unsatisfiableCommitQuorum,
        "Not enough data-bearing nodes to satisfy commit quorum")
    }
    let namespace = Namespace(
      database: request.database, collection: command["createIndexes"]?.text ?? "")
    let keys = (command["indexes"]?.array ?? []).map { $0.document?["key"] }
    guard count > 1, let collection = store.collection(namespace), collection.storedCount > 0,
      !keys.allSatisfy(collection.indexes.map { $0["key"] }.contains)
    else { return done(nil) }
    appendNoop("startIndexBuild")
    model.cluster.changes += 1
    let target = store.last
    wait(
      until: { [self] in 1 + positions.values.count { $0 >= target } >= needed() ?? 0 },
      needsPrimary: true, limits: timeLimits(of: request), done: done)
  }

  /// Waits until the member's data satisfies a read concern.
  private func awaitVisibility(
    _ request: MemberRequest, _ concern: ReadConcern, done: @escaping (EngineError?) -> Void
  ) throws(EngineError) {
    let isCommitted = readsCommitted(request, concern)
    guard isCommitted || concern.afterTime != nil else { return done(nil) }
    let time = concern.afterTime ?? BSONTimestamp(0)
    guard time <= store.clusterTime else {
      throw .server(
        .invalidOptions,
        "readConcern afterClusterTime value must not be greater than the current clusterTime.")
    }
    advanceOplog(to: time)
    if time > max(store.last.timestamp, awaitedTime) {
      awaitedTime = time
      if let primary { send("appendOplogNote", to: primary) { _, _ in } }
    }
    wait(
      until: { [self] in
        let visible = isCommitted ? store.commitPoint : store.last
        return visible != .zero && visible.timestamp >= time
      }, needsPrimary: false, limits: timeLimits(of: request), done: done)
  }

  private func execute(
    _ request: MemberRequest, _ read: ReadConcern, _ write: WriteConcern,
    done: @escaping (MemberResponse) -> Void
  ) {
    let (command, before) = (request.command, store.last)
    var documents: [BSONDocument] = []
    let wasDeferred = model.cluster.budget.interrupt.setDeferred(false)
    let result = Result { () throws(EngineError) -> BSONDocument in
      try checkState(for: request, read)
      return try perform(request, documents: &documents)
    }
    model.cluster.budget.interrupt.setDeferred(wasDeferred)
    if let failure = store.failure {
      model.cluster.crash(id, because: failure)
      return done(MemberResponse(.failure(failure)))
    }
    // As on one node, a shell does not wait for a transaction that only it could end.
    if let conflict = store.takeConflict(), case .failure = result, let pending = request.pending,
      pending.client.isDriver || conflict.sessionName != pending.client.name
    {
      return awaitEnd(of: conflict, for: pending, limits: timeLimits(of: request)) { [self] error in
        if let error { return done(self.response(.failure(error))) }
        execute(request, read, write, done: done)
      }
    }
    defer {
      if command["autocommit"] != nil || request.name.hasSuffix("Sessions") { resumeWaiters() }
    }
    var response = response(result)
    response.documents = documents
    if readsCommitted(request, read) { response.operationTime = store.commitPoint.timestamp }
    if store.last != before { model.cluster.changes += 1 }
    // A write that changed nothing, such as a retry, still waits for the entries before it.
    let isWrite = command.endsTransaction || command["autocommit"] == nil && command.isWriteCommand
    if isWrite, isPrimary { didWrite(isJournaled: write.isJournaled) }
    guard response.error == nil, request.mode != .dryRun else { return done(response) }
    if isWrite, request.name != "abortTransaction" {
      let written = store.last
      return awaitReplication(write, of: request) { [self] error in
        // After an error, the client may retry the write on another primary.
        if error == nil, written != before { noteWrite(at: written, of: request) }
        response.concernError = error
        done(response)
      }
    }
    guard read.level == .linearizable else { return done(response) }
    // Committing a new entry proves that no other primary was elected before the read.
    appendNoop("linearizable read")
    awaitMajority(limits: timeLimits(of: request)) { error in
      if let error { response.result = .failure(error) }
      done(response)
    }
  }

  /// Waits for a transaction, and aborts it when it is too old.
  private func awaitEnd(
    of conflict: ReplicaStore.Conflict, for pending: PendingStatement, limits: [Limit],
    done: @escaping (EngineError?) -> Void
  ) {
    (pending.timeout, pending.waitsFor) = (0, conflict.sessionName)
    var isWaiting = true
    network.after(conflict.millisecondsLeft * Ticks.millisecond, on: id) { [weak self] in
      guard isWaiting, !pending.isFinished else { return }
      conflict.abort()
      self?.resumeWaiters()
    }
    wait(until: conflict.hasEnded, needsPrimary: true, limits: limits) { [self] error in
      isWaiting = false
      guard pending.isFinished else { return done(error) }
      // A router holds its lock until it has a response.
      if model.isSharded { done(.server(.interrupted, "operation was interrupted")) }
    }
  }

  private func perform(_ request: MemberRequest, documents: inout [BSONDocument])
    throws(EngineError) -> BSONDocument
  {
    let (command, database) = (request.command, request.database)
    switch request.mode {
    case .command:
      let reply = try store.run(command, in: database, for: request.caller, check: request.check)
      guard request.name == "serverStatus", !model.isSharded else { return reply }
      let section = setFields.setting("isWritablePrimary", .bool(isPrimary))
      return reply.removing("ok").setting("repl", .document(section)).setting("ok", 1.0)
    case .fetch: documents = try store.fetch(command, in: database, for: request.caller)
    case .dryRun: try store.shard.dryRun(command, in: database, check: request.check ?? { _, _ in })
    }
    return ["ok": 1.0]
  }

  private func awaitMajority(limits: [Limit], done: @escaping (EngineError?) -> Void) {
    let target = store.last
    wait(
      until: { [self] in store.commitPoint >= target }, needsPrimary: true, limits: limits,
      done: done)
  }

  private func awaitReplication(
    _ concern: WriteConcern, of request: MemberRequest, done: @escaping (EngineError?) -> Void
  ) {
    var limits = timeLimits(of: request)
    if concern.timeoutMilliseconds > 0 {
      let error = EngineError.server(.writeConcernFailed, "waiting for replication timed out")
      limits.append((concern.timeoutMilliseconds, error))
    }
    switch concern.members ?? model.settings.defaultMembers(of: configuration.members.count) {
    case .majority: awaitMajority(limits: limits, done: done)
    case .mode(let name):
      done(
        .server(
          .unknownReplWriteConcern,
          "No write concern mode named '\(name)' found in replica set configuration"))
    case .count(let count):
      let target = store.last
      // A member can leave during the wait.
      func isPossible() -> Bool { count <= configuration.members.count }
      wait(
        until: { [self] in !isPossible() || 1 + positions.values.count { $0 >= target } >= count },
        needsPrimary: true, limits: limits
      ) {
        done(
          isPossible() ? $0 : .server(.unsatisfiableWriteConcern, "Not enough data-bearing nodes"))
      }
    }
  }
}
