import EngineAPI
import TestKit
import Testing

@testable import GraphEngine

/// Graph import and export.
@Suite struct FileTests {
  private static func session() throws -> GraphSession {
    let database = try GraphDatabase(
      Environment(time: VirtualClock(), disk: MemoryDisk(), interrupt: InterruptFlag(), seed: 1))
    return GraphSession(name: "main", database)
  }

  private static func run(
    _ statement: String, with files: [AttachedFiles.File], in session: GraphSession
  ) throws {
    let whole = AttachedFiles.joined(Array(statement.utf8), files)
    _ = try session.execute(whole.span, parameters: .none)
  }

  private static let summary =
    "MATCH (n) OPTIONAL MATCH (n)-[r]->(m) RETURN labels(n), properties(n), type(r), "
    + "properties(r), properties(m) ORDER BY n.name, type(r), m.name;"

  private static func filled() throws -> GraphSession {
    let session = try session()
    _ = try session.execute(
      "CREATE (a:A:B {name: 'a<&\"', v: 1, f: 1.5, t: true, labels: 'x'}), "
        + "(b:A {name: 'b', v: 2, label: 'y'}), (a)-[:R {w: 3, label: 'z', labels: 5}]->(b), "
        + "(b)-[:`S T`]->(a), (:C {name: 'c'});")
    return session
  }

  private static func written(_ form: String, by session: GraphSession) throws -> [UInt8] {
    let statement = try #require(try session.exportStatement("*", file: "x." + form))
    guard case .value(.bytes(let content, _)) = try session.execute(statement) else { return [] }
    return content
  }

  @Test func `a graph round-trips through GraphML`() throws {
    let source = try Self.filled()
    let content = try Self.written("graphml", by: source)
    let target = try Self.session()
    let statement = try #require(try target.importStatement(file: "x.graphml", into: nil))
    try Self.run(statement, with: [("x.graphml", content)], in: target)
    #expect(try Rows.all(Self.summary, in: target) == Rows.all(Self.summary, in: source))
  }

  @Test func `a graph round-trips through a Cypher script`() throws {
    let source = try Self.filled()
    _ = try source.execute("MATCH (c:C) SET c.on = date('2024-02-29'), c.list = [1, 2];")
    _ = try source.execute("CREATE INDEX FOR (a:A) ON (a.name);")
    let target = try Self.session()
    for line in try Self.written("cypher", by: source).split(separator: 0x0A) {
      _ = try target.execute(String(decoding: line, as: UTF8.self))
    }
    #expect(try Rows.all(Self.summary, in: target) == Rows.all(Self.summary, in: source))
    #expect(try Rows.all("SHOW INDEXES;", in: target) == Rows.all("SHOW INDEXES;", in: source))
  }

  @Test(arguments: [
    "LOAD CSV FROM 'https://example.org/a.csv' AS r RETURN r;",
    "LOAD CSV FROM 's3://bucket/a.csv' AS r RETURN r;",
    "CALL apoc.load.json('HTTP://example.org/a.json');",
  ])
  func `a remote URL is rejected`(query: String) throws {
    let database = try GraphDatabase(
      Environment(time: VirtualClock(), disk: MemoryDisk(), interrupt: InterruptFlag(), seed: 1))
    let error = #expect(throws: EngineError.self) { try Rows.sorted(query, in: database) }
    #expect(error?.message.hasSuffix("URLs is not supported") == true)
  }

  @Test(arguments: [
    ("LOAD CSV FROM 'file:///a.csv' AS r RETURN r;", ["a.csv"]),
    ("LOAD CSV FROM 'https://example.org/x/a.csv?raw=1' AS r RETURN r;", []),
    ("WITH 'b.json' AS f CALL apoc.load.json(f) YIELD value RETURN value;", ["b.json"]),
    ("WITH 'b' AS f CALL { WITH f LOAD CSV FROM f + '.csv' AS r RETURN r } RETURN r;", ["b.csv"]),
    (
      "CALL apoc.periodic.iterate(\"LOAD CSV FROM 'c.csv' AS r RETURN r\", 'CREATE ()', {});",
      ["c.csv"]
    ),
    ("CALL apoc.load.json($where);", ["d.json"]), ("RETURN 'LOAD CSV';", []), ("LOAD CSV FROM", []),
  ])
  func `filesRead lists the files that a statement reads`(statement: String, files: [String]) throws
  {
    let session = try Self.session()
    _ = try session.execute(":param where => 'd.json'")
    #expect(session.filesRead(by: Array(statement.utf8).span) == files)
  }

