import EngineAPI
import TestKit
import Testing

@testable import ConsistencyCheckers

@Suite struct TransactionTests {
  private func verdict(_ transactions: String) throws -> JSON {
    .object(
      try HistoryChecker.check(
        Array(#"{"txns": ["#.utf8) + Array(transactions.utf8) + Array("]}".utf8)))
  }

  @Test func `write skew is allowed by snapshot isolation but is not serializable`() throws {
    let verdict = try verdict(
      """
      {"type": "ok", "ops": [["r", "a", []], ["append", "b", 1]], "start": 1, "end": 4},
      {"type": "ok", "ops": [["r", "b", []], ["append", "a", 1]], "start": 2, "end": 3},
      {"type": "ok", "ops": [["r", "a", [1]], ["r", "b", [1]]], "start": 5, "end": 6}
      """)
    #expect(verdict["serializable"] == false)
    #expect(verdict["snapshot_isolation"] == true)
    #expect(verdict["strong_snapshot_isolation"] == true)
  }

  @Test func `a lost update violates snapshot isolation`() throws {
    let verdict = try verdict(
      """
      {"type": "ok", "ops": [["r", "a", []], ["append", "a", 1]], "start": 1, "end": 4},
      {"type": "ok", "ops": [["r", "a", []], ["append", "a", 2]], "start": 2, "end": 3},
      {"type": "ok", "ops": [["r", "a", [1, 2]]], "start": 5, "end": 6}
      """)
    #expect(verdict["snapshot_isolation"] == false)
  }

  @Test func `a stale read is serializable but not strictly serializable`() throws {
    let verdict = try verdict(
      """
      {"type": "ok", "ops": [["append", "a", 1]], "start": 1, "end": 2},
      {"type": "ok", "ops": [["r", "a", []]], "start": 3, "end": 4}
      """)
    #expect(verdict["serializable"] == true)
    #expect(verdict["strict_serializable"] == false)
    #expect(verdict["snapshot_isolation"] == true)
    #expect(verdict["strong_snapshot_isolation"] == false)
  }

  @Test func `aborted and intermediate reads are detected as G1a and G1b`() throws {
    let aborted = try verdict(
      """
      {"type": "fail", "ops": [["append", "a", 1]], "start": 1, "end": 2},
      {"type": "ok", "ops": [["r", "a", [1]]], "start": 3, "end": 4}
      """)
    #expect(aborted["G1a"] == true && aborted["G1b"] == false && aborted["serializable"] == false)
    let intermediate = try verdict(
      """
      {"type": "ok", "ops": [["append", "a", 1], ["append", "a", 2]], "start": 1, "end": 4},
      {"type": "ok", "ops": [["r", "a", [1]]], "start": 2, "end": 3}
      """)
    #expect(intermediate["G1a"] == false && intermediate["G1b"] == true)
  }

  /// Generates serial histories, and corrupts the read results of some.
  @Test func `verdicts match a brute-force search`() throws {
    var counts = [true: 0, false: 0]
    for seed in Effort.seeds(1000) {
      var random = SeededRandom(seed: seed)
      var lists: [[Int]] = [[], []]
      var next = 0
      var transactions: [(steps: [(isRead: Bool, key: Int, value: [Int])], end: Int)] = []
      for number in 0..<(2 + random.below(4)) {
        var steps: [(isRead: Bool, key: Int, value: [Int])] = []
        for _ in 0..<(1 + random.below(3)) {
          let key = random.below(2)
          let isRead = random.below(2) == 0
          if !isRead {
            next += 1
            lists[key].append(next)
          }
          let isWrong = isRead && random.below(6) == 0
          steps.append((isRead, key, isRead ? Array(lists[key].dropLast(isWrong ? 1 : 0)) : [next]))
        }
        transactions.append((steps, number))
      }
      let text = transactions.map { transaction in
        let steps = transaction.steps.map { step in
          let value = step.isRead ? "\(step.value)" : "\(step.value[0])"
          return "[\"\(step.isRead ? "r" : "append")\", \(step.key), \(value)]"
        }
        return "{\"type\": \"ok\", \"ops\": [\(steps.joined(separator: ", "))], "
          + "\"start\": \(transaction.end * 2), \"end\": \(transaction.end * 2 + 1)}"
      }
      func hasValidOrder(_ left: [Int], _ lists: [[Int]]) -> Bool {
        left.isEmpty
          || left.contains { number in
            var lists = lists
            for step in transactions[number].steps {
              if step.isRead, lists[step.key] != step.value { return false }
              if !step.isRead { lists[step.key] += step.value }
            }
            return hasValidOrder(left.filter { $0 != number }, lists)
          }
      }
      let isSerializable = hasValidOrder(Array(transactions.indices), [[], []])
      let verdict = try verdict(text.joined(separator: ", "))
      #expect(verdict["serializable"] == .bool(isSerializable), "seed \(seed)")
      #expect(!isSerializable || verdict["snapshot_isolation"] == true, "seed \(seed)")
      counts[isSerializable, default: 0] += 1
    }
    #expect(counts[true, default: 0] > 100 && counts[false, default: 0] > 100)
  }
}
