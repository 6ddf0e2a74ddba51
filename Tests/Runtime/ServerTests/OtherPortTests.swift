import EngineAPI
import EngineHost
import ServerKit
import Testing

@testable import Workbench

/// A web page must not be able to use the ports that do not speak HTTP.
struct OtherPortTests {
  @Test(arguments: allFamilies.map(\.name).filter { $0 != "search" })
  func `non-HTTP ports disconnect on an HTTP request and change nothing`(name: String) throws {
    let harness = Harness(allFamilies)
    let host = try harness.workbench.engines.host(
      harness.workbench.families.requireIndex(named: name))
    let changeCount = host.engine.changeCount
    for method in ["GET", "HEAD", "POST", "OPTIONS"] {
      let id = harness.connect(name)
      _ = harness.send(
        "\(method) /a HTTP/1.1\r\nHost: localhost\r\n\r\nSET key value\r\n", from: id)
      #expect(harness.closedClients.contains(id), "\(method)")
    }
    #expect(host.engine.changeCount == changeCount)
  }
}
