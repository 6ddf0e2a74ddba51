import EngineAPI
import TestKit
import Testing

@testable import SQLEngine

/// Moving frames maintain a running aggregate, which must equal the aggregate recomputed from the
/// frame's rows.
@Suite struct WindowFrameTests {
  private static func bound(_ random: inout SeededRandom, isStart: Bool) -> String {
    switch random.below(5) {
    case 0: isStart ? "UNBOUNDED PRECEDING" : "UNBOUNDED FOLLOWING"
    case 1: "CURRENT ROW"
    case 2: "\(random.below(9)) \(isStart ? "PRECEDING" : "FOLLOWING")"
    default: "\(random.below(9)) PRECEDING"
    }
  }

  private static func window(_ random: inout SeededRandom) -> String {
    let mode = ["ROWS", "RANGE", "GROUPS"][random.below(3)]
    let exclusion = ["", "CURRENT ROW", "GROUP", "TIES"][random.below(4)]
    let order = ["k", "k DESC", "k NULLS FIRST", "k DESC NULLS LAST"][random.below(4)]
    let partition = random.chance(1, in: 2) ? "PARTITION BY p " : ""
    return "\(partition)ORDER BY \(order) \(mode) BETWEEN \(bound(&random, isStart: true)) AND "
      + bound(&random, isStart: false) + (exclusion.isEmpty ? "" : " EXCLUDE \(exclusion)")
  }

  @Test(arguments: Effort.seeds(1))
  func `a moving aggregate matches recomputation over the frame`(seed: UInt64) throws {
    var random = SeededRandom(seed: seed)
    let harness = try Harness()
    _ = harness.run("CREATE TABLE t (p int, k int, a int, n numeric, b bool)")
    for _ in 0..<60 {
      let key = random.chance(1, in: 9) ? "NULL" : "\(random.below(25))"
      let number = ["NULL", "1.5", "-2.25", "1e20", "0.000", "7", "'NaN'"][random.below(7)]
      _ = harness.run(
        "INSERT INTO t VALUES (\(random.below(3)), \(key), \(random.below(100) - 50), \(number), "
          + "\(["true", "false", "NULL"][random.below(3)]))")
    }
    for _ in 0..<Effort.size(short: 10, long: 30) {
      let window = Self.window(&random)
      for (call, type) in [
        ("sum(%)", "a"), ("avg(%)", "a"), ("count(%)", "n"), ("sum(%)", "n"), ("avg(%)", "n"),
        ("min(%)", "a"), ("max(%)", "n"), ("bool_and(%)", "b"), ("bool_or(%)", "b"),
      ] {
        func named(_ argument: String) -> String {
          call.split(separator: "%", omittingEmptySubsequences: false).joined(separator: argument)
        }
        let wrong = harness.rows(
          "SELECT s, l FROM (SELECT \(named(type)) OVER w s, array_agg(\(type)) OVER w l FROM t "
            + "WINDOW w AS (\(window))) x "
            + "WHERE s::text IS DISTINCT FROM (SELECT \(named("e"))::text FROM unnest(l) e)")
        // A frame that cannot contain any row is rejected.
        if wrong.first?.hasPrefix("42P20") == true { break }
        #expect(wrong.isEmpty, "seed \(seed): \(named(type)) OVER (\(window)): \(wrong.prefix(2))")
      }
    }
  }
}
