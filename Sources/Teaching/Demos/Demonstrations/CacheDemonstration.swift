import ChangeCapture
import EngineAPI
import Simulation

private let clients = Demonstration.Parameter.count("clients", 8, in: 1...32, "concurrent clients")
private let writes = Demonstration.Parameter.percent(
  "writes", 20, in: 0...80, "requests that are writes")

extension Demonstration {
  static let cacheDemonstration = Demonstration(
    name: "cache", summary: "caching strategies: hit rate, stale reads and lost writes",
    family: "sql", source: .engine, parameters: [clients, writes]
  ) { CacheExperiment($0).report() }
}

private struct CacheExperiment {
  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  private func databases() -> MemoryDatabases {
    MemoryDatabases(families: settings.families, seed: settings.seed)
  }

  private func play(_ strategy: CacheStrategy) throws(EngineError) -> CacheRun.Outcome {
    var run = try CacheRun(strategy, databases(), settings.random(for: "clients"))
    return try run.play(
      settings.count(4000, quick: 2000), clientCount: settings[clients],
      writePercent: settings[writes])
  }

  /// Simulates a cache stampede: 50 clients request a price that has just expired.
  /// - Returns: the number of clients that query the table.
  private func stampede(hasLock: Bool) throws(EngineError) -> Int {
    let databases = databases()
    var queryCount = 0
    // All clients check the cache before the first query returns.
    for _ in 0..<50 {
      guard case .reply(.null) = try databases.run("GET hot", in: "kv") else { continue }
      if hasLock, case .reply(.null) = try databases.run("SET hot:lock 1 NX PX 1000", in: "kv") {
        continue
      }
      queryCount += 1
    }
    return queryCount
  }

  /// A thousand requests within a minute for a key that does not exist.
  /// - Returns: how many reach the table.
  private func missingKeyQueryCount(cachesMisses: Bool) throws(EngineError) -> Int {
    let databases = databases()
    var queryCount = 0
    for _ in 0..<1000 {
      if case .reply(.null) = try databases.run("GET none", in: "kv") {
        queryCount += 1
        if cachesMisses { _ = try databases.run("SET none absent EX 10", in: "kv") }
      }
      databases.clock.advance(byMilliseconds: 60)
    }
    return queryCount
  }

  func report() -> DemonstrationReport {
    do throws(EngineError) { return try measured() } catch { return .failed(error) }
  }

  private func measured() throws(EngineError) -> DemonstrationReport {
    var outcomes: [CacheStrategy: CacheRun.Outcome] = [:]
    for strategy in CacheStrategy.allCases { outcomes[strategy] = try play(strategy) }
    func outcome(_ strategy: CacheStrategy) -> CacheRun.Outcome { outcomes[strategy] ?? .init() }
    let rows = CacheStrategy.allCases.map { strategy -> [FigureText] in
      let found = outcome(strategy)
      return [
        "\(strategy.rawValue)", "\(found.hitCount * 100 / max(1, found.readCount)) %",
        "\(found.storeReadCount)", .problems(found.staleCount), .problems(found.wrongCount),
        .problems(found.lostCount),
      ]
    }
    let (aside, behind) = (outcome(.aside), outcome(.writeBehind))
    let locked = outcome(.readThrough).staleCount + outcome(.writeThrough).staleCount
    let titles = ["strategy", "hits", "table reads", "stale reads", "stale at end", "lost writes"]
    let limits = try CacheLimits(settings)
    let (stampedeCount, absentCount) = (
      try stampede(hasLock: true), try missingKeyQueryCount(cachesMisses: true)
    )
    let defenses: [[FigureText]] = [
      ["stampede of 50 clients (lock)", "\(try stampede(hasLock: false))", "\(stampedeCount)"],
      [
        "1,000 misses (negative caching)", "\(try missingKeyQueryCount(cachesMisses: false))",
        "\(absentCount)",
      ],
    ]
    // The race needs a reader and a writer, and is likely only under contention.
    let canRace = settings[clients] > 1 && settings[writes] > 0
    let isContended = settings[clients] >= 8 && (20...50).contains(settings[writes])
    let verdicts: [Verdict?] = [
      Verdict(
        "cache-aside: no stale read", holds: aside.staleCount + aside.wrongCount == 0,
        expected: !canRace
      ).only(if: !canRace || isContended),
      Verdict("read- and write-through: no stale read", holds: locked == 0),
      Verdict(
        "write-behind: unflushed keys lost", behind.lostCount, expected: behind.unwrittenCount),
      Verdict("write-through: lost keys", outcome(.writeThrough).lostCount, expected: 0),
      Verdict("stampede with a lock: table reads", stampedeCount, expected: 1),
      Verdict("misses cached for 10 of 60 s: table reads", absentCount, expected: 6),
    ]
    return DemonstrationReport(
      "\(counted(settings[clients], "client reads and updates", "clients read and update")) "
        + "prices in sql, with kv as the cache. At the end, the power fails.",
      figures: [
        .results(titles, rows),
        .results(["table reads", "unprotected", "protected"], defenses), limits.figure,
      ],
      verdicts: verdicts + limits.verdicts,
      conclusion:
        "cache-aside served \(aside.hitCount) of \(aside.readCount) reads from the cache, "
        + "and \(counted(aside.staleCount, "read was", "reads were")) stale; with a lock for fills "
        + "and writes, \(counted(locked, "read was", "reads were")) stale")
  }
}

extension DemonstrationReport {
  /// The report of a demo in which a statement failed unexpectedly.
  static func failed(_ error: EngineError) -> DemonstrationReport {
    DemonstrationReport(
      "", figures: [], verdicts: [Verdict("every statement succeeds", holds: false)],
      conclusion: error.message)
  }
}
