import EngineAPI
import Simulation

/// A nil value deletes the key.
typealias KeyChange = (key: [UInt8], value: [UInt8]?)

/// One transaction's changes to one range.
struct RangeMutation {
  /// Sorted by key.
  var writes: [KeyChange] = []
  var schemaVersion: Int?
  var dropsRange = false
}

/// A participant's vote to commit. It has the locks, so that a new leader can restore them.
struct PrepareRecord {
  let transaction: Int
  let coordinator: Int
  let timestamp: Tick
  let shared: KeySpanSet
  let exclusive: KeySpanSet
  let mutation: RangeMutation
}

/// An entry in a range's Raft log. A nil timestamp means that the transaction aborts.
enum RangeCommand {
  case prepare(PrepareRecord)
  /// The coordinator's decision, with its own range's changes.
  /// - finished: earlier transactions whose participants have all applied the decision.
  case decide(Int, timestamp: Tick?, RangeMutation, participants: [Int], finished: [Int])
  /// A participant applies the decision.
  case resolve(Int, timestamp: Tick?)
  /// - bound: the highest timestamp that the range has assigned, promised or served.
  case split(key: [UInt8], child: Int, voters: NodeSet, bound: Tick)
}

/// The replicated state of a range. It depends only on the log.
struct RangeState {
  /// A coordinator's record of a transaction.
  struct Decision {
    /// Nil for an abort.
    let timestamp: Tick?
    /// The ranges that may not have applied it yet.
    var participants: [Int]
  }

  var span = KeySpan.all
  var rows = VersionStore()
  var prepared: [Int: PrepareRecord] = [:]
  var decisions: [Int: Decision] = [:]
  /// The schema changes, oldest first.
  var schemas: [(timestamp: Tick, version: Int)] = []
  var isDropped = false
  /// The highest timestamp in the log, and the highest one of a commit.
  var bound: Tick = 0
  var lastCommit: Tick = 0
  /// Reads before this timestamp could miss versions that have been removed.
  var horizon: Tick = 0
  /// The highest transaction ID in the log.
  var lastTransaction = 0

  func schemaVersion(at timestamp: Tick) -> Int {
    schemas.last { $0.timestamp <= timestamp }?.version ?? .min
  }

  /// - Returns: the state of the new range, for a split.
  mutating func apply(_ command: RangeCommand) -> RangeState? {
    switch command {
    case .prepare(let record):
      assert(record.timestamp > bound, "4: a prepare timestamp exceeds all earlier timestamps")
      prepared[record.transaction] = record
      (bound, lastTransaction) = (record.timestamp, max(lastTransaction, record.transaction))
    case .decide(let id, let timestamp, let mutation, let participants, let finished):
      assert(decisions[id] == nil, "7: a transaction is decided once")
      assert(timestamp ?? .max > bound, "4: a commit timestamp exceeds all earlier timestamps")
      for earlier in finished { decisions[earlier]?.participants = [] }
      decisions[id] = Decision(timestamp: timestamp, participants: participants)
      lastTransaction = max(lastTransaction, id)
      if let timestamp { commit(mutation, at: timestamp) }
    case .resolve(let id, let timestamp):
      guard let record = prepared.removeValue(forKey: id), let timestamp else { break }
      assert(timestamp >= record.timestamp, "4: a commit does not precede its prepare")
      commit(record.mutation, at: timestamp)
    case .split(let key, _, _, let highest):
      assert(prepared.isEmpty, "8: a split waits for prepared transactions")
      assert(key != span.start && span.contains(KeySpan(key: key)), "8: both halves have keys")
      bound = max(bound, highest)
      let upper = rows.split(at: key)
      var child = self
      (child.rows, child.decisions, child.span.start, span.end) = (upper, [:], key, key)
      return child
    }
    return nil
  }

  private mutating func commit(_ mutation: RangeMutation, at timestamp: Tick) {
    assert(
      span.indexes(in: mutation.writes) { $0.key } == mutation.writes.indices,
      "8: a range stores only its own keys")
    rows.apply(mutation.writes, at: timestamp)
    (bound, lastCommit) = (max(bound, timestamp), max(lastCommit, timestamp))
    if let version = mutation.schemaVersion { schemas.append((timestamp, version)) }
    if mutation.dropsRange { isDropped = true }
    let oldest = timestamp - RangeSettings.retention
    guard oldest > horizon + RangeSettings.retention / 4 else { return }
    horizon = oldest
    rows.collectGarbage(before: oldest)
    // An abort can be forgotten, because a coordinator without a record aborts again.
    decisions = decisions.filter { $1.timestamp ?? 0 > oldest || !$1.participants.isEmpty }
  }
}
