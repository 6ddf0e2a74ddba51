import Testing

/// A write whose log record does not fit on the disk is not acknowledged, however the client is
/// connected. `Tests/EndToEnd/drivers/full_disk_checks.py` covers all families and clusters.
@Suite struct FullDiskTests {
  /// kv buffers its log, so `SET` itself does not see the error. The file size limit is 8 kB.
  private static let prelude = """
    VALUE=$(head -c 20000 /dev/zero | tr '\\0' x)
    export VALUE
    ulimit -f 16

    """

  @Test(arguments: [
    #"loupe data -c "kv SET a $VALUE""#,
    #"echo "kv SET a $VALUE" | loupe data"#,
    #"echo "{\"family\": \"kv\", \"text\": \"SET a $VALUE\"}" | loupe pipe --workspace data"#,
    #"loupe serve data -- sh -c 'loupe control "kv SET a $VALUE"'"#,
    #"loupe serve data -- sh -c 'loupe "$REDIS_URL?retry_timeout=0" -c "SET a $VALUE"'"#,
  ])
  func `an unlogged write is not acknowledged`(command: String) throws {
    let output = try ScratchHome().run(shell: Self.prelude + command).output
    #expect(output.contains("MISCONF") && !output.contains("OK"), "\(output.prefix(600))")
  }
}
