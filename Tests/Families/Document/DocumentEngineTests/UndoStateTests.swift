import EngineAPI
import TestKit
import Testing

@testable import DocumentEngine

/// The engine's part in an exact `\undo`.
@Suite struct UndoStateTests {
  @Test func digestCoversRandomValues() throws {
    try FamilyHarness.checkDigest(
      documentEngineFamily, after: ["db.t.insertOne({})"], of: "db.t.insertOne({})")
  }

  @Test(arguments: [
    "for (let i = 0; i < 2; i++) db.t.insertOne({i})", "var s = db.getMongo().startSession()",
    "db.t.insertOne({}); db.t.find({$where: 'true'}).toArray()",
  ])
  func droppedEngineIsFreed(script: String) throws {
    weak var weakEngine: (any Engine)?
    weak var prototype: AnyObject?
    do {
      let engine = try documentEngineFamily.open(
        Environment(time: VirtualClock(), disk: MemoryDisk(), interrupt: InterruptFlag(), seed: 1))
      let session = try #require(try engine.openSession(named: "main") as? DocumentSession)
      _ = try session.execute(script)
      weakEngine = engine
      prototype = session.shell.prototype(ShellType.collection)
    }
    #expect(weakEngine == nil)
    #expect(prototype == nil)
  }
}
