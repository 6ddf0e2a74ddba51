import SearchFamily
import ServerKit
import TestKit
import Testing

/// Tests of the search engine on a multi-node cluster.
struct ClusterTests {
  @Test(arguments: try GoldenScript.all(in: "Scripts/Cluster"))
  func `cluster output matches the golden scripts`(script: GoldenScript) throws {
    try ClusterBench.check(script, among: [searchFamily])
  }
}
