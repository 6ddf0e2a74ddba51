import EngineAPI
import TestKit
import Testing

@testable import SQLEngine

/// Lookups in system tables by ``SystemKey``.
@Suite struct SystemKeyTests {
  private static let schema = [
    "CREATE SCHEMA other", "CREATE ROLE reader", "CREATE TYPE mood AS ENUM ('sad', 'ok')",
    "CREATE TYPE pair AS (a int, b mood[])", "CREATE DOMAIN positive AS int CHECK (value > 0)",
    "CREATE FUNCTION twice(int) RETURNS int IMMUTABLE LANGUAGE sql RETURN 2 * $1",
    "CREATE TABLE person (id serial PRIMARY KEY, name text UNIQUE, mood mood DEFAULT 'ok')",
    "CREATE SEQUENCE ticket", "ALTER TABLE person ADD ticket int DEFAULT nextval('ticket')",
    "CREATE TABLE other.person (id int REFERENCES person, n positive CHECK (twice(n) < 9))",
    "CREATE TABLE child (own int GENERATED ALWAYS AS IDENTITY) INHERITS (other.person)",
    "CREATE TABLE event (id int PRIMARY KEY, who int REFERENCES person) PARTITION BY RANGE (id)",
    "CREATE TABLE event_rest PARTITION OF event DEFAULT", "CREATE INDEX ON event (twice(who))",
    "CREATE VIEW names AS SELECT name, twice(id) FROM person",
    "CREATE MATERIALIZED VIEW saved AS SELECT * FROM names",
    "CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN new; END'",
    "CREATE TRIGGER touch BEFORE UPDATE OF who ON event FOR EACH ROW EXECUTE FUNCTION touch()",
    "CREATE RULE keep AS ON DELETE TO child DO INSTEAD NOTHING",
    "CREATE POLICY own ON person USING (id = 1)", "GRANT SELECT (name) ON person TO reader",
    "COMMENT ON CONSTRAINT person_pkey ON person IS 'key'", "COMMENT ON SCHEMA other IS 'more'",
    "COMMENT ON INDEX person_name_key IS 'names'", "ALTER TABLE child RENAME TO heir", "ANALYZE",
  ]

  @Test func `the scope of a key's value yields all rows with that value`() throws {
    let harness = try Harness()
    for statement in Self.schema { _ = try harness.session().execute(statement) }
    let session = try #require(harness.session() as? SQLSession)
    let countMax = Effort.size(short: 6, long: 80)
    for table in SystemTables.all {
      let relation = table.definition
      let whole = table.rows(CatalogReader(session: session))
      #expect(whole.allSatisfy { $0.count == relation.columns.count }, "\(table.name)")
      for key in relation.columns.indices.compactMap({ SystemKey(relation, attribute: $0) }) {
        func values(_ row: [SQLValue]) -> SystemKey.Value? { SystemKey.Value(row[key.attribute]) }
        var checked: Set<SystemKey.Value> = []
        // Built-in objects come first. They are numerous and similar, so checking the last ones is
        // enough.
        for value in whole.reversed().compactMap(values) where checked.count < countMax {
          guard checked.insert(value).inserted,
            let scope = key.scope(of: value, in: session.catalog, session.oids)
          else { continue }
          let found = table.rows(CatalogReader(session: session, scope: scope))
          let isSame =
            "\(found.filter { values($0) == value })" == "\(whole.filter { values($0) == value })"
          #expect(isSame, "\(table.name).\(relation.columns[key.attribute].name) = \(value)")
        }
      }
    }
  }

  @Test(arguments: [
    "pg_attribute LEFT JOIN pg_attrdef ON adrelid = attrelid WHERE attrelid = 't'::regclass",
    "pg_constraint JOIN pg_class r ON r.oid = conrelid WHERE relname IN ('t', 'u')",
    "pg_class c JOIN pg_index i ON indrelid = c.oid JOIN pg_class x ON x.oid = indexrelid "
      + "JOIN pg_attribute ON attrelid = x.oid JOIN pg_type y ON y.oid = atttypid "
      + "WHERE c.relname ~ '^(t)$'",
    "pg_attribute WHERE attrelid = (SELECT oid FROM pg_class WHERE relname LIKE 't')",
    "pg_depend JOIN pg_class s ON s.oid = objid WHERE refobjid = 't'::regclass",
    "pg_class WHERE relname OPERATOR(pg_catalog.~) '^(t)$' COLLATE pg_catalog.default",
    "pg_class c, pg_index i LEFT JOIN pg_constraint ON conrelid = indrelid "
      + "WHERE c.oid = 't'::regclass AND c.oid = indrelid",
    "(SELECT t.oid, (SELECT count(*) FROM pg_class WHERE reltype = t.oid) FROM pg_type t "
      + "LEFT JOIN pg_range ON rngmultitypid = t.oid) x, pg_type y WHERE y.typname = '_t' "
      + "AND (y.typlen < 0 AND x.oid = y.typelem OR x.oid = y.typbasetype)",
    "information_schema.columns WHERE table_schema = 'public' AND table_name = 't'",
  ])
  func `a query about one table reads no system table in full`(query: String) throws {
    let harness = try Harness()
    _ = try harness.session().execute("CREATE TABLE t (id serial PRIMARY KEY)")
    let plan = harness.run("EXPLAIN SELECT * FROM " + query)
    #expect(plan.contains("Index Scan") && !plan.contains("Seq Scan"), "\(plan)")
  }
}
