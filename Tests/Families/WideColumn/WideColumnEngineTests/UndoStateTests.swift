import EngineAPI
import TestKit
import Testing

@testable import WideColumnEngine

/// The engine's part in an exact `\undo`.
@Suite struct UndoStateTests {
  @Test func digestCoversRandomValues() throws {
    try FamilyHarness.checkDigest(
      wideColumnEngineFamily,
      after: [
        "CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}",
        "CREATE TABLE k.t (id int PRIMARY KEY, u uuid)",
      ], of: "INSERT INTO k.t (id, u) VALUES (1, uuid())")
  }
}
