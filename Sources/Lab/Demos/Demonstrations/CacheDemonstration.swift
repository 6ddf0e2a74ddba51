import ChangeCapture
import EngineAPI
import Simulation

extension Demonstration {
  static let cacheDemonstration = Demonstration(
    name: "cache", summary: "a cache before a database: what it saves, and when it is wrong",
    family: "sql"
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
    return try run.play(settings.count(4000, quick: 500))
  }

  /// Fifty clients want a price that has just expired.
  /// - Returns: how many of them ask the table.
  private func stampede(hasLock: Bool) throws(EngineError) -> Int {
    let databases = databases()
    var askingCount = 0
    // All of them look before the first has an answer.
    for _ in 0..<50 {
      guard case .reply(.null) = try databases.run("GET hot", in: "kv") else { continue }
      if hasLock, case .reply(.null) = try databases.run("SET hot:lock 1 NX PX 1000", in: "kv") {
        continue
      }
      askingCount += 1
    }
    return askingCount
  }

  /// A thousand questions within a minute for something that does not exist.
  /// - Returns: how many reach the table.
  private func absence(isKept: Bool) throws(EngineError) -> Int {
    let databases = databases()
    var askingCount = 0
    for _ in 0..<1000 {
      if case .reply(.null) = try databases.run("GET none", in: "kv") {
        askingCount += 1
        if isKept { _ = try databases.run("SET none absent EX 10", in: "kv") }
      }
      databases.clock.advance(byMilliseconds: 60)
    }
    return askingCount
  }

  func report() -> DemonstrationReport {
    do throws(EngineError) { return try measured() } catch { return .failed(error) }
  }

  private func measured() throws(EngineError) -> DemonstrationReport {
    var outcomes: [CacheStrategy: CacheRun.Outcome] = [:]
    for strategy in CacheStrategy.allCases { outcomes[strategy] = try play(strategy) }
    func outcome(_ strategy: CacheStrategy) -> CacheRun.Outcome { outcomes[strategy] ?? .init() }
    let rows = CacheStrategy.allCases.map { strategy in
      let found = outcome(strategy)
      return FigureTable.Row([
        strategy.rawValue, "\(found.hitCount * 100 / max(1, found.readCount)) %",
        "\(found.storeReadCount)", "\(found.staleCount)", "\(found.wrongCount)",
        "\(found.lostCount)",
      ])
    }
    let (aside, behind) = (outcome(.aside), outcome(.writeBehind))
    let locked = outcome(.readThrough).staleCount + outcome(.writeThrough).staleCount
    let titles = ["hits", "table asked", "stale reads", "wrong at the end", "lost"]
    let limits = try CacheLimits(settings)
    return DemonstrationReport(
      "Eight clients read prices and change them: sql has them, kv is the cache. In the end the "
        + "power fails.",
      figures: [
        .table(
          FigureTable(
            [.init("")] + titles.map { .init($0, alignsRight: true) }, rows: rows)), limits.figure,
      ],
      verdicts: [
        Verdict(
          "cache-aside: no read is too old",
          holds: aside.staleCount + aside.wrongCount == 0, expected: false),
        Verdict("with a lock for readers and writers", holds: locked == 0),
        Verdict(
          "write-behind: keys lost, of those not written yet", behind.lostCount,
          expected: behind.unwrittenCount),
        Verdict("write-through: keys lost", outcome(.writeThrough).lostCount, expected: 0),
        Verdict(
          "50 want an expired key: the table is asked", try stampede(hasLock: false), expected: 50),
        Verdict("the same, one loads it", try stampede(hasLock: true), expected: 1),
        Verdict("1,000 ask for what is not there", try absence(isKept: false), expected: 1000),
        Verdict(
          "the same, \"absent\" kept for 10 of 60 seconds", try absence(isKept: true), expected: 6),
      ] + limits.verdicts,
      conclusion: "a cache saves \(aside.hitCount) of \(aside.readCount) reads; where a write "
        + "deletes the entry, \(counted(aside.staleCount, "read was", "reads were")) too "
        + "old, and with one lock for both "
        + "\(locked)")
  }
}

extension DemonstrationReport {
  /// A database refused what had to work.
  static func failed(_ error: EngineError) -> DemonstrationReport {
    DemonstrationReport(
      "", figures: [], verdicts: [Verdict("the databases do as they are told", holds: false)],
      conclusion: error.message)
  }
}
