import EngineAPI
import Rendering
import Testing

@testable import Lessons
@testable import Shell

/// Lessons on a screen without a terminal.
@Suite struct PaneTests {
  private final class NarratedMode: Mode {
    let name = "lesson"
    let narration: Narration? = Narration(title: "lesson")
  }

  private let output = TextBuffer()

  private func start(_ body: String, rowsMax: Int? = nil) throws -> (LessonPlayer, Screen) {
    let lesson = try Lesson(
      parsing: "---\nlesson: a\ntitle: A\nfamilies: [kv]\n---\n" + body, path: "f")
    let configuration = LessonFixture().configuration
    let screen = Screen(
      LessonSandbox(for: lesson, with: configuration).console, rows: 35, columns: 120)
    screen.console.modes.push(NarratedMode())
    screen.open()
    let page = Page(output, width: 56, rowsMax: rowsMax)
    page.attach = screen.attach
    return (try LessonPlayer(lesson, with: configuration, on: page, progress: .init()), screen)
  }

  @Test func `a view in a pane is not printed, and stays until a key is pressed`() throws {
    let block = "```console\n> \\view wal\nkv> SET a 1\n> \\view wal\n```\n"
    let (player, screen) = try start("<!-- panes wal -->\n\(block)<!-- panes none -->")
    try player.receive("")
    // The first view shows a state that the pane no longer has.
    #expect(output.text.ranges(of: "(shown in the pane)").count == 1, "\(output.text)")
    #expect(screen.views.map(\.topic) == ["kv.wal"])
    try player.receive("")
    #expect(screen.currentMode == .text)
  }

  @Test func `an event is played, and then the panes return`() throws {
    let block = "```console\n> \\topology kv raft nodes=3\nkv> SET a 1\n```\n"
    let (player, screen) = try start("<!-- panes cluster -->\n<!-- play -->\n" + block)
    try player.receive("")
    #expect(screen.console.player.isPlaying)
    for _ in 0..<5000 { screen.console.player.tick() }
    #expect(screen.console.player.playback == nil && screen.views.map(\.topic) == ["kv.cluster"])
  }

  @Test func `a question is never cut between its choices`() throws {
    let (player, _) = try start("<!-- predict\nWhich?\n- x * | X\n- y | Y\n-->", rowsMax: 3)
    #expect(!output.take().contains("Which?"))
    try player.receive("")
    #expect(output.take().hasPrefix("Which?\n\na) x\nb) y"))
  }
}
