import EngineAPI
import Storage
import TestKit
import Testing

@testable import SearchEngine

/// Stored data still opens even if current rules would reject it as a new document or index.
@Suite struct KeptDataTests {
  private static func open(_ disk: MemoryDisk) throws -> SearchEngine {
    try SearchEngine(
      Environment(time: VirtualClock(), disk: disk, interrupt: InterruptFlag(), seed: 1))
  }

  @discardableResult
  private static func ask(_ engine: SearchEngine, _ request: String) throws -> String {
    let response = try engine.answer(try RESTRequest(Array(request.utf8)))
    return String(decoding: response.body, as: UTF8.self)
  }

  /// Each case has a mapping, a document, and a later mapping that would reject the document.
  private static let changes = [
    (
      #"{"n": {"type": "long", "ignore_malformed": true}}"#, #"{"n": "abc"}"#,
      #"{"n": {"type": "long", "ignore_malformed": false}}"#
    ),
    (#"{"n": {"type": "long"}}"#, #"{"x": 5}"#, #"{"x": {"type": "alias", "path": "n"}}"#),
    (
      #"{"n": {"type": "long"}}"#, #"{"x": 5}"#,
      #"{"x": {"properties": {"k": {"type": "long"}}}}"#
    ),
    (
      #"{"n": {"type": "long"}}"#, #"{"x": {"k": {"z": 1}, "n": [{"a": "b"}]}}"#,
      #"{"x": {"type": "nested", "properties": {"k": {"type": "date"}, "n": {"type": "ip"}}}}"#
    ),
    (
      #"{"n": {"type": "long"}}"#, #"{"x": "sister"}"#,
      #"{"x": {"type": "join", "relations": {"a": "b"}}}"#
    ),
  ]

  @Test func `a document that new rules would refuse is still there`() throws {
    for (old, document, new) in Self.changes {
      let disk = MemoryDisk()
      let engine = try Self.open(disk)
      try Self.ask(engine, "PUT /a {\"mappings\": {\"dynamic\": false, \"properties\": \(old)}}")
      try Self.ask(engine, "PUT /a/_doc/1 \(document)")
      let answer = try Self.ask(engine, "PUT /a/_mapping {\"properties\": \(new)}")
      #expect(answer.contains("acknowledged"), "\(new): \(answer)")
      _ = try engine.perform(.checkpoint)
      let found = try Self.ask(try Self.open(disk), "GET /a/_search?filter_path=hits.hits._source")
      #expect(found == "{\"hits\":{\"hits\":[{\"_source\":\(try Self.plain(document))}]}}")
    }
  }

  /// In Elasticsearch, a new field applies to an existing document only after it is reindexed.
  @Test func `opening finds a document by no more than before`() throws {
    for (old, new) in [
      (
        #"{"t": {"type": "text"}}"#,
        #"{"t": {"type": "text", "fields": {"k": {"type": "keyword"}}}}"#
      ),
      (#"{"n": {"type": "long"}}"#, #"{"t": {"properties": {"k": {"type": "keyword"}}}}"#),
    ] {
      let disk = MemoryDisk()
      var engine = try Self.open(disk)
      try Self.ask(engine, "PUT /a {\"mappings\": {\"dynamic\": false, \"properties\": \(old)}}")
      let source = new.contains("fields") ? #"{"t": "x"}"# : #"{"t": {"k": "x"}}"#
      try Self.ask(engine, "PUT /a/_doc/1?refresh \(source)")
      try Self.ask(engine, "PUT /a/_mapping {\"properties\": \(new)}")
      try Self.ask(engine, "PUT /a/_doc/2?refresh \(source)")
      for _ in 0..<3 {
        let found = try Self.ask(
          engine, #"GET /a/_search?filter_path=hits.hits._id {"query": {"term": {"t.k": "x"}}}"#)
        #expect(found == #"{"hits":{"hits":[{"_id":"2"}]}}"#)
        _ = try engine.perform(.checkpoint)
        engine = try Self.open(disk)
      }
    }
  }

  @Test func `a document that waits while segments are saved is found by no more later`() throws {
    let disk = MemoryDisk()
    let engine = try Self.open(disk)
    try Self.ask(
      engine, #"PUT /a {"mappings": {"dynamic": false, "properties": {"t": {"type": "text"}}}}"#)
    try Self.ask(engine, #"PUT /a/_doc/1 {"t": "x"}"#)
    let field = #"{"type": "text", "fields": {"k": {"type": "keyword"}}}"#
    try Self.ask(engine, "PUT /a/_mapping {\"properties\": {\"t\": \(field)}}")
    _ = try engine.perform(.checkpoint)
    try Self.ask(engine, "POST /a/_refresh")
    _ = try engine.perform(.checkpoint)
    let found = try Self.ask(
      try Self.open(disk), #"GET /a/_count {"query": {"term": {"t.k": "x"}}}"#)
    #expect(found.contains(#""count":0"#))
  }

  private static func plain(_ text: String) throws -> String {
    try JSON(parsing: text).serialized()
  }

  @Test func `an index with more fields than new ones may have is opened`() throws {
    let disk = MemoryDisk()
    let engine = try Self.open(disk)
    let fields = (0..<1100).map { JSON.Member("f\($0)", ["type": "long"]) }
    var record: [UInt8] = []
    SearchChange.index("a", ["uuid": "x", "mappings": ["properties": .object(fields)]])
      .append(to: &record)
    try engine.log.commit(record)
    let other = try Self.open(disk)
    #expect(try Self.ask(other, "PUT /a/_doc/1?refresh {\"f7\": 5}").contains("created"))
    #expect(try Self.ask(other, "PUT /a/_doc/2 {\"more\": 5}").contains("Limit of total fields"))
    #expect(try Self.ask(other, "GET /a/_count?q=f7:5").contains("\"count\":1"))
  }

  @Test func `an index is never taken for a deleted one, and no id is given twice`() throws {
    let disk = MemoryDisk()
    var uuids: Set<String> = []
    var ids: Set<String> = []
    // Each engine instance generates the same random numbers.
    for type in ["keyword", "long", "text"] {
      let engine = try Self.open(disk)
      try Self.ask(engine, "DELETE /a?ignore_unavailable")
      try Self.ask(
        engine, "PUT /a {\"mappings\": {\"properties\": {\"n\": {\"type\": \"\(type)\"}}}}")
      try Self.ask(engine, "PUT /a/_doc/1?refresh {\"n\": \"5\"}")
      uuids.insert(engine.catalog.indices["a"]?.uuid ?? "")
      try engine.catalog.saveSegments(on: disk, least: 0)
      let field = try Self.open(disk).catalog.indices["a"]?.readers.first?.segment.fields["n"]
      #expect(field?.numbers == nil || type == "long")
      #expect(field?.lengths.isEmpty == (type != "text"))
      let other = try Self.open(disk)
      let answer = try JSON(parsing: try Self.ask(other, "POST /b/_doc {\"n\": 1}"))
      ids.insert(answer["_id"]?.text ?? answer.serialized())
    }
    #expect(uuids.count == 3)
    #expect(ids.count == 3 && ids.allSatisfy { $0.utf8.count == 20 }, "\(ids)")
  }

  @Test func `stored queries that nobody can run find nothing`() throws {
    let asking = try Asking()
    asking.ask(
      """
      PUT /a {"mappings": {"properties": {"q": {"type": "percolator"}, "t": {"type": "text"}}}}
      """)
    for (id, source) in [
      ("1", #"{"q": {"percolate": {"field": "q", "id": "1"}}, "t": "fox"}"#),
      ("2", #"{"q": {"mtach": {"t": "fox"}}}"#), ("3", #"{"q": {"match": {"t": "fox"}}}"#),
    ] {
      try asking.engine.catalog.apply(
        .document(
          index: "a", id: id, routing: nil, version: 1, sequenceNumber: 1,
          source: Array(source.utf8)), now: 0)
    }
    asking.ask("POST /a/_refresh")
    let query = #"{"query": {"percolate": {"field": "q", "id": "1"}}}"#
    #expect(
      asking.ask("GET /a/_search?filter_path=hits.hits._id " + query)
        == #"{"hits":{"hits":[{"_id":"3"}]}}"#)
  }

  @Test func `what waits for a refresh is not taken for saved`() throws {
    let disk = MemoryDisk()
    let engine = try Self.open(disk)
    try Self.ask(engine, "PUT /a/_doc/1?refresh {\"n\": 1}")
    try Self.ask(engine, "PUT /a/_doc/2 {\"n\": 1}")
    try engine.catalog.saveSegments(on: disk, least: 0)
    #expect(engine.catalog.indices["a"]?.unsavedCount == 1)
  }
}
