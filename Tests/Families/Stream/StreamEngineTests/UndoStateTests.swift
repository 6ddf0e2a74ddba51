import EngineAPI
import TestKit
import Testing

@testable import StreamEngine

/// The engine's part in an exact `\undo`.
@Suite struct UndoStateTests {
  @Test func digestCoversRandomValues() throws {
    try FamilyHarness.checkDigest(
      streamEngineFamily, after: ["topic create t"], of: "perf.produce t records=1")
  }
}
