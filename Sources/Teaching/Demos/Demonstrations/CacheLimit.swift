import ChangeCapture
import EngineAPI

/// The mechanism that removes cache entries: expiry or eviction.
enum CacheLimit: Hashable {
  /// Each entry expires after a fixed TTL, even if the price changes earlier.
  case ttl(seconds: Int)
  /// The cache holds a quarter of all prices, and evicts by the given `maxmemory-policy`.
  case memory(policy: String)

  static let all: [CacheLimit] =
    [.ttl(seconds: 20), .ttl(seconds: 200)]
    + ["noeviction", "allkeys-random", "allkeys-lru", "allkeys-lfu", "volatile-ttl"].map {
      .memory(policy: $0)
    }

  var name: String {
    switch self {
    case .ttl(let seconds): "TTL \(seconds) s"
    case .memory(let policy): policy
    }
  }

  /// The entries' TTL. A `volatile-*` policy needs one, because it evicts only keys that expire.
  var secondsToLive: Int? {
    switch self {
    case .ttl(let seconds): seconds
    case .memory(let policy): policy.hasPrefix("volatile") ? 200 : nil
    }
  }
}

/// Simulates ten requests per second for prices with skewed popularity. Prices change without
/// invalidating the cache.
struct CacheLimitRun {
  /// The counters of kv and of the clients.
  struct Outcome {
    var requestCount = 0
    var hitCount = 0
    /// The number of hits that returned an outdated price.
    var staleCount = 0
    /// The longest time that a returned price had been outdated.
    var staleMillisecondsMax: Int64 = 0
    var filledCount = 0
    /// The number of entries rejected because the cache was full.
    var refusedCount = 0
    var expiredCount = 0
    var evictedCount = 0
    var entryCount = 0

    var hitRate: Double { Double(hitCount) / Double(max(1, requestCount)) }
  }

  private static let keyCount = 200
  private static let requestIntervalMilliseconds: Int64 = 100
  /// The Zipf exponent of key popularity.
  private static let skew = 0.9

  /// Each key's fraction of all requests.
  private static let shares: [Double] = {
    let weights = (1...keyCount).map { Math.pow(Double($0), -skew) }
    let sum = weights.reduce(0, +)
    return weights.map { $0 / sum }
  }()

  private let limit: CacheLimit
  private let databases: MemoryDatabases
  private var random: SeededRandom
  private var outcome = Outcome()
  /// The current price of each key. `staleSince` is when its cached copy became stale.
  private var prices = Array(repeating: 0, count: keyCount)
  private var staleSince = [Int64?](repeating: nil, count: keyCount)

  init(_ limit: CacheLimit, _ databases: MemoryDatabases, _ random: SeededRandom)
    throws(EngineError)
  {
    (self.limit, self.databases, self.random) = (limit, databases, random)
    _ = try databases.run("CREATE TABLE products (id int PRIMARY KEY, price int)", in: "sql")
    _ = try databases.run(
      "INSERT INTO products SELECT n, 0 FROM generate_series(0, \(Self.keyCount - 1)) n", in: "sql")
    if case .memory(let policy) = limit { try limitMemory(forOneIn: 4, policy) }
  }

  /// Measures the memory that all entries need, and sets `maxmemory` to hold `1/part` of them.
  private func limitMemory(forOneIn part: Int, _ policy: String) throws(EngineError) {
    let empty = try counter("used_memory", of: "memory")
    for key in 0..<Self.keyCount { _ = try store(0, key) }
    let full = try counter("used_memory", of: "memory")
    for statement in [
      "FLUSHALL", "CONFIG SET maxmemory \(empty + (full - empty) / part)",
      "CONFIG SET maxmemory-policy \(policy)", "CONFIG RESETSTAT",
    ] { _ = try databases.run(statement, in: "kv") }
  }

