import EngineAPI
import Simulation

/// The identity of a transaction, which all of its requests carry.
struct TransactionOwner {
  let id: Int
  /// The ID of its first attempt, so that a retried transaction eventually becomes the oldest.
  var age = 0
  var gateway = 0
  var schemaVersion = Int.max

  func isOlder(than other: TransactionOwner) -> Bool { (age, id) < (other.age, other.id) }
}

/// The share of a request that concerns some keys of one relation.
struct TransactionPart {
  /// Locks that a leader has granted. The request fails unless the range still has them.
  typealias Grant = (id: Int, keys: KeySpanSet)

  let relation: Int
  var bounds = KeySpan.all
  /// The keys to read or to lock.
  var keys = KeySpanSet()
  var grants: [Grant] = []
  var mutation = RangeMutation()

  /// Whether it only updates the system range, as a sequence does.
  var isBookkeeping: Bool {
    relation == RangeCluster.systemRelation && mutation.schemaVersion == nil
  }

  /// The smallest span that has all of its keys and locks.
  var extent: KeySpan? {
    let sets = ([keys] + grants.map(\.keys)).filter { !$0.isEmpty }
    guard let start = sets.map({ $0.spans[0].start }).min(by: { KeySpan.precedes($0, $1) }) else {
      return nil
    }
    let ends: [[UInt8]?] = sets.map { $0.spans[$0.spans.count - 1].end }
    return KeySpan(start: start, end: ends.max(by: KeySpan.precedes) ?? nil)
  }

  func clipped(to span: KeySpan) -> TransactionPart? {
    guard span != bounds else { return self }
    var part = self
    (part.bounds, part.keys) = (span, keys.clipped(to: span))
    part.grants = grants.map { ($0.id, $0.keys.clipped(to: span)) }.filter { !$0.keys.isEmpty }
    part.mutation.writes = Array(mutation.writes[span.indexes(in: mutation.writes) { $0.key }])
    return part.keys.isEmpty && part.grants.isEmpty ? nil : part
  }
}

enum RangeOperation {
  /// A read without locks. Any replica can serve a stale one.
  case snapshot(Tick, isStale: Bool)
  case read(isExclusive: Bool)
  /// Locks the writes of a transaction that spans ranges.
  case lock
  /// Confirms that a transaction without writes still has its locks.
  case validate
  case commit(others: [TransactionPart])
  case prepare(coordinator: Int)
  case resolve(Tick?)
  case outcome

  var verb: String {
    switch self {
    case .snapshot: "SnapshotRead"
    case .read: "Read"
    case .lock: "Lock"
    case .validate: "CheckLocks"
    case .commit: "Commit"
    case .prepare: "Prepare"
    case .resolve: "Apply"
    case .outcome: "GetOutcome"
    }
  }

  var isFromGateway: Bool {
    switch self {
    case .prepare, .resolve, .outcome: false
    default: true
    }
  }

  /// Whether it ends a prepared transaction, and must therefore never time out.
  var isPersistent: Bool {
    switch self {
    case .resolve, .outcome: true
    default: false
    }
  }
}

struct RangeResult {
  var rows: [RangeRow] = []
  var grant = 0
  var timestamp: Tick?
}

enum RangeReply {
  case done(RangeResult)
  case failed(RangeFailure)
  /// The range has split since the request was addressed.
  case wrongRange
  /// Another reply follows. It names the open transaction that has a conflicting lock, if any.
  case waiting(for: Int?)

  var word: String {
    switch self {
    case .done: "OK"
    case .failed: "refused"
    case .wrongRange: "wrong range"
    case .waiting: "waits"
    }
  }
}

/// A request that has arrived at a replica.
final class RangeRequest {
  /// Identifies the copies of one request.
  let call: AnyObject
  let operation: RangeOperation
  let owner: TransactionOwner
  let part: TransactionPart
  let isRepeated: Bool
  let arrival: Tick
  let activity: Activity?
  let reply: (RangeReply) -> Void
  /// The contents of the last `waiting` reply.
  var reportedBlocker: Int??
  var hasTimer = false

  init(_ leg: RangeCall.Leg, isRepeated: Bool, reply: @escaping (RangeReply) -> Void) {
    (call, operation, owner, part) = (leg, leg.call.operation, leg.call.owner, leg.part)
    (arrival, activity) = (leg.call.network.now, leg.call.network.activity)
    (self.isRepeated, self.reply) = (isRepeated, reply)
  }
}
