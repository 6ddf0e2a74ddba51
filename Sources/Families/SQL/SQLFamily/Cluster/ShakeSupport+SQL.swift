import EngineAPI
import Simulation
import Topologies

extension ShakeSupport {
  static var postgres: ShakeSupport {
    var support = ShakeSupport(profile: ShakeProfile.init(postgres:))
    support.lists = { _ in .postgres }
    support.shardColumns = (keys: "id", elements: "n")
    support.settingNames = ["synchronous_commit", "isolation"]
    // The workload's clients never promote a standby, so only automatic failover tests one.
    support.defaults = ["failover=auto"]
    return support
  }

  static var spanner: ShakeSupport {
    var support = ShakeSupport(profile: ShakeProfile.init(spanner:))
    support.lists = { _ in
      var lists = ListWorkload.postgres
      lists.snapshotRead = { ["BEGIN READ ONLY;"] + $0.map(ListWorkload.statement) + ["COMMIT;"] }
      return lists
    }
    return support
  }
}

extension ShakeProfile {
  fileprivate init(postgres settings: ClusterSettings) throws(EngineError) {
    let options = try StreamingOptions(settings)
    let level = try settings.choice(
      "synchronous_commit", of: ["off", "local", "remote_write", "on", "remote_apply"])
    self.init(
      summary: "\(counted(options.nodeCount, "node")), \(options.summary)"
        + (level.map { ", synchronous_commit=\($0)" } ?? ""),
      failoverTime: (options.leaseTime ?? 0) + 3 * Ticks.second)
    sessionSetup = level.map { ["SET synchronous_commit = \($0);"] } ?? []
    // The bank uses REPEATABLE READ, which a standby accepts too.
    let usual = ["bank": "repeatable_read", "append": "serializable"][settings["workload"] ?? ""]
    let chosen = try settings.choice(
      "isolation", of: ["read_committed", "repeatable_read", "serializable"])
    let name = (chosen ?? usual ?? "read_committed").replacing("_", with: " ")
    isolation = Isolation(rawValue: name) ?? .snapshot
    if isolation != .readCommitted {
      sessionSetup.append("SET default_transaction_isolation = '\(name)';")
    }
    isReadableOnEveryNode = true
    staleReason = "a standby serves reads before it has replayed the latest WAL"
    if level == "off" {
      lossReason = "a commit is acknowledged before its WAL is flushed"
    } else if options.leaseTime != nil, options.nodeCount > 1,
      options.mode == .asynchronous || level == "local" || level == "remote_write"
    {
      lossReason = "a failover can promote a standby that lacks the latest commits"
    }
  }

  fileprivate init(spanner settings: ClusterSettings) {
    self.init()
    isolation = .serializable
    isReadableOnEveryNode = true
    let isBank = settings["workload"] == "bank"
    guard isBank || settings["workload"] == "append" else { return }
    let (table, column, type) =
      isBank ? ("load_accounts", "n", "numeric") : ("accounts", "balance", "bigint")
    accountTable = table
    schemaChanges = [
      "CREATE INDEX ON \(table) (\(column));",
      "ALTER TABLE \(table) ADD COLUMN note text DEFAULT 'none';",
      "ALTER TABLE \(table) ALTER COLUMN \(column) TYPE \(type);",
    ]
    adapt = { bank in
      for index in bank.operations.indices where bank.operations[index].role == .read {
        bank.operations[index].statements[0] = "BEGIN READ ONLY;"
      }
    }
  }
}

extension ListWorkload {
  /// Only changes of the schema use the balance.
  fileprivate static var postgres: ListWorkload {
    let schema =
      ["CREATE TABLE accounts (n integer PRIMARY KEY, balance integer, list integer[]);"]
      + keys.map { "INSERT INTO accounts VALUES (\($0), 0, '{}');" }
    return ListWorkload(schema: schema) { operations, _ in
      ["BEGIN;"] + operations.map(statement) + ["COMMIT;"]
    }
  }

  fileprivate static func statement(_ operation: Operation) -> String {
    switch operation {
    case .append(let key, let element):
      "UPDATE accounts SET list = list || \(element) WHERE n = \(key);"
    case .read(let key): "SELECT list FROM accounts WHERE n = \(key);"
    }
  }
}
