import EngineAPI
import TestKit
import Testing

@testable import SearchEngine

/// IDs on the shards of a single node. The routing values `ann` and `bob` select different shards.
@Suite struct ShardTests {
  @Test func `a write in the log of an earlier release replaces its ID on every shard`() throws {
    let client = try SearchTestClient()
    let description: JSON = ["uuid": "u", "settings": ["index.number_of_shards": "4"]]
    func write(_ id: String, _ routing: String, _ number: Int64) -> SearchChange {
      .document(
        index: "a", id: id, routing: routing, version: 1, sequenceNumber: number,
        source: Array("{}".utf8))
    }
    let log: [SearchChange] = [
      .index("a", description), write("1", "ann", 0), write("1", "bob", 1), write("2", "ann", 2),
      .removed(index: "a", id: "2", routing: nil, version: 2, sequenceNumber: 3),
    ]
    for change in log { try client.engine.catalog.apply(change, now: 0) }
    try client.engine.commit(log)
    #expect(client.send("PUT /a/_doc/1?routing=ann {}").contains("created"))
    let reopened = try SearchEngine(client.engine.environment)
    #expect(reopened.catalog.indices["a"]?.documents.sorted.map(\.routing) == ["bob", "ann"])
  }
}
