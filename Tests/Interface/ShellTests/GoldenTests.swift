import TestKit
import Testing

@testable import Shell

@Suite struct GoldenTests {
  @Test(arguments: try GoldenScript.all())
  func `shell output matches the golden scripts`(script: GoldenScript) {
    let harness = ShellHarness()
    harness.files.contents = [
      "shop.toy": "set a 1\nset b 2\n", "broken.toy": "set a 1\n\n  nonsense x\nset c 3\n",
    ]
    script.check { harness.reply($0) }
  }
}
