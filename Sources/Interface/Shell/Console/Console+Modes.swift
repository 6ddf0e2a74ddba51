import EngineAPI
import Workbench

/// A state that changes what the prompt does, and that `quit` and Ctrl-D leave.
enum PromptMode: CaseIterable {
  // A lesson, which has its own prompt, is outside all of them.
  case data, comparison, script, playback, race, liveView, pane, grid, producer, refusedBlock

  var name: String {
    switch self {
    case .data: "data"
    case .comparison: "comparison"
    case .script: "script"
    case .playback: "playback"
    case .race: "race"
    case .liveView: "live view"
    case .grid: "grid"
    case .pane: "pane"
    case .producer: "producer"
    case .refusedBlock: "refused block"
    }
  }
}

extension Console {
  /// The mode that began last.
  var innermostMode: PromptMode? {
    let active = PromptMode.allCases.filter { mode in
      switch mode {
      case .data: screen?.data.layout != nil
      case .comparison: comparison != nil
      case .script: screen?.playing.script != nil
      case .playback: player.playback != nil && screen?.isOpen == true
      case .race: script.race != nil
      case .producer: tools.producer != nil
      case .refusedBlock: script.refusedBlock != nil
      case .liveView: screen?.focus.closesScreen == true
      case .grid: screen?.data.focus != nil
      case .pane: screen?.focus.pane != nil && screen?.focus.closesScreen == false
      }
    }
    modes = modes.filter(active.contains) + active.filter { !modes.contains($0) }
    return modes.last
  }

  /// Whether the innermost mode is a comparison or a race that has nothing to lose yet.
  var canEscape: Bool {
    switch innermostMode {
    case .comparison: comparison?.nextStepNumber == 1
    case .race: script.race?.script.isEmpty == true
    default: false
    }
  }

  /// - Returns: false if there is no mode to leave, so that the user means to end Loupe.
  public func leaveMode() -> Bool {
    switch innermostMode {
    case nil: return false
    case .data: screen?.leaveData()
    case .comparison: _ = runText("\\compare off")
    case .script: screen?.leaveScript()
    case .playback: player.unloadPlayback()
    case .race:
      script.race = nil
      printer.output.write("The race is discarded.\n")
    case .producer: tools.producer = nil
    case .refusedBlock: script.refusedBlock = nil
    case .pane: _ = screen?.moveFocus(to: nil)
    case .liveView: _ = runText("\\panes off")
    case .grid:
      screen?.data.focus = nil
      screen?.data.isTypingFilter = false
    }
    return true
  }
}
