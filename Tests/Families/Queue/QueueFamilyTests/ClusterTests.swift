import QueueFamily
import ServerKit
import TestKit
import Testing

/// queue on several nodes.
struct ClusterTests {
  @Test(arguments: try GoldenScript.all(in: "Scripts/Cluster"))
  func `a cluster responds as the script says`(script: GoldenScript) throws {
    try ClusterBench.check(script, among: [queueFamily])
  }
}
