import EngineAPI
import Testing

@testable import WideColumnEngine

/// A schema that was accepted can be read at the next startup.
@Suite struct SchemaCodecTests {
  @Test func `a type whose stored name is too deep is refused`() throws {
    let harness = try Harness()
    try harness.reset()
    let type = String(repeating: "tuple<", count: 70) + "int" + String(repeating: ">", count: 70)
    #expect(harness.run("CREATE TABLE t (k int PRIMARY KEY, v \(type))").contains("too deeply"))
    #expect(harness.run("reopen") == "ok")
  }

  @Test func `earlier schemas with unordered or dropped types can be read`() throws {
    let text = """
      {"strategy": "SimpleStrategy", "replication": [],
       "types": [{"name": "a", "fields": [["b", "frozen<b>"]]},
         {"name": "b", "fields": [["x", "int"]]}],
       "tables": [{"id": 1, "name": "t", "options": [],
         "columns": [{"name": "k", "type": "int", "kind": "partition", "id": 1}],
         "dropped": [[{"name": "v", "type": "frozen<gone>", "id": 2}, 5]]}]}
      """
    let keyspace = try SchemaCodec.keyspace("ks", try SchemaCodec.parse(Array(text.utf8)))
    #expect(keyspace.typeOrder == ["b", "a"])
    #expect(keyspace.tables["t"]?.droppedTimestamp(ofID: 2) == 5)
  }
}
