import EngineAPI
import QueueEngine
import TestKit
import Testing

@Suite struct GoldenTests {
  /// Every block starts from an empty broker.
  @Test(arguments: try GoldenScript.all())
  func `command output matches the golden scripts`(script: GoldenScript) throws {
    let harness = try FamilyHarness(queueEngineFamily)
    try script.check(beforeBlock: harness.reset, harness.run)
  }

  @Test(arguments: [20, 70])
  func `a truncated result fails a golden block unless it sets the width`(width: Int) throws {
    let harness = try FamilyHarness(queueEngineFamily)
    let (setWidth, get) = ("\\width \(width)", "basic.get q")
    let setup = ["queue.declare q", "publish q " + String(repeating: "x", count: 500)]
    let truncated = ([setWidth] + setup + [get]).map(harness.run).last ?? ""
    #expect(GoldenScript("\(get)\n---\n\(truncated)").flaws.count == 1)
    #expect(GoldenScript("\(setWidth)\n\(get)\n---\n\(truncated)").flaws.isEmpty)
    try harness.reset()
    let whole = (setup + [get]).map(harness.run).last ?? ""
    #expect(whole.contains(String(repeating: "x", count: 500)))
  }

  @Test func `every command has a manual page`() {
    let pages = Set(queueEngineFamily.manual().pages.map(\.name))
    #expect(pages.count == queueEngineFamily.manual().pages.count)
    for page in queueEngineFamily.manual().pages {
      #expect(page.summary.hasSuffix(".") && !page.group.isEmpty, "\(page.name)")
    }
  }
}
