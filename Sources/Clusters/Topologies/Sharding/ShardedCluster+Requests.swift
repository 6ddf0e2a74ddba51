import EngineAPI
import Simulation

/// Sends client requests to shards and collects the results.
extension ShardedCluster {
  /// The result from each shard of a request.
  package typealias ShardResults<Result> = [(node: Int, result: Swift.Result<Result, EngineError>)]

  /// Runs the simulation until `end` or until the condition holds.
  func drive(until end: Tick, _ isDone: () -> Bool = { false }) {
    cluster.uninterrupted { network.wait(atMost: end - network.now, until: isDone) }
  }

  /// - Parameter origin: the sender's node; nil for the router.
  func latency(from origin: Int?, to node: Int) -> Tick {
    network.links.latency.draw(&network.random) + network.links.delays[node]
      + cluster.distance(from: origin, to: node)
  }

  /// Runs `work` on several shards, concurrently in simulated time.
  /// - Parameter words: a description of the request, for the trace and `\why`.
  package func dispatch<Result>(
    _ nodes: [Int], _ words: String, for client: ShardClient,
    _ work: (Int) throws(EngineError) -> Result
  ) -> ShardResults<Result> {
    guard !cluster.isShutDown else { return nodes.map { ($0, .failure(.abandoned)) } }
    if client.current?.isLoad == true { return dispatchAtOnce(nodes, words, for: client, work) }
    let (start, trip) = (network.now, client.current?.trip)
    let arrivals = nodes.map { (time: start + latency(from: client.node, to: $0), node: $0) }
      .sorted { ($0.time, $0.node) < ($1.time, $1.node) }
    var responses: ShardResults<Result> = []
    var end = start
    for (time, node) in arrivals {
      drive(until: time)
      waitForSplit(of: node)
      load.recordRequest(to: node)
      client.route.visits.append(.init(node: node, words: words))
      network.noteRequest(words, at: node, sent: start)
      do throws(EngineError) {
        if network.state(of: node) == .paused { drive(until: network.now + Self.clientTimeout) }
        responses.append((node, .success(try work(node))))
      } catch { responses.append((node, .failure(error))) }
      if syncDelay(of: node) > 0 { trip?.diskWait = (node, syncDelay(of: node)) }
      let back = latency(from: client.node, to: node)
      trip?.visit(node, at: start, travelTime: time - start + back)
      end = max(
        end, network.now + cluster.enqueue(on: node, for: trip) + syncDelay(of: node) + back)
    }
    drive(until: end)
    return responses.sorted { $0.node < $1.node }
  }

  /// Lets the time of requests pass whose work the router has already done.
  /// - Parameter count: how often they were sent, one time after the other.
  package func send(_ words: String, to nodes: [Int], count: Int, for client: ShardClient) {
    let start = network.now
    _ = dispatch(nodes, count > 1 ? "\(words), \(count) times" : words, for: client) { _ in }
    guard count > 1, !cluster.isShutDown else { return }
    for node in nodes { load.recordRequest(to: node, count: count - 1) }
    if client.current?.isLoad == true {
      return client.rounds += repeatElement(Round(nodes: nodes), count: count - 1)
    }
    drive(until: start + count * (network.now - start))
  }

  /// Unwraps the results of all shards.
  /// - Throws: the error of the first shard that failed.
  package func results<Result>(_ responses: ShardResults<Result>) throws(EngineError) -> [Result] {
    var results: [Result] = []
    for response in responses { results.append(try response.result.get()) }
    return results
  }

  // MARK: - Statements on one shard

  /// Runs a client's statement on a shard.
  /// - Parameter pinned: the time, if several shards must use the same one.
  package func run(
    _ statement: ClientStatement, at node: Int, for client: ShardClient,
    atMilliseconds pinned: Int64? = nil
  ) throws(EngineError) -> Outcome {
    let running = try running(at: node)
    let session = try session(of: client, at: node)
    if let pinned { running.clock.nowMilliseconds = pinned }
    let outcome: Outcome
    do throws(EngineError) { outcome = try statement.run(in: session) } catch {
      // A failed statement may still have written data.
      try flush(node)
      throw error
    }
    try flush(node)
    return noteWait(outcome, of: client, at: node)
  }

  /// Flushes a shard's engine to its disk, and captures the writes for a split in progress.
  package func flush(_ node: Int) throws(EngineError) {
    guard let running = shards[node].running else { return }
    try running.engine.flushBuffers()
    observeWrites(at: node, isAfterRequest: true)
    let operations = shards[node].disk.takeOperations()
    let count = running.engine.changeCount
    if count != running.changeCount || (count == nil && operations.contains(where: \.isChange)) {
      changes += 1
    }
    running.changeCount = count
    guard !operations.isEmpty, split?.source == node else { return }
    split?.captured.append(DiskStep(label: "", operations: operations))
  }

  /// Runs a client's statement through the router, or directly on the client's shard.
  func execute(_ statement: ClientStatement, for client: ShardClient) throws(EngineError)
    -> Outcome
  {
    let start = network.now
    // The shard map must not change while a statement is executing.
    executingCount += 1
    cluster.ledger.routedReceipt = client.current?.receipt
    for node in shards.indices { observeWrites(at: node, isAfterRequest: false) }
    client.route = Route(statement: statement.label, shardCount: serving.count)
    defer {
      executingCount -= 1
      cluster.ledger.routedReceipt = nil
      if !cluster.isShutDown { continueSplit() }
      client.route.duration = network.now - start
    }
    if client.hasLostTransaction {
      client.hasLostTransaction = false
      throw replication.errors.lostTransaction()
    }
    guard let node = client.node else {
      return try awaitResult(of: try router.execute(statement, for: client, on: self), for: client)
    }
    try router.checkDirect(statement, at: node, of: self)
    client.route.reason = "the statement was addressed to n\(node + 1)"
    let responses = dispatch([node], statement.label, for: client) { (node) throws(EngineError) in
      try run(statement, at: node, for: client)
    }
    return try awaitResult(of: try results(responses)[0], for: client)
  }
}
