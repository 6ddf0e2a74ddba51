import EngineAPI
import Testing

@testable import Rendering

/// Data is escaped so that it is never interpreted as terminal control sequences or Markdown.
struct EscapingTests {
  private static let hostile = "\u{1B}[1m\u{9B}\u{7F}\u{7}\rend"

  private static func outcomes() -> [Outcome] {
    func rows(_ kind: Column.Kind) -> Outcome {
      var batch = RowBatch(columnCount: 1)
      batch.append(hostile)
      return .rows(RowList(columns: [Column(hostile, type: "text", kind: kind)], batch: batch))
    }
    return [
      rows(.text), rows(.line), .reply(.text(hostile)), .value(.text(hostile)),
      .json(.string(hostile)), .records([["a": .text(hostile)]]), .printed(hostile, then: nil),
      .tag(hostile, notices: [Notice(hostile)]),
    ]
  }

  @Test(arguments: OutputFormat.allCases)
  func `no format sends control characters to a terminal`(format: OutputFormat) throws {
    for outcome in Self.outcomes() {
      let output = TextBuffer()
      try Renderer(Presentation(format: format, isTerminal: true)).render(outcome, to: output)
      #expect(output.text.contains("end"))
      #expect(
        !output.text.unicodeScalars.contains {
          $0.properties.generalCategory == .control && $0 != "\n"
        })
    }
  }

  @Test(arguments: [false, true])
  func `a pipe and a file get the exact bytes`(isRedirected: Bool) throws {
    var presentation = Presentation(format: .csv, isTerminal: isRedirected)
    presentation.isRedirected = isRedirected
    let output = TextBuffer()
    try Renderer(presentation).render(Self.outcomes()[0], to: output)
    #expect(output.text == "\"\(Self.hostile)\"\n\"\(Self.hostile)\"\n")
  }

  @Test func `a terminal gets only the palette's escape sequences`() {
    let painted = ResultPalette.light.painted("ä\t", as: .accent)
    let bytes = Array((painted + "\u{1B}[41m\u{1B}]0;x\u{7}").utf8) + [0x9B]
    let shown = String(decoding: TerminalText.escaped(bytes, keepsColors: true), as: UTF8.self)
    #expect(shown == painted + #"\x1b[41m\x1b]0;x\x07\x9b"#)
  }

  @Test(arguments: [
    ("![a](b.png)", #"!\[a\](b.png)"#), ("[a][b]", #"\[a\]\[b\]"#), ("[^1]", #"\[^1\]"#),
    ("__init__.py", #"\_\_init\_\_.py"#), ("_a\nb_", #"\_a<br>b\_"#), ("~~a~~", #"\~\~a\~\~"#),
    ("&copy; &#65;", "&amp;copy; &amp;#65;"), ("$a$", #"\$a\$"#), (#"a\|b"#, #"a\\\|b"#),
    ("https://a.org", #"https\://a.org"#), ("www.a.org", #"www\.a.org"#), ("<b>", "&lt;b>"),
    ("order_item_id", nil), ("_id", nil), ("[1, 2]", nil), ("R&D", nil), ("~$5", nil),
    ("12:30 (UTC) #1!", nil),
  ])
  func `text is escaped in Markdown`(text: String, escaped: String?) {
    #expect(MarkdownText.escaped(text) == escaped ?? text)
  }
}
