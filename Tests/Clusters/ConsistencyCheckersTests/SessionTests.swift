import EngineAPI
import TestKit
import Testing

@testable import ConsistencyCheckers

/// Session guarantees for clients of lagging replicas.
@Suite struct SessionTests {
  /// - Returns: the names of the violated guarantees.
  private func violatedGuarantees(_ operations: String, model: String = "cas-register") throws
    -> [String]
  {
    let line = "{\"model\": \"\(model)\", \"ops\": [\(operations)]}"
    let verdict = try HistoryChecker.check(Array(line.utf8))
    return verdict.filter { $0.value == false }.map(\.name)
      .filter { $0 != "linearizable" && $0 != "sequential" }
  }

  @Test(arguments: [
    (#"[0, "write", "x", 1, null, 1, 2], [0, "read", "x", null, 1, 3, 4]"#, []),
    // A client does not see its own write.
    (
      #"[0, "write", "x", 1, null, 1, 2], [0, "read", "x", null, null, 3, 4]"#,
      ["causal", "read_your_writes"]
    ),
    (
      #"[0, "write", "x", 1, null, 1, 2], [1, "read", "x", null, 1, 3, 4], "#
        + #"[1, "read", "x", null, null, 5, 6]"#, ["causal", "monotonic_reads"]
    ),
    // Another client sees the second write but not the first.
    (
      #"[0, "write", "x", 1, null, 1, 2], [0, "write", "y", 2, null, 3, 4], "#
        + #"[1, "read", "y", null, 2, 5, 6], [1, "read", "x", null, null, 7, 8]"#,
      ["causal", "monotonic_writes"]
    ),
    // A client sees a write but not the earlier write that it depends on.
    (
      #"[0, "write", "x", 1, null, 1, 2], [1, "read", "x", null, 1, 3, 4], "#
        + #"[1, "write", "y", 2, null, 5, 6], [2, "read", "y", null, 2, 7, 8], "#
        + #"[2, "read", "x", null, null, 9, 10]"#, ["causal", "writes_follow_reads"]
    ),
    // A stale read by another client violates no session guarantee.
    (#"[0, "write", "x", 1, null, 1, 2], [1, "read", "x", null, null, 3, 4]"#, []),
    // Two clients see two writes in opposite orders.
    (
      #"[0, "write", "x", 1, null, 1, 9], [1, "write", "x", 2, null, 1, 9], "#
        + #"[2, "read", "x", null, 1, 10, 11], [2, "read", "x", null, 2, 12, 13], "#
        + #"[3, "read", "x", null, 2, 10, 11], [3, "read", "x", null, 1, 12, 13]"#, ["causal"]
    ),
  ])
  func `each violated guarantee is reported by name`(operations: String, expected: [String]) throws
  {
    #expect(try violatedGuarantees(operations) == expected)
  }

  @Test func `sequential consistency implies causal consistency`() throws {
    var counts = [true: 0, false: 0]
    for seed in Effort.seeds(2000) {
      var random = SeededRandom(seed: seed)
      var operations: [Operation] = []
      for number in 0..<(3 + random.below(6)) {
        let key = random.below(2)
        let isRead = random.chance(1, in: 2)
        let written = operations.compactMap { operation -> HistoryValue? in
          if case .write(let value) = operation.action, operation.key == key { value } else { nil }
        }
        let result: HistoryValue =
          isRead && !written.isEmpty && random.chance(4, in: 5)
          ? Gen.oneOf(&random, written) : .nothing
        operations.append(
          Operation(
            client: random.below(3), key: key, action: isRead ? .read : .write(.number(number)),
            result: result, call: number * 2, end: number * 2 + 1))
      }
      let history = ObjectHistory(.register, operations, keyCount: 2)
      let versions = try #require(RegisterVersions(history))
      let isCausal = CausalOrder.holds(in: versions)
      #expect(SequentialOrder.check(history) != true || isCausal, "seed \(seed)")
      let sessions = SessionGuarantees(versions)
      if Linearizability.check(history) == true {
        #expect(
          sessions.hasReadYourWrites && sessions.hasMonotonicReads && sessions.hasMonotonicWrites
            && sessions.hasWritesFollowReads, "seed \(seed)")
      }
      counts[isCausal, default: 0] += 1
    }
    #expect(counts[true, default: 0] > 200 && counts[false, default: 0] > 200)
  }

  @Test(arguments: [
    ("counter", #"[0, "add", 0, 5, null, 1, 2], [1, "read", 0, null, 5, 3, 4]"#, []),
    ("counter", #"[0, "add", 0, 5, null, 1, 9], [1, "read", 0, null, 0, 3, 4]"#, []),
    (
      "counter", #"[0, "add", 0, 5, null, 1, 2], [1, "read", 0, null, 0, 3, 4]"#,
      ["within_bounds"]
    ),
    (
      "g-set",
      #"[0, "add", 0, 1, null, 1, 2], [1, "read", 0, null, [], 3, 4], "#
        + #"[1, "read", 0, null, [1], 5, 6]"#,
      ["nothing_stale"]
    ),
    (
      "g-set", #"[0, "add", 0, 1, null, 1, 2], [1, "read", 0, null, [2], 3, 4]"#,
      ["nothing_lost", "nothing_stale", "nothing_made_up"]
    ),
    (
      "fifo-queue",
      #"[0, "enqueue", 0, 1, null, 1, 2], [0, "enqueue", 0, 2, null, 3, 4], "#
        + #"[1, "dequeue", 0, null, 2, 5, 6], [1, "dequeue", 0, null, 2, 7, 8], "#
        + #"[1, "dequeue", 0, null, null, 9, 10]"#, ["nothing_lost", "nothing_twice"]
    ),
    (
      "bank",
      #"[0, "read", null, null, {"a": 60, "b": 40}, 1, 2], "#
        + #"[0, "transfer", null, ["a", "b", 70], null, 3, 4], "#
        + #"[0, "read", null, null, {"a": -10, "b": 40}, 5, 6]"#, ["total_kept", "never_negative"]
    ),
  ])
  func `counting detects lost, duplicated and invented values`(
    model: String, operations: String, expected: [String]
  ) throws { #expect(try violatedGuarantees(operations, model: model) == expected) }
}
