import EngineAPI
import TestKit
import Testing

@testable import SQLEngine

/// Batch fast paths give the same results as row-by-row evaluation.
@Suite struct BatchTests {
  @Test(arguments: [(columnCount: 1, letterCount: 3), (2, 3), (2, 11), (2, 26), (4, 2), (5, 2)])
  func `single-character keys are numbered in order of first appearance`(
    columnCount: Int, letterCount: Int
  ) {
    var random = SeededRandom(seed: UInt64(columnCount * letterCount))
    var (whole, single) = (
      KeyTable(types: Array(repeating: .bpchar, count: columnCount)),
      KeyTable(types: Array(repeating: .bpchar, count: columnCount))
    )
    for round in 0..<3 {
      var rows: [[SQLValue]] = (0..<300).map { _ in
        (0..<columnCount).map { _ in .text([UInt8(0x20 + random.below(letterCount))]) }
      }
      // The column still has as many bytes as rows.
      if round == 1 { (rows[7][0], rows[9][0]) = (.text(""), .text("ab")) }
      let columns = (0..<columnCount).map { index in
        ColumnVector(rows.map { $0[index] }, type: .text)
      }
      #expect(whole.insert(columns, count: rows.count) == rows.map { single.insert($0).index })
    }
  }

  /// The expected values come from PostgreSQL.
  @Test(arguments: [
    ("sum(v)", "48128.00"), ("sum(v * 1000000000)", "48128000000000.00"),
    ("sum(v * v * v * v)", "452732124546048.00000000"),
    ("max(v + 9999999999999999.99)", "10000000000001046.99"),
    ("min(0.000000000000001 - v)", "-1046.999999999999999"),
    ("sum(-v) FILTER (WHERE i % 2 = 0)", "-23552.00"),
  ])
  func `numeric arithmetic is exact near the limits of 64 bits`(value: String, expected: String)
    throws
  {
    let harness = try Harness()
    _ = harness.rows(
      "CREATE TABLE t AS SELECT i, (i - 1000)::numeric(9, 2) AS v FROM generate_series(0, 2047) i")
    #expect(harness.rows("SELECT \(value) FROM t") == [expected])
  }

  private static func coefficient(_ random: inout SeededRandom, bits: Int) -> Int64 {
    Int64(random.next() >> UInt64(64 - bits)) % Numeric.smallMagnitudeMax
  }

  @Test func `column arithmetic matches value-by-value arithmetic`() throws {
    let harness = try Harness()
    _ = harness.rows("CREATE TABLE t (a numeric(18, 2), b numeric(18, 4))")
    var random = SeededRandom(seed: 1)
    for bits in [8, 29, 32, 33, 41, 59] {
      let pairs = (0..<70).map { row in
        [2, 4].map { scale in
          let value = Self.coefficient(&random, bits: bits)
          return Numeric.small(row == 69 && bits == 41 ? -value : value, scale: Int16(scale))
        }
      }
      func text(_ value: Numeric) -> String { String(decoding: value.text, as: UTF8.self) }
      let rows = pairs.map { "(\(text($0[0])), \(text($0[1])))" }.joined(separator: ", ")
      _ = harness.rows("TRUNCATE t")
      _ = harness.rows("INSERT INTO t VALUES \(rows)")
      let operations: [(String, (Numeric, Numeric) throws -> Numeric)] = [
        ("a + b", Numeric.add), ("a * b", Numeric.multiply), ("a - b", Numeric.subtract),
      ]
      for (expression, operation) in operations {
        let expected = try pairs.map { try operation($0[0], $0[1]) }
        #expect(harness.rows("SELECT \(expression) FROM t") == expected.map(text))
        let sum = try expected.dropFirst().reduce(expected[0], Numeric.add)
        #expect(harness.rows("SELECT sum(\(expression)) FROM t") == [text(sum)])
      }
    }
  }

  @Test func `numbers of different scales and sizes compare like their digits`() {
    forAll(seeds: 300) { random in
      func number() -> Numeric {
        let value = Self.coefficient(&random, bits: [1, 4, 59][random.below(3)])
        return .small(random.chance(1, in: 2) ? -value : value, scale: Int16(random.below(19)))
      }
      let (first, second) = (number(), number())
      guard let product = try? Numeric.multiply(first, .small(1_000_000_000, scale: 9)) else {
        return "no product"
      }
      for (a, b) in [(first, second), (product, second), (first, product)] {
        guard let x = a.decimal, let y = b.decimal,
          Numeric.compare(a, b).signum() == BigDecimal.compare(x, y).signum()
        else { return "\(a) \(b)" }
      }
      return nil
    }
  }

  @Test(arguments: [
    (bad: [1500: "x"], error: "22P02"), ([5: "4", 1500: "x"], "23505"),
    ([5: "x", 1500: "4"], "22P02"),
  ])
  func `a COPY fails at its first bad line and leaves no row`(bad: [Int: String], error: String)
    throws
  {
    let harness = try Harness()
    _ = harness.rows("CREATE TABLE t (id int PRIMARY KEY)")
    let lines = (0..<2000).map { bad[$0] ?? "\($0)" }.joined(separator: "\n")
    #expect(harness.rows("COPY t FROM STDIN;\n\(lines)\n\\.\n").first?.contains(error) == true)
    try harness.reopen()
    #expect(harness.rows("SELECT count(*) FROM t") == ["0"])
  }
}
