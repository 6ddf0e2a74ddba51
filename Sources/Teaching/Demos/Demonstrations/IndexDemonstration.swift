import EngineAPI
import Simulation
import Topologies

private let shards = Demonstration.Parameter.count("shards", 4, in: 2...8, "number of shards")
private let users = Demonstration.Parameter.count(
  "users", 40, in: 10...500, "sign-ups, each followed by a lookup")
private let lag = Demonstration.Parameter.duration(
  "lag", milliseconds: 50, in: 0...10_000, "delay of the asynchronous index")

extension Demonstration {
  static let indexDemonstration = Demonstration(
    name: "index", summary: "local and global secondary indexes on a sharded table",
    family: "sql", source: .engine, parameters: [shards, users, lag]
  ) { settings in
    do throws(EngineError) { return try IndexExperiment(settings: settings).report() } catch {
      return .failed(error)
    }
  }
}

/// Runs the same sign-ups, lookups and shard outage against three kinds of secondary index.
struct IndexExperiment: Sendable {
  private struct Result {
    var index: UserDirectory.Index
    var signUps: [ShardedDatabase.Cost] = []
    var lookups: [ShardedDatabase.Cost] = []
    /// Lookups that did not find a user whose sign-up was acknowledged.
    var missCount = 0
    /// Lookups that succeeded while one shard was down.
    var availableCount = 0
    var mismatchCount = 0
    var acceptsDuplicate = false

    var twoPhaseShare: Double {
      Double(signUps.count(where: \.usesTwoPhaseCommit)) / Double(signUps.count)
    }
  }

  /// The number of lookups, and of sign-ups, while a shard is down.
  private static let outageCount = 10

  let settings: Demonstration.Settings
  /// Modifies the options of every run. Tests use it to break the mechanism.
  var adjust: @Sendable (inout UserDirectory.Options) -> Void = { _ in }

  private func directory(_ index: UserDirectory.Index) throws(EngineError) -> UserDirectory {
    var options = UserDirectory.Options(
      index: index, shardCount: settings[shards], lag: settings[lag])
    adjust(&options)
    return try UserDirectory(options, settings)
  }

  private func run(_ index: UserDirectory.Index) throws(EngineError) -> Result {
    var (result, random) = (Result(index: index), settings.random(for: "users"))
    let (directory, count) = (try directory(index), settings[users])
    let database = directory.database
    let emails = (0..<count + Self.outageCount).map { "u\(random.below(10_000))-\($0)@example.com" }
    for id in 0..<count {
      result.signUps.append(
        try database.cost { () throws(EngineError) in
          try directory.signUp(id: id, email: emails[id])
        })
      try directory.runIndexer()
      let recent = emails[max(0, id - random.below(8))]
      var isFound = false
      let cost = try database.cost { () throws(EngineError) in
        isFound = try directory.finds(recent)
      }
      result.lookups.append(cost)
      if !isFound { result.missCount += 1 }
    }
    try directory.waitForIndexer()
    try database.command(.fault(.stop(settings[shards] - 1)))
    for id in 0..<Self.outageCount {
      let isAvailable = try database.succeeds { () throws(EngineError) in
        _ = try directory.finds(emails[id])
      }
      if isAvailable { result.availableCount += 1 }
      _ = try database.succeeds { () throws(EngineError) in
        try directory.signUp(id: count + id, email: emails[count + id])
      }
    }
    try database.command(.fault(.start(settings[shards] - 1)))
    try directory.waitForIndexer()
    if index != .local { result.mismatchCount = try directory.mismatchCount() }
    result.acceptsDuplicate = try database.succeeds { () throws(EngineError) in
      try directory.signUp(id: emails.count, email: emails[0])
    }
    return result
  }

