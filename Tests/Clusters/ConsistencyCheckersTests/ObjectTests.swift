import EngineAPI
import TestKit
import Testing

@testable import ConsistencyCheckers

/// Compares the checker's verdicts with a brute-force search over all orders.
@Suite struct ObjectTests {
  private static let actions: [ObjectModel: [Operation.Action]] = [
    .register: [
      .read, .write(.number(1)), .write(.number(2)),
      .compareAndSet(from: .number(1), to: .number(2)),
    ],
    .texts: [.read, .write(.text("a")), .append("b")],
    .queue: [.enqueue(1), .enqueue(2), .dequeue],
    .counter: [.read, .add(1), .add(2)],
    .mutex: [.acquire, .release],
    .set: [.read, .add(1), .add(2)],
  ]

  /// Generates a linearizable history of three clients, then corrupts some results unless `isTrue`
  /// is set.
  private static func history(_ random: inout SeededRandom, isTrue: Bool) -> ObjectHistory {
    let model = Gen.oneOf(&random, ObjectModel.allCases)
    var state = model.initial
    var free = [0, 0, 0]
    var operations: [Operation] = []
    for step in 1...(2 + random.below(5)) {
      let client = random.below(3)
      let action = Gen.oneOf(&random, actions[model] ?? [])
      guard let (next, result) = model.step(state, action) else { continue }
      state = next
      let call = max(free[client] + 1, step * 10 - random.below(15))
      let end = max(call, step * 10) + 1 + random.below(15)
      // A client's operations cannot overlap. Start over if this call would come after its
      // linearization point.
      guard call <= step * 10 else { return history(&random, isTrue: isTrue) }
      free[client] = end
      operations.append(
        Operation(
          client: client, key: 0, action: action, result: result, call: call, end: end))
    }
    if !isTrue {
      for index in operations.indices where random.below(3) == 0 {
        operations[index].result = Gen.oneOf(&random, operations).result
      }
    }
    return ObjectHistory(model, operations.sorted { $0.call < $1.call }, keyCount: 1)
  }

  /// Whether some order of the operations is valid, by exhaustive search.
  private func hasValidOrder(
    _ left: [Operation], _ state: HistoryValue, _ model: ObjectModel, inRealTime: Bool
  ) -> Bool {
    if left.isEmpty { return true }
    return left.indices.contains { index in
      let operation = left[index]
      let isFirst = left.allSatisfy {
        inRealTime
          ? ($0.end ?? .max) >= operation.call
          : $0.client != operation.client || $0.call >= operation.call
      }
      guard isFirst, let (next, result) = model.step(state, operation.action),
        result == operation.result
      else { return false }
      var rest = left
      rest.remove(at: index)
      return hasValidOrder(rest, next, model, inRealTime: inRealTime)
    }
  }

  @Test func `verdicts match a brute-force search`() {
    var counts = [true: 0, false: 0]
    for seed in Effort.seeds(3000) {
      var random = SeededRandom(seed: seed)
      let isTrue = random.below(4) == 0
      let history = Self.history(&random, isTrue: isTrue)
      let (all, start) = (history.operations, history.model.initial)
      let isLinearizable = hasValidOrder(all, start, history.model, inRealTime: true)
      #expect(Linearizability.check(history) == isLinearizable, "seed \(seed)")
      #expect(
        SequentialOrder.check(history)
          == hasValidOrder(all, start, history.model, inRealTime: false),
        "seed \(seed)")
      #expect(!isTrue || isLinearizable, "seed \(seed)")
      counts[isLinearizable, default: 0] += 1
    }
    #expect(counts[true, default: 0] > 500 && counts[false, default: 0] > 500)
  }

  @Test(arguments: [
    // An operation that never completed may have taken effect at any time, or never.
    (#"[0, "write", 0, 1, "?", 1, null], [1, "read", 0, null, null, 2, 3]"#, true),
    (#"[0, "write", 0, 1, "?", 1, null], [1, "read", 0, null, 1, 2, 3]"#, true),
    (
      #"[0, "write", 0, 1, "?", 1, null], [1, "read", 0, null, 1, 2, 3], "#
        + #"[1, "read", 0, null, null, 4, 5]"#, false
    ),
    // A stale read is not linearizable.
    (#"[0, "write", 0, 1, null, 1, 2], [1, "read", 0, null, null, 3, 4]"#, false),
  ])
  func `indeterminate operations may take effect at any time or never`(
    operations: String, isLinearizable: Bool
  ) throws {
    let line = #"{"id": 7, "model": "cas-register", "ops": ["# + operations + "]}"
    let verdict = JSON.object(try HistoryChecker.check(Array(line.utf8)))
    #expect(verdict["id"] == 7)
    #expect(verdict["linearizable"] == .bool(isLinearizable))
  }

  @Test(arguments: [
    "{", "{}", #"{"model": "x"}"#, #"{"model": "kv", "ops": [[1]]}"#, #"{"txns": 1}"#,
    #"{"model": "kv", "ops": [[0, "jump", 0, null, null, 1, 2]]}"#,
    #"{"txns": [{"type": "ok", "ops": [["w", 1, 2]]}]}"#,
    #"{"model": "kv", "ops": [[0, "put", 0, "a", null, 2, 1]]}"#,
    #"{"txns": [{"type": "ok", "ops": [], "start": 2, "end": 1}]}"#,
    #"{"model": "rw-register", "txns": [{"type": "ok", "ops": [], "start": 2, "end": 1}]}"#,
    #"{"model": "rw-register", "txns": [{"type": "ok", "ops": [], "start": 0.5, "end": 1}]}"#,
  ])
  func `malformed histories are rejected`(line: String) {
    #expect(throws: EngineError.self) { try HistoryChecker.check(Array(line.utf8)) }
  }
}
