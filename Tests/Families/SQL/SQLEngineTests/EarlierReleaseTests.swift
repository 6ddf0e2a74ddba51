import EngineAPI
import TestKit
import Testing

@testable import SQLEngine

/// Catalog entries in the formats of earlier releases still work.
@Suite struct EarlierReleaseTests {
  /// Rewrites catalog entries as an earlier release would have stored them, then reopens the
  /// database.
  private static func rewrite(
    _ kind: CatalogEntry.Kind, in harness: Harness, _ edit: (inout CatalogEntry) -> Void
  ) throws {
    for var entry in harness.engine.database.catalog.entries(of: kind) {
      edit(&entry)
      _ = harness.engine.database.catalog.put(.entry(entry))
    }
    _ = harness.run("checkpoint")
    _ = harness.run("reopen")
  }

  @Test func `a privilege whose stored grantor lacks the grant option can be revoked`() throws {
    let harness = try Harness()
    for line in [
      "CREATE ROLE ann", "CREATE ROLE bob", "CREATE ROLE cat", "CREATE ROLE dan",
      "CREATE TABLE t (x int)", "ALTER TABLE t OWNER TO ann", "GRANT SELECT ON t TO cat",
      "GRANT INSERT ON t TO bob WITH GRANT OPTION", "SET ROLE bob", "GRANT INSERT ON t TO dan",
    ] { _ = harness.run(line) }
    let bob = harness.rows("SELECT oid FROM pg_roles WHERE rolname = 'bob'")[0]
    try Self.rewrite(.access, in: harness) { entry in
      entry[all: "grants"] = entry[all: "grants"].map { text in
        var parts = text.split(separator: " ", omittingEmptySubsequences: false).map(String.init)
        if parts[2] == "select" { parts[1] = bob }
        return parts.joined(separator: " ")
      }
    }
    #expect(
      harness.rows("SELECT relacl FROM pg_class WHERE relname = 't'")
        == ["{ann=arwdDxt/ann,cat=r/ann,bob=a*/ann,dan=a/bob}"])
    _ = harness.run("SET ROLE ann")
    #expect(harness.run("REVOKE SELECT ON t FROM cat") == "REVOKE")
    #expect(harness.rows("SELECT has_table_privilege('cat', 't', 'select')") == ["f"])
  }

  @Test func `a policy stored without column dependencies still protects its columns`() throws {
    let harness = try Harness()
    for line in [
      "CREATE TABLE t (owner text, body text)", "CREATE POLICY p ON t USING (owner = current_user)",
    ] { _ = harness.run(line) }
    try Self.rewrite(.policy, in: harness) { $0[all: "needed columns"] = [] }
    #expect(harness.run("ALTER TABLE t DROP owner").hasPrefix("2BP01"))
    #expect(harness.run("ALTER TABLE t DROP body") == "ALTER TABLE")
  }
}
