import EngineAPI
import TestKit
import Testing

@testable import SQLEngine

/// Column kernels give the same results as value-by-value evaluation.
@Suite struct ColumnKernelTests {
  private static let seeds = Effort.seeds(1, from: 1)

  private static let types: [[TypeID]] = [
    [.int8], [.text], [.bpchar], [.numeric], [.int4, .text], [.bpchar, .bpchar], [.numeric, .date],
    [.int4, .int4, .int4, .int4], [.float8], [.text, .text, .int4], [.citext], [.bool, .numeric],
  ]

  /// Covers every key representation, with values that force a switch to the next one.
  @Test(arguments: seeds)
  func `equal keys get the same number, in order of first appearance`(seed: UInt64) {
    var random = SeededRandom(seed: seed)
    for types in Self.types {
      var table = KeyTable(types: types)
      var model: [[UInt8]: Int] = [:]
      for batch in 0..<12 {
        let isOdd = batch > 7 && random.below(3) == 0
        let rows = (0..<(1 + random.below(90))).map { _ in
          types.map { Self.value($0, &random, isOdd: isOdd) }
        }
        let columns = types.indices.map { column in
          ColumnVector(rows.map { $0[column] }, type: SQLType(types[column]))
        }
        let known = model
        if batch % 2 == 1 { table.prepareForSearches() }
        let found = table.find(columns, count: rows.count)
        let numbers = table.insert(columns, count: rows.count)
        for (row, values) in rows.enumerated() {
          let key = Self.key(values, types)
          let hasNull = values.contains(where: \.isNull)
          let context = "seed \(seed), \(types), batch \(batch), row \(row): \(values)"
          #expect(found[row] == (hasNull ? -1 : known[key] ?? -1), "\(context)")
          if model[key] == nil { model[key] = model.count }
          #expect(numbers[row] == model[key], "\(context)")
        }
      }
      #expect(table.count == model.count)
      #expect(table.columns.allSatisfy { $0.count == model.count })
    }
  }

  private static func key(_ values: [SQLValue], _ types: [TypeID]) -> [UInt8] {
    var bytes: [UInt8] = []
    for (value, type) in zip(values, types) {
      KeyEncoding.append(value, orNullAs: type, to: &bytes)
    }
    return bytes
  }

  private static func value(_ type: TypeID, _ random: inout SeededRandom, isOdd: Bool) -> SQLValue {
    if random.below(12) == 0 { return .null }
    let number = Int64(random.below(30)) - 9
    switch type {
    case .bool: return .bool(number > 0)
    case .float8: return .double(number == 0 ? -0.0 : Double(number) / 4)
    case .numeric:
      if isOdd, number == 3 { return .numeric(.nan) }
      return .numeric(.small(number * (isOdd ? 10 : 1), scale: isOdd ? 3 : 2))
    case .text, .citext:
      return .text((isOdd ? "Long enough for no word " : "T") + "\(number)")
    case .bpchar: return .text("\(number)" + String(repeating: " ", count: random.below(4)))
    default: return .int(number)
    }
  }

  @Test(arguments: [[5, 69, -3], [.max, .max - 70], [.min, .min + 64], [0]] as [[Int64]])
  func `an integer bitmap tests membership correctly at the limits of Int64`(values: [Int64]) {
    let asked = values.flatMap { [$0, $0 &+ 1, $0 &- 1, $0 &+ 64, ~$0] } + [.min, .max, 0]
    let expected = asked.indices.filter { values.contains(asked[$0]) }
    #expect(IntegerBitmap(values)?.rows(in: asked) == expected)
    #expect(IntegerBitmap(values + [.min, .max]) == nil)
  }

