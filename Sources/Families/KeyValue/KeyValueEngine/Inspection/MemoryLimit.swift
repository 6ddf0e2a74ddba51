import EngineAPI

/// Memory use relative to `maxmemory`. While it is over the limit, eviction or OOM overrides any
/// other prediction that a view could make about the next command.
struct MemoryLimit: Equatable, Sendable {
  var usedBytes: Int
  /// The `maxmemory` setting; 0 for no limit.
  var maxBytes: Int
  var policy: String
  /// The number of keys that the policy may evict.
  var evictableCount: Int
  /// Whether the next command, of any kind, will trigger eviction.
  var isEvictionDue: Bool

  var isOver: Bool { maxBytes > 0 && usedBytes > maxBytes }

  /// Whether any key may be evicted at the limit.
  var evictsAll: Bool { maxBytes > 0 && policy.hasPrefix("allkeys") }

  /// Whether keys with a TTL may be evicted at the limit.
  var evictsExpiring: Bool { evictsAll || maxBytes > 0 && policy.hasPrefix("volatile") }

  /// A prediction for the next command; nil while memory is within the limit.
  var claim: Claim? {
    guard isOver else { return nil }
    let excess = MemorySize.text(usedBytes - maxBytes)
    guard isEvictionDue else {
      return Claim(
        "SET would be rejected: memory use is \(excess) over maxmemory, and \(reason)",
        shownBy: [.run("SET proof 1", due: "error OOM")])
    }
    return Claim(
      "the next command will trigger \(policy) eviction: memory use is \(excess) over maxmemory",
      shownBy: [
        .inspect("isEvictionDue", of: "kv.memory", due: true), .run("PING"),
        .inspect("isEvictionDue", of: "kv.memory", due: false),
      ])
  }

  /// The reason why no key can be evicted.
  private var reason: String {
    switch EvictionPolicy(rawValue: policy) {
    case .noEviction: "the policy is noeviction"
    case let policy? where policy.isVolatileOnly:
      "\(policy.rawValue) evicts only keys with a TTL, but there are none"
    default: "no keys are left to evict"
    }
  }

  /// The memory used by an empty keyspace.
  private static let emptyBytes =
    Keyspace.databaseCount * Heap.chunkSize(of: EntryTable.slotCountMin * 8)

  /// A hint on how to make a command rejected with OOM succeed.
  var hint: String {
    guard maxBytes >= Self.emptyBytes else {
      let size = MemorySize.text(Self.emptyBytes)
      return "it would succeed with maxmemory above \(size), the size of an empty keyspace"
    }
    let excess = MemorySize.text(max(1, usedBytes - maxBytes))
    return "it would succeed after freeing \(excess), or with maxmemory-policy allkeys-lru"
  }

  /// Experiment steps that remove the memory limit so that later steps can write.
  var stepsRemovingLimit: [Experiment.Step] { maxBytes > 0 ? [.run("CONFIG SET maxmemory 0")] : [] }
}

extension MemoryLimit {
  init(_ keyspace: Keyspace) {
    let settings = keyspace.settings.pointee
    usedBytes = keyspace.heap.usedBytes
    maxBytes = settings.maxMemoryBytes
    policy = settings.evictionPolicy.rawValue
    evictableCount =
      switch settings.evictionPolicy {
      case .noEviction: 0
      case let policy where policy.isVolatileOnly:
        (0..<Keyspace.databaseCount).reduce(0) {
          $0 + keyspace.databases[$1].pointee.expiries.count
        }
      default: keyspace.keyCount
      }
    isEvictionDue = maxBytes > 0 && usedBytes > maxBytes && evictableCount > 0
  }
}

extension Experiment.Step {
  /// The experiment steps that switch a new session to a database.
  static func selecting(_ databaseIndex: Int) -> [Experiment.Step] {
    databaseIndex == 0 ? [] : [.run("SELECT \(databaseIndex)")]
  }
}
