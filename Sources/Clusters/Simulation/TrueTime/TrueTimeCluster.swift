import ConsistencyCheckers
import EngineAPI

/// Shards and clients with skewed clocks on the simulated network, and the history they produce.
struct TrueTimeCluster {
  struct Options: Sendable {
    var shardCount: Int
    var epsilon: Tick
    /// The first shard's clock leads true time by this much, and the last shard's lags by as much.
    var skew: Tick
    /// The mean one-way delay of a message.
    var latency: Tick
    var usesCommitWait: Bool
    /// If set, the lag of the last shard's clock, which overrides `skew`.
    var faultyClockLag: Tick?
  }

  static let clientCount = 2
  /// Late enough that no clock reads a negative time.
  static let startTime = 10 * Ticks.second

  let options: Options
  private(set) var world: World<TrueTimeNode>
  private(set) var history = TrueTimeHistory()
  private var random: SeededRandom

  init(_ options: Options, seed: UInt64) {
    self.options = options
    random = RandomStreams.stream("transactions", seed)
    let node = TrueTimeNode(epsilon: options.epsilon, usesCommitWait: options.usesCommitWait)
    world = World(
      Array(repeating: node, count: options.shardCount + Self.clientCount),
      latency: .uniform(options.latency / 2, options.latency * 3 / 2), seed: seed)
    let (last, skew) = (options.shardCount - 1, options.skew)
    for node in world.members.indices {
      let offset =
        switch node {
        case 0: skew
        case last: -(options.faultyClockLag ?? skew)
        default: random.below(2 * skew + 1) - skew
        }
      world.apply(.skew(node, by: offset))
    }
    world.start()
    world.run(until: Self.startTime)
  }

  /// Starts a write to one shard, or with nil a read-only transaction over all shards.
  mutating func begin(by client: Int, writingTo shard: Int?) {
    let (number, shardCount) = (history.transactions.count + 1, options.shardCount)
    var transaction = TrueTimeHistory.Transaction(
      number: number, client: client, shard: shard, start: world.now)
    world.step(shardCount + client) { node, effects in
      if let shard { return effects.send(.write(transaction: number), to: shard) }
      let timestamp = node.interval(around: effects.now).latest
      transaction.timestamp = timestamp
      for shard in 0..<shardCount {
        effects.send(.read(transaction: number, timestamp: timestamp), to: shard)
      }
    }
    history.transactions.append(transaction)
  }

  /// Processes one event; nil if nothing is left to happen.
  mutating func step() -> World<TrueTimeNode>.StepResult? {
    let result = world.next(until: world.now + 60 * Ticks.second)
    guard case .step(let node)? = result, let reply = world.members[node].node.inbox.popLast()
    else { return result }
    switch reply.message {
    case .committed(let number, let timestamp):
      history.transactions[number - 1].steps = [.append(key: reply.sender, element: number)]
      history.transactions[number - 1].timestamp = timestamp
      finish(number)
    case .snapshot(let number, let list):
      history.transactions[number - 1].steps.append(.read(key: reply.sender, list))
      if history.transactions[number - 1].steps.count == options.shardCount { finish(number) }
    case .write, .read: break
    }
    return result
  }

  private mutating func finish(_ number: Int) {
    history.transactions[number - 1].end = world.now
    world.wake(at: world.now + Ticks.microsecond, with: history.transactions[number - 1].client)
  }

  /// Each client runs one transaction after another. One in three is read-only.
  mutating func run(transactionCount: Int) {
    for client in 0..<Self.clientCount { world.wake(at: world.now, with: client) }
    while let result = step() {
      guard case .wake(let client) = result, history.transactions.count < transactionCount
      else { continue }
      let shard = random.chance(1, in: 3) ? nil : random.below(options.shardCount)
      begin(by: client, writingTo: shard)
    }
  }
}
