import Topologies

extension LoadSupport {
  static var cassandra: LoadSupport {
    LoadSupport(
      setup: [
        "CREATE KEYSPACE IF NOT EXISTS load WITH replication = "
          + "{'class': 'NetworkTopologyStrategy', 'replication_factor': :replicas};",
        "CREATE TABLE IF NOT EXISTS load.items (id int PRIMARY KEY, n bigint);",
      ],
      write: "UPDATE load.items SET n = :n WHERE id = :key;",
      read: "SELECT n FROM load.items WHERE id = :key;")
  }
}