  @Test func `neo4j-admin import files resolve node IDs across files`() throws {
    let session = try Self.session()
    func take(_ name: String, _ columns: [String], _ rows: [[String]]) throws {
      let shape = TableShape(name: name, columns: columns.map { .init($0, .text) })
      let intake = try #require(try session.bulkLoader(for: shape))
      var batch = RowBatch(columnCount: columns.count)
      for cell in rows.joined() { batch.append(cell) }
      for statement in intake.setupStatements + (try intake.statements(adding: batch))
        + intake.finishStatements
      {
        if case .text(let text) = statement {
          _ = try session.execute(text.span, parameters: .none)
        }
      }
    }
    try take("films", ["id:ID(Film)", "year:int", ":LABEL"], [["f1", "1999", "Film;Old"]])
    try take("people", ["name:ID(Person)", "tags:string[]"], [["Ann", "a;b"]])
    try take("roles", [":START_ID(Person)", ":END_ID(Film)", ":TYPE"], [["Ann", "f1", "SEEN"]])
    let found = try Rows.all(
      "MATCH (a:People)-[r]->(f:Film:Old) RETURN a.name, a.tags, type(r), f.year;", in: session)
    #expect(found == ["'Ann' ['a', 'b'] 'SEEN' 1999"])
    // Adds a relationship index with the same name prefix, and a second ID space with the same IDs.
    _ = try session.execute("CREATE INDEX import_Film_x FOR ()-[r:SEEN]-() ON (r.id);")
    _ = try session.execute("MATCH (:People)-[r:SEEN]->() SET r.id = 'f2';")
    try take("other", [":ID(Film_Old)", "size:float"], [["f2", "1.5"], ["f3", "tall"]])
    #expect(throws: EngineError.self) {
      try take("more", [":START_ID(Person)", ":END_ID(Film)"], [["Ann", "f2"]])
    }
    #expect(try Rows.all("MATCH (o:Other) RETURN o.size;", in: session) == ["1.5", "'tall'"])
  }

  @Test func `an edge list import preserves node names as written`() throws {
    let session = try Self.session()
    let names = ["007", "7", "9f8e7d6c5b4a39281706", "12345678901234567890", "0x1F", "1e5", "nan"]
    let lines = names.map { "\($0) end 0.50" }.joined(separator: "\n")
    let statement = try #require(try session.importStatement(file: "x.edges", into: nil))
    try Self.run(statement, with: [("x.edges", Array(lines.utf8))], in: session)
    #expect(
      try Rows.all("MATCH (n)-[r {weight: 0.5}]->() RETURN n.id;", in: session)
        == names.map { $0 == "7" ? "7" : "'\($0)'" })
  }

  private static let books = """
    <?xml version="1.0"?>
    <!DOCTYPE catalog [ <!ELEMENT catalog ANY> ]>
    <catalog>
      <!-- Two books. -->
      <book id="b1">
        <title>Rain
          at night</title>
        <tag>a</tag>
        <tag>b &amp; c</tag>
      </book>
      <x:book id='b2'><title><![CDATA[X < Y]]></title><note/></x:book>
    </catalog>
    """

  @Test(arguments: [
    (
      "'/catalog/book[1]'",
      "{_type: 'book', id: 'b1', _children: [{_type: 'title', _text: 'Rain at night'}, "
        + "{_type: 'tag', _text: 'a'}, {_type: 'tag', _text: 'b & c'}]}"
    ),
    (
      "'//book[@id=\"b2\"]', {}, true",
      "{_type: 'book', id: 'b2', _title: {_type: 'title', _text: 'X < Y'}, _note: {_type: 'note'}}"
    ),
    ("'/catalog/*[title=\"X < Y\"]/note/.'", "{_type: 'note'}"), ("'//price'", ""),
  ])
  func `XML elements load as maps`(arguments: String, expected: String) throws {
    let session = try Self.session()
    let whole = AttachedFiles.joined(
      Array("CALL apoc.load.xml('x.xml', \(arguments));".utf8),
      [("x.xml", Array(Self.books.utf8))])
    guard case .rows(let rows) = try session.execute(whole.span, parameters: .none) else {
      Issue.record("the call returned no rows")
      return
    }
    let cell = try rows.nextBatch().flatMap { $0.rowCount > 0 ? $0.cell(row: 0, column: 0) : nil }
    #expect(cell.map { String(decoding: $0, as: UTF8.self) } ?? "" == expected)
  }

  @Test(arguments: ["<a><b></a>", "<a>", "", "<a x=1/>", "</a>", "<a", "<!--", "<a></a></b>"])
  func `malformed XML is rejected`(text: String) throws {
    let session = try Self.session()
    let statement = Array("CALL apoc.load.xml('x.xml');".utf8)
    let whole = AttachedFiles.joined(statement, [("x.xml", Array(text.utf8))])
    let error = #expect(throws: EngineError.self) {
      try session.execute(whole.span, parameters: .none)
    }
    #expect(error?.code == "ArgumentError")
  }
}
