import EngineAPI
import TestKit

/// Generates random SQL statements over tables sharded by `a` and one unsharded table.
struct RandomStatements {
  static let setup = [
    "CREATE TABLE t (a integer PRIMARY KEY, b integer);",
    "CREATE TABLE u (a integer, n integer, b integer, PRIMARY KEY (a, n));",
    "CREATE TABLE w (id integer PRIMARY KEY, b integer);",
    "INSERT INTO t SELECT g, g % 4 FROM generate_series(1, 7) g;",
    "INSERT INTO u SELECT g, g % 2, g % 3 FROM generate_series(2, 9) g;",
    "INSERT INTO w VALUES (1, 1), (2, 3), (3, NULL), (5, 9);",
  ]
  /// Queries that together return the whole state.
  static let stateQueries = ["SELECT * FROM t;", "SELECT * FROM u;", "SELECT * FROM w;"]
  private static let columns = ["t": ["a", "b"], "u": ["a", "n", "b"], "w": ["id", "b"]]

  /// A FROM item.
  private struct Item {
    var table: String
    var alias: String

    func column(_ random: inout SeededRandom) -> String {
      "\(alias).\(Gen.oneOf(&random, columns[table] ?? []))"
    }
    var key: String { "\(alias).\(table == "w" ? "id" : "a")" }
  }

  private var random: SeededRandom
  private var aliasCount = 0
  /// Accurate only as long as no statement fails.
  private var isInTransaction = false
  private var hasSavepoint = false

  /// Generates a sequence of `count` statements.
  static func lines(_ random: inout SeededRandom, count: Int) -> [String] {
    var statements = RandomStatements(random: random.split())
    return (0..<count).map { _ in statements.line() }
  }

  private init(random: SeededRandom) { self.random = random }

  private mutating func oneOf(_ texts: [String]) -> String { Gen.oneOf(&random, texts) }
  private mutating func number() -> Int { random.below(10) }

  private mutating func line() -> String {
    if random.below(5) == 0 { return isInTransaction ? control() : event() }
    switch random.below(8) {
    case 0, 1: return change()
    case 2: return insertion()
    default: return query()
    }
  }

  private mutating func control() -> String {
    let line = oneOf(
      ["COMMIT;", "ROLLBACK;", "SAVEPOINT s;", "SAVEPOINT s;"]
        + (hasSavepoint ? ["ROLLBACK TO s;", "ROLLBACK TO s;", "RELEASE s;"] : []))
    isInTransaction = !["COMMIT;", "ROLLBACK;"].contains(line)
    hasSavepoint =
      isInTransaction && (hasSavepoint || line == "SAVEPOINT s;") && line != "RELEASE s;"
    return line
  }

  private mutating func event() -> String {
    let line = oneOf([
      "BEGIN;", "BEGIN;", "BEGIN;", "\\split n1", "\\split n2", "\\merge n1 n2", "\\merge n1 n4",
      "\\advance 1s", "\\crash",
    ])
    isInTransaction = line == "BEGIN;"
    return line
  }

  // MARK: - Queries

  private mutating func query() -> String {
    var (from, items) = from(depth: random.below(3))
    if random.below(6) == 0 {
      let other = self.from(depth: random.below(2))
      (from, items) = ("\(from), \(other.text)", items + other.items)
    }
    let item = Gen.oneOf(&random, items)
    let (one, other) = (item.column(&random), Gen.oneOf(&random, items).column(&random))
    let (list, end) = Gen.oneOf(
      &random,
      [
        ("\(one), \(other)", ""), ("\(one), \(other)", ""), ("DISTINCT \(one)", ""),
        ("count(*)", ""), ("count(*), sum(\(one)), min(\(other))", ""),
        ("\(one), count(*), max(\(other))", " GROUP BY \(one)"),
        ("count(DISTINCT \(one))", ""), ("avg(\(one))::numeric(9, 3)", ""),
      ])
    return "SELECT \(list) FROM \(from)\(filter(items))\(end);"
  }

