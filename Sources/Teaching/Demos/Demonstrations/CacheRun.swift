import ChangeCapture
import EngineAPI

/// Simulates clients that read and write prices through a kv cache in front of an sql table. Their
/// statements are interleaved at random.
struct CacheRun {
  /// The counters of one run.
  struct Outcome {
    var readCount = 0
    var hitCount = 0
    /// Reads that returned a price older than one that had already been acknowledged.
    var staleCount = 0
    var storeReadCount = 0
    /// Keys whose cache entry differs from the table at the end of the run.
    var wrongCount = 0
    /// Acknowledged writes that are missing from the table after a power failure.
    var lostCount = 0
    /// Keys whose price was only in the cache when the power failed.
    var unwrittenCount = 0
  }

  private struct Client {
    var key = 0
    var steps: [CacheStrategy.Step] = []
    var stepIndex = 0
    var isWrite = false
    var value = 0
    /// The rank of the newest acknowledged price when the operation began. An older result is
    /// stale.
    var minimumRank = 0
  }

  private static let keyCount = 20

  let strategy: CacheStrategy
  let databases: MemoryDatabases
  private var random: SeededRandom
  private var outcome = Outcome()
  private var lastValue = 0
  /// For each key, the rank of each price in write order. `acknowledged` holds the highest
  /// acknowledged rank.
  private var ranks: [[Int: Int]]
  private var acknowledged: [Int]

  init(_ strategy: CacheStrategy, _ databases: MemoryDatabases, _ random: SeededRandom)
    throws(EngineError)
  {
    (self.strategy, self.databases, self.random) = (strategy, databases, random)
    ranks = Array(repeating: [0: 0], count: Self.keyCount)
    acknowledged = Array(repeating: 0, count: Self.keyCount)
    _ = try databases.run("CREATE TABLE products (id int PRIMARY KEY, price int)", in: "sql")
    _ = try databases.run(
      "INSERT INTO products SELECT n, 0 FROM generate_series(0, \(Self.keyCount - 1)) n", in: "sql")
  }

  mutating func play(_ operationCount: Int, clientCount: Int, writePercent: Int)
    throws(EngineError) -> Outcome
  {
    var clients = (0..<clientCount).map { _ in begin(writePercent) }
    var left = operationCount
    var turn = 0
    while left > 0 || clients.contains(where: { $0.stepIndex < $0.steps.count }) {
      let index = random.below(clients.count)
      if clients[index].stepIndex == clients[index].steps.count {
        if left == 0 { continue }
        clients[index] = begin(writePercent)
        left -= 1
      }
      try advance(&clients[index])
      turn += 1
      if strategy == .writeBehind, turn % 20 == 0 { try writeOne() }
    }
    try compareEntries()
    try crash()
    return outcome
  }

  /// Starts a random operation. Half of the operations go to three hot keys.
  private mutating func begin(_ writePercent: Int) -> Client {
    var client = Client()
    client.key = random.chance(1, in: 2) ? random.below(3) : random.below(Self.keyCount)
    client.isWrite = random.below(100) < writePercent
    client.steps = strategy.steps(isWrite: client.isWrite)
    client.minimumRank = acknowledged[client.key]
    if client.isWrite {
      lastValue += 1
      client.value = lastValue
    }
    return client
  }

  // Client steps.

  private func price(_ outcome: EngineAPI.Outcome) -> Int? {
    guard case .reply(.bulk(let digits)) = outcome else { return nil }
    return Int(String(decoding: digits, as: UTF8.self))
  }

  private mutating func advance(_ client: inout Client) throws(EngineError) {
    let (key, step) = (client.key, client.steps[client.stepIndex])
    client.stepIndex += 1
    switch step {
    case .lookUp, .recheck:
      guard let found = price(try databases.run("GET price:\(key)", in: "kv")) else { return }
      client.value = found
      outcome.hitCount += 1
      finish(&client)
      // A hit ends the read, except for releasing the lock if the client has taken it.
      client.stepIndex = client.steps.count - (step == .recheck ? 1 : 0)
    case .lock:
      let reply = try databases.run("SET lock:\(key) 1 NX", in: "kv")
      // If another client holds the lock, retry this step.
      if case .reply(.status) = reply { return }
      client.stepIndex -= 1
    case .load:
      outcome.storeReadCount += 1
      let rows = try databases.rows("SELECT price FROM products WHERE id = \(key)", in: "sql")
      client.value = Int((rows.first?.first ?? nil) ?? "") ?? 0
      if strategy == .none { finish(&client) }
    case .fill:
      let option = strategy == .writeBehind ? " NX" : ""
      _ = try databases.run("SET price:\(key) \(client.value)\(option)", in: "kv")
      finish(&client)
    case .unlock: _ = try databases.run("DEL lock:\(key)", in: "kv")
    case .store:
      _ = try databases.run(
        "UPDATE products SET price = \(client.value) WHERE id = \(key)", in: "sql")
      ranks[key][client.value] = ranks[key].count
      if strategy == .none { finish(&client) }
    case .invalidate:
      _ = try databases.run("DEL price:\(key)", in: "kv")
      finish(&client)
    case .updateCache:
      _ = try databases.run("SET price:\(key) \(client.value)", in: "kv")
      if strategy == .writeBehind {
        ranks[key][client.value] = ranks[key].count
      } else {
        finish(&client)
      }
    case .enqueueWrite:
      _ = try databases.run("RPUSH unwritten \(key)", in: "kv")
      finish(&client)
    }
  }

  /// Records the result that the client receives. Any remaining step only releases the lock.
  private mutating func finish(_ client: inout Client) {
    let rank = ranks[client.key][client.value] ?? 0
    if client.isWrite {
      acknowledged[client.key] = max(acknowledged[client.key], rank)
    } else {
      outcome.readCount += 1
      if rank < client.minimumRank { outcome.staleCount += 1 }
    }
    if client.steps.last != .unlock { client.stepIndex = client.steps.count }
  }

  /// Write-behind: flushes the oldest unwritten price from the cache to the table.
  private func writeOne() throws(EngineError) {
    guard let key = price(try databases.run("LPOP unwritten", in: "kv")),
      let value = price(try databases.run("GET price:\(key)", in: "kv"))
    else { return }
    _ = try databases.run("UPDATE products SET price = \(value) WHERE id = \(key)", in: "sql")
  }

  // Final checks.

  private func stored() throws(EngineError) -> [Int] {
    try databases.rows("SELECT price FROM products ORDER BY id", in: "sql").map {
      Int($0[0] ?? "") ?? 0
    }
  }

  /// Counts entries that differ from the table after all writes have ended. They stay stale until
  /// they expire.
  private mutating func compareEntries() throws(EngineError) {
    if strategy == .writeBehind { return }
    for (key, value) in try stored().enumerated() {
      let entry = price(try databases.run("GET price:\(key)", in: "kv"))
      if let entry, entry != value { outcome.wrongCount += 1 }
    }
  }

  private mutating func crash() throws(EngineError) {
    if strategy == .writeBehind {
      for (key, value) in try stored().enumerated() {
        let entry = price(try databases.run("GET price:\(key)", in: "kv"))
        if let entry, entry != value { outcome.unwrittenCount += 1 }
      }
    }
    try databases.restart()
    for (key, value) in try stored().enumerated() where (ranks[key][value] ?? 0) < acknowledged[key]
    {
      outcome.lostCount += 1
    }
  }
}
