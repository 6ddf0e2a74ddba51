import ConsistencyCheckers
import EngineAPI
import TestKit
import Testing

@testable import Labs

@Suite struct VersionOrderTests {
  /// Up to eight overlapping operations, whose results are often but not always plausible.
  private static func history(_ random: inout SeededRandom) -> [LabOperation] {
    var lastValue = 0
    return (0..<3 + random.below(6)).map { index in
      let old = max(0, lastValue - [0, 0, 0, 1, 2][random.below(5)])
      var (request, result) = (LabOperation.Request("read"), old == 0 ? JSON.null : .int(old))
      if random.chance(3, in: 5) {
        lastValue += 1
        (request, result) = (.init("write", ["value": .int(lastValue)]), true)
        if old > 0, random.chance(1, in: 2) {
          request = .init("cas", ["from": .int(old), "to": .int(lastValue)])
          result = .bool(random.chance(2, in: 3))
        }
      } else if random.chance(1, in: 8) {
        result = .int(lastValue + 1)
      }
      var operation = LabOperation(index: index, node: 0, request: request, call: (0, 10 * index))
      if random.chance(4, in: 5) {
        operation.end = (0, 10 * (index + random.below(3)) + index + 1)
        operation.outcome = .ok(result)
      }
      return operation
    }
  }

  private static func isLinearizable(_ operations: [LabOperation]) -> Bool? {
    var history = RegisterHistory()
    for operation in operations where operation.end != nil || operation.request.name != "read" {
      var action = RegisterHistory.Action.read(found: operation.result?.integer)
      if let new = operation.request.newValue {
        let hasSwapped = operation.result.map { $0 == true }
        action =
          operation.request["from"].integer.map {
            .compareAndSet(from: $0, to: new, hasSwapped: hasSwapped)
          } ?? .write(new)
      }
      history.append(
        action, by: operation.index, on: 0, call: operation.call.order, end: operation.end?.order)
    }
    return history.isLinearizable
  }

  @Test func `it agrees with the search, and misses little if a cas returns false`() {
    var (violationCount, missedCount) = (0, 0)
    for seed in Effort.seeds(2000) {
      var random = SeededRandom(seed: seed)
      let history = Self.history(&random)
      let (isFound, isViolated) = (
        VersionOrder.violation(in: history) != nil, Self.isLinearizable(history) == false
      )
      if isViolated { violationCount += 1 }
      guard isFound != isViolated else { continue }
      missedCount += 1
      #expect(isViolated && history.contains { $0.result == false }, "seed \(seed)")
    }
    #expect(missedCount * 20 <= violationCount)
  }
}
