import EngineAPI
import Foundation
import TestKit
import Testing

@testable import SQLEngine

/// `pg_dump` output loads unmodified.
@Suite struct DumpTests {
  /// Returns pg_dump 15.20 output for a database with one of each object that pg_dump treats
  /// specially.
  private static func dump() throws -> [UInt8] {
    let folder = URL(filePath: #filePath).deletingLastPathComponent()
    return Array(try Data(contentsOf: folder.appending(path: "Scripts/shop.dump.sql")))
  }

  /// Runs a script and returns its errors. Like psql, it does not send comments or backslash
  /// commands to the server.
  private static func errors(_ script: [UInt8], _ session: any Session) -> [String] {
    var errors: [String] = []
    var rest = script[...]
    while !rest.isEmpty {
      while let first = rest.first, first <= 32 { rest.removeFirst() }
      if rest.first == UInt8(ascii: "\\") || rest.starts(with: Array("--".utf8)) {
        rest = rest.drop { $0 != 10 }
        continue
      }
      let text = Array(rest)
      guard case .statement(let end) = session.extent(of: text.span, isAtEnd: true) else { break }
      let statement = Array(text[..<end])
      do throws(EngineError) {
        _ = try session.execute(statement.span, parameters: .none)
      } catch {
        errors.append("\(error.message): \(String(decoding: statement.prefix(200), as: UTF8.self))")
      }
      rest = rest.dropFirst(end)
    }
    return errors
  }

  @Test func `a dump loads completely and without errors`() throws {
    let harness = try Harness()
    let session = harness.session("loader")
    #expect(Self.errors(try Self.dump(), session) == [])
    for _ in 0..<2 {
      #expect(
        harness.rows(
          "SELECT count(*), max(name), sum(length(note)), count(home) FROM shop.customer")
          == ["50|Name 9|200|50"])
      #expect(harness.rows("SELECT (home).town FROM shop.customer WHERE id = 1") == ["To\twn\\"])
      #expect(harness.rows("SELECT sum(total), sum(tax) FROM shop.orders") == ["30150.00|6030.00"])
      #expect(harness.rows("SELECT count(*) FROM shop.event_1") == ["52"])
      #expect(harness.rows("SELECT sum(total) FROM shop.cached") == ["30150.00"])
      #expect(harness.rows("SELECT nextval('shop.numbers') > 100") == ["t"])
      #expect(harness.rows("SELECT shop.count_orders(3)") == ["4"])
      #expect(try harness.engine.checkInvariants() == nil)
      _ = harness.run("checkpoint")
      _ = harness.run("reopen")
    }
  }

  /// Creates one of each object that needs special syntax in a dump.
  private static let objects = """
    CREATE ROLE ada;
    CREATE TABLE "none" ();
    INSERT INTO "none" DEFAULT VALUES;
    CREATE TEXT SEARCH CONFIGURATION de (COPY = german);
    CREATE TABLE doc (a text, v tsvector GENERATED ALWAYS AS (to_tsvector('de', a)) STORED);
    INSERT INTO doc VALUES ('Häuser');
    CREATE INDEX ON doc (a text_pattern_ops);
    CREATE TABLE booking (room int4range, EXCLUDE USING gist (room WITH &&));
    INSERT INTO booking VALUES ('[1,3)'), ('[3,5)');
    CREATE VIEW free WITH (security_barrier=true) AS SELECT room FROM booking WHERE room <> 'empty'
      WITH LOCAL CHECK OPTION;
    ALTER VIEW free ALTER COLUMN room SET DEFAULT '[7,8)';
    CREATE TYPE mood AS ENUM ('sad', 'ok');
    CREATE FUNCTION number(mood) RETURNS int LANGUAGE sql AS 'SELECT 1';
    CREATE CAST (mood AS int) WITH FUNCTION number(mood) AS ASSIGNMENT;
    ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO ada;
    ALTER TABLE doc ENABLE ROW LEVEL SECURITY;
    CREATE POLICY own ON doc TO ada USING (a = current_user);
    REVOKE DELETE ON doc FROM postgres;
    CREATE DOMAIN small AS int CHECK (VALUE < 10);
    ALTER TYPE mood OWNER TO ada;
    ALTER DOMAIN small OWNER TO ada;
    REVOKE USAGE ON DOMAIN small FROM PUBLIC;
    ALTER TEXT SEARCH CONFIGURATION de OWNER TO ada;
    ALTER TABLE doc CLUSTER ON doc_a_idx;
    COMMENT ON CAST (mood AS int) IS 'a cast';
    CREATE ROLE bob NOINHERIT CONNECTION LIMIT 3 ADMIN ada;
    GRANT SELECT ON booking TO ada WITH GRANT OPTION;
    SET ROLE ada;
    GRANT SELECT ON booking TO bob;
    RESET ROLE;
    REVOKE EXECUTE ON FUNCTION lo_unlink(oid) FROM PUBLIC;
    ALTER TABLE doc SET (toast.autovacuum_enabled = false);
    CREATE TABLE words (a text) PARTITION BY RANGE (a text_pattern_ops);
    SELECT lo_from_bytea(7, 'x');
    CREATE VIEW pages AS SELECT loid FROM pg_largeobject;

    """

  private static func dump(of session: any Session) throws -> String {
    let listing = try session.promptSupport?.listing("dump", pattern: nil, isLong: false)
    guard case .rows(let source)? = listing else { return "" }
    var lines: [String] = []
    while let batch = try source.nextBatch() {
      for row in 0..<batch.rowCount {
        lines.append(String(decoding: batch.cell(row: row, column: 0) ?? [], as: UTF8.self))
      }
    }
    return lines.joined(separator: "\n") + "\n"
  }

  @Test func `restoring a dump and dumping again gives the same text`() throws {
    let origin = try Harness()
    #expect(Self.errors(Array(Self.objects.utf8), origin.session()) == [])
    let text = try Self.dump(of: origin.session())
    for part in [
      "EXCLUDE USING gist (room WITH &&)", "CREATE CAST", "ALTER TYPE public.mood OWNER TO ada",
      "REVOKE ALL ON DOMAIN public.small FROM PUBLIC", "ALTER DOMAIN public.small OWNER TO ada",
      "ALTER TEXT SEARCH CONFIGURATION public.de OWNER TO ada", "CLUSTER ON doc_a_idx",
      "COMMENT ON CAST", "NOINHERIT CONNECTION LIMIT 3", "WITH ADMIN OPTION",
      "SET SESSION AUTHORIZATION ada", "lo_unlink(oid) FROM PUBLIC", "toast.autovacuum_enabled",
      "RANGE (a text_pattern_ops)", "FROM pg_largeobject",
    ] { #expect(text.contains(part), "\(part)") }
    let harness = try Harness()
    #expect(Self.errors(Array(text.utf8), harness.session()) == [])
    #expect(try Self.dump(of: harness.session()) == text)
    #expect(harness.rows("SELECT count(*) FROM \"none\"") == ["1"])
    #expect(harness.run("INSERT INTO booking VALUES ('[2,4)')").hasPrefix("23P01"))
  }
}
