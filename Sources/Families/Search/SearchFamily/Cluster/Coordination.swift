import EngineAPI
import SearchEngine
import Simulation
import Topologies

/// Carries one client request through the cluster, on the node that received it.
final class Coordination {
  private let request: DistributedRequest
  private let scope: Strictness.Scope
  private let node: SearchNode
  private let done: (Result<Response, EngineError>) -> Void
  private let startedAt: Tick
  /// Runs the request's handler.
  private var waiter: Waiter?
  /// Follows the request's writes, which an async translog can lose.
  var receipt: WriteReceipt?
  private var network: ClusterNetwork { node.network }

  init(
    _ request: DistributedRequest, on node: SearchNode,
    done: @escaping (Result<Response, EngineError>) -> Void
  ) {
    (self.request, self.node, self.done, startedAt) = (request, node, done, node.network.now)
    scope = node.cluster.budget.strictness.scope
  }

  private func finish(_ response: Response) { done(.success(response)) }

  private func fail(_ failure: ClusterFailure) {
    waiter?.abandon()
    finish(failure.response(to: request.request))
  }

  private func deadline(_ timeout: RequestPlan.Timeout) -> Tick {
    startedAt + timeout.milliseconds * Ticks.millisecond
  }

  func start() {
    guard let plan = RequestPlan.make(for: request.request, refuse: finish) else { return }
    switch plan.site {
    case .node: run(plan)
    case .owner(let owner) where owner != node.id && node.state.members[owner] != nil:
      forward(to: owner, plan)
    case .shards, .owner:
      node.wait(atMost: 2 * Ticks.second, until: { [node] in node.hasJoined }) { [self] hasJoined in
        if hasJoined { run(plan) } else { fail(.notRecovered) }
      }
    case .currentState: readState(plan)
    case .master: runOnMaster(plan)
    }
  }

  private func forward(to owner: Int, _ plan: RequestPlan) {
    node.call(
      "search[phase/query/scroll]", to: owner,
      handle: { [request] (owner, respond: @escaping (Result<Response, EngineError>?) -> Void) in
        Coordination(DistributedRequest(request.request), on: owner) { respond($0) }.start()
      },
      done: { [self] result in if let result { done(result) } else { run(plan) } })
  }

  private func readState(_ plan: RequestPlan) {
    node.callMaster(
      "cluster:monitor/state", deadline: max(deadline(plan.masterTimeout), network.now),
      handle: { (_, respond: @escaping (Bool?) -> Void) in respond(true) },
      done: { [self] reply in if reply == nil { fail(.masterNotDiscovered) } else { run(plan) } })
  }

  /// Runs the handler on this node. Ctrl-C can interrupt it until its writes are sent.
  private func run(_ plan: RequestPlan) {
    let (waiter, interrupt) = (Waiter(node.cluster, on: node.id), node.cluster.budget.interrupt)
    self.waiter = waiter
    waiter.run { [self] () throws(EngineError) in
      interrupt.setDeferred(false)
      return try node.catalog.run(request, node.view) { [self] (messages) throws(EngineError) in
        if case .write = messages { interrupt.setDeferred(true) }
        try waiter.wait { (done: @escaping Completion<Void>) in
          send(messages, plan) { done(.success(())) }
        }
        return node.view
      }
    } done: { [self] result in
      guard case .success(let response) = result, plan.isHealthCheck, response.status == 408,
        network.now < deadline(plan.timeout)
      else { return done(result) }
      checkHealthLater(plan)
    }
  }

  private func checkHealthLater(_ plan: RequestPlan) {
    let version = node.state.version + 1
    node.wait(forVersion: version, atMost: deadline(plan.timeout) - network.now) { [self] _ in
      // Elasticsearch's master applies a new state after the other nodes.
      network.after(2 * Ticks.millisecond, on: node.id) { [self] in run(plan) }
    }
  }

  /// - Parameter next: runs when the request has all responses.
  private func send(
    _ messages: DistributedRequest.Messages, _ plan: RequestPlan, next: @escaping () -> Void
  ) {
    switch messages {
    case .read(let reads):
      inParallel(reads, then: next) { shardRequest, done in dispatch(shardRequest, plan, done) }
    case .createIndex(let name): whenWritable(plan) { [self] in create(name, plan, next) }
    case .write(let batches):
      whenWritable(plan) { [self] in
        inParallel(batches, then: next) { batch, done in write(batch, plan, done) }
      }
    }
  }

  private func inParallel<Item>(
    _ items: [Item], then next: @escaping () -> Void,
    start: (Item, _ done: @escaping () -> Void) -> Void
  ) {
    var remainingCount = items.count + 1
    func finishOne() {
      remainingCount -= 1
      if remainingCount == 0 { next() }
    }
    for item in items { start(item, finishOne) }
    finishOne()
  }

