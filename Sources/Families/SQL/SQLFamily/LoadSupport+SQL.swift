import SQLEngine
import Topologies

extension LoadSupport {
  static var postgres: LoadSupport {
    var support = LoadSupport(
      setup: ["CREATE TABLE IF NOT EXISTS load_items (id int PRIMARY KEY, n bigint);"],
      write: "INSERT INTO load_items VALUES (:key, :n) ON CONFLICT (id) DO UPDATE SET n = :n;",
      read: "SELECT n FROM load_items WHERE id = :key;")
    support.settings = sqlSettings
    // Of the default `max_connections`, ten remain for other sessions.
    support.connectionCountMax = 90
    return support
  }
}
