import SQLFamily
import TestKit
import Testing

@testable import Simulation

@Suite struct DemonstrationTests {
  @Test(arguments: Demonstration.ofClusters.map(\.name))
  func `a demonstration shows what it says`(name: String) throws {
    let report = try Demonstration.named(name, among: Demonstration.ofClusters).play(
      seed: 1, isQuick: true, families: [sqlFamily])
    for verdict in report.verdicts where !verdict.isAsExpected {
      Issue.record(
        Comment(
          rawValue: "\(verdict.property): \(verdict.measured), expected \(verdict.expected)"))
    }
  }
}
