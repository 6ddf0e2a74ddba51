import Experiments
import Testing

@testable import Topologies

struct VersionHistoryTests {
  /// Value 1 was overwritten by the concurrent values 2 and 3. The write of 4 got no response.
  @Test(arguments: [
    ([3, 2], [3, 2], "conflictFreedom"), ([3, 2, 4], [3, 2, 4], "conflictFreedom"),
    ([3], [3], "retention"), ([3, 2], [2, 3], "agreement conflictFreedom"),
    ([3, 2, 1], [3, 2, 1], "conflictFreedom resolution"),
    ([3, 2, 9], [3, 2, 9], "conflictFreedom uniqueness"),
  ])
  func `each check of versions can fail`(first: [Int], second: [Int], expected: String) {
    let history = VersionHistory(
      keys: [1: 0, 2: 0, 3: 0, 4: 0], acknowledged: [1, 2, 3], overwritten: [1])
    let found = history.violations(of: 0, in: [("n1", first), ("n2", second)])
    #expect(found.keys.map(\.rawValue).sorted().joined(separator: " ") == expected)
  }
}
