import EngineAPI
import TestKit
import Testing

@testable import SearchEngine

/// ES|QL expression results. Each case is a regression test or a boundary of a function's domain.
@Suite struct QueryLanguageTests {
  private static let expressions: [(String, String)] = [
    // Numbers.
    ("ROUND(1250, -2)", "1300"), ("ROUND(-1250, -2)", "-1300"), ("ROUND(123.456, -1)", "120.0"),
    ("ROUND(9223372036854775807, -1)", "null"), ("ROUND(5, -30)", "0"), ("LOG10(1000)", "3.0"),
    ("TO_LONG(\"9007199254740993\")", "9007199254740993"), ("TO_INTEGER(4294967296)", "null"),
    ("SIGNUM(-3.5)", "-1.0"), ("HYPOT(3, 4)", "5.0"), ("ATAN2(0, -1)", "3.141592653589793"),
    ("TO_DOUBLE(\"1e999\")", "null"),
    // Strings.
    ("SPLIT(\"abc\", \"\")", "\"abc\""), ("LOCATE(\"hello\", \"l\", 4)", "4"),
    ("SUBSTRING(\"hello\", -3, 2)", "\"ll\""),
    ("LENGTH(CONCAT(REPEAT(\"a\", 1048576), \"b\"))", "null"),
    ("LENGTH(REPLACE(REPEAT(\"a\", 1000), \"a\", REPEAT(\"b\", 10000)))", "null"),
    ("FROM_BASE64(TO_BASE64(\"fox\"))", "\"fox\""),
    // Dates.
    ("DATE_TRUNC(1 year, TO_DATETIME(-9223372036854775807))", "null"),
    ("DATE_TRUNC(2 weeks, \"2024-02-16\"::date)", "\"2024-02-15T00:00:00.000Z\""),
    ("DATE_DIFF(\"month\", \"2024-01-31\", \"2024-02-29\")", "0"),
    ("DATE_DIFF(\"months\", \"2024-03-01\", \"2024-01-02\")", "-1"),
    ("DATE_DIFF(\"ms\", \"1970\"::date, \"9999\"::date)", "null"),
    ("BUCKET(\"2024-02-15\"::date, 12, \"2024\", \"2025\")", "\"2024-02-01T00:00:00.000Z\""),
    ("BUCKET(74, 10, 0, 100)", "70.0"), ("MONTH_NAME(\"2024-12-24\")", "\"December\""),
    ("DAY_NAME(\"2024-12-24\")", "\"Tuesday\""), ("TO_LONG(\"2024\"::date)", "1704067200000"),
    // Multivalue functions.
    ("MV_MEDIAN([1, 9, 2])", "2.0"), ("MV_SLICE([1, 2, 3, 4], -2, -1)", "[3,4]"),
    ("TO_LONG([\"1\", \"2\"])", "[1,2]"), ("MV_AVG(NULL)", "null"),
    (#"LENGTH(["a", "b"])"#, "null"), (#"["a", "b"] LIKE "*a*""#, "null"),
    ("[1, 2] NOT IN (1, 3)", "null"), ("1 IN ([2, 3], 1)", "true"),
    ("GREATEST([1, 9], 3)", "9"), ("GREATEST(1, 5000000000)", "5000000000"),
    ("CASE(true, 1, 2.5) / 2", "0.5"),
    // Comparisons.
    (#"TO_IP("9.0.0.1") < "10.0.0.1""#, "true"), (#"TO_IP("::1") == "0::1""#, "true"),
    ("\"2024-02-01\"::date == \"2024-02-01\"", "true"), ("1 == 1.0", "true"),
    ("true == \"true\"", "true"), ("1 IN (2, 1.0)", "true"), ("[1, 2] == 1", "null"),
  ]

  @Test func `expressions evaluate to the expected values`() throws {
    let client = try SearchTestClient()
    for (expression, expected) in Self.expressions {
      let found = client.value(of: "ROW x = " + expression)
      #expect(found == expected, "\(expression)")
    }
  }

  private static let refusals: [(query: String, words: String)] = [
    ("ROW n = 1 | STATS p = PERCENTILE(n, n)", "must be a constant, received [n]"),
    ("ROW x = \"x\" == 5", "first argument of [\"x\" == 5] is [keyword]"),
    ("ROW x = TO_DATETIME(0) + 1", "incompatible types [date] and [integer]"),
    (#"FROM a | WHERE KQL("n > 0")"#, "[>] in [KQL]"),
    ("FROM a METADATA _nothing", "unsupported metadata field [_nothing]"),
    (
      "ROW x = " + Array(repeating: "1", count: 20_000).joined(separator: "+"), "maximum expression"
    ),
    ("ROW x = 1" + String(repeating: "::int", count: 20_000), "maximum expression depth"),
    ("ROW x = " + String(repeating: "[", count: 20_000), "maximum expression depth"),
    ("ROW x = " + String(repeating: "(", count: 20_000), "maximum expression depth"),
    ("ROW x = DATE_TRUNC(0 days, NOW())", "Zero or negative time interval"),
  ]

  @Test func `an invalid query reports the reason`() throws {
    let client = try SearchTestClient()
    client.send("PUT /a/_doc/1?refresh {\"n\": 1}")
    for (query, words) in Self.refusals {
      let found = client.value(of: query)
      #expect(found.contains(words), "\(query.prefix(60)): \(found.prefix(200))")
    }
  }

  @Test func `source commands provide the columns that a query references`() throws {
    let client = try SearchTestClient()
    client.send(
      """
      PUT /a
      {"mappings": {"runtime": {"twice": {"type": "long", "script": "emit(doc['n'].value * 2)"}},
       "properties": {"title": {"type": "text", "fields": {"words": {"type": "text"}}}}}}
      """)
    client.send("PUT /a/_doc/1 {\"n\": 1, \"title\": \"a fox\"}")
    client.send("PUT /a/_doc/1?refresh {\"n\": 2, \"title\": \"a fox\"}")
    for (query, expected) in [
      ("FROM a METADATA _version | KEEP _version", "2"), ("FROM a | KEEP twice", "4"),
      ("FROM a METADATA _source, _id | KEEP _source", "{\"n\":2,\"title\":\"a fox\"}"),
      ("FROM a [METADATA _index] | KEEP _index", "\"a\""),
      ("ROW n = [9, 9] | STATS COUNT(*) BY n", "1"), ("ROW a = 1, b = 2 | KEEP *, a", "2"),
      ("ROW a = [5, 1] | MV_EXPAND a | EVAL b = MV_APPEND(a, 10 - a) | SORT b DESC", "1"),
      (#"FROM a | WHERE KQL("title:fox and title:dog")"#, "no row"),
      (#"FROM a | WHERE KQL("(n:1 OR n:2) AND title:fox") | STATS COUNT(*)"#, "1"),
      (#"FROM a | WHERE KQL("n:2 or n:1 and title:dog") | STATS COUNT(*)"#, "1"),
      (#"FROM a | WHERE KQL("n:1 or not title:dog") | STATS COUNT(*)"#, "1"),
      (#"FROM a | WHERE KQL("n:2 or not title:fox") | STATS COUNT(*)"#, "1"),
      (#"FROM a | WHERE KQL("n:(1 or 2) and not title:fox") | STATS COUNT(*)"#, "0"),
      ("ROW i = 2147483647 | EVAL x = i + 1 | KEEP x", "null"),
      ("FROM a | DROP t* | STATS COUNT(*)", "1"), ("FROM a | KEEP title.words", "\"a fox\""),
      ("ROW n = [1, 2, 3] | STATS p = PERCENTILE(n, 1e300)", "3.0"),
      ("ROW a = [1, 2], b = [3, 4] | STATS n = COUNT(*) BY a, b | STATS COUNT(*)", "4"),
      (
        "ROW a = 1 | WHERE " + Array(repeating: "a == 1", count: 3000).joined(separator: " OR "),
        "1"
      ),
    ] {
      #expect(client.value(of: query) == expected, "\(query.prefix(80))")
    }
  }

  @Test func `fields are resolved in each index`() throws {
    let client = try SearchTestClient()
    client.send(#"PUT /a/_doc/1?refresh {"n": 1, "x": 1}"#)
    client.send(#"PUT /a/_mapping {"properties": {"m": {"type": "alias", "path": "n"}}}"#)
    client.send(#"PUT /b/_doc/1?refresh {"n": "7", "m": 2, "x": 0.5}"#)
    for (command, expected) in [
      ("STATS SUM(m)", "3"), ("STATS SUM(x / 2)", "0.75"), ("KEEP n", "null"),
      ("STATS SUM(TO_LONG(n))", "8"), ("SORT n", "incompatible types"),
    ] {
      #expect(client.value(of: "FROM a, b | " + command).contains(expected), "\(command)")
    }
  }

  private static let statements: [SearchTestClient.Case] = [
    (
      SearchTestClient.days + [
        "POST /_sql?format=csv {\"query\": \"SELECT YEAR(t) y, COUNT(*) AS c, MAX(n) FROM a "
          + "WHERE n "
          + "BETWEEN 1 AND 40 GROUP BY y HAVING COUNT(*) > 0 ORDER BY SUM(n) DESC, 1 LIMIT 5\"}"
      ], "y,c,MAX(n)\n2021,1,35\n2020,2,12\n"
    ),
    (
      SearchTestClient.days + [
        "POST /_sql {\"query\": \"SELECT n * 2 AS \\\"twice as much\\\", t FROM a WHERE n <> "
          + "1 AND NOT n = "
          + "35\"}"
      ],
      "{\"columns\":[{\"name\":\"twice as much\",\"type\":\"long\"},{\"name\":\"t\",\"type\":"
        + "\"datetime\"}],\"rows\":[[24,\"2020-03-15T00:00:00.000Z\"]]}"
    ),
    (
      SearchTestClient.days + ["POST /_sql {\"query\": \"SELECT n, COUNT(*) FROM a\"}"],
      "Cannot use non-grouped column [n]"
    ),
    (
      SearchTestClient.days + ["POST /_sql {\"query\": \"SELECT n FROM a JOIN b\"}"],
      "[JOIN] in [_sql] is not supported"
    ),
  ]

  @Test func `SQL queries return the expected results`() throws {
    try SearchTestClient.check(Self.statements)
  }

  // Edge-case values to substitute for function arguments.

  private static let extremes = [
    "0", "-1", "1", "2147483648", "9223372036854775807", "-9223372036854775807", "1e300", "-1e300",
    "1e-320", "0.5", "1e19", "true", "false", "null", "\"\"", "\"a\"", "\"*\"", "\"(\"", "\"%{\"",
    "\"-1\"", "\"NaN\"", "\"2024-02-30\"", "\"year\"", "\"ms\"", "\"yyyy\"", "\"10.0.0.0/8\"",
    "\"999999999-12-31\"", "[1, 2, 3]", "[\"b\", \"a\", \"b\"]", "[1.5, 1e300]", "1 day", "0 weeks",
    "9223372036854775807 years", "TO_DATETIME(0)", "TO_DATETIME(9223372036854775807)",
    "TO_DATETIME(6311390400000000000)", "TO_DATETIME(-6311390400000000000)", "NOW()",
    "TO_IP(\"::1\")", "REPEAT(\"ab \", 2000)", "n", "t", "d", "m",
  ]

  private static let scalars = ESQLFunction.all.keys.sorted().filter {
    $0.first?.isLetter == true && !$0.contains(" ") && !["and", "or", "not", "in"].contains($0)
  }

  private static let signs = [
    "+", "-", "*", "/", "%", "==", "!=", "<", ">=", "=~", "LIKE", "RLIKE", "AND", "OR", "IN",
  ]

  private static func expression(_ random: inout SeededRandom, depth: Int) -> String {
    if depth == 0 || random.chance(1, in: 3) { return Gen.oneOf(&random, extremes) }
    func inner(_ random: inout SeededRandom) -> String { expression(&random, depth: depth - 1) }
    if random.chance(1, in: 4) {
      let (sign, left) = (Gen.oneOf(&random, signs), inner(&random))
      return "(\(left) \(sign) \(sign == "IN" ? "(" + inner(&random) + ")" : inner(&random)))"
    }
    let name = Gen.oneOf(&random, scalars)
    let least = ESQLFunction.all[name]?.arity.least ?? 1
    let most = min(4, ESQLFunction.all[name]?.arity.most ?? 1)
    let arguments = (0..<(least + random.below(most - least + 1))).map { _ in inner(&random) }
    return "\(name)(\(arguments.joined(separator: ", ")))"
  }

  private static func command(_ random: inout SeededRandom) -> String {
    let one = expression(&random, depth: 2)
    switch random.below(12) {
    case 0: return "WHERE \(one)"
    case 1: return "SORT \(one) DESC, n"
    case 2: return "MV_EXPAND m"
    case 3: return "DISSECT t \"%{a}\(random.below(9))%{b->}x%{c}\""
    case 4: return "GROK t \"%{NUMBER:x:int}|%{IP:y}|%{DATA}\""
    case 5: return "DROP \(Gen.oneOf(&random, ["x", "n*", "*", "zz"]))"
    case 6: return "LIMIT \(Gen.oneOf(&random, ["0", "1", "9223372036854775807"]))"
    case 7, 8:
      let name = Gen.oneOf(&random, ESQLAggregate.names.sorted())
      return "STATS x = \(name)(\(one), \(Gen.oneOf(&random, extremes))) BY k = "
        + expression(&random, depth: 1)
    case 9: return "STATS x = \(Gen.oneOf(&random, ESQLAggregate.names.sorted()))(\(one)) BY m"
    default: return "EVAL x = \(one)"
    }
  }

  @Test func `every random query gets a response`() {
    Fuzzing.run("queries of the query language", seeds: 6) { random, count in
      let client = try SearchTestClient()
      client.send(
        "PUT /a/_doc/1 {\"n\": 4, \"t\": \"a fox\", \"d\": \"2020-02-29\", \"m\": [1, 2]}")
      client.send(
        "PUT /a/_doc/2?refresh {\"n\": -9223372036854775808, \"m\": 7, \"t\": [\"\", \"b\"]}")
      for _ in 0..<40 {
        let source =
          random.chance(1, in: 2) ? "FROM a" : "ROW n = 5, t = \"b\", d = NOW(), m = [1, 2]"
        let commands = (0...random.below(3)).map { _ in Self.command(&random) }
        let query = ([source] + commands).joined(separator: " | ")
        let response = client.send(
          "POST /_query " + (["query": .string(query)] as JSON).serialized())
        count += 1
        guard let json = try? JSON(parsing: response), json["values"] != nil || json["error"] != nil
        else { return "\(query): \(response.prefix(300))" }
      }
      return nil
    }
  }
}
