import EngineAPI
import Storage
import TestKit
import Testing

@Suite struct LSMTreeTests {
  @Test func `a tree is its model through flushes, compactions, crashes and reopenings`() {
    forAll(
      seeds: 12, generate: { TreeOperation.list(&$0, count: 300) },
      holds: { try TreeLife.run($0) })
  }
}
