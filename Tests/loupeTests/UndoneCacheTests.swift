import Testing

/// Going back is not a restart, so sql's buffer cache keeps its pages.
@Suite struct UndoneCacheTests {
  /// The insert is large enough for the undo history to take an image.
  @Test(arguments: ["128MB", "32kB"])
  func `an undo keeps the buffer cache`(size: String) throws {
    let look = [
      "\\view sql.buffers",
      "EXPLAIN (ANALYZE, BUFFERS, TIMING OFF, SUMMARY OFF) SELECT count(*) FROM t WHERE id > 19000",
    ]
    let setup = [
      "ALTER SYSTEM SET shared_buffers = '\(size)'", "CREATE TABLE t (id int PRIMARY KEY)",
      "INSERT INTO t SELECT generate_series(1, 20000)", "ANALYZE t", "\\echo MARK",
    ]
    let lines = setup + look + ["\\echo MARK", "\\back 1", "\\echo MARK"] + look
    let parts = try ScratchHome().run(lines: lines, ["sql", "--clock", "virtual"])
      .split(separator: "MARK\n")
    try #require(parts.count == 4, "\(parts)")
    #expect(parts[1].contains("Buffers: shared") && parts[1] == parts[3], "\(parts)")
  }
}
