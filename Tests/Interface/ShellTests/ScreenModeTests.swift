import EngineAPI
import Rendering
import Testing

@testable import Shell

/// The screen and the stack of modes, without a terminal.
@Suite struct ScreenModeTests {
  /// A mode that the screen knows nothing about.
  private final class CardMode: Mode {
    let name = "cards"

    func prompt(at console: Console) -> String? { "card> " }

    var keys: [ModeKey] {
      [ModeKey([.tab], hint: KeyHint("Tab", "next card")) { _, _ in .run("next", isSilent: true) }]
    }
  }

  private let screen = Screen(ShellHarness().console, rows: 35, columns: 160)
  private var names: [String] { screen.modes.map(\.name) }

  private func press(_ keys: ScreenKey...) {
    for key in keys {
      screen.refresh()
      _ = screen.draw(nil)
      _ = screen.respond(to: key, isLineEmpty: true)
    }
  }

  @Test(arguments: [#"\panes"#, #"\panes data"#])
  func `a new mode has its prompt, heading and keys`(opening: String) {
    #expect(screen.console.runText(opening) == .ok)
    screen.console.modes.push(CardMode())
    screen.refresh()
    #expect(screen.console.prompt == "card> " && screen.modeHeading?.title == "cards")
    #expect(screen.keyLine.plain.contains("Tab next card"))
    #expect(screen.respond(to: .tab, isLineEmpty: true) == .run("next", isSilent: true))
    #expect(screen.respond(to: .tab, isLineEmpty: false) == .ignored)
    #expect(screen.console.leaveMode() && !names.contains("cards"))
  }

  @Test func `one mode has the focus, and closing the screen ends only its own modes`() {
    screen.console.modes.push(CardMode())
    #expect(screen.console.runText(#"\panes data"#) == .ok)
    press(.focus)
    #expect(names == ["grid", "data", "cards"])
    press(.character("1"))
    #expect(names == ["pane", "cards"])
    press(.character("T"))
    #expect(names == ["grid", "cards"])
    screen.close()
    #expect(names == ["cards"])
  }

  @Test func `a playback is a mode until the player unloads it`() {
    screen.open()
    let playback = Playback("p", frames: [.init("a", .text("a")), .init("b", .text("b"))])
    screen.show(playback)
    screen.show(playback)
    #expect(names == ["playback"])
    screen.console.player.unloadPlayback()
    #expect(names.isEmpty)
  }
}
