import EngineAPI
import TestKit
import Testing

/// Tests the conclusions of views.
@Suite struct ClaimTests {
  @Test(arguments: Workload.names)
  func `each view's conclusion is confirmed by its experiment`(name: String) throws {
    let family = try #require(ReplayTests.families.first { $0.name == name })
    let workload = try #require(Workload.all.first { $0.family == name })
    let property = ClaimProperty(family, workload)
    Fuzzing.onLargeStack {
      forAll(
        seeds: 3, generate: { property.steps(&$0) },
        holds: { try property.refutation(after: $0) })
    }
    for (view, count) in property.counts.sorted(by: { $0.key < $1.key }) {
      print(
        "claims: \(view): \(count.shownCount) tried, \(count.ruleCount) rules, "
          + "\(count.observationCount) observations, \(count.noClaimCount) without")
    }
  }
}
