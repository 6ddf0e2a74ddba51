import EngineAPI
import Storage
import TestKit
import Testing

@Suite struct LSMTreeTests {
  @Test func `a tree matches its model through flushes, compactions, crashes and reopening`() {
    forAll(
      seeds: 12, generate: { TreeOperation.list(&$0, count: 300) },
      holds: { try TreeModelRunner.run($0) })
  }
}
