import EngineAPI
import TestKit
import Testing

@testable import SearchEngine

/// Compares each catalog lookup table and heap with the scan that it replaces.
@Suite struct CatalogTests {
  @Test func `aliases and refresh times follow every change of the indices`() {
    forAll(seeds: 3) { random in
      let clock = VirtualClock()
      let engine = try SearchEngine(
        Environment(time: clock, disk: MemoryDisk(), interrupt: InterruptFlag(), seed: 1))
      for _ in 0..<50 {
        let (index, alias) = ("/i\(random.below(3))-1", "a\(random.below(2))")
        let flag = ["is_write_index", "is_hidden"][random.below(2)]
        let requests = [
          "PUT \(index)/_doc/1 {}", "PUT \(index)/_doc/2 {}", "DELETE \(index)/_doc/1",
          "DELETE \(index)", "POST \(index)/_refresh", "POST /\(alias)/_rollover",
          "PUT \(index)/_alias/\(alias) {\"\(flag)\": \(random.below(2) == 0)}",
          "PUT \(index)/_alias/\(alias)", "DELETE \(index)/_alias/\(alias)",
          "PUT \(index)/_settings {\"refresh_interval\": \"\(1 + random.below(3))s\"}",
        ]
        _ = try engine.respond(RESTRequest(Array(requests[random.below(requests.count)].utf8)))
        clock.advance(byMilliseconds: Int64(random.below(500)))
        try engine.advance()
        let indices = engine.catalog.indices.values.sorted { $0.name < $1.name }
        let expected = indices.compactMap(\.backgroundRefreshMilliseconds).min()
        if engine.nextDeadlineMilliseconds != expected { return "the next refresh differs" }
        if expected.map({ $0 <= engine.now }) == true { return "a refresh was missed" }
        let owners = indices.filter { $0.aliases[alias] != nil }
        let writers = owners.filter { $0.aliases[alias]?["is_write_index"] == true }
        let table = engine.catalog.aliasTable
        if !table.owners(of: alias).elementsEqual(owners, by: ===)
          || !table.writers(of: alias).elementsEqual(writers, by: ===)
        {
          return "the indices of \(alias) differ"
        }
        if writers.count > 1 { return "\(alias) has two write indices" }
      }
      return nil
    }
  }

  @Test func `only templates with a related prefix are examined`() {
    var table = TemplateTable()
    let patterns = ["*", "l*", "logs-*", "logs-a*x", "logs-b", "m*", "gone*"]
    for pattern in patterns {
      table.update(pattern, from: nil, to: ["index_patterns": [.string(pattern)]])
    }
    table.update("gone*", from: ["index_patterns": ["gone*"]], to: .null)
    #expect(table.candidates(for: "logs-a1") == ["*", "l*", "logs-*", "logs-a*x"])
    #expect(table.candidates(for: "lo*s") == ["*", "l*", "logs-*", "logs-a*x", "logs-b"])
    #expect(table.candidates(for: "gone") == ["*"])
  }

  @Test func `an incrementally built mapping equals one parsed all at once`() throws {
    var mapping = try Mapping()
    for (properties, newCount) in [
      (#"{"m": {"type": "text", "fields": {"k": {"type": "keyword"}}}}"#, 2),
      (#"{"z": {"type": "long"}, "a.b": {"type": "long"}}"#, 2),
      (#"{"a.a": {"type": "text", "fielddata": true}, "f": {"type": "flattened"}}"#, 2),
      (#"{"n": {"type": "nested", "dynamic": "strict"}}"#, 0),
      (#"{"n.x.y": {"type": "long"}}"#, 1),
      // These mapping changes rebuild all fields.
      (#"{"y": {"type": "long", "copy_to": "z"}}"#, 8),
      (#"{"b": {"type": "long", "copy_to": "z"}}"#, 9),
      (#"{"z": {"type": "long", "ignore_malformed": true}}"#, 9),
    ] {
      let before = mapping
      try mapping.merge(["properties": try JSON(parsing: properties)])
      let whole = try Mapping(stored: mapping.description)
      #expect(mapping.changedFields(since: before).count == newCount, "\(properties)")
      #expect(mapping.description == whole.description)
      #expect(mapping.fields.mapValues(\.parameters) == whole.fields.mapValues(\.parameters))
      #expect(mapping.fields.mapValues(\.nestedPath) == whole.fields.mapValues(\.nestedPath))
      #expect(mapping.objects.mapValues(\.dynamic) == whole.objects.mapValues(\.dynamic))
      #expect(mapping.fielddataFields == whole.fielddataFields)
      #expect(mapping.copyingFields == whole.copyingFields)
      #expect(mapping.field("f.key")?.type == whole.field("f.key")?.type)
    }
  }

  @Test func `continuous overwrites do not postpone the refresh forever`() throws {
    let client = try SearchTestClient()
    client.send("PUT /a/_doc/1 {}")
    let index = try #require(client.engine.catalog.indices["a"])
    let (start, source) = (client.engine.now, [UInt8](repeating: 32, count: 1 << 20))
    for step in 1...Int64(9) {
      #expect(index.backgroundRefreshMilliseconds == start + (step - 1) * 10 + 1000)
      let document = StoredDocument(
        id: "1", source: source, routing: nil, version: step + 1, sequenceNumber: step, ignored: [])
      index.put(document, try index.analyze([ParsedDocument()], nil), now: start + step * 10)
    }
    #expect(index.backgroundRefreshMilliseconds == start + 1000)
  }
}
