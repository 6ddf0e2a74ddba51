import Simulation
import Testing

@testable import Topologies

@Suite struct RequirementTests {
  @Test func `a write needs each pending replica in addition to its quorum`() {
    let requirement = Requirement(
      .quorum, replicas: [0, 1, 2], pending: [3], .simple(3), dataCenter: 0, locations: [])
    #expect(requirement.groups.map(\.count) == [3])
  }
}
