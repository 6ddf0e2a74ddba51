import Testing

/// pandas leaves the index column unnamed, so the header of two columns resembles a title.
struct IndexHeaderTests {
  private let harness = ImportHarness()

  @Test(arguments: [
    ",name\na,x\nb,z", ",name\n0,x\n1,z", "Title,\n,name\na,x\nb,z", ",Title\nid,name\n1,x\n2,z",
  ])
  func `a header with an unnamed index is distinguished from a title`(text: String) {
    _ = harness.reply("file f.csv \(text)")
    _ = harness.reply(#"\import f.csv"#)
    #expect(harness.reply("SELECT string_agg(name, '+') FROM f;").contains("x+z"))
  }
}