  private mutating func from(depth: Int) -> (text: String, items: [Item]) {
    guard depth > 0 else {
      aliasCount += 1
      let item = Item(table: oneOf(["t", "u", "w"]), alias: "x\(aliasCount)")
      return ("\(item.table) \(item.alias)", [item])
    }
    let (left, right) = (from(depth: depth - 1), from(depth: random.below(depth)))
    let items = left.items + right.items
    let inner = right.items.count > 1 ? "(\(right.text))" : right.text
    switch random.below(8) {
    case 0: return ("\(left.text) CROSS JOIN \(inner)", items)
    case 1 where items.count == 2 && items.allSatisfy { $0.table != "w" }:
      return ("\(left.text) \(oneOf(["", "LEFT "]))JOIN \(inner) USING (a)", items)
    default:
      let kind = oneOf(["", "", "LEFT ", "LEFT ", "RIGHT ", "FULL "])
      let (one, other) = (Gen.oneOf(&random, left.items), Gen.oneOf(&random, right.items))
      var condition = "\(one.key) = \(other.key)"
      if random.below(3) == 0 { condition = "\(one.alias).b = \(other.alias).b" }
      // FULL JOIN accepts no additional conditions.
      if kind != "FULL ", random.below(3) == 0 {
        condition += " AND \(Gen.oneOf(&random, items).key) = \(number())"
      }
      return ("\(left.text) \(kind)JOIN \(inner) ON \(condition)", items)
    }
  }

  private mutating func filter(_ items: [Item]) -> String {
    let (item, other) = (Gen.oneOf(&random, items), Gen.oneOf(&random, items))
    let (key, value) = (item.key, number())
    return Gen.oneOf(
      &random,
      [
        "", "", " WHERE \(key) = \(value)", " WHERE \(key) IN (\(value), \(number()))",
        " WHERE \(key) BETWEEN \(value) AND \(value + 3)", " WHERE \(item.alias).b > \(value / 3)",
        " WHERE \(key) = \(other.key) AND \(other.key) = \(value)",
        " WHERE \(item.alias).b IS NULL", " WHERE \(item.alias).b IN (SELECT b FROM w)",
        " WHERE EXISTS (SELECT FROM u WHERE u.a = \(key))",
        " WHERE \(item.alias).b < (SELECT avg(b) FROM t)",
      ])
  }

  // MARK: - Writes

  private mutating func insertion() -> String {
    let (key, other, value) = (number(), number(), number())
    return oneOf([
      "INSERT INTO t VALUES (\(key), (SELECT count(*) FROM u));",
      "INSERT INTO w VALUES (\(key), (SELECT max(b) FROM t WHERE a < \(other)));",
      "INSERT INTO t SELECT a + \(10 * value), b FROM t;",
      "INSERT INTO u SELECT a, \(10 + value), sum(b) FROM u GROUP BY a;",
      "INSERT INTO w SELECT a + 20, avg(b) FROM u GROUP BY a ON CONFLICT DO NOTHING;",
      "INSERT INTO t SELECT id, b FROM w ON CONFLICT (a) DO UPDATE SET b = excluded.b;",
      "INSERT INTO u VALUES (\(key), 7, 1), (\(other), 8, 2), (\(value), 9, NULL);",
    ])
  }

  private mutating func change() -> String {
    let (key, other, value) = (number(), number(), number())
    return oneOf([
      "INSERT INTO t VALUES (\(key), \(value));", "INSERT INTO w VALUES (\(key), \(value));",
      "INSERT INTO t VALUES (\(key), 1), (\(other), 2) ON CONFLICT DO NOTHING;",
      "UPDATE t SET b = b + 1 WHERE a = \(key);", "UPDATE t SET b = \(value) WHERE b > \(value);",
      "UPDATE u SET b = t.b FROM t WHERE t.a = u.a AND t.b < \(value);",
      "UPDATE t SET b = w.b FROM w WHERE w.id = t.a;", "UPDATE w SET b = b + 1;",
      "UPDATE t SET b = (SELECT max(b) FROM w) WHERE a > \(key);",
      "UPDATE t SET b = 0 WHERE a IN (SELECT a FROM u);", "DELETE FROM t WHERE a = \(key);",
      "DELETE FROM u WHERE b IN (SELECT b FROM w WHERE id < \(key));",
      "DELETE FROM u USING t WHERE t.a = u.a AND t.b = \(value);",
      "DELETE FROM t WHERE b < (SELECT avg(b) FROM t) RETURNING a;",
      "DELETE FROM w WHERE id = \(key) RETURNING *;",
      "SELECT b FROM t WHERE a = \(key) FOR UPDATE;",
    ])
  }
}
