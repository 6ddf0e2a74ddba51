import Core

/// The words that select a family, for a build that omits the family's modules.
///
/// Such a build must still recognize these words. Otherwise `loupe sql` would create a data folder
/// named `sql`, and a `.sql` script would run in another family. `FamilyNamesTests` compares this
/// table with the families.
struct FamilyNames: Equatable {
  var name: String
  var aliases: [String]
  var fileExtensions: [String]
  var schemes: [String]

  static let all = [
    FamilyNames(
      name: "kv", aliases: ["redis", "valkey", "redis-cli", "valkey-cli"],
      fileExtensions: ["redis", "valkey"], schemes: ["redis", "rediss"]),
    FamilyNames(
      name: "sql", aliases: ["postgres", "postgresql", "pg", "pgsql", "psql"],
      fileExtensions: ["sql", "psql", "pgsql"], schemes: ["postgresql", "postgres"]),
    FamilyNames(
      name: "doc", aliases: ["mongo", "mongodb", "mongosh"],
      fileExtensions: ["js", "mongodb", "mongo", "mongosh"], schemes: ["mongodb"]),
    FamilyNames(
      name: "cql", aliases: ["cassandra", "cqlsh"], fileExtensions: ["cql"],
      schemes: ["cassandra"]),
    FamilyNames(
      name: "cypher", aliases: ["neo4j", "cypher-shell"], fileExtensions: ["cypher", "cyp"],
      schemes: ["bolt", "bolt+s", "bolt+ssc", "neo4j", "neo4j+s", "neo4j+ssc"]),
    FamilyNames(
      name: "search", aliases: ["elasticsearch", "elastic", "es", "opensearch"],
      fileExtensions: ["http", "es"], schemes: ["http", "https"]),
    FamilyNames(
      name: "stream", aliases: ["kafka", "ksql", "ksqldb"], fileExtensions: ["kafka", "ksql"],
      schemes: ["kafka"]),
    FamilyNames(
      name: "queue", aliases: ["rabbitmq", "rabbit", "amqp"], fileExtensions: ["amqp", "rabbitmq"],
      schemes: ["amqp", "amqps"]),
  ]

  /// The error for any use of the family in a build that omits it.
  var omissionError: EngineError {
    EngineError(
      "unsupported", .unsupported, "the \(name) family is not in this build",
      hint: "Add \(name) to FAMILIES, or use `make run` without FAMILIES.")
  }

  /// A family that has these names and fails to open with ``omissionError``.
  var placeholder: Family {
    Family(
      name: name, aliases: aliases, fileExtensions: fileExtensions, system: "not in this build",
      summary: "not in this build", manual: { Manual(pages: []) },
      open: { (_) throws(EngineError) in throw omissionError })
  }

  /// Whether an address for `\connect` has one of the family's schemes.
  func matches(address: String) -> Bool {
    schemes.contains(address.prefix { $0 != ":" }.lowercased())
  }
}
