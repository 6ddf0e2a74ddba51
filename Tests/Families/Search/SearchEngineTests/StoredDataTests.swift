import EngineAPI
import Storage
import TestKit
import Testing

@testable import SearchEngine

/// Stored data still opens even if current rules would reject it as a new document or index.
@Suite struct StoredDataTests {
  private static func open(_ disk: MemoryDisk) throws -> SearchEngine {
    try SearchEngine(
      Environment(time: VirtualClock(), disk: disk, interrupt: InterruptFlag(), seed: 1))
  }

  @discardableResult
  private static func send(_ engine: SearchEngine, _ request: String) throws -> String {
    let response = try engine.respond(try RESTRequest(Array(request.utf8)))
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

  @Test func `a stored document survives a mapping that would reject it`() throws {
    for (old, document, new) in Self.changes {
      let disk = MemoryDisk()
      let engine = try Self.open(disk)
      try Self.send(engine, "PUT /a {\"mappings\": {\"dynamic\": false, \"properties\": \(old)}}")
      try Self.send(engine, "PUT /a/_doc/1 \(document)")
      let response = try Self.send(engine, "PUT /a/_mapping {\"properties\": \(new)}")
      #expect(response.contains("acknowledged"), "\(new): \(response)")
      _ = try engine.perform(.checkpoint)
      let found = try Self.send(try Self.open(disk), "GET /a/_search?filter_path=hits.hits._source")
      #expect(found == "{\"hits\":{\"hits\":[{\"_source\":\(try Self.plain(document))}]}}")
    }
  }

  /// In Elasticsearch, a new field applies to an existing document only after it is reindexed.
  @Test func `reopening does not index old documents under new fields`() throws {
    for (old, new) in [
      (
        #"{"t": {"type": "text"}}"#,
        #"{"t": {"type": "text", "fields": {"k": {"type": "keyword"}}}}"#
      ),
      (#"{"n": {"type": "long"}}"#, #"{"t": {"properties": {"k": {"type": "keyword"}}}}"#),
    ] {
      let disk = MemoryDisk()
      var engine = try Self.open(disk)
      try Self.send(engine, "PUT /a {\"mappings\": {\"dynamic\": false, \"properties\": \(old)}}")
      let source = new.contains("fields") ? #"{"t": "x"}"# : #"{"t": {"k": "x"}}"#
      try Self.send(engine, "PUT /a/_doc/1?refresh \(source)")
      try Self.send(engine, "PUT /a/_mapping {\"properties\": \(new)}")
      try Self.send(engine, "PUT /a/_doc/2?refresh \(source)")
      for _ in 0..<3 {
        let found = try Self.send(
          engine, #"GET /a/_search?filter_path=hits.hits._id {"query": {"term": {"t.k": "x"}}}"#)
        #expect(found == #"{"hits":{"hits":[{"_id":"2"}]}}"#)
        _ = try engine.perform(.checkpoint)
        engine = try Self.open(disk)
      }
    }
  }

  @Test func `a checkpoint does not index an unrefreshed document under new fields`() throws {
    let disk = MemoryDisk()
    let engine = try Self.open(disk)
    try Self.send(
      engine, #"PUT /a {"mappings": {"dynamic": false, "properties": {"t": {"type": "text"}}}}"#)
    try Self.send(engine, #"PUT /a/_doc/1 {"t": "x"}"#)
    let field = #"{"type": "text", "fields": {"k": {"type": "keyword"}}}"#
    try Self.send(engine, "PUT /a/_mapping {\"properties\": {\"t\": \(field)}}")
    _ = try engine.perform(.checkpoint)
    try Self.send(engine, "POST /a/_refresh")
    _ = try engine.perform(.checkpoint)
    let found = try Self.send(
      try Self.open(disk), #"GET /a/_count {"query": {"term": {"t.k": "x"}}}"#)
    #expect(found.contains(#""count":0"#))
  }

  private static func plain(_ text: String) throws -> String {
    try JSON(parsing: text).serialized()
  }

  @Test func `a stored index that exceeds the field limit still opens`() throws {
    let disk = MemoryDisk()
    let engine = try Self.open(disk)
    let fields = (0..<1100).map { JSON.Member("f\($0)", ["type": "long"]) }
    var record: [UInt8] = []
    SearchChange.index("a", ["uuid": "x", "mappings": ["properties": .object(fields)]])
      .append(to: &record)
    try engine.log.commit(record)
    let other = try Self.open(disk)
    #expect(try Self.send(other, "PUT /a/_doc/1?refresh {\"f7\": 5}").contains("created"))
    #expect(try Self.send(other, "PUT /a/_doc/2 {\"more\": 5}").contains("Limit of total fields"))
    #expect(try Self.send(other, "GET /a/_count?q=f7:5").contains("\"count\":1"))
  }

  @Test func `a recreated index gets a new UUID, and generated IDs never repeat`() throws {
    let disk = MemoryDisk()
    var uuids: Set<String> = []
    var ids: Set<String> = []
    // Each engine instance generates the same random numbers.
    for type in ["keyword", "long", "text"] {
      let engine = try Self.open(disk)
      try Self.send(engine, "DELETE /a?ignore_unavailable")
      try Self.send(
        engine, "PUT /a {\"mappings\": {\"properties\": {\"n\": {\"type\": \"\(type)\"}}}}")
      try Self.send(engine, "PUT /a/_doc/1?refresh {\"n\": \"5\"}")
      uuids.insert(engine.catalog.indices["a"]?.uuid ?? "")
      try engine.catalog.saveSegments(on: disk, threshold: 0)
      let field = try Self.open(disk).catalog.indices["a"]?.readers.first?.segment.fields["n"]
      #expect(field?.numbers == nil || type == "long")
      #expect(field?.lengths.isEmpty == (type != "text"))
      let other = try Self.open(disk)
      let response = try JSON(parsing: try Self.send(other, "POST /b/_doc {\"n\": 1}"))
      ids.insert(response["_id"]?.text ?? response.serialized())
    }
    #expect(uuids.count == 3)
    #expect(ids.count == 3 && ids.allSatisfy { $0.utf8.count == 20 }, "\(ids)")
  }

  @Test func `invalid stored percolator queries match nothing`() throws {
    let client = try SearchTestClient()
    client.send(
      """
      PUT /a {"mappings": {"properties": {"q": {"type": "percolator"}, "t": {"type": "text"}}}}
      """)
    for (id, source) in [
      ("1", #"{"q": {"percolate": {"field": "q", "id": "1"}}, "t": "fox"}"#),
      ("2", #"{"q": {"mtach": {"t": "fox"}}}"#), ("3", #"{"q": {"match": {"t": "fox"}}}"#),
    ] {
      try client.engine.catalog.apply(
        .document(
          index: "a", id: id, routing: nil, version: 1, sequenceNumber: 1,
          source: Array(source.utf8)), now: 0)
    }
    client.send("POST /a/_refresh")
    let query = #"{"query": {"percolate": {"field": "q", "id": "1"}}}"#
    #expect(
      client.send("GET /a/_search?filter_path=hits.hits._id " + query)
        == #"{"hits":{"hits":[{"_id":"3"}]}}"#)
  }

  @Test func `unrefreshed documents are not counted as saved`() throws {
    let disk = MemoryDisk()
    let engine = try Self.open(disk)
    try Self.send(engine, "PUT /a/_doc/1?refresh {\"n\": 1}")
    try Self.send(engine, "PUT /a/_doc/2 {\"n\": 1}")
    try engine.catalog.saveSegments(on: disk, threshold: 0)
    #expect(engine.catalog.indices["a"]?.unsavedCount == 1)
  }
}
