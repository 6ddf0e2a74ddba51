import EngineAPI
import TestKit
import Testing

@testable import KeyValueEngine

/// The engine's part in an exact `\undo`.
@Suite struct UndoStateTests {
  @Test func digestCoversRandomValues() throws {
    try FamilyHarness.checkDigest(
      keyValueEngineFamily, after: ["SADD s a b c d e f g h i j k l m n"], of: "SPOP s 6")
  }

  @Test func imageKeepsPause() throws {
    try FamilyHarness.checkImage(
      keyValueEngineFamily, after: ["SELECT 1", "SET a 1", "CLIENT PAUSE 1000"],
      keeps: ["GET a", "B: CLIENT UNPAUSE"])
  }

  @Test func imageKeepsCachedCardinality() throws {
    try FamilyHarness.checkImage(
      keyValueEngineFamily, after: ["PFADD h a b", "PFCOUNT h"], keeps: ["GET h"])
  }
}
