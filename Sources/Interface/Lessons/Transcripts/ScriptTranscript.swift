import Rendering
import EngineAPI
import Shell
import Workbench

/// `--cast` and `--pace` for a script: its lines as if they were typed, and what they print.
public final class ScriptTranscript {
  private let printed = TextBuffer()
  private var player: TranscriptPlayer?
  /// An error could quote the password of the running line.
  private var isSecret = false

  public init() {}

  /// - Returns: an output for the console, which also leads here.
  public func copying(_ output: any TextOutput) -> any TextOutput { TeeOutput(output, printed) }

  /// - Parameter output: where the lines are typed at a human pace; nil for nowhere.
  public func follow(_ console: Console, title: String, typingTo output: (any TextOutput)?) {
    let player = TranscriptPlayer(
      to: output ?? TextBuffer(),
      recording: Recording(title: title, width: console.printer.presentation.width, height: 24),
      sleep: output == nil ? nil : console.hooks.sleep)
    self.player = player
    let echo = console.hooks.echo
    console.hooks.echo = { [unowned self, unowned console] text, label in
      endLine()
      echo?(text, label)
      let shown = console.workbench.passwords.hiding(text.trimmed)
      isSecret = shown != text.trimmed
      let prompt = label.map { $0 + "> " } ?? console.prompt
      let lines = TerminalText.escaped(shown, keepsColors: false).split(separator: "\n")
      player.type(lines.enumerated().map { ($0 == 0 ? prompt : "...> ") + $1 })
    }
  }

  private func endLine() {
    let text = TerminalText.escaped(printed.take(), keepsColors: true)
    if !text.isEmpty, !isSecret { player?.note(output: text) }
  }

  /// Writes the asciicast.
  public func save(to path: String, in files: any FileStore) throws(EngineError) {
    endLine()
    let file = try files.replace(path)
    file.write(player?.recordedText ?? "")
    try file.finish()
  }
}
