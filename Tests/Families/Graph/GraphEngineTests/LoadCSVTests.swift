import EngineAPI
import TestKit
import Testing

@testable import GraphEngine

@Suite struct LoadCSVTests {
  @Test(arguments: [
    (#"a,,"""#, "AS r RETURN r", "['a', null, '']"),
    (#""a\"b""c","d\\",e\"f"#, "AS r RETURN r", #"['a"b"c', 'd\\', 'e\\"f']"#),
    ("b\na", "AS r WITH r ORDER BY r[0] RETURN collect(linenumber())", "[2, 1]"),
    ("b\na", "AS r CALL (r) { RETURN linenumber() AS n } RETURN collect(n)", "[1, 2]"),
    ("a", "AS r WITH count(*) AS n RETURN [linenumber(), file()]", "[null, null]"),
    ("a", "AS r RETURN file()", "'/a.csv'"),
  ])
  func `reads fields and positions as Neo4j does`(file: String, rest: String, expected: String)
    throws
  {
    let database = try GraphDatabase(
      Environment(time: VirtualClock(), disk: MemoryDisk(), interrupt: InterruptFlag(), seed: 1))
    let statement = AttachedFiles.joined(
      Array("LOAD CSV FROM 'file:///a.csv' \(rest);".utf8), [("a.csv", Array(file.utf8))])
    var cell: String?
    let session = GraphSession(name: "main", database)
    if case .rows(let rows) = try session.execute(statement.span, parameters: .none) {
      cell = try rows.nextBatch()?.cell(row: 0, column: 0).map {
        String(decoding: $0, as: UTF8.self)
      }
    }
    #expect(cell == expected)
  }
}
