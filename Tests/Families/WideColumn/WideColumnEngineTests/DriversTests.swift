import EngineAPI
import TestKit
import Testing

@testable import WideColumnEngine

/// Prepared statements and paging, as drivers use them.
@Suite struct DriversTests {
  /// Encodes a request's parameters, by default for protocol version 5.
  private static func request(
    _ values: [[UInt8]?] = [], pageSize: Int32? = nil, state: [UInt8]? = nil,
    version: UInt8 = 5, timestamp: Int64? = nil
  ) -> [UInt8] {
    var bytes: [UInt8] = [version, 0]
    bytes.append("ks".utf8, sizedBy: UInt16.self)
    bytes += [0, 0, 0, 0, 0, 0, 0, 1]
    var flags: UInt32 = values.isEmpty ? 0 : 1
    if pageSize != nil { flags |= 4 }
    if state != nil { flags |= 8 }
    if timestamp != nil { flags |= 0x20 }
    if version >= 5 { bytes.append(bigEndian: flags) } else { bytes.append(UInt8(flags)) }
    if !values.isEmpty { bytes.append(bigEndian: UInt16(values.count)) }
    for value in values {
      if let value {
        bytes.append(value, sizedBy: Int32.self)
      } else {
        bytes.append(bigEndian: Int32(-2))
      }
    }
    if let pageSize { bytes.append(bigEndian: pageSize) }
    if let state { bytes.append(state, sizedBy: Int32.self) }
    if let timestamp { bytes.append(bigEndian: timestamp) }
    return bytes
  }

  private struct Page {
    var rows: [[UInt8]] = []
    var state: [UInt8]?
  }

  /// Decodes a page of rows. All columns must be ints.
  private static func page(_ outcome: Outcome) throws -> Page {
    guard case .reply(.array(let parts)) = outcome, case .bulk(let body)? = parts.first else {
      return Page()
    }
    return try RecordReader.read(body) { (reader) throws(RecordError) in
      var page = Page()
      let flags = try reader.bigEndian(UInt32.self)
      let columnCount = Int(try reader.bigEndian(UInt32.self))
      if flags & 2 != 0 { page.state = try reader.sized(by: Int32.self) }
      for _ in 0..<2 { _ = try reader.sized(by: UInt16.self) }
      for _ in 0..<columnCount {
        _ = try reader.sized(by: UInt16.self)
        _ = try reader.bigEndian(UInt16.self)
      }
      for _ in 0..<(try reader.bigEndian(UInt32.self)) {
        var row: [UInt8] = []
        for _ in 0..<columnCount {
          let size = Int(try reader.bigEndian(Int32.self))
          row += try reader.take(max(0, size)) + [size < 0 ? 1 : 0]
        }
        page.rows.append(row)
      }
      return page
    }
  }

  private static let queries = [
    "SELECT p, c, s FROM t", "SELECT p, c FROM t WHERE p = 3 ORDER BY c DESC",
    "SELECT DISTINCT p, s FROM t", "SELECT p, c FROM t WHERE v = 1",
    "SELECT p, c FROM t WHERE s = 4", "SELECT p, c FROM t WHERE p IN (4, 1) AND c > 1",
    "SELECT p, c FROM t LIMIT 11", "SELECT p, c FROM t PER PARTITION LIMIT 2",
    "SELECT p, c, max(v) FROM t GROUP BY p, c LIMIT 7", "SELECT p, count(*) FROM t GROUP BY p",
    "SELECT position FROM system_schema.columns", "SELECT count(*) FROM t",
  ]

  private static func harnessInKeyspace() throws -> Harness {
    let harness = try Harness()
    try harness.execute(
      "CREATE KEYSPACE ks WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}")
    try harness.execute("USE ks")
    return harness
  }

  @Test func `the prompt has a tombstone warning before it fetches rows`() throws {
    let harness = try Self.harnessInKeyspace()
    for statement in [
      "CREATE TABLE t (p int PRIMARY KEY, v int)", "DELETE v FROM t WHERE p = 1",
      "UPDATE system_views.settings SET value = '0' WHERE name = 'tombstone_warn_threshold'",
    ] { try harness.execute(statement) }
    guard case .rows(let rows) = try harness.execute("SELECT * FROM t") else {
      throw EngineError.interrupted()
    }
    #expect(rows.notices.first?.message.hasPrefix("Read 0 live rows and 1 tombstone") == true)
  }

