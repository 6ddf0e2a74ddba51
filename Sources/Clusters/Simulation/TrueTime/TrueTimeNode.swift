import EngineAPI

/// A shard that orders its transactions by timestamps from an uncertain clock, or a client of one.
///
///     client ── write ──► shard   timestamp = TT.now().latest
///                           │     commit wait, until TT.now().earliest > timestamp
///     client ◄─ committed ──┘
///
/// A shard stores one list, and a write appends its transaction's number to it. A read-only
/// transaction takes `TT.now().latest` from the client's clock and reads every shard at that
/// timestamp.
///
/// Invariants:
/// 1. A shard's commit timestamps increase.
/// 2. A shard serves a read only at a safe time: no write can still commit at or below it.
///
/// **Source:** J. C. Corbett et al., "Spanner: Google's Globally-Distributed Database", 2012,
/// section 4.1. Here shards are not replicated, each write is on one shard, and ε is constant.
struct TrueTimeNode: NodeLogic {
  typealias Changes = Effects<Message, Never>

  enum Message: Equatable, Sendable {
    case write(transaction: Int)
    case committed(transaction: Int, timestamp: Tick)
    case read(transaction: Int, timestamp: Tick)
    case snapshot(transaction: Int, [Int])
  }

  struct Version: Equatable, Sendable {
    var transaction: Int
    var timestamp: Tick
    var client: Int
  }

  /// The clock error that the node assumes. The real error may be larger.
  let epsilon: Tick
  let usesCommitWait: Bool
  /// Writes that have a timestamp and are in commit wait, oldest first.
  private(set) var pending: [Version] = []
  private var committed: [Version] = []
  private var waitingReads: [Version] = []
  /// The replies that a client has received and not yet handled.
  var inbox: [(sender: Int, message: Message)] = []

  init(epsilon: Tick, usesCommitWait: Bool) {
    (self.epsilon, self.usesCommitWait) = (epsilon, usesCommitWait)
  }

  /// `TT.now()`: the interval that contains the true time if the clock is within ε of it.
  func interval(around reading: Tick) -> (earliest: Tick, latest: Tick) {
    (reading - epsilon, reading + epsilon)
  }

  mutating func start(from records: [Never], _ effects: inout Changes) {}

  mutating func handle(_ request: ClientRequest, _ effects: inout Changes) {}

  mutating func receive(_ message: Message, from sender: Int, _ effects: inout Changes) {
    switch message {
    case .write(let transaction):
      let previous = (pending.last ?? committed.last)?.timestamp ?? 0
      let timestamp = max(interval(around: effects.now).latest, previous + 1)
      pending.append(Version(transaction: transaction, timestamp: timestamp, client: sender))
    case .read(let transaction, let timestamp):
      waitingReads.append(Version(transaction: transaction, timestamp: timestamp, client: sender))
    case .committed, .snapshot: return inbox.append((sender, message))
    }
    wake(0, &effects)
  }

  mutating func wake(_ timer: Int, _ effects: inout Changes) {
    let (earliest, latest) = interval(around: effects.now)
    while let write = pending.first, !usesCommitWait || write.timestamp < earliest {
      committed.append(pending.removeFirst())
      effects.send(
        .committed(transaction: write.transaction, timestamp: write.timestamp), to: write.client)
    }
    let safeTime = min(latest, pending.first?.timestamp ?? .max) - 1
    for read in waitingReads where read.timestamp <= safeTime {
      let visible = committed.prefix { $0.timestamp <= read.timestamp }.map(\.transaction)
      effects.send(.snapshot(transaction: read.transaction, visible), to: read.client)
    }
    waitingReads.removeAll { $0.timestamp <= safeTime }
    let delays =
      pending.map { $0.timestamp - earliest } + waitingReads.map { $0.timestamp - latest }
    if let delay = delays.filter({ $0 >= 0 }).min() { effects.setTimer(0, after: delay + 1) }
  }

  static func summary(for message: Message) -> String {
    switch message {
    case .write(let transaction): "write T\(transaction)"
    case .committed(let transaction, let time): "T\(transaction) committed at \(Ticks.text(time))"
    case .read(let transaction, let time): "read T\(transaction) at \(Ticks.text(time))"
    case .snapshot(let transaction, let list): "T\(transaction): \(counted(list.count, "row"))"
    }
  }
}
