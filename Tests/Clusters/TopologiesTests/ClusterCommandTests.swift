import Testing
import Topologies

/// The undo journal replays a command from its words, and the timeline names the step with them.
struct ClusterCommandTests {
  static let lines = [
    "partition west | n3", "partition n1 > n2", "partition clients n2 | n1", "heal", "stop primary",
    "stop n1 power", "stop n1 when decided", "start n1", "pause n2", "slow n2 1000ms",
    "skew n3 -1d", "drift n1 100", "lose 10%", "lose n1 > n2", "duplicate 0.5%", "disk n1 full",
    "disk n1 wipe", "disk n1 ok", "disk n1 size 2MB", "disk n1 slow 60s", "align", "align n1 n2",
    "join", "leave n2", "split n1", "split t at 'a b'", "lead t on n2", "lead t at 5, 6 on n2",
    "merge n1 n4", "step", "step 1", "advance 1.5s", "settle", "settle 60s", "run 5",
    "run 5 event preview held", "clocks 7", "unplug n1", "failover n1", "serve real ::1 5432",
  ]

  @Test func `a command keeps its spelling`() throws {
    for line in Self.lines {
      let stored = try ClusterCommand(line: line).storedWords.joined(separator: " ".utf8)
      #expect(String(decoding: Array(stored), as: UTF8.self) == "\\" + line)
    }
  }
}