  // MARK: - Metadata

  private typealias StepResult = Result<NodeCatalog.DraftResult, EngineError>

  private func runOnMaster(_ plan: RequestPlan) {
    let known = Set(node.state.indices.keys)
    let timeout = plan.timeout.milliseconds * Ticks.millisecond
    node.callMaster(
      "admin request", deadline: max(deadline(plan.masterTimeout), network.now),
      handle: { [request] (master, respond: @escaping ((StepResult, Bool)?) -> Void) in
        let version = master.state.version
        master.submit(
          edit: { draft, view in
            StepResult { () throws(EngineError) in try draft.runInDraft(request, view) }
          },
          done: { (step: StepResult?) in
            guard let step else { return respond(nil) }
            guard master.state.version != version else { return respond((step, true)) }
            master.awaitAcknowledgments(atMost: timeout) { respond((step, $0)) }
          })
      },
      done: { [self] (reply: (StepResult, Bool)?) in
        guard let (step, isAcknowledged) = reply else { return fail(.masterNotDiscovered) }
        guard case .success(.finished(let response)) = step, response.status == 200 else {
          switch step {
          case .success(.needs(let reads)): send(.read(reads), plan) { [self] in runOnMaster(plan) }
          case .success(.finished(let response)): finish(response)
          case .failure(let error): done(.failure(error))
          }
          return
        }
        let created = node.state.indices.keys.filter { !known.contains($0) }.sorted()
        awaitShards(of: created, plan) { [self] areActive in
          let late =
            (isAcknowledged ? [] : ["acknowledged"]) + (areActive ? [] : ["shards_acknowledged"])
          finish(Self.clearing(late, in: response))
        }
      })
  }

  private static func clearing(_ flags: [String], in response: Response) -> Response {
    guard !flags.isEmpty, case .object(let members)? = try? JSON(parsing: response.body) else {
      return response
    }
    let changed = members.map { flags.contains($0.name) ? JSON.Member($0.name, false) : $0 }
    return Response(status: response.status, .object(changed))
  }

  /// Waits for the required copies of new indices, and briefly for the remaining ones.
  private func awaitShards(of names: [String], _ plan: RequestPlan, done: @escaping (Bool) -> Void)
  {
    func areActive() -> Bool {
      names.compactMap { node.state.indices[$0] }.allSatisfy { index in
        let count = requiredCopies(of: index, plan).count
        return index.shards.allSatisfy { $0.activeCount >= count }
      }
    }
    node.wait(atMost: deadline(plan.timeout) - network.now, until: areActive) { [node] areActive in
      node.wait(
        atMost: 100 * Ticks.millisecond,
        until: { node.state.health(of: names).initializingCount == 0 },
        done: { _ in done(areActive) })
    }
  }

  private func create(_ name: String, _ plan: RequestPlan, _ done: @escaping () -> Void) {
    let known = Set(node.state.indices.keys)
    node.editMetadata(
      "auto_create", deadline: deadline(plan.timeout),
      edit: { draft, view in draft.createIndex(name, view) },
      done: { [self] (reply: ClusterFailure??) in
        request.record(creationOf: name, failure: reply ?? .some(.noMaster))
        let created = node.state.indices.keys.filter { !known.contains($0) }.sorted()
        awaitShards(of: created, plan) { _ in done() }
      })
  }

  // MARK: - Writes

  private func whenWritable(_ plan: RequestPlan, _ work: @escaping () -> Void) {
    let timeout = deadline(plan.timeout) - network.now
    node.wait(atMost: timeout, until: { [node] in node.master != nil }) { [self] hasMaster in
      if hasMaster { work() } else { fail(.noMaster) }
    }
  }

  /// `wait_for_active_shards` of the request, or of the index, or of the topology's mode. A mode
  /// counts at most one copy per node, because the others can never be assigned.
  private func requiredCopies(of index: IndexRouting, _ plan: RequestPlan) -> (
    text: String, count: Int
  ) {
    if let text = plan.activeShards ?? node.catalog.activeShards(of: index.name) {
      return (text, Int(text) ?? index.replicaCount + 1)
    }
    let total = min(index.replicaCount + 1, node.voters.count)
    let text =
      switch node.cluster.settings.mode {
      case nil, .asynchronous?: "1"
      case .semiSynchronous?: "\(min(2, total))"
      case .majority?: "\(total / 2 + 1)"
      case .synchronous?: "all"
      }
    return (text, Int(text) ?? total)
  }

