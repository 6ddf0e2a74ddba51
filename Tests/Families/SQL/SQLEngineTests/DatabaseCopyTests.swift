import EngineAPI
import Testing

@testable import SQLEngine

/// Copies the database of ``CatalogDurabilityTests``, which has one object of every kind.
@Suite struct DatabaseCopyTests {
  private static let moreDefinitions = [
    "CREATE COLLATION caseless (provider = icu, locale = 'und-u-ks-level2')",
    "CREATE TYPE words AS RANGE (subtype = text, collation = caseless)",
    "CREATE TABLE sorted (a text COLLATE caseless PRIMARY KEY, b words)",
    "ALTER TABLE sorted REPLICA IDENTITY USING INDEX sorted_pkey",
    "CREATE STATISTICS both_columns ON a, b FROM sorted", "SELECT lo_from_bytea(7, 'x')",
  ]

  @Test func `a copy refers to nothing in its template and behaves like it`() throws {
    let disk = MemoryDisk()
    let copy = try CatalogDurabilityTests.harness(disk)
    for line in Self.moreDefinitions { #expect(!copy.run(line).contains(": "), "\(line)") }
    #expect(copy.run("CREATE DATABASE copy TEMPLATE postgres") == "CREATE DATABASE")
    #expect(try copy.engine.checkInvariants() == nil)
    let catalog = copy.engine.database.catalog
    let objects = catalog.contents(ofDatabase: try #require(catalog.database(named: "copy")).id)
    let originals = Set(catalog.contents(ofDatabase: 0).map(\.id))
    // The copy also stores the owner of the schema public, which is implicit in the template.
    #expect(objects.count == originals.count + 1)
    for object in objects {
      // Reflection finds every ID, including those in fields that are added later.
      #expect(Self.ids(in: object).isDisjoint(with: originals), "\(object.name)")
    }
    let recovered = try Harness(disk: MemoryDisk(try disk.image()))
    let template = try CatalogDurabilityTests.harness()
    for line in Self.moreDefinitions + ["CREATE DATABASE copy"] { _ = template.run(line) }
    for harness in [copy, recovered] { _ = harness.run("probe: \\connect \"copy\"") }
    for question in CatalogDurabilityTests.queries where !question.contains("key") {
      let expected = template.rows(question)
      #expect(copy.rows(question) == expected, "\(question)")
      #expect(recovered.rows(question) == expected, "\(question)")
    }
  }

  private static func ids(in value: Any) -> Set<ObjectID> {
    if let id = value as? ObjectID { return [id] }
    if let text = value as? String {
      return Set(text.split(separator: " ").compactMap { ObjectID($0) })
    }
    return Mirror(reflecting: value).children.reduce(into: []) { $0.formUnion(ids(in: $1.value)) }
  }

  @Test func `system tables do not show the objects of another database`() throws {
    let (full, empty) = (try CatalogDurabilityTests.harness(), try Harness())
    for line in Self.moreDefinitions { _ = full.run(line) }
    _ = empty.run("CREATE DATABASE other")
    _ = full.run("A: CREATE TEMP TABLE scratch (x int PRIMARY KEY)")
    _ = empty.run("A: SELECT 1")
    for harness in [full, empty] { _ = harness.run("probe: \\connect \"other\"") }
    let aboutRoles = ["auth", "role", "pg_user", "pg_shadow", "pg_group", "pg_sh"]
    for table in SystemTables.all where !aboutRoles.contains(where: table.name.contains) {
      let schema = table.schema == Catalog.systemSchema ? "pg_catalog" : "information_schema"
      let query = "SELECT count(*) FROM \(schema).\(table.name)"
      #expect(full.rows(query) == empty.rows(query), "\(table.name)")
    }
  }
}
