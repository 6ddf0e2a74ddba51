import Simulation
import Demos
import TestKit
import Testing

/// Tours and demos as people see them: in a pseudo-terminal, step by step, at three sizes.
@Suite struct TourScreenTests {
  private static let sizes = [(80, 24), (120, 35), (200, 50)]
  /// For each step of each tour, the texts that its screen must show, besides the caption.
  private static let shown: [String: [[String]]] = [
    "shop": [
      ["╭ mvcc", "╭ wal"], ["›v2", "│ Novel │ 12.50 │"], ["Index Scan using products_pkey"],
      ["~v2", "+v11", "UPDATE products (2) price 12.50 → 14.50", "T8  COMMIT"],
      ["[11]", "INSERT products (11)"], ["records replayed"],
      ["│ Novel   │ 14.50 │", "│ Almanac │ 30.00 │"],
    ],
    "failover": [
      ["n1 ★ primary", "n1 ╳ n2 n3"], ["oplog ■■■□", "oplog ■■■·"], ["▶ playing", "timeout "],
      ["‖ paused"], ["n1 secondary", "took over from n1", "data lost"], ["insertedId: 2"],
      ["oplog ■■■✗"], ["rolls back 1 operation"], ["{ _id: 2 }", "data lost"],
    ],
    "isolation": [
      ["╭ read committed", "╭ serializable"], ["BEGIN"], ["│     1 │"], ["BEGIN"], ["│     1 │"],
      ["~v1", "+v2"], ["1 committed, 0 aborted"], ["≠  UPDATE 1", "ERROR 40001"],
      ["✗ no: lost update", "1 committed, 1 aborted"], ["✗ lost update under read committed"],
    ],
    "compaction": [
      ["4 ●", "● n2"], ["+· 1 qty=1", "1/4", "●n3─", "◆ 1"], ["+✓ 1 qty=1"], ["7 qty=2", "◆─"],
      ["5 qty=3", "3/4"], ["was full", "+✓ 2 qty=4", "#1 "], ["was full", "+✓ 6 qty=5"],
      ["3 qty=6"], ["9 qty=7"], ["12 qty=8", "3/4"],
      ["was full", "+#2 ", "1✗", "+· 1 qty=9", "already in SSTable #2"], ["#3 ", "merged #1 #2"],
    ],
  ]

  private func play(_ command: String, at size: (Int, Int), _ body: (PseudoTerminal) throws -> Void)
    throws
  {
    let home = try ScratchHome()
    defer { withExtendedLifetime(home) {} }
    let terminal = try home.start(
      "exec \"$LOUPE\" --seed 1 --clock virtual --no-history",
      screen: VirtualScreen(columns: size.0, rows: size.1))
    try terminal.type("", until: "kv>")
    terminal.send(command + "\r")
    try body(terminal)
  }

  /// The signs of a figure that is not whole. A list may scroll.
  private static func cropping(in lines: [String]) -> String? {
    var title = ""
    for (index, line) in lines.enumerated() {
      if line.contains("╭") { title = line }
      if line.firstMatch(of: /[─│━]…/) != nil, !line.contains("step ") { return line }
      guard line.firstMatch(of: /↓ \d+ more/) != nil else { continue }
      let isFigure = ["compare", "cluster", "write", "ring"].contains { title.contains("╭ \($0) ") }
      if isFigure || lines[index - 1].firstMatch(of: /[⠁-⣿┃┣├┬]/) != nil { return line }
    }
    return nil
  }

