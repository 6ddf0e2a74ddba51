import EngineAPI
import SQLFamily
import ServerKit
import TestKit

extension FamilyModes {
  static var sql: FamilyModes {
    func disabling(_ methods: String...) -> [String] { methods.map { "SET enable_\($0) = off" } }
    let queries: TextPattern =
      #"^\s*(select|with|table)\b(?!.*(pg_|information_schema|set_config|lo_|nextval))"#
    var sql = FamilyModes(
      family: sqlFamily, folder: "SQL", suites: ["sql", "isolation"], sampleCount: 5,
      ordering: #"order\s+by[^)]*(\([^()]*\)[^()]*)*$"#,
      internals: .any(
        #"\b(explain|verbose|ctid|[xc]m(in|ax)|pg_locks|pg_settings|relpages|reltuples)\b"#,
        "generic_plans|pg_freespace|set transaction snapshot",
        #"pg_stat(?!istic)|pgstat|_size\(|_lsn|txid_|xact_id|_snapshot|pg_buffercache"#,
        #"_page_\w+\(|raw_page|page_header|pg_\w+_pids?\(|current_query"#),
      // Most cases have no primary keys, so `by=` lists their usual column names.
      topologies: [
        "cluster", "patroni", "raft", "sharded", "sharded by=id,a,k,x,i,f1,v1,c1,key,n",
      ],
      deployment: #"replication|pg_logical|alter system|\bwal_|_wal_"#,
      ownModes: [
        .warm(queries: queries), .parameters(scheme: "postgresql", bind: ExtendedQuery.bind),
        .forcing(.general, as: "general"),
        Mode.forcing(.rows, as: "rows").setting(disabling("hashjoin", "mergejoin")).with {
          $0.obstacle = { step, _ in
            guard case .statement(let statement) = step, manyRows.matches(statement.text) else {
              return nil
            }
            return "nested loops over its rows would take too long"
          }
        },
        Mode.forcing(.batches, as: "batches").setting(disabling("nestloop", "mergejoin")),
        Mode("scans").setting(
          disabling("indexscan", "indexonlyscan", "bitmapscan", "hashjoin", "nestloop", "hashagg")),
        Mode.indexed(queries: queries, create: indexColumns, drop: dropIndexes)
          .setting(disabling("seqscan", "sort")),
        Mode("small-pages").setting(["SET loupe.index_page_keys = 3"]),
        .waiting(
          writes: #"^\s*(insert|update|delete|merge|with|do|call|truncate)\b(?!.*(nowait|locked))"#,
          lock: ["BEGIN", lockRows(after: 2), "SAVEPOINT first", lockRows(after: 0)],
          releases: ["ROLLBACK TO first", "ROLLBACK"]),
      ])
    sql.ownModes.append(spanner(sql.mode(on: "spanner")))
    return sql
  }

  /// Spanner has its own locks and only one isolation level, so only a single session is compared.
  private static func spanner(_ cluster: Mode) -> Mode {
    cluster.with { mode in
      mode.rules.append(.init("every transaction is serializable", "transaction.isolation"))
      mode.obstacle = { step, plain in
        guard case .statement(let statement) = step, statement.session != "main" else {
          return cluster.obstacle(step, plain)
        }
        return "several sessions see another system's locks and isolation"
      }
    }
  }

  private static let manyRows: TextPattern = #"generate_series\(\d+, ?\d{5}"#

  /// Runs the statements that a query returns, except those that fail.
  private static func executingEach(_ query: String) -> String {
    """
    DO $$ DECLARE s text; BEGIN FOR s IN \(query) LOOP
    BEGIN EXECUTE s; EXCEPTION WHEN OTHERS THEN END; END LOOP; END $$
    """
  }

  private static let userTables = "c.oid >= 16384 AND relkind = 'r' AND relpersistence <> 't'"
  private static let indexColumns = executingEach(
    """
    SELECT format('CREATE INDEX mode_%s_%s ON %s (%I)', c.oid, attnum, c.oid::regclass, attname)
    FROM pg_class c JOIN pg_attribute ON attrelid = c.oid WHERE \(userTables) AND attnum > 0
    """)
  private static let dropIndexes = executingEach(
    "SELECT 'DROP INDEX ' || oid::regclass FROM pg_class WHERE relname ~ '^mode_[0-9]'")

  /// The last stage also locks the tables, for which an INSERT waits.
  private static func lockRows(after count: Int) -> String {
    executingEach(
      """
      SELECT format('SELECT FROM %1$s WHERE ctid > ''(0,\(count))'' FOR UPDATE SKIP LOCKED
      \(count == 0 ? "; LOCK %1$s IN SHARE MODE NOWAIT" : "")', oid::regclass)
      FROM pg_class c WHERE \(userTables)
      """)
  }
}

/// Sends a statement as psycopg does: numbers have their types, and strings have none.
private enum ExtendedQuery {
  /// Without grouping, in which `$1` and `$2` would be different expressions.
  static let statements: TextPattern =
    #"^\s*(select|insert|update|delete|merge|with)\b(?!.*(group\s+by|distinct|cycle|\$\d|;\s*\S))"#
  static let operandStart: TextPattern =
    #"^([(\[,+*/%]|[<>=!|~@#&?]+|select|then|else|when|and|between|i?like|limit|offset)$"#
  /// Type modifiers.
  static let constantLists: TextPattern =
    #"^(numeric|decimal|dec|float|.*char|character|varying|.*bit|.*time.*|interval|second|.*vec.*)$"#
  /// In these, PostgreSQL cannot infer a type either: rows, and functions that take any type.
  static let untypedLists: TextPattern =
    #"^(\W+|row|select|where|and|or|then|else|concat.*|format|json.*|pg_.*|num_.*|count|to_json.*)$"#
  /// A position in ORDER BY, or an expression that must match an index.
  static let needsConstants: TextPattern =
    #"order\s+by.*,\s*\d|on\s+conflict.*(where|\().*[\d'].*\bdo\b"#

