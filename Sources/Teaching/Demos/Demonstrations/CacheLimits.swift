import EngineAPI
import Simulation

/// The hit rate and stale reads of caches that rely on expiry or eviction.
struct CacheLimits {
  private let settings: Demonstration.Settings
  private var runs: [(limit: CacheLimit, found: CacheLimitRun.Outcome)] = []

  init(_ settings: Demonstration.Settings) throws(EngineError) {
    self.settings = settings
    for limit in CacheLimit.all {
      let databases = MemoryDatabases(families: settings.families, seed: settings.seed)
      var run = try CacheLimitRun(limit, databases, settings.random(for: "limits"))
      runs.append((limit, try run.play(settings.count(10_000, quick: 1500))))
    }
  }

  var figure: Figure {
    let rows = runs.map { limit, found in
      FigureTable.Row([
        limit.name, "\(Int((found.hitRate * 100).rounded())) %", "\(found.staleCount)",
        "\(found.expiredCount)", "\(found.evictedCount)", "\(found.refusedCount)",
      ])
    }
    let titles = ["hits", "stale reads", "expired", "evicted", "rejected"]
    return .stack([
      .text(
        "Without invalidation, entries expire (TTL), or are evicted from a cache that holds a "
          + "quarter of the keys."),
      .table(
        FigureTable([.init("")] + titles.map { .init($0, alignsRight: true) }, rows: rows)),
    ])
  }

  /// Compares kv's counters with the expected values.
  var verdicts: [Verdict] {
    let tolerance = settings.isQuick ? 0.08 : 0.03
    let unaccountedCount = runs.reduce(0) { count, run in
      count + run.found.filledCount - run.found.entryCount - run.found.expiredCount
        - run.found.evictedCount
    }
    var verdicts = [
      Verdict("entries not cached, expired or evicted", unaccountedCount, expected: 0)
    ]
    for (limit, found) in runs {
      switch limit {
      case .ttl(let seconds):
        let share = CacheLimitRun.hitRate(secondsToLive: seconds)
        verdicts += [
          Verdict(
            "\(limit.name): hit rate, n/(n+1)", found.hitRate, expected: share,
            within: tolerance),
          Verdict(
            "\(limit.name): staleness is within the TTL",
            holds: found.staleMillisecondsMax <= Int64(seconds) * 1000),
        ]
      case .memory("allkeys-lru"):
        let share = CacheLimitRun.hitRate(entryCount: found.entryCount)
        verdicts.append(
          Verdict(
            "allkeys-lru: hit rate, Che's approximation", found.hitRate, expected: share,
            within: tolerance))
      case .memory: break
      }
    }
    return verdicts
  }
}