  @Test(arguments: Tour.all.map(\.name), sizes)
  func `each step of a tour shows its subject`(name: String, size: (Int, Int)) throws {
    let tour = try #require(Tour.all.first { $0.name == name })
    let shown = try #require(Self.shown[name])
    try #require(shown.count == tour.steps.count)
    try play("\\play \(name)", at: size) { terminal in
      for (index, wanted) in shown.enumerated() {
        let isLast = index == shown.count - 1
        try terminal.type(index == 0 ? "" : "\r", until: isLast ? " end ─" : "line \(index + 1) of")
        let isRight = terminal.wait(upToMilliseconds: 2000) { screen in
          wanted.allSatisfy { screen.contains($0) } && Self.cropping(in: screen.text) == nil
            && screen.text.joined().firstMatch(of: /┤ step \d/) == nil
        }
        #expect(isRight, "\(wanted)\n\(terminal.screen.text.joined(separator: "\n"))")
      }
    }
  }

  @Test(arguments: [
    (#"\panes wal"#, "kv> SET a 1", ["+0/0  SET a 1"]),
    (#"\panes memtable"#, #"cql> \sample shop"#, ["memtable ─ cql:shop.", "│+"]),
    (#"\panes ring"#, #"cql@cluster> \sample shop"#, ["RF 3", "◆──●n"]),
    (#"\compare ONE vs QUORUM"#, #"cql~compare> \load 50/s"#, ["│ ok  ", #"> \partition n1"#]),
  ])
  func `one line reaches a picture from a cold start, and offers the next`(
    line: String, offer: String, shown: [String]
  ) throws {
    try play(line, at: (80, 24)) { terminal in
      try terminal.type("", until: offer)
      for (index, text) in shown.enumerated() {
        try terminal.type(index == 0 ? "\r" : "", until: text)
      }
    }
  }

  @Test func `a session with data keeps its family, and typing replaces an offer`() throws {
    try play(#"\panes wal"#, at: (80, 24)) { terminal in
      try terminal.type("", until: "kv> SET a 1")
      try terminal.type("SET b 2\r\r\\panes ring\r", until: "topology cql cluster")
      try terminal.type("\\compare ONE vs QUORUM\r", until: "settings of cql")
      try terminal.type("KEYS *\r", until: #"1) "b""#)
      #expect(!terminal.screen.contains("SET a 1"))
    }
  }

  /// `make test` plays one demo at one size.
  @Test(
    arguments: Demonstration.all.map(\.name).prefix(Effort.isLong ? .max : 1),
    sizes.prefix(Effort.isLong ? .max : 1))
  func `no step of a demo crops a figure`(name: String, size: (Int, Int)) throws {
    try play("\\panes\r\\demo \(name)", at: size) { terminal in
      try #require(terminal.wait(upToMilliseconds: 120_000) { $0.contains("step 1 of") })
      terminal.send("\\play off\r\\back 1000\r")
      terminal.waitUntilQuiet()
      let progress = try #require(terminal.screen.text.joined().firstMatch(of: /step 1 of (\d+)/))
      for step in 1...(Int(progress.1) ?? 1) {
        try terminal.type(step == 1 ? "" : "\u{1B}[C", until: "step \(step) of")
        // A label may be cut while its message moves.
        let isWhole = (0..<20).contains { _ in
          terminal.waitUntilQuiet()
          return Self.cropping(in: terminal.screen.text) == nil
        }
        try #require(
          isWhole,
          "\(Self.cropping(in: terminal.screen.text) ?? "")\n\(terminal.screen.text.joined(separator: "\n"))"
        )
      }
    }
  }

  @Test(arguments: [(40, 16), (60, 20), (80, 18), (120, 20)])
  func `a small window has a smaller ring`(size: (Int, Int)) throws {
    try play("cql\r\\topology cluster\r\\panes ring", at: size) { terminal in
      try terminal.type("", until: "╭ ring")
      terminal.waitUntilQuiet(quietMilliseconds: 50)
      let dotted = terminal.screen.text.filter { $0.firstMatch(of: /[⠁-⣿]/) != nil }
      let isClosed = dotted.last?.firstMatch(of: /[⠁-⣿●]{5}/) != nil && dotted.count >= 5
      #expect(
        isClosed || terminal.screen.contains("ring ├"),
        "\(terminal.screen.text.joined(separator: "\n"))")
    }
  }
}
