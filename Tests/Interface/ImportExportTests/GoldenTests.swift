import TestKit
import Testing

@testable import Shell

@Suite struct GoldenTests {
  @Test(arguments: try GoldenScript.all())
  func `import and export output matches the golden scripts`(script: GoldenScript) {
    let harness = ImportHarness()
    script.check { harness.reply($0) }
  }

  @Test(
    arguments: [("a.csv.gz", [0x1F, 0x8B]), ("a.CSV.ZST", [0x28, 0xB5])] as [(String, [UInt8])])
  func `cells that span buffers survive a compressed file`(name: String, magic: [UInt8]) {
    let harness = ImportHarness()
    _ = harness.reply(
      "create table a as select g, repeat('x\",' || chr(10), g * g * 100) || 'y' as t"
        + " from generate_series(1, 20) g")
    _ = harness.reply("\\export a to \(name)")
    #expect(harness.files.contents[name]?.starts(with: magic) == true)
    #expect(harness.reply("\\import \(name) into b").contains("20 rows"))
    #expect(harness.reply("select * from a except select * from b") == "g\tt")
  }

  @Test func `the help examples run as written`() {
    let harness = ImportHarness()
    _ = harness.reply("file stock.csv id,name,price\\n1,nut,0.25\\n")
    _ = harness.reply("file prices.txt id;price\\n1;0,25\\n")
    let imports = MetaCommand.importCommand.examples.map(\.text)
    let exports = MetaCommand.exportCommand.examples.map(\.text)
    for line in [imports[0]] + exports + ["\\export stock to report.xlsx"] + imports[1...] {
      let reply = harness.reply(line)
      #expect(reply.contains("1 row"), "\(line): \(reply)")
    }
  }
}
