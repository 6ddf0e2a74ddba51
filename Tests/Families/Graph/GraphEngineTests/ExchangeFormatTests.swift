import EngineAPI
import TestKit
import Testing

@testable import GraphEngine

@Suite struct ExchangeFormatTests {
  private let database: GraphDatabase
  private let session: GraphSession

  init() throws {
    database = try GraphDatabase(
      Environment(time: VirtualClock(), disk: MemoryDisk(), interrupt: InterruptFlag(), seed: 1))
    session = GraphSession(name: "main", database)
  }

  @Test(arguments: [
    ("apoc.import.graphml('x', {})", ["[] null", "[] null"]),
    ("apoc.import.graphml('x', {readLabels: true})", ["['A'] null", "['B'] null"]),
    ("apoc.import.graphml('x', {storeNodeIds: true})", ["[] 'n0'", "[] 'ann'"]),
    ("db.import.graphml('x')", ["['A'] null", "['B'] 'ann'"]),
  ])
  func `GraphML labels and IDs are imported only on request`(call: String, nodes: [String]) throws {
    let file = """
      <graphml><graph><node id="n0" labels=":A"/><node id="ann" labels=":B"/></graph></graphml>
      """
    let statement = AttachedFiles.joined(Array("CALL \(call);".utf8), [("x", Array(file.utf8))])
    _ = try session.execute(statement.span, parameters: .none)
    #expect(try Rows.all("MATCH (n) RETURN labels(n), n.id ORDER BY id(n);", in: session) == nodes)
  }

  @Test(arguments: [
    ("STRING", "IS :: STRING;"), ("LIST<STRING>", "IS :: LIST<STRING NOT NULL>;"),
    ("MAP", "// Skipped, because no property can have this type"),
  ])
  func `a type constraint of an earlier release is exported in a form that loads`(
    type: String, exported: String
  ) throws {
    _ = try session.execute("CREATE (:A);")
    _ = try session.execute("CREATE CONSTRAINT c FOR (a:A) REQUIRE a.v IS :: INTEGER;")
    database.store.constraints[0].kind = .hasType(type)
    let statement = try #require(try session.exportStatement("*", file: "x.cypher"))
    var script = ""
    if case .value(.bytes(let content, _)) = try session.execute(statement) {
      script = String(decoding: content, as: UTF8.self)
    }
    #expect(script.contains(exported))
    _ = try session.execute("DROP CONSTRAINT c;")
    for line in script.split(separator: "\n") where !line.hasPrefix("//") {
      _ = try session.execute(String(line))
    }
    #expect(database.store.constraints.count == (type == "MAP" ? 0 : 1))
  }
}
