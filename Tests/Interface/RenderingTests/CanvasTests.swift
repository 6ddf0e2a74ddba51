import EngineAPI
import Rendering
import TestKit
import Testing

@Suite struct CanvasTests {
  private static func canvas(rows: Int, columns: Int) -> Canvas {
    Canvas(rows: rows, columns: columns, like: .terminal(width: columns, palette: .dark))
  }

  private static func log(_ records: [String]) -> Figure {
    let rows = records.enumerated().map { FigureTable.Row(["\($0)", $1], item: $1) }
    let table = FigureTable([.init("n"), .init("record", meaning: "what was logged")], rows: rows)
    return .panel(
      .init(title: "wal", subject: "", body: .table(table), claim: Claim("safe", .observation)))
  }

  private static func lines(of pane: Pane, rows: Int) -> String {
    var canvas = canvas(rows: rows, columns: 26)
    pane.draw(in: canvas.area, on: &canvas, isFocused: false)
    return canvas.lines.joined(separator: "\n")
  }

  @Test func `applying frame diffs reproduces each frame on a terminal`() {
    let texts = ["", "abc", "漢字", "a漢", "\u{1B}[2J", "e\u{301}", "──●"]
    forAll(seeds: 200) { random in
      var terminal = VirtualScreen(columns: 13, rows: 3)
      terminal.feed(Array("\u{1B}[?7l".utf8))
      var shown: Canvas?
      for _ in 0..<4 {
        var canvas = Self.canvas(rows: 3, columns: 12)
        for _ in 0..<8 {
          let area = Area(top: random.below(4), left: random.below(13), rows: 1, columns: 9)
          let role = Gen.oneOf(&random, Figure.Role.allCases)
          canvas.write(FigureText(Gen.oneOf(&random, texts), role), in: area)
        }
        terminal.feed(Array(canvas.controls(replacing: shown).utf8))
        shown = canvas
        if (0..<3).map(terminal.row) != canvas.lines { return "\(terminal.text) \(canvas.lines)" }
        if !canvas.controls(replacing: canvas).isEmpty { return "an equal frame is painted" }
      }
      return terminal.unknownSequences.first
    }
  }

  @Test func `a pane marks the last statement's changes, and scrolls to new rows`() {
    let pane = Pane(Self.log(["a", "b", "c"]), title: "")
    pane.update(Self.log(["a", "b", "changed", "new"]), title: "", startsStep: true)
    let marked = """
      ╭ wal ───────────────────╮
      │ n  record              │
      │~2  changed             │
      │+3  new                 │
      │ so: safe               │
      ╰───────────── ↑ 2 more ─╯
      """
    check(Self.lines(of: pane, rows: 6), is: marked)
    pane.update(Self.log(["a", "b", "changed", "new"]), title: "", startsStep: false)
    check(Self.lines(of: pane, rows: 6), is: marked)
    pane.update(Self.log(["a", "b", "changed", "new"]), title: "", startsStep: true)
    #expect(!Self.lines(of: pane, rows: 6).contains { "+~".contains($0) })
    pane.moveSelection(by: 1)
    #expect(pane.selectedRow?.item == "changed")
    #expect(pane.selectedRow?.explanation == "n: 2\nrecord: changed (what was logged)")
  }

  @Test func `a row that only scrolls into a figure is not marked as added`() {
    func newest(_ rows: [String]) -> Figure {
      .table(FigureTable([.init("key")], rows: rows.map { .init([$0]) }, omittedCount: 9))
    }
    let pane = Pane(newest(["a", "b"]), title: "")
    pane.update(newest(["c", "d"]), title: "", startsStep: true)
    #expect(!Self.lines(of: pane, rows: 6).contains("+"))
  }

  @Test func `a picture escapes markup and characters that XML forbids`() {
    var canvas = Self.canvas(rows: 1, columns: 40)
    canvas.write(FigureText("</text><a> & \u{FFFF} \u{7}"), in: canvas.area)
    let svg = canvas.svg
    #expect(svg.contains("&lt;/text&gt;&lt;a&gt; &amp;") && svg.contains("\\x07"))
    #expect(!svg.unicodeScalars.contains("\u{FFFF}"))
  }
}