  /// In the select list, the condition is evaluated for every row instead of as a filter.
  @Test(arguments: seeds)
  func `a filter selects the rows for which it is true`(seed: UInt64) throws {
    var random = SeededRandom(seed: seed)
    func word() -> String {
      let letters = (0..<random.below(4)).map { _ in ["a", "b", "aaaaaaa", " "][random.below(4)] }
      return letters.joined()
    }
    func condition(_ depth: Int) -> String {
      switch random.below(depth < 3 ? 9 : 6) {
      case 0: "t = '\(word())'"
      case 1: "c \(random.chance(1, in: 3) ? "<>" : "=") '\(word())'"
      case 2: "t LIKE '%\(word())%\(word())%'"
      case 3: "n < \(random.below(9))"
      case 4: "n > m"
      case 5: "id > \(random.below(200))"
      case 6: "(\(condition(depth + 1)) AND \(condition(depth + 1)))"
      default: "(\(condition(depth + 1)) OR \(condition(depth + 1)) OR \(condition(depth + 1)))"
      }
    }
    let harness = try Harness()
    _ = harness.run("CREATE TABLE w (id int, t text, c char(24), n int, m int)")
    let rows = (0..<200).map {
      "(\($0), '\(word())', '\(word())', \($0 % 9), nullif(\($0 % 7), 3))"
    }
    #expect(harness.run("INSERT INTO w VALUES " + rows.joined(separator: ", ")) == "INSERT 0 200")
    for _ in 0..<60 {
      let text = condition(0)
      // The equivalent regular expression uses a different code path from LIKE.
      let byRow = text.replacing("LIKE", with: "~").replacing("%", with: ".*")
      let expected = harness.rows("SELECT id, \(byRow) FROM w").filter { $0.hasSuffix("|t") }
      #expect(
        harness.rows("SELECT id, true FROM w WHERE \(text)") == expected, "seed \(seed): \(text)")
    }
  }

  /// Compares columns whose bounds do or do not rule out overflow with arbitrary-precision
  /// arithmetic.
  @Test(arguments: [0, 1_000, 2_199_023_255_551, 2_199_023_255_552, 499_999_999_999_999_999])
  func `column sums and products match arbitrary-precision results`(largest: Int) throws {
    let harness = try Harness()
    _ = harness.run(
      "CREATE TABLE n AS SELECT i % 3 AS g, \(largest)::numeric * (1 - i % 2 * (i % 3))"
        + " AS a, (i % 5 - 2)::numeric AS b FROM generate_series(1, 2500) AS i")
    // With a scale of 30, no number fits the small representation.
    let wide = "(SELECT g, a::numeric(60, 30) AS a, b::numeric(60, 30) AS b FROM n) AS n"
    let sums = ["a", "a + a", "b - a", "a * b", "a * a"].map { "round(sum(\($0)))" }
    let query = "SELECT \(sums.joined(separator: ", ")), round(avg(a)) FROM "
    let found = harness.rows(query + "n GROUP BY g ORDER BY g")
    #expect(found.count == 3 && found == harness.rows(query + wide + " GROUP BY g ORDER BY g"))
  }

  @Test(arguments: [["a", " ", "a", "b"], ["", "ab", "a", "b"]])
  func `text keys that average one byte per row are looked up correctly`(texts: [String]) {
    for type in [TypeID.text, .bpchar] {
      var table = KeyTable(types: [type])
      let known = ["a", "b", "ab", "", "longer"]
      _ = table.insert([ColumnVector(known.map { .text($0) }, type: SQLType(type))], count: 5)
      let expected = texts.map { known.firstIndex(of: $0) ?? (type == .bpchar ? 3 : -1) }
      let wanted = ColumnVector(texts.map { .text($0) }, type: SQLType(type))
      #expect(table.find([wanted], count: texts.count) == expected)
    }
  }

  @Test func `a COPY error reports the line of the invalid value`() throws {
    let harness = try Harness()
    _ = harness.run("CREATE TABLE t (id int, day date)")
    let error = #expect(throws: EngineError.self) {
      try harness.session().execute("COPY t FROM STDIN;\n1\t2024-01-01\n2\tsoon\n\\.\n")
    }
    #expect(error?.context == "COPY t, line 2, column day: \"soon\"")
  }

  /// COPY cases: options, input data and the expected rows.
  private static let copies: [(options: String, data: String, rows: [String])] = [
    ("", "1\ta b\n2\t\\N\n", ["1|a b", "2|-"]),
    ("", "1\ta\\tb\\\\\\x\n2\t\n3\t\\NN", ["1|a\tb\\x", "2|", "3|NN"]),
    ("", "1\ta\r\n2\tb\rc\n3\td\r", ["1|a", "2|b\rc", "3|d"]),
    ("", "1\ta\\\tb\n2\t\\101\\61\n", ["1|a\tb", "2|A1"]),
    ("(DELIMITER ',', NULL '')", "1,a\n2,\n", ["1|a", "2|-"]),
    ("(FORMAT csv)", "1,a\n2,\n3,\"\"\n4,\"x,y\"\n", ["1|a", "2|-", "3|", "4|x,y"]),
    ("(FORMAT csv)", "1,\"a\"\"b\"\n2,x\"y z\"\n3,\"l\nm\"\n", ["1|a\"b", "2|xy z", "3|l\nm"]),
    ("(FORMAT csv)", "1,a\r\n2,\"b\"\r\n3,c\rd\n4,e\r", ["1|a", "2|b", "3|c\rd", "4|e"]),
    ("(FORMAT csv, HEADER)", "id,t\n7,\"q\"", ["7|q"]),
    (
      "(FORMAT csv, ESCAPE '\\')", "1,\"a\\\"b\"\n2,\"c\\\\\"\n3,d\\e\n",
      ["1|a\"b", "2|c\\", "3|d\\e"]
    ),
    ("(FORMAT csv, FORCE_NOT_NULL (t))", "1,\n", ["1|"]),
    ("(FORMAT csv, FORCE_NULL (t))", "1,\"\"\n2,\"a\"\n", ["1|-", "2|a"]),
    ("(FORMAT csv, NULL 'x')", "1,x\n2,\"x\"\n3,\n", ["1|-", "2|x", "3|"]),
  ]

  @Test func `COPY fields parse correctly whether read in place or unescaped`() throws {
    let harness = try Harness()
    _ = harness.run("CREATE TABLE t (id int, t text)")
    for copy in Self.copies {
      _ = harness.run("TRUNCATE t")
      let output = harness.run("COPY t FROM STDIN \(copy.options);\n\(copy.data)")
      #expect(output.hasPrefix("COPY"), "\(copy): \(output)")
      let rows = harness.rows("SELECT * FROM t WHERE id IS NOT NULL ORDER BY id")
      #expect(rows == copy.rows, "\(copy)")
    }
  }

  private static let queries = [
    "SELECT * FROM few WHERE EXISTS (SELECT FROM many WHERE many.k = few.k AND many.v > few.v)",
    "SELECT * FROM few WHERE NOT EXISTS (SELECT FROM many WHERE many.k = few.k AND many.v > 90)",
    "SELECT * FROM few LEFT JOIN many ON many.k = few.k AND many.t = few.t",
    "SELECT * FROM few WHERE v < (SELECT avg(v) FROM many WHERE many.k = few.k)",
    "SELECT * FROM few WHERE 3 > (SELECT count(*) FROM many WHERE many.k = few.k AND v > 80)",
    "SELECT few.v, g.n FROM few JOIN (SELECT k, t, count(*) AS n FROM many GROUP BY k, t) AS g"
      + " ON g.k = few.k AND g.t = few.t",
    "SELECT few.v, g.n FROM few LEFT JOIN (SELECT k, sum(v) AS n FROM many GROUP BY k"
      + " HAVING count(*) > 2) AS g ON g.k = few.k",
    "SELECT * FROM few, many WHERE few.k = many.k AND (few.v = 50 AND many.v < 40 OR many.v > 95)",
  ]

  @Test func `filtering a join's larger side by the smaller side's keys misses no row`()
    throws
  {
    let harness = try Harness()
    for statement in [
      "CREATE TABLE few (k int, t char(4), v int)", "CREATE TABLE many (k int, t char(4), v int)",
      "INSERT INTO few SELECT i * 37 % 500, 't' || i % 3, i * 10 FROM generate_series(1, 14) AS i",
      "INSERT INTO few VALUES (NULL, 't1', 3), (9999, NULL, 4)",
      "INSERT INTO many SELECT i * 7 % 500, 't' || i % 4, i * 31 % 100"
        + " FROM generate_series(1, 4000) AS i",
      "INSERT INTO many VALUES (NULL, 't1', 99)", "ANALYZE",
    ] { _ = harness.run(statement) }
    for query in Self.queries {
      let expected = harness.rows(query).sorted()
      #expect(expected.count > 1, "\(query)")
      for off in ["hashjoin", "mergejoin", "nestloop", "hashagg"] {
        _ = harness.run("probe: SET enable_\(off) = off")
        #expect(harness.rows(query).sorted() == expected, "without \(off): \(query)")
        _ = harness.run("probe: RESET enable_\(off)")
      }
    }
  }
}
