import ChangeCapture
import EngineAPI
import Simulation

extension Demonstration {
  static let shadowDemonstration = Demonstration(
    name: "shadow", summary: "moving to another database while people work, and when to switch",
    family: "sql"
  ) { ShadowExperiment($0).report() }
}

/// Users move from sql to doc. The program that copies them forgets a field that some have.
private struct ShadowExperiment {
  /// A state of the move, and how many users are not the same in both.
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

  /// A user as a document; `nickname` is what the first version forgets.
  private func copy(_ row: [String?], isMended: Bool) -> String {
    let nickname = isMended ? row[2].map { ", nickname: \"\($0)\"" } ?? "" : ""
    return "{_id: \(row[0] ?? ""), name: \"\(row[1] ?? "")\"\(nickname)}"
  }

  /// Reads each user from both.
  /// - Returns: how many differ.
  private func compare(_ databases: MemoryDatabases) throws(EngineError) -> Int {
    try differentCount(
      from: try databases.rows("SELECT id, name, nickname FROM users ORDER BY id", in: "sql"),
      databases)
  }

  private func differentCount(from rows: [[String?]], _ databases: MemoryDatabases)
    throws(EngineError) -> Int
  {
    let answer = try databases.run(
      "JSON.stringify(db.users.find().sort({_id: 1}).toArray())", in: "doc")
    guard case .value(.text(let text)) = answer, case .array(let users)? = try? JSON(parsing: text)
    else { return rows.count }
    var found: [String: JSON] = [:]
    for user in users { found[user["_id"]?.serialized() ?? ""] = user }
    return rows.count { row in
      let user = found[row[0] ?? ""]
      return user?["name"]?.stringValue != row[1] || user?["nickname"]?.stringValue != row[2]
    }
  }

  /// Now doc decides and sql is the shadow, to go back to; then it is not needed any more.
  /// - Returns: what came of both.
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
    let shadow = Phase("doc answers, sql follows", try compare(databases), count)
    let truth = try databases.rows("SELECT id, name, nickname FROM users ORDER BY id", in: "sql")
    _ = try databases.run("DROP TABLE users", in: "sql")
    return [shadow, Phase("sql is gone", try differentCount(from: truth, databases), count)]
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
    /// What the program does with a new user: sql decides, doc is told.
    func add(_ id: Int, isMended: Bool, isShadowed: Bool) throws(EngineError) {
      let hasNickname = random.chance(1, in: 4)
      if hasNickname { nicknameCount += 1 }
      let row = ["\(id)", "user\(id)", hasNickname ? "nick\(id)" : nil]
      _ = try databases.run(
        "INSERT INTO users VALUES (\(id), 'user\(id)', \(hasNickname ? "'nick\(id)'" : "NULL"))",
        in: "sql")
      guard isShadowed else { return }
      _ = try databases.run("db.users.insertOne(\(copy(row, isMended: isMended)))", in: "doc")
    }
    /// Copies all that was there before.
    func fill(isMended: Bool) throws(EngineError) {
      for row in try databases.rows("SELECT id, name, nickname FROM users", in: "sql") {
        _ = try databases.run(
          "db.users.replaceOne({_id: \(row[0] ?? "")}, \(copy(row, isMended: isMended)), "
            + "{upsert: true})", in: "doc")
      }
    }
    var phases: [Phase] = []
    for id in 0..<count / 2 { try add(id, isMended: false, isShadowed: false) }
    phases.append(Phase("sql alone", try compare(databases), count / 2))
    for id in count / 2..<count { try add(id, isMended: false, isShadowed: true) }
    phases.append(Phase("new users go to both", try compare(databases), count))
    try fill(isMended: false)
    phases.append(Phase("old ones are copied", try compare(databases), count))
    let due = nicknameCount
    try fill(isMended: true)
    phases.append(Phase("the copy is mended", try compare(databases), count))
    let whole = count + count / 10
    for id in count..<whole { try add(id, isMended: true, isShadowed: true) }
    phases.append(Phase("more come to both", try compare(databases), whole))
    return report(on: phases + (try switchOver(whole, databases)), forgotten: due)
  }

  /// - Parameter due: how many users have a nickname that the first copy forgets.
  private func report(on phases: [Phase], forgotten due: Int) -> DemonstrationReport {
    let counts = phases.map(\.differentCount)
    let next = ["wait", "wait", "wait", "switch", "switch", "switch sql off", "done"]
    let rows = zip(phases, next).map { phase, next in
      FigureTable.Row(
        [
          phase.name, "\(phase.differentCount) of \(phase.userCount)",
          phase.differentCount == 0 ? next : "wait",
        ], role: phase.differentCount == 0 ? .good : .plain)
    }
    return DemonstrationReport(
      "Users move from sql to doc. Each is read from both, and compared.",
      figures: [
        .table(
          FigureTable(
            [.init("phase"), .init("users that differ", alignsRight: true), .init("so")],
            rows: rows))
      ],
      verdicts: [
        Verdict("users without their nickname", counts[2], expected: due),
        Verdict("it may be switched when all are copied", holds: counts[2] == 0, expected: false),
        Verdict("it may be switched when the copy is mended", holds: counts[3] == 0),
        Verdict("and while more come", holds: counts[4] == 0),
        Verdict("users that are wrong without sql", counts[6], expected: 0),
      ],
      conclusion:
        "reading from both found \(counted(counts[2], "user")) that would have lost their "
        + "nickname")
  }
}
