import Foundation
import Testing

/// Samples on a cluster that has lost a node.
struct ReplicatedSampleTests {
  @Test(arguments: [true, false]) func `the queues survive their first node`(loadsFirst: Bool) {
    let (run, steps) = (TimelineTests.Prompt(), [#"\sample shop"#, #"\topology cluster"#])
    run("queue", steps[loadsFirst ? 0 : 1], steps[loadsFirst ? 1 : 0], #"\stop n1"#)
    #expect(run(#"\advance 10s"#, "get parcels").contains("order.delivered"))
  }
}
