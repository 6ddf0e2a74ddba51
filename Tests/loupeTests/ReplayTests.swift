import DocumentFamily
import EngineAPI
import GraphFamily
import KeyValueFamily
import QueueFamily
import SQLFamily
import SearchFamily
import StreamFamily
import TestKit
import Testing
import WideColumnFamily

/// Tests undo replay on the real engines.
@Suite struct ReplayTests {
  static let families = [
    keyValueFamily, wideColumnFamily, sqlFamily, documentFamily, graphFamily, searchFamily,
    streamFamily, queueFamily,
  ]

  @Test(arguments: Workload.names)
  func `replaying statements on the same image gives the same state`(name: String) throws {
    let family = try #require(Self.families.first { $0.name == name })
    let workload = try #require(Workload.all.first { $0.family == name })
    let property = ReplayProperty(family, workload)
    Fuzzing.onLargeStack {
      forAll(
        seeds: 4, generate: { property.steps(&$0, countMax: 60) },
        holds: { try property.mismatch(after: $0) })
    }
  }
}
