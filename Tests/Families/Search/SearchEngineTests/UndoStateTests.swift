import EngineAPI
import TestKit
import Testing

@testable import SearchEngine

/// The engine's part in an exact `\undo`.
@Suite struct UndoStateTests {
  @Test func digestCoversRandomValues() throws {
    try FamilyHarness.checkDigest(searchEngineFamily, after: ["PUT /i {}"], of: "POST /i/_doc {}")
  }

  @Test func imageKeepsResults() throws {
    let id = Base64.text(of: Array("loupe-search-1".utf8))
    let starts = [
      "POST /i/_update_by_query?wait_for_completion=false",
      "POST /i/_async_search?keep_on_completion=true&filter_path=id",
    ]
    let reads = [
      "GET /_tasks/\(ClusterNames.nodeID):1?filter_path=completed,response.updated",
      "GET /_async_search/\(id)?filter_path=response.hits",
    ]
    try FamilyHarness.checkImage(
      searchEngineFamily, after: ["PUT /i/_doc/1?refresh=true {}"] + starts, keeps: reads + starts)
  }

  @Test func imageKeepsCursorsAndUnrefreshedWrites() throws {
    let id = Base64.text(of: Array("loupe-cursor-1".utf8))
    let search = "GET /i/_search?filter_path=hits"
    let scroll = "GET /_search/scroll?filter_path=hits {\"scroll_id\": \"\(id)\"}"
    let documents = (1...4).map { "PUT /i/_doc/\($0)?refresh=true {\"n\": \($0)}" }
    let writes = ["DELETE /i/_doc/2?refresh=true", "PUT /i/_doc/3 {}", "PUT /i/_doc/5 {}"]
    try FamilyHarness.checkImage(
      searchEngineFamily, after: documents + ["GET /i/_search?scroll=1m&size=1"] + writes,
      keeps: [search, scroll, "GET /i/_doc/3", "POST /i/_refresh", search, scroll])
  }
}
