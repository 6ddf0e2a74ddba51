import ChangeCapture
import EngineAPI
import Simulation

private let nicknames = Demonstration.Parameter.percent(
  "nicknames", 25, in: 0...100, "users with the field that the first copy omits")

extension Demonstration {
  static let shadowDemonstration = Demonstration(
    name: "shadow", summary: "live database migration: dual writes, backfill and shadow reads",
    family: "sql", source: .engine, parameters: [nicknames]
  ) { ShadowExperiment($0).report() }
}

/// Migrates users from sql to doc. The first version of the copy omits an optional field.
private struct ShadowExperiment {
  /// A phase of the migration, and the number of users that differ between the two databases.
  private struct Phase {
    var name: String
    var differentCount: Int
    var userCount: Int

    init(_ name: String, _ differentCount: Int, _ userCount: Int) {
      (self.name, self.differentCount, self.userCount) = (name, differentCount, userCount)
    }
  }

  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  /// Converts a user's row to a document. The unfixed version omits `nickname`.
  private func copy(_ row: [String?], isFixed: Bool) -> String {
    let nickname = isFixed ? row[2].map { ", nickname: \"\($0)\"" } ?? "" : ""
    return "{_id: \(row[0] ?? ""), name: \"\(row[1] ?? "")\"\(nickname)}"
  }

  /// Runs a shadow read of every user in both databases.
  /// - Returns: the number of users that differ.
  private func compare(_ databases: MemoryDatabases) throws(EngineError) -> Int {
    try differentCount(
      from: try databases.rows("SELECT id, name, nickname FROM users ORDER BY id", in: "sql"),
      databases)
  }

  private func differentCount(from rows: [[String?]], _ databases: MemoryDatabases)
    throws(EngineError) -> Int
  {
    let result = try databases.run(
      "JSON.stringify(db.users.find().sort({_id: 1}).toArray())", in: "doc")
    guard case .value(.text(let text)) = result, case .array(let users)? = try? JSON(parsing: text)
    else { return rows.count }
    var found: [String: JSON] = [:]
    for user in users { found[user["_id"]?.serialized() ?? ""] = user }
    return rows.count { row in
      let user = found[row[0] ?? ""]
      return user?["name"]?.stringValue != row[1] || user?["nickname"]?.stringValue != row[2]
    }
  }

  /// Cuts over to doc, keeping sql as the shadow for rollback, and then retires sql.
  /// - Returns: the results of both phases.
  private func switchOver(_ count: Int, _ databases: MemoryDatabases) throws(EngineError)
    -> [Phase]
  {
    let changedCount = count / 20
    for id in 0..<changedCount {
      _ = try databases.run(
        "db.users.updateOne({_id: \(id)}, {$set: {nickname: \"new\(id)\"}})", in: "doc")
      _ = try databases.run(
        "UPDATE users SET nickname = 'new\(id)' WHERE id = \(id)", in: "sql")
    }
    let shadow = Phase("cutover: doc is primary", try compare(databases), count)
    let truth = try databases.rows("SELECT id, name, nickname FROM users ORDER BY id", in: "sql")
    _ = try databases.run("DROP TABLE users", in: "sql")
    return [shadow, Phase("sql is dropped", try differentCount(from: truth, databases), count)]
  }

  func report() -> DemonstrationReport {
    do throws(EngineError) { return try measured() } catch { return .failed(error) }
  }

  private func measured() throws(EngineError) -> DemonstrationReport {
    let count = settings.count(2000, quick: 300)
    var random = settings.random(for: "users")
    let databases = MemoryDatabases(families: settings.families, seed: settings.seed)
    _ = try databases.run(
      "CREATE TABLE users (id int PRIMARY KEY, name text, nickname text)", in: "sql")
    var nicknameCount = 0
    /// Adds a user to sql, the source of truth, and to doc if dual writes are on.
    func add(_ id: Int, isFixed: Bool, isShadowed: Bool) throws(EngineError) {
      let hasNickname = random.below(100) < settings[nicknames]
      if hasNickname { nicknameCount += 1 }
      let row = ["\(id)", "user\(id)", hasNickname ? "nick\(id)" : nil]
      _ = try databases.run(
        "INSERT INTO users VALUES (\(id), 'user\(id)', \(hasNickname ? "'nick\(id)'" : "NULL"))",
        in: "sql")
      guard isShadowed else { return }
      _ = try databases.run("db.users.insertOne(\(copy(row, isFixed: isFixed)))", in: "doc")
    }
    /// Backfills doc with all existing users.
    func backfill(isFixed: Bool) throws(EngineError) {
      for row in try databases.rows("SELECT id, name, nickname FROM users", in: "sql") {
        _ = try databases.run(
          "db.users.replaceOne({_id: \(row[0] ?? "")}, \(copy(row, isFixed: isFixed)), "
            + "{upsert: true})", in: "doc")
      }
    }
    var phases: [Phase] = []
    for id in 0..<count / 2 { try add(id, isFixed: false, isShadowed: false) }
    phases.append(Phase("sql only", try compare(databases), count / 2))
    for id in count / 2..<count { try add(id, isFixed: false, isShadowed: true) }
    phases.append(Phase("dual writes", try compare(databases), count))
    try backfill(isFixed: false)
    phases.append(Phase("backfill", try compare(databases), count))
    let due = nicknameCount
    try backfill(isFixed: true)
    phases.append(Phase("backfill with the bug fixed", try compare(databases), count))
    let whole = count + count / 10
    for id in count..<whole { try add(id, isFixed: true, isShadowed: true) }
    phases.append(Phase("more dual writes", try compare(databases), whole))
    return report(on: phases + (try switchOver(whole, databases)), omitted: due)
  }

  /// - Parameter due: the number of users with a nickname, which the first version of the copy
  ///   omits.
  private func report(on phases: [Phase], omitted due: Int) -> DemonstrationReport {
    let counts = phases.map(\.differentCount)
    let next = ["wait", "wait", "wait", "cut over", "cut over", "drop sql", "done"]
    let rows = zip(phases, next).map { phase, next in
      FigureTable.Row(
        [
          phase.name, "\(phase.differentCount) of \(phase.userCount)",
          phase.differentCount == 0 ? next : "wait",
        ], role: phase.differentCount == 0 ? .good : .plain)
    }
    return DemonstrationReport(
      "Users migrate from sql to doc. After each phase, shadow reads compare every user in both "
        + "databases. The first version of the copy omits the nickname.",
      figures: [
        .table(
          FigureTable(
            [.init("phase"), .init("users that differ", alignsRight: true), .init("next step")],
            rows: rows))
      ],
      verdicts: [
        Verdict("mismatches are the users with a nickname", counts[2], expected: due),
        Verdict("both match after the backfill", holds: counts[2] == 0, expected: due == 0),
        Verdict("both match after the fix", holds: counts[3] == 0),
        Verdict("both match during dual writes", holds: counts[4] == 0),
        Verdict("wrong users after sql is dropped", counts[6], expected: 0),
      ],
      conclusion:
        "shadow reads found \(counted(counts[2], "user")) that would have lost their "
        + "nickname")
  }
}