  /// Reads a counter from the output of `INFO`.
  private func counter(_ name: String, of section: String) throws(EngineError) -> Int {
    guard case .reply(.bulk(let bytes)) = try databases.run("INFO \(section)", in: "kv") else {
      return 0
    }
    let line = String(decoding: bytes, as: UTF8.self).split(whereSeparator: \.isNewline).first {
      $0.hasPrefix(name + ":")
    }
    return line.flatMap { Int($0.dropFirst(name.utf8.count + 1)) } ?? 0
  }

  private func store(_ price: Int, _ key: Int) throws(EngineError) -> Bool {
    let end = limit.secondsToLive.map { " EX \($0)" } ?? ""
    do throws(EngineError) {
      _ = try databases.run("SET price:\(key) \(price)\(end)", in: "kv")
      return true
    } catch {
      guard error.code == "OOM" else { throw error }
      return false
    }
  }

  mutating func play(_ requestCount: Int) throws(EngineError) -> Outcome {
    for _ in 0..<requestCount {
      try request(for: randomKey())
      if random.chance(1, in: 20) { try change(random.below(Self.keyCount)) }
      databases.clock.advance(byMilliseconds: Self.requestIntervalMilliseconds)
    }
    outcome.requestCount = requestCount
    outcome.expiredCount = try counter("expired_keys", of: "stats")
    outcome.evictedCount = try counter("evicted_keys", of: "stats")
    if case .reply(.integer(let count)) = try databases.run("DBSIZE", in: "kv") {
      outcome.entryCount = Int(count)
    }
    return outcome
  }

  private mutating func randomKey() -> Int {
    var left = Double(random.below(1 << 30)) / Double(1 << 30)
    for (key, share) in Self.shares.enumerated() {
      left -= share
      if left < 0 { return key }
    }
    return 0
  }

  private mutating func request(for key: Int) throws(EngineError) {
    if case .reply(.bulk(let digits)) = try databases.run("GET price:\(key)", in: "kv") {
      outcome.hitCount += 1
      guard Int(String(decoding: digits, as: UTF8.self)) != prices[key] else { return }
      outcome.staleCount += 1
      let age = databases.clock.nowMilliseconds - (staleSince[key] ?? 0)
      outcome.staleMillisecondsMax = max(outcome.staleMillisecondsMax, age)
      return
    }
    let rows = try databases.rows("SELECT price FROM products WHERE id = \(key)", in: "sql")
    let price = Int((rows.first?.first ?? nil) ?? "") ?? 0
    staleSince[key] = nil
    if try store(price, key) {
      outcome.filledCount += 1
    } else {
      outcome.refusedCount += 1
    }
  }

  private mutating func change(_ key: Int) throws(EngineError) {
    prices[key] += 1
    staleSince[key] = staleSince[key] ?? databases.clock.nowMilliseconds
    _ = try databases.run(
      "UPDATE products SET price = \(prices[key]) WHERE id = \(key)", in: "sql")
  }

  // Analytical models.

  /// The expected hit rate with a fixed TTL: a key that is requested `n` times per TTL misses once
  /// in `n + 1` requests.
  ///
  /// **Source:** J. Jung, A. Berger, H. Balakrishnan, "Modeling TTL-based Internet Caches", 2003.
  static func hitRate(secondsToLive seconds: Int) -> Double {
    let count = Double(seconds) * 1000 / Double(requestIntervalMilliseconds)
    return shares.reduce(0) { $0 + $1 * $1 * count / ($1 * count + 1) }
  }

  /// The expected LRU hit rate, by Che's approximation: a key is cached if it was requested within
  /// the time in which `entryCount` distinct keys are requested.
  ///
  /// **Source:** H. Che, Y. Tung, Z. Wang, "Hierarchical Web Caching Systems", 2002.
  static func hitRate(entryCount: Int) -> Double {
    func present(_ share: Double, _ count: Double) -> Double { 1 - Math.exp(-share * count) }
    var (low, high) = (0.0, 1e7)
    for _ in 0..<60 {
      let middle = (low + high) / 2
      let sum = shares.reduce(0) { $0 + present($1, middle) }
      if sum < Double(entryCount) { low = middle } else { high = middle }
    }
    return shares.reduce(0) { $0 + $1 * present($1, high) }
  }
}
