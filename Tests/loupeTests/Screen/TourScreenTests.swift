import Simulation
import Demos
import TestKit
import Testing

/// Tours and demos as people see them: in a pseudo-terminal, step by step, at three sizes.
@Suite struct TourScreenTests {
  private static let sizes = [(80, 24), (120, 35), (200, 50)]
  /// A phrase of a caption, and a text that is on the screen only if its pane is.
  private static let namedPanes = [
    "MVCC": "╭ mvcc", "B-tree": "╭ btree", "WAL": "╭ wal", "election timers": "timeout ",
    "ring": "48 tokens", "commit log": "╭ write", "memtable": "SSTables", "SSTable": "SSTables",
    "hint": "╭ write", "isolation levels": "╭ compare", "lost update": "✗ no: lost update",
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
      if line.contains("a drawing of") { return line }
      if line.firstMatch(of: /[─│━]…/) != nil, !line.contains("step ") { return line }
      guard line.firstMatch(of: /↓ \d+ more/) != nil else { continue }
      let isFigure = ["compare", "cluster", "write", "ring"].contains { title.contains("╭ \($0) ") }
      if isFigure || lines[index - 1].firstMatch(of: /[⠁-⣿┃┣├┬]/) != nil { return line }
    }
    return nil
  }

  @Test(arguments: Tour.all.map(\.name), sizes)
  func `each step of a tour shows what its caption names`(name: String, size: (Int, Int)) throws {
    let tour = try #require(Tour.all.first { $0.name == name })
    let captions = tour.script.split(separator: /\n[^#].*/).map(String.init)
    try play("\\play \(name)", at: size) { terminal in
      for (index, caption) in captions.enumerated() {
        let isLast = index == captions.count - 1
        try terminal.type(index == 0 ? "" : "\r", until: isLast ? " end ─" : "line \(index + 1) of")
        let wanted = Self.namedPanes.filter {
          caption.contains(" " + $0.key) || caption.contains("(" + $0.key)
        }.values
        let isRight = terminal.wait(upToMilliseconds: 2000) { screen in
          wanted.allSatisfy { screen.contains($0) } && Self.cropping(in: screen.text) == nil
        }
        #expect(isRight, "\(wanted)\n\(terminal.screen.text.joined(separator: "\n"))")
      }
      if name == "isolation" { #expect(terminal.screen.contains("1 committed, 1 aborted")) }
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
