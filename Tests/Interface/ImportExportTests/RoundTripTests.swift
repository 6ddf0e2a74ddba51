import EngineAPI
import Shell
import Testing

/// Every file that `\export` or `\dump` writes loads again.
@Suite struct RoundTripTests {
  private static let tableFormats = ["csv", "tsv", "xlsx", "json", "jsonl"]
  private static let families = ["sql", "kv", "doc", "cql", "cypher", "search", "stream", "queue"]
  private static let keyspace = """
    CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};
    USE k;
    """

  /// For each family, the statements that fill `parts`.
  private static let data = [
    "sql": "CREATE TABLE parts AS VALUES (1, 'bolt, ''M4'' x'), (2, '007'), (3, NULL);",
    "kv": "HSET parts:a key k name bolt\nHSET parts:b name 007",
    "doc": "db.parts.insertMany([{name: 'bolt', size: {mm: 4}, at: new Date(0)}, {name: '007'}])",
    "cql": keyspace + """
      CREATE TABLE parts (id int PRIMARY KEY, name text);
      INSERT INTO parts (id, name) VALUES (1, 'bolt');
      """,
    "cypher": "CREATE (:Parts {name: 'bolt', n: 1}), (:Parts {name: '007'});",
    "search": "PUT /parts/_doc/7 {\"name\": \"bolt\"}\nPUT /parts/_doc/x?refresh {\"n\": 1}",
    "stream": """
    produce parts key=a header.h=1,2 header.i=3 "bolt 'M4'"
    produce parts key=a
    produce parts 'key=007'
    """,
    "queue": """
    queue.declare parts
    publish bolt routing_key=parts priority=3 headers={"a":1}
    publish 007 routing_key=parts
    """,
  ]

  /// For each family, the statements that make an export without rows, and its source.
  private static let empty = [
    ("sql", "CREATE TABLE parts (id int);", "parts"), ("doc", "", "parts"),
    ("cql", keyspace + "CREATE TABLE parts (id int PRIMARY KEY);", "parts"),
    ("cypher", "", "MATCH (n) RETURN n.id AS id"), ("search", "PUT /parts", "parts"),
    ("stream", "topic create parts", "parts"), ("queue", "queue.declare parts", "parts"),
  ]

  /// Runs lines that must succeed.
  @discardableResult
  private func run(_ harness: ImportHarness, _ lines: String...) -> String {
    let status = harness.console.runText(lines.joined(separator: "\n"))
    let text = harness.output.take() + harness.errors.take()
    #expect(status == .ok, "\(lines): \(text)")
    return text
  }

  @Test(arguments: families) func `each format restores the rows`(family: String) {
    let harness = ImportHarness()
    run(harness, family, Self.data[family] ?? "", #"\export parts to first.jsonl"#)
    let first = harness.reply("show first.jsonl")
    #expect(first.contains("bolt"))
    let own = ["doc": ["bson"], "cypher": ["graphml", "cypher"]][family] ?? []
    let formats = Self.tableFormats + own
    for format in formats { run(harness, #"\export parts to parts.\#(format)"#) }
    for format in formats {
      let load = format == "cypher" ? #"\run"# : #"\import"#
      run(harness, #"\reset"#, "\(load) parts.\(format)", #"\export parts to second.jsonl"#)
      #expect(harness.reply("show second.jsonl") == first, "\(format)")
    }
  }

  @Test(arguments: families) func `INSERT statements name the exported table`(family: String) {
    let harness = ImportHarness()
    let data = Self.data[family] ?? ""
    run(harness, family, data, #"\export parts to parts.sql"#, #"\export parts to parts.csv"#)
    run(harness, #"\reset"#, "sql", #"\import parts.csv"#, "TRUNCATE parts;", #"\run parts.sql"#)
    #expect(run(harness, "TABLE parts;").contains("bolt"))
  }

  @Test(arguments: [("sql", "TABLE parts"), ("kv", "HGETALL parts:a")])
  func `a dump restores the data, even if there is none`(family: String, query: String) {
    let harness = ImportHarness()
    run(harness, family, #"\dump none.txt"#, #"\run none.txt"#, Self.data[family] ?? "")
    let before = run(harness, query)
    run(harness, #"\dump all.txt"#, #"\reset"#, #"\run all.txt"#)
    #expect(run(harness, query) == before)
  }

  @Test(arguments: empty)
  func `an export without rows loads`(family: String, setup: String, source: String) {
    let harness = ImportHarness()
    run(harness, family, setup)
    let files = Self.tableFormats.map { "none.\($0)" } + ["bare.csv header=no"]
    for (index, file) in files.enumerated() {
      run(harness, #"\export \#(source) to \#(file)"#, #"\import \#(file) into copy\#(index)"#)
    }
    run(harness, "kv", #"\import none.json"#, #"\import none.jsonl"#, #"\import none.csv"#)
  }

  @Test(arguments: families) func `repeated column names keep both values`(family: String) {
    let harness = ImportHarness()
    for format in Self.tableFormats {
      run(harness, "sql", #"\export SELECT 'bolt' AS a, 'nut' AS a to \#(format).\#(format)"#)
      run(harness, family, #"\import \#(format).\#(format)"#, #"\export \#(format) to out.json"#)
      let text = harness.reply("show out.json")
      #expect(text.contains("bolt") && text.contains("a_2") && text.contains("nut"), "\(text)")
    }
  }

  @Test(arguments: families) func `export finds the name that import was given`(family: String) {
    let harness = ImportHarness()
    _ = harness.reply(#"file a.csv name\nbolt\n"#)
    let odd = family == "cql" ? [] : ["my-parts", "'My parts (1)'"]
    for name in ["Parts", "order", "user"] + odd {
      run(harness, family, #"\import a.csv into \#(name)"#, #"\export \#(name) to out.csv"#)
      #expect(harness.reply("show out.csv").contains("bolt"), "\(name)")
    }
  }
}
