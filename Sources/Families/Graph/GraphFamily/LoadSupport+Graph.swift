import Topologies

extension LoadSupport {
  static var neo4j: LoadSupport {
    LoadSupport(
      setup: ["CREATE CONSTRAINT IF NOT EXISTS FOR (i:LoadItem) REQUIRE i.id IS UNIQUE;"],
      write: "MERGE (i:LoadItem {id: :key}) SET i.n = :n;",
      read: "MATCH (i:LoadItem {id: :key}) RETURN i.n;")
  }
}
