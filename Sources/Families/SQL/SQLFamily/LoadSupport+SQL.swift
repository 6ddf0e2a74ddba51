import SQLEngine
import Topologies

extension LoadSupport {
  static var postgres: LoadSupport {
    let readCounter = "SELECT n FROM load_counters WHERE id = :key;"
    let balances = Workload.accounts.map { "SELECT n FROM load_accounts WHERE id = \($0);" }
    var support = LoadSupport([
      .register: .register(
        schema: [table("load_items")],
        write: "INSERT INTO load_items VALUES (:key, :n) ON CONFLICT (id) DO UPDATE SET n = :n;",
        read: "SELECT n FROM load_items WHERE id = :key;"),
      .counter: .counter(
        schema: zeros("load_counters"),
        increment: "UPDATE load_counters SET n = n + 1 WHERE id = :key;", read: readCounter),
      .readModifyWrite: .readModifyWrite(
        schema: zeros("load_counters"), read: readCounter,
        write: "UPDATE load_counters SET n = :next WHERE id = :key;", in: ("BEGIN;", "COMMIT;")),
      .bank: .bank(
        schema: zeros("load_accounts"),
        transfer: [
          "BEGIN;", "UPDATE load_accounts SET n = n - :amount WHERE id = :key;",
          "UPDATE load_accounts SET n = n + :amount WHERE id = :to;", "COMMIT;",
        ], read: .read(["BEGIN;"] + balances + ["COMMIT;"], at: 1..<1 + balances.count),
        finalRead: .read(balances, at: balances.indices)),
      .set: .set(
        schema: ["CREATE TABLE IF NOT EXISTS load_sets (id int, n bigint, PRIMARY KEY (id, n));"],
        add: "INSERT INTO load_sets VALUES (:key, :n);",
        read: ["SELECT n FROM load_sets WHERE id = :key;"]),
    ])
    support.settings = sqlSettings
    // Of the default `max_connections`, ten remain for other sessions.
    support.connectionCountMax = 90
    return support
  }

  private static func table(_ name: String) -> String {
    "CREATE TABLE IF NOT EXISTS \(name) (id int PRIMARY KEY, n bigint);"
  }

  private static func zeros(_ name: String) -> [String] {
    [table(name), "INSERT INTO \(name) VALUES (:key, 0) ON CONFLICT (id) DO NOTHING;"]
  }
}
