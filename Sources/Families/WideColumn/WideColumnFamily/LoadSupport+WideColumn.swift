import Topologies

extension LoadSupport {
  static var cassandra: LoadSupport {
    var support = LoadSupport([
      .register: .register(
        schema: table("items (id int PRIMARY KEY, n bigint)"),
        write: "UPDATE load.items SET n = :n WHERE id = :key;",
        read: "SELECT n FROM load.items WHERE id = :key;"),
      .counter: .counter(
        schema: table("counters (id int PRIMARY KEY, n counter)"),
        increment: "UPDATE load.counters SET n = n + 1 WHERE id = :key;",
        read: "SELECT n FROM load.counters WHERE id = :key;"),
      .readModifyWrite: .readModifyWrite(
        schema: table("totals (id int PRIMARY KEY, n bigint)"),
        read: "SELECT n FROM load.totals WHERE id = :key;",
        write: "UPDATE load.totals SET n = :next WHERE id = :key;"),
      .set: .set(
        schema: table("sets (id int, n bigint, PRIMARY KEY (id, n))"),
        add: "INSERT INTO load.sets (id, n) VALUES (:key, :n);",
        read: ["SELECT n FROM load.sets WHERE id = :key;"]),
    ])
    support.finalReadSetup = ["CONSISTENCY ALL;"]
    return support
  }

  private static func table(_ definition: String) -> [String] {
    [
      "CREATE KEYSPACE IF NOT EXISTS load WITH replication = "
        + "{'class': 'NetworkTopologyStrategy', 'replication_factor': :replicas};",
      "CREATE TABLE IF NOT EXISTS load.\(definition);",
    ]
  }
}
