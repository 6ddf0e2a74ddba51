import Core

/// An engine of the family with the names that a real server has, and none of its data. The family
/// completes from it as from any other.
final class CatalogMirror {
  /// Of each question, so many rows are looked at.
  private static let rowCountMax = 2000

  /// Sessions don't keep their engines.
  private let engine: any Engine
  let session: any Session
  /// A statement has run since it was made.
  var isStale = false

  init(of remote: ServerSession) throws(EngineError) {
    engine = try remote.engine.emptyEngine()
    session = try engine.openSession(named: remote.name)
    for question in remote.engine.system.catalog {
      let text = Array(question.statement.utf8)
      let answer = try remote.relay.relay(text.span, parameters: .none, to: remote)
      for statement in question.remake(Array(try Self.rows(of: answer).prefix(Self.rowCountMax))) {
        // What the family has no counterpart for is not completed.
        _ = try? session.execute(statement)
      }
    }
    // cql completes the tables of the keyspace that is in use.
    if remote.driver is CQLClient {
      _ = try? session.execute("USE \"\(remote.dialer.address.path)\"")
    }
  }

  private static func rows(of outcome: Outcome) throws(EngineError) -> [[String]] {
    switch outcome {
    case .rows(let source): try source.texts()
    case .records(let records): records.map { [$0.text("topic")] }
    case .value(.array(let names)): names.map { [$0.string ?? ""] }
    case .response(let response) where response.status == 200:
      response.body.text.split(whereSeparator: \.isWhitespace).map { [String($0)] }
    case .reply(.array(let parts)):
      parts.last?.elements.map { [QuotedBytes.text(of: $0.bytes)] } ?? []
    default: []
    }
  }
}

extension RowSource {
  /// All rows; NULL is an empty text.
  func texts() throws(EngineError) -> [[String]] {
    var rows: [[String]] = []
    while let batch = try nextBatch() {
      rows += (0..<batch.rowCount).map { row in
        columns.indices.map { Array(batch.cell(row: row, column: $0) ?? []).text }
      }
    }
    return rows
  }
}

/// A statement that lists names of a server, and the statements that make the same names here.
struct CatalogQuestion: Sendable {
  var statement: String
  var remake: @Sendable ([[String]]) -> [String]

  init(_ statement: String, all remake: @escaping @Sendable ([[String]]) -> [String]) {
    (self.statement, self.remake) = (statement, remake)
  }

  /// - Parameter remake: of the first cell of a row.
  init(_ statement: String, each remake: @escaping @Sendable (String) -> String) {
    self.init(statement, all: { $0.compactMap(\.first).map(remake) })
  }

  static let postgreSQL = [
    CatalogQuestion(
      "SELECT quote_ident(nspname) FROM pg_namespace WHERE nspname !~ '^pg_'",
      each: { "CREATE SCHEMA \($0)" }),
    CatalogQuestion(
      """
      SELECT format('CREATE TABLE %s (%s)', c.oid::regclass, string_agg(format('%I %s', a.attname,
        CASE WHEN t.typname IN ('bool', 'int2', 'int4', 'int8', 'numeric', 'float4', 'float8',
          'date', 'time', 'timestamp', 'timestamptz', 'json', 'jsonb')
        THEN t.typname::text ELSE 'text' END), ', ' ORDER BY a.attnum))
      FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
        JOIN pg_attribute a ON a.attrelid = c.oid JOIN pg_type t ON t.oid = a.atttypid
      WHERE c.relkind IN ('r', 'p', 'v', 'm', 'f') AND a.attnum > 0 AND NOT a.attisdropped
        AND n.nspname NOT IN ('pg_catalog', 'information_schema')
      GROUP BY c.oid ORDER BY pg_table_is_visible(c.oid) DESC, c.oid LIMIT 2000
      """, each: { $0 }),
  ]

  static let mongoDB = [
    CatalogQuestion(
      "db.getCollectionNames()", each: { "db.createCollection(\(JSON.string($0).serialized()))" })
  ]

  /// Keys are completed by their types.
  static let redis = [
    ("string", "SET", "0"), ("list", "LPUSH", "0"), ("set", "SADD", "0"), ("hash", "HSET", "_ 0"),
    ("zset", "ZADD", "0 0"), ("stream", "XADD", "* _ 0"),
  ].map { type, command, rest in
    CatalogQuestion("SCAN 0 COUNT 1000 TYPE \(type)", each: { "\(command) \($0) \(rest)" })
  }

  static let cassandra = [
    CatalogQuestion(
      "SELECT keyspace_name, table_name, column_name FROM system_schema.columns",
      // Cells are JSON texts, which are names in quotes as well.
      all: { rows in
        Dictionary(grouping: rows) { [$0[0], $0[1]] }.values.sorted { $0[0][1] < $1[0][1] }
          .flatMap { table in
            let (keyspace, name) = (table[0][0], table[0][1])
            let columns = table.map { "\($0[2]) text" }.joined(separator: ", ")
            return [
              "CREATE KEYSPACE IF NOT EXISTS \(keyspace)"
                + " WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}",
              "CREATE TABLE \(keyspace).\(name) (\(columns), PRIMARY KEY (\(table[0][2])))",
            ]
          }
      })
  ]

  /// Cells are literals in single quotes.
  static let neo4j = [
    CatalogQuestion("CALL db.labels()", each: { "CREATE (:`\($0.dropFirst().dropLast())`)" }),
    CatalogQuestion(
      "CALL db.relationshipTypes()", each: { "CREATE ()-[:`\($0.dropFirst().dropLast())`]->()" }),
    CatalogQuestion(
      "CALL db.propertyKeys()", each: { "CREATE ({`\($0.dropFirst().dropLast())`: 0})" }),
  ]

  static let elasticsearch = [CatalogQuestion("GET /_cat/indices?h=index", each: { "PUT /\($0)" })]

  static let kafka = [CatalogQuestion("topic list", each: { "topic create \($0)" })]
}
