import EngineAPI
import TestKit
import Testing

@testable import ConsistencyCheckers

/// Anomaly detection, using Elle's names for the anomalies.
@Suite struct CycleTests {
  private func anomalies(_ transactions: String) throws -> [String] {
    let json = try JSON(parsing: "[\(transactions)]")
    let found = try #require(Anomalies.all(in: try TransactionHistory(json)))
    return found.sorted().map(\.name)
  }

  @Test func `conflicting write orders are a G0 cycle`() throws {
    let found = try anomalies(
      """
      {"type": "ok", "ops": [["append", "x", 1], ["append", "y", 1]], "start": 1, "end": 9},
      {"type": "ok", "ops": [["append", "x", 2], ["append", "y", 2]], "start": 1, "end": 9},
      {"type": "ok", "ops": [["r", "x", [1, 2]], ["r", "y", [2, 1]]], "start": 1, "end": 9}
      """)
    #expect(found == ["G0"])
  }

  @Test func `write skew is a G2-item cycle`() throws {
    let found = try anomalies(
      """
      {"type": "ok", "ops": [["r", "x", []], ["append", "y", 1]], "start": 1, "end": 9},
      {"type": "ok", "ops": [["r", "y", []], ["append", "x", 1]], "start": 1, "end": 9}
      """)
    #expect(found == ["G2-item"])
    #expect(IsolationLevel.violated(by: [Anomaly(.item)]) == [.repeatableRead])
  }

  @Test func `a stale read violates only real-time order`() throws {
    let found = try anomalies(
      """
      {"type": "ok", "ops": [["append", "x", 1]], "start": 1, "end": 2, "client": 0},
      {"type": "ok", "ops": [["r", "x", []]], "start": 3, "end": 4, "client": 1}
      """)
    #expect(found == ["G-single-item-realtime"])
  }

  /// Generates serial histories, and corrupts the read results of some.
  @Test func `a serializable history has no cycle, and one with a cycle is not serializable`()
    throws
  {
    var cycleCount = 0
    for seed in Effort.seeds(1000) {
      var random = SeededRandom(seed: seed)
      var lists: [[Int]] = [[], []]
      var next = 0
      let texts = (0..<(2 + random.below(5))).map { number in
        let steps = (0..<(1 + random.below(3))).map { _ in
          let key = random.below(2)
          if random.chance(1, in: 2) {
            next += 1
            lists[key].append(next)
            return "[\"append\", \(key), \(next)]"
          }
          let isWrong = random.chance(1, in: 5)
          return "[\"r\", \(key), \(lists[key].dropLast(isWrong ? 1 : 0))]"
        }
        return "{\"type\": \"ok\", \"ops\": [\(steps.joined(separator: ", "))], "
          + "\"start\": \(number * 2), \"end\": \(number * 2 + 1)}"
      }
      let history = try TransactionHistory(try JSON(parsing: "[\(texts.joined(separator: ", "))]"))
      let found = try #require(Anomalies.all(in: history))
      #expect(SerialOrder.check(history, inRealTime: true) == found.isEmpty, "seed \(seed)")
      let isSerializable = found.allSatisfy { $0.order != .dependencies }
      #expect(SerialOrder.check(history, inRealTime: false) == isSerializable, "seed \(seed)")
      if !found.isEmpty { cycleCount += 1 }
    }
    #expect(cycleCount > 100)
  }
}
