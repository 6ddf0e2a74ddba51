import Testing

/// Converting a cell must lose neither its value nor its row.
struct ConvertedValueTests {
  private let harness = ImportHarness()

  @Test(arguments: [
    ("2024-1-1", "2024-01-01"), ("12e+3", "12000"), ("2024-01-01", "2024-01-01 00:00"),
    ("2024-01-01T00:30+01:00", "2023-12-31T23:30Z"),
  ])
  func `a column whose values repeat is not a key`(first: String, second: String) {
    _ = harness.reply("file f.csv id,v\n\(first),a\n\(second),b")
    #expect(harness.reply(#"kv \import f.csv key=id"#).contains("another row has the key"))
    _ = harness.reply(#"kv \import f.csv"#)
    #expect(harness.reply("kv HGET f:1 v\nkv HGET f:2 v") == "a\nb")
  }

  @Test(arguments: [
    (#"f.json [{"a":""},{"a":[1]}]"#, #""""#),
    ("f.csv a,b\n12/31/2024 10:00 UTC,1", "12/31/2024 10:00 UTC"),
  ])
  func `an inferred type holds every value`(file: String, value: String) {
    _ = harness.reply("file \(file)")
    _ = harness.reply("\\import \(file.prefix { $0 != " " })")
    #expect(harness.reply("TABLE f;").contains(value))
  }
}
