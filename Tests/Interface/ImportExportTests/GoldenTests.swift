import TestKit
import Testing

@testable import Shell

@Suite struct GoldenTests {
  @Test(arguments: try GoldenScript.all())
  func `files become tables as the scripts say`(script: GoldenScript) {
    let stage = ImportStage()
    script.check { stage.reply($0) }
  }

  @Test func `the examples of help run as they stand`() {
    let stage = ImportStage()
    _ = stage.reply("file stock.csv id,name,price\\n1,nut,0.25\\n")
    _ = stage.reply("file prices.txt id;price\\n1;0,25\\n")
    let imports = MetaCommand.importCommand.examples.map(\.text)
    let exports = MetaCommand.exportCommand.examples.map(\.text)
    for line in [imports[0]] + exports + ["\\export stock to report.xlsx"] + imports[1...] {
      let reply = stage.reply(line)
      #expect(reply.contains("1 row"), "\(line): \(reply)")
    }
  }
}
