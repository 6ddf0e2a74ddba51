/// The plain-text reports that `redis-cli` prints as lines instead of as one quoted string: INFO,
/// CLIENT LIST, CLUSTER NODES, LATENCY DOCTOR and so on.
///
/// **Source:** Redis 7.0, `output_raw` in redis-cli.c. **Differs:** redis-cli decides by the
/// command's name. A renderer sees only the reply, which in RESP2 is an ordinary bulk string, so it
/// recognizes the report's first line. A stored copy of a report is therefore printed as lines too.
enum ReportText {
  private static let openings = [
    "cluster_state:", "Redis ver. ", "Latency monitoring is off. ", "No command has exceeded ",
    "Loupe tracks its own ", "___ Begin jemalloc ", "Dave, ", "I'm sorry, Dave, ", "Sam, ",
    "Hi Sam, ",
  ]

  /// Whether a bulk string is a report. Every report ends with a line feed.
  static func isReport(_ bytes: [UInt8]) -> Bool {
    guard bytes.last == 0x0A else { return false }
    let line = bytes.prefix(200).prefix { $0 != 0x0A }
    let words = line.split(separator: 0x20).map { String(decoding: $0, as: UTF8.self) }
    if openings.contains(where: { line.starts(with: $0.utf8) }) { return true }
    guard words.count > 1 else { return false }
    // INFO: a section heading, and then `name:value` lines.
    if words.count == 2, words[0] == "#", line.last == 0x0D {
      return bytes.split(separator: 0x0A).allSatisfy {
        $0.last == 0x0D && ($0.count == 1 || $0.first == 0x23 || $0.contains(0x3A))
      }
    }
    // CLIENT LIST and CLIENT INFO.
    if words[0].hasPrefix("id="), words[1].hasPrefix("addr=") { return true }
    // CLUSTER NODES: a node ID and an address.
    if words[0].count == 40, words[0].allSatisfy(\.isHexDigit) { return words[1].contains("@") }
    // LATENCY GRAPH, and LATENCY DOCTOR if there are spikes.
    return words.dropFirst().starts(with: ["-", "high"]) && words.contains("ms,")
      || words.dropFirst(2).starts(with: ["latency", "spikes", "(average"])
  }

  /// Splits a report at LF or CRLF, and escapes all other control characters.
  static func lines(_ bytes: [UInt8]) -> [String] {
    bytes.dropLast(bytes.last == 0x0A ? 1 : 0)
      .split(separator: 0x0A, omittingEmptySubsequences: false)
      .map { VisibleText.line($0.dropLast($0.last == 0x0D ? 1 : 0)) }
  }
}