  /// Returns the failure that blocks a batch; nil if it can be sent now.
  private func blockingFailure(to batch: ShardBatch, _ plan: RequestPlan) -> ClusterFailure? {
    guard node.master != nil else { return .noMaster }
    guard let shard = node.state[batch.shard], let index = node.state.indices[batch.shard.index]
    else { return nil }
    guard shard.primary?.isStarted == true else {
      return .unavailable(batch, shortage: nil, timeout: plan.timeout.text)
    }
    let (text, count) = requiredCopies(of: index, plan)
    guard shard.activeCount < count else { return nil }
    return .unavailable(
      batch, shortage: (text, shard.activeCount, count), timeout: plan.timeout.text)
  }

  private func write(_ batch: ShardBatch, _ plan: RequestPlan, _ done: @escaping () -> Void) {
    func giveUp(_ failure: ClusterFailure) {
      var failed = batch
      failed.fail(failure)
      request.record(failed)
      done()
    }
    func receive(_ result: ShardBatch?) {
      if let result {
        request.record(result)
        return done()
      }
      guard network.now < deadline(plan.timeout) else {
        return giveUp(
          blockingFailure(to: batch, plan)
            ?? .unavailable(batch, shortage: nil, timeout: plan.timeout.text))
      }
      node.wait(forVersion: node.state.version + 1, atMost: Ticks.second) { [self] _ in
        write(batch, plan, done)
      }
    }
    let timeout = deadline(plan.timeout) - network.now
    node.wait(atMost: timeout, until: { [self] in blockingFailure(to: batch, plan) == nil }) {
      [self] _ in
      if let failure = blockingFailure(to: batch, plan) { return giveUp(failure) }
      guard let primary = node.state[batch.shard]?.primary,
        let index = node.state.indices[batch.shard.index]
      else { return giveUp(.noIndex(batch.shard.index)) }
      let (version, count) = (node.state.version, requiredCopies(of: index, plan).count)
      var batch = batch
      batch.receipt = receipt
      node.call(
        "bulk[s] \(batch.shard)", to: primary.node,
        handle: { [scope] (primary, respond: @escaping (ShardBatch?) -> Void) in
          primary.wait(forVersion: version, atMost: SearchNode.faultTimeout) { _ in
            primary.write(batch, requiredCopies: count, scope: scope, respond: respond)
          }
        }, done: receive)
    }
  }

  // MARK: - Reads

  private func dispatch(
    _ shardRequest: ShardRequest, _ plan: RequestPlan, _ done: @escaping () -> Void
  ) {
    guard shardRequest.isBroadcast else { return sendToOneCopy(shardRequest, plan, done) }
    let shard = node.state[shardRequest.shard]
    var replies: [ShardReply] = []
    func rank(_ reply: ShardReply) -> Int { reply.isPrimary ? -1 : reply.node ?? 0 }
    func record() {
      replies.sort { rank($0) < rank($1) }
      request.record(replies, for: shardRequest)
      done()
    }
    inParallel(shard?.copies ?? [], then: record) { copy, done in
      send(shardRequest, to: copy.node) { reply in
        if let reply { replies.append(reply) }
        done()
      }
    }
  }

  /// Briefly waits for a primary that is starting, as it is right after its node has restarted.
  private func sendToOneCopy(
    _ shardRequest: ShardRequest, _ plan: RequestPlan, _ done: @escaping () -> Void
  ) {
    func isSettled() -> Bool { node.state[shardRequest.shard]?.primary?.isStarted != false }
    node.wait(atMost: Ticks.second, until: isSettled) { [self] _ in
      let shard = node.state[shardRequest.shard]
      let nodes = shard.map { plan.preference.nodes(for: $0, coordinator: node.id) } ?? []
      sendToFirstAvailable(of: nodes[...], shardRequest, done)
    }
  }

  private func sendToFirstAvailable(
    of nodes: ArraySlice<Int>, _ shardRequest: ShardRequest, _ done: @escaping () -> Void
  ) {
    guard let first = nodes.first else {
      request.record([], for: shardRequest)
      return done()
    }
    send(shardRequest, to: first) { [self] reply in
      guard let reply else {
        return sendToFirstAvailable(of: nodes.dropFirst(), shardRequest, done)
      }
      request.record([reply], for: shardRequest)
      done()
    }
  }

  /// Each side briefly waits for the other's cluster state, so that both have the same mapping.
  private func send(
    _ shardRequest: ShardRequest, to target: Int, done: @escaping (ShardReply?) -> Void
  ) {
    let version = node.state.version
    node.call(
      "\(shardRequest.action) \(shardRequest.shard)", to: target,
      handle: { (holder, respond: @escaping ((ShardReply, Int)?) -> Void) in
        holder.wait(forVersion: version, atMost: Ticks.second) { _ in
          respond(holder.handleRead(shardRequest).map { ($0, holder.state.version) })
        }
      },
      done: { [node] (response: (ShardReply, Int)?) in
        node.wait(forVersion: response?.1 ?? 0, atMost: Ticks.second) { _ in done(response?.0) }
      })
  }
}
