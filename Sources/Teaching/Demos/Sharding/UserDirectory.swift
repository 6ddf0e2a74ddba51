import EngineAPI
import Simulation
import Topologies

/// An application that shards users by id and looks them up by email address.
///
/// The sharded engine has only local indexes. A global index is therefore a second table, sharded
/// by email, that the application maintains, like a lookup vindex in Vitess.
final class UserDirectory {
  enum Index: CaseIterable, Sendable {
    case local
    /// Written in the same transaction as the row.
    case global
    /// Written later by a background indexer, like a global secondary index in DynamoDB.
    case asynchronous

    var title: String {
      switch self {
      case .local: "local"
      case .global: "global"
      case .asynchronous: "global, asynchronous"
      }
    }
  }

  struct Options: Sendable {
    var index: Index
    var shardCount: Int
    /// How long an entry waits for the background indexer.
    var lag: Tick
    var keys = "users.id,emails.email"
    var usesTransaction = true
  }

  let options: Options
  let database: ShardedDatabase
  private var backlog: [(due: Tick, id: Int, email: String)] = []

  init(_ options: Options, _ settings: Demonstration.Settings) throws(EngineError) {
    self.options = options
    var schema = [
      "CREATE TABLE users (id integer PRIMARY KEY, email text);",
      "CREATE TABLE emails (email text, id integer);",
    ]
    if options.index == .local { schema.append("CREATE INDEX ON users (email);") }
    database = try ShardedDatabase(
      schema: schema, keys: options.keys, shardCount: options.shardCount, settings)
    // The router refuses a unique index that lacks the shard key.
    let table = options.index == .local ? "users" : "emails"
    _ = try database.succeeds { [database] () throws(EngineError) in
      try database.run("CREATE UNIQUE INDEX ON \(table) (email);")
    }
  }

  func signUp(id: Int, email: String) throws(EngineError) {
    let isTransaction = options.index == .global && options.usesTransaction
    if isTransaction { try database.run("BEGIN;") }
    do throws(EngineError) {
      try database.run("INSERT INTO users VALUES (\(id), '\(email)');")
      switch options.index {
      case .local: break
      case .global: try database.run("INSERT INTO emails VALUES ('\(email)', \(id));")
      case .asynchronous: backlog.append((database.cluster.elapsedTime + options.lag, id, email))
      }
    } catch {
      if isTransaction { try database.run("ROLLBACK;") }
      throw error
    }
    if isTransaction { try database.run("COMMIT;") }
  }

  /// Whether a lookup returns a user with this address.
  func finds(_ email: String) throws(EngineError) -> Bool {
    if options.index == .local {
      return try !database.run("SELECT * FROM users WHERE email = '\(email)';").isEmpty
    }
    guard let id = try database.run("SELECT id FROM emails WHERE email = '\(email)';").first?[0]
    else { return false }
    return try !database.run("SELECT * FROM users WHERE id = \(id);").isEmpty
  }

  /// Lets the background indexer write the entries that are due.
  func runIndexer() throws(EngineError) {
    while let entry = backlog.first, entry.due <= database.cluster.elapsedTime {
      try database.run(
        "INSERT INTO emails VALUES ('\(entry.email)', \(entry.id)) ON CONFLICT DO NOTHING;",
        as: "indexer")
      backlog.removeFirst()
    }
  }

  func waitForIndexer() throws(EngineError) {
    try database.command(.advance(.init(options.lag)))
    try runIndexer()
  }

  /// The number of rows without an index entry, plus the entries without a row.
  func mismatchCount() throws(EngineError) -> Int {
    let rows = Set(try database.run("SELECT id, email FROM users;"))
    return rows.symmetricDifference(try database.run("SELECT id, email FROM emails;")).count
  }
}