  /// One sign-up and one lookup with each index.
  private func frames() throws(EngineError) -> [Playback.Frame] {
    var frames: [Playback.Frame] = []
    for index in UserDirectory.Index.allCases {
      let directory = try directory(index)
      for (id, name) in ["ben", "cleo", "dev", "eve"].enumerated() {
        try directory.signUp(id: id + 1, email: "\(name)@a.org")
      }
      try directory.waitForIndexer()
      var columns = [("users", "SELECT id || ' ' || email FROM users ORDER BY id;")]
      if index != .local {
        columns.append(("index entries", "SELECT email || ' ' || id FROM emails ORDER BY email;"))
      }
      frames += try directory.database.frames("Index (\(index.title))", columns: columns) {
        () throws(EngineError) in
        try directory.signUp(id: 5, email: "ada@a.org")
        if try directory.finds("ada@a.org") { return }
        try directory.waitForIndexer()
        _ = try directory.finds("ada@a.org")
      }
    }
    return frames
  }

  func report() throws(EngineError) -> DemonstrationReport {
    let (local, global, late) = (try run(.local), try run(.global), try run(.asynchronous))
    let (shardCount, count) = (Double(settings[shards]), settings[users])
    let apart = 1 - 1 / shardCount
    let widest = global.lookups.map(\.shardCount).max() ?? 0
    return DemonstrationReport(
      "Users are sharded by id and looked up by email soon after they sign up. A local index "
        + "covers the rows of its own shard. A global index is a second table, sharded by email, "
        + "that is written in the same transaction or asynchronously.",
      figures: [table([local, global, late])],
      verdicts: [
        Verdict(
          "local: shards per lookup", local.lookups.meanShardCount, expected: shardCount,
          within: 0, decimals: 1),
        Verdict(
          "global: most shards in a lookup", "\(widest)", rule: "at most 2",
          isAsExpected: widest <= 2),
        Verdict(
          "global: share of writes with 2PC", global.twoPhaseShare, expected: apart,
          within: 4 * (apart * (1 - apart) / Double(count)).squareRoot()),
        Verdict("global: matches the table after an outage", holds: global.mismatchCount == 0),
        Verdict("global: email addresses are unique", holds: !global.acceptsDuplicate),
        Verdict("global: lookups find every user", holds: global.missCount == 0),
        Verdict(
          "asynchronous: lookups find every user", holds: late.missCount == 0,
          expected: settings[lag] == 0
        ).only(if: settings[lag] == 0 || settings[lag] >= 50 * Ticks.millisecond && count >= 20),
      ],
      conclusion: "a lookup contacts \(Self.text(local.lookups.meanShardCount)) shards with a "
        + "local index and \(Self.text(global.lookups.meanShardCount)) with a global one, which "
        + "needs two-phase commit for \(global.twoPhaseShare.percent) of the writes; updated "
        + "asynchronously, it missed \(late.missCount) of \(count) lookups",
      frames: (try? frames()) ?? [])
  }

  private static func text(_ number: Double) -> String { Math.format(number, decimals: 1) }

  private func table(_ results: [Result]) -> Figure {
    func row(_ title: String, _ cell: (Result) -> String) -> FigureTable.Row {
      FigureTable.Row([title] + results.map(cell))
    }
    let rows = [
      row("shards per lookup") { Self.text($0.lookups.meanShardCount) },
      row("shards per write") { Self.text($0.signUps.meanShardCount) },
      row("writes with two-phase commit") { $0.twoPhaseShare.percent },
      row("write latency (simulated)") { Ticks.text($0.signUps.meanDuration) },
      row("lookups that miss a new user") { "\($0.missCount) of \($0.lookups.count)" },
      row("lookups served, one shard down") { "\($0.availableCount) of \(Self.outageCount)" },
      row("duplicate email address") { $0.acceptsDuplicate ? "accepted" : "rejected" },
    ]
    return .table(
      FigureTable(
        [.init("index")] + results.map { .init($0.index.title, alignsRight: true) }, rows: rows))
  }
}