  @Test func `each distinct value of IN deletes with its own tombstone`() throws {
    let harness = try Self.harnessInKeyspace()
    for statement in [
      "CREATE TABLE t (p int, c int, PRIMARY KEY (p, c))",
      "DELETE FROM t WHERE p = 1 AND c IN (3, 1, 2, 2)",
      "UPDATE system_views.settings SET value = '0' WHERE name = 'tombstone_warn_threshold'",
    ] { try harness.execute(statement) }
    guard case .rows(let rows) = try harness.execute("SELECT * FROM t WHERE p = 1") else {
      throw EngineError.interrupted()
    }
    #expect(rows.notices.first?.message.hasPrefix("Read 0 live rows and 3 tombstone") == true)
  }

  @Test(arguments: [(3000, 2, 1), (3000, 1, 0), (2000, 2, 0)])
  func `a batch above 5 KiB warns if it spans partitions`(size: Int, key: Int, count: Int) throws {
    let harness = try Self.harnessInKeyspace()
    try harness.execute("CREATE TABLE t (p int PRIMARY KEY, v text)")
    let update = "UPDATE t SET v = '\(String(repeating: "x", count: size))' WHERE p ="
    let batch = "BEGIN BATCH \(update) 1; \(update) \(key); APPLY BATCH"
    guard case .tag(_, let notices) = try harness.execute(batch) else {
      throw EngineError.interrupted()
    }
    #expect(
      notices.filter { $0.message.hasPrefix("Batch for [ks.t] is of size 5.9") }.count == count)
    #expect(notices.count == count)
  }

  @Test func `one node is not a quorum of three replicas`() throws {
    let harness = try Harness()
    for line in [
      "CREATE KEYSPACE s WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}",
      "CREATE TABLE s.t (k int PRIMARY KEY)",
    ] { _ = harness.run(line) }
    let insert = "INSERT INTO s.t (k) VALUES (1)"
    #expect(harness.run(insert) == "ok")
    #expect(harness.run(insert + " IF NOT EXISTS").hasPrefix("Unavailable"))
    try harness.execute("CONSISTENCY LOCAL_QUORUM")
    for line in [insert, "SELECT k FROM s.t"] {
      #expect(harness.run(line) == "Unavailable: Cannot achieve consistency level LOCAL_QUORUM")
    }
  }

  @Test(arguments: queries)
  func `the pages of a result add up to the whole result`(query: String) throws {
    let harness = try Harness()
    try harness.reset()
    try harness.execute(
      "CREATE TABLE t (p int, c int, s int STATIC, v int, PRIMARY KEY (p, c))")
    for column in ["v", "s"] { try harness.execute("CREATE INDEX ON t (\(column))") }
    for row in 0..<30 {
      try harness.execute(
        "INSERT INTO t (p, c, v) VALUES (\(row % 5), \(row / 5), \(row % 3))")
    }
    try harness.execute("INSERT INTO t (p, s) VALUES (4, 4)")
    // A partition that has only its static column.
    try harness.execute("INSERT INTO t (p, s) VALUES (9, 4)")
    func page(_ size: Int32?, after state: [UInt8]?) throws -> Page {
      let words = [Array(query.utf8), Self.request(pageSize: size, state: state)]
      return try Self.page(try harness.session("driver").execute(words: words))
    }
    let whole = try page(nil, after: nil)
    #expect(whole.state == nil && !whole.rows.isEmpty)
    // Fetching each page of a system table rebuilds the whole table.
    let sizeMin = query.contains("system_schema") ? Effort.size(short: 7, long: 1) : 1
    for size in sizeMin...7 {
      var rows: [[UInt8]] = []
      var (state, pageCount) = ([UInt8]?.none, 0)
      repeat {
        let next = try page(Int32(size), after: state)
        rows += next.rows
        (state, pageCount) = (next.state, pageCount + 1)
      } while state != nil && pageCount < 1000
      #expect(rows == whole.rows)
      // A full last page is followed by an empty one, unless it ends the groups or reaches LIMIT.
      let isKnownEnd = ["GROUP BY", "count(", "t LIMIT"].contains { query.contains($0) }
      #expect(pageCount == (rows.count + size - (isKnownEnd ? 1 : 0)) / size)
    }
  }

  /// Each case has a type, the bytes that a driver sends, and the stored value or error message.
  @Test(arguments: [
    ("int", "00000007", "7"), ("int", "0007", "Expected 4 or 0 byte int (2)"),
    ("set<int>", "00000002 00000004 00000002 00000004 00000001", "{1, 2}"),
    ("set<int>", "00000002 00000004 00000002 00000004", "Not enough bytes to read a set"),
    (
      "frozen<list<frozen<set<int>>>>",
      "00000001 00000014 00000002 00000004 00000002 00000004 00000001", "[{1, 2}]"
    ), ("tuple<int, text>", "ffffffff", "(null, null)"),
    ("tuple<int, text>", "00000004 00000001 00000001 61", "(1, 'a')"),
    ("text", "ff", "String didn't validate."), ("varint", "ff7f", "-129"),
    ("duration", "020406", "1mo2d3ns"), ("inet", "7f000001", "'127.0.0.1'"),
    ("inet", "7f", "unable to make inet address from bytes"),
    ("vector<float, 2>", "3f800000 c0000000", "[1.0, -2.0]"),
    ("vector<float, 2>", "3f800000", "Not enough bytes to read a vector<float, 2>"),
    ("vector<text, 2>", "01 61 00", "['a', '']"),
  ])
  func `bound values are validated, and their sets are sorted`(
    name: String, digits: String, expected: String
  ) throws {
    let type = try type(name)
    let bytes = try #require(Hexadecimal.bytes(of: digits.filter { $0 != " " }.utf8))
    let source = MarkerSource.bound(BoundValues(values: [.bytes(bytes)]))
    do throws(EngineError) {
      let value = try source.value(at: 0, name: nil, for: Receiver(name: "v", type: type))
      #expect(type.literal(value) == expected)
    } catch { #expect(error.message == expected) }
  }

  @Test func `each type's sample value is valid for that type`() throws {
    let names = [
      "ascii", "bigint", "blob", "boolean", "date", "decimal", "double", "duration", "float",
      "inet", "int", "smallint", "text", "time", "timestamp", "timeuuid", "tinyint", "uuid",
      "varint", "list<int>", "map<int, text>", "tuple<int, u>", "u",
    ]
    for name in names {
      let type = try type(name)
      try type.validate(type.sample)
    }
  }

  @Test func `increments count in any order of client timestamps`() throws {
    let harness = try Harness()
    try harness.reset()
    try harness.execute("CREATE TABLE t (k int PRIMARY KEY, n counter)")
    let text = Array("UPDATE t SET n = n - 1 WHERE k = 1".utf8)
    for timestamp: Int64 in [20, 10, 20, .max, .max, 30] {
      _ = try harness.session().execute(words: [text, Self.request(timestamp: timestamp)])
    }
    #expect(try harness.rows("SELECT n FROM t") == [["-6"]])
  }

  @Test func `unset values leave their columns unchanged`() throws {
    let harness = try Harness()
    try harness.reset()
    try harness.execute("CREATE TABLE t (a int PRIMARY KEY, b int, c list<int>)")
    try harness.execute("INSERT INTO t (a, b, c) VALUES (1, 2, [3])")
    let one: [UInt8] = [0, 0, 0, 1]
    func run(_ text: String, _ values: [[UInt8]?]) throws(EngineError) {
      _ = try harness.session().execute(words: [Array(text.utf8), Self.request(values)])
    }
    try run("INSERT INTO t (a, b, c) VALUES (?, ?, ?)", [one, nil, nil])
    try run("UPDATE t USING TTL ? SET b = ?, c = c + ? WHERE a = ?", [nil, nil, nil, one])
    #expect(harness.run("SELECT JSON * FROM t").contains("{\"a\": 1, \"b\": 2, \"c\": [3]}"))
    #expect(throws: EngineError.invalidRequest("Invalid unset value for column a")) {
      try run("INSERT INTO t (a, b) VALUES (?, ?)", [nil, one])
    }
    #expect(throws: EngineError.self) { try run("UPDATE t SET b = 1 WHERE a = 1 IF b = ?", [nil]) }
    try run("UPDATE t SET b = 1 WHERE a = 1 IF b IN (?, 2)", [nil])
    #expect(harness.run("SELECT JSON b FROM t").contains("{\"b\": 1}"))
    #expect(throws: EngineError.missingValue()) {
      try run("INSERT INTO t (a, b) VALUES (?, ?)", [one])
    }
  }
}
