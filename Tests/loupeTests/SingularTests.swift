import Foundation
import Testing

/// With exactly one of each thing, no view puts a plural after the number 1.
@Suite struct SingularTests {
  static let sessions: [(family: String, lines: [String])] = [
    ("kv", ["SET a 1 EX 99", "\\view encoding a"]),
    (
      "sql",
      [
        "CREATE TABLE t (a int PRIMARY KEY)", "INSERT INTO t VALUES (1)", "ANALYZE t",
        "\\view stats t", "SELECT * FROM t ORDER BY -a", "\\why", "SELECT * FROM t, t u", "\\why",
        "\\view pages t",
      ]
    ),
    ("doc", ["db.t.insertOne({a: 1})", "db.t.find()", "\\view schema t"]),
    (
      "cql",
      [
        "CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}",
        "USE k", "CREATE TABLE t (a int PRIMARY KEY)", "INSERT INTO t (a) VALUES (1)", "\\flush",
        "SELECT * FROM t WHERE a = 1", "\\view partition 1",
      ]
    ),
    ("cypher", ["CREATE (a:A)-[:R]->(a)"]),
    ("search", ["PUT /t/_doc/1?refresh\n{\"a\": \"x\"}", "\\view terms t a"]),
    ("stream", ["topic create t partitions=1", "produce t key=k v", "\\view topic t"]),
    ("queue", ["queue.declare q durable", "publish q x"]),
  ]

  @Test(arguments: sessions)
  func `a count of one uses the singular`(family: String, lines: [String]) throws {
    let home = try ScratchHome()
    let views = try home.run(lines: ["\\view"], ["--family", family]).split(separator: "\n")
      .filter { $0.contains("\t") }.dropFirst().map { "\\view " + $0.prefix { $0 != "\t" } }
    try #require(views.count > 2)
    let all = lines + ["\\why"] + views + ["\\checkpoint", "\\crash"] + views
    // "Added 1 nodes" is what cypher-shell prints.
    let output = try home.run(lines: all, ["--family", family]).split(separator: "\n")
      .filter { !$0.hasPrefix("Added 1 nodes") }.joined(separator: "\n")
    let plural = try Regex(#"(?:^|[ (])1 (?:more |older |dead )?[a-z]{2,}[^su\W]s\b"#)
    let verbs = ["waits", "expires", "remains", "keeps", "holds"]
    let found = output.matches(of: plural).map { String(output[$0.range]) }
      .filter { match in !verbs.contains { match.hasSuffix($0) } }
    #expect(found.isEmpty, "\(found)")
  }
}