  static func bind(_ statement: ModeCase.Statement, _ network: LoopbackNetwork)
    -> ModeCase.Statement?
  {
    guard statements.matches(statement.text), !needsConstants.matches(statement.text),
      let (text, literals) = LiteralScanner.replacing(in: statement.text, placeholder)
    else { return nil }
    let count = BigEndian.bytes(Int16(literals.count))
    var (parse, bind) = ([0] + Array(text.utf8) + [0] + count, [0, 0, 0, 0] + count)
    for literal in literals {
      let type: Int32 = literal.isString ? 0 : literal.value.contains(".") ? 1700 : 23
      parse += BigEndian.bytes(type)
      bind += BigEndian.bytes(Int32(literal.value.utf8.count)) + Array(literal.value.utf8)
    }
    let bodies: [[UInt8]] = [parse, bind + [0, 0], Array("P\0".utf8), [0, 0, 0, 0, 0], []]
    network.rewriteNext = { request, _ in
      // The client may send a query of its own before the statement.
      let size = 1 + Int(BigEndian.integer(Array(request[1..<5]), as: Int32.self) ?? 0)
      return request.prefix(size < request.count ? size : 0)
        + zip("PBDES".utf8, bodies).flatMap { [$0] + BigEndian.bytes(Int32($1.count + 4)) + $1 }
    }
    return statement
  }

  private static func placeholder(_ literal: LiteralScanner.Literal, _ number: Int) -> String? {
    guard operandStart.matches(literal.before), !constantLists.matches(literal.opener),
      !literal.after.hasPrefix("'")
    else { return nil }
    let isItem = ["(", ","].contains(literal.before) && [")", ","].contains(literal.after)
    let isUntyped = isItem && untypedLists.matches(literal.opener) || literal.after == "is"
    return literal.isString && isUntyped ? nil : "$\(number)"
  }
}
