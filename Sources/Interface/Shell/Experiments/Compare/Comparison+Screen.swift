import EngineAPI
import Rendering

/// A comparison on the screen: a pane for each side, and the verdict.
extension Comparison {
  /// Esc leaves only while there is nothing to lose.
  var keys: [ModeKey] {
    let hint = ModeKey.hints { [self] in
      $0.frame.mode == .split && $0.playedScript == nil ? [KeyHint(endingCommand, "end")] : []
    }
    return [hint] + (nextStepNumber == 1 ? [.escape(from: self, typing: endingCommand)] : [])
  }

  func splitScreen(at console: Console) -> SplitScreen? {
    SplitScreen(
      sides: zip(Conclusion.names(of: sides.map(\.setting)), sides).map { ($0, $1.console) }
    ) { [self] in
      for side in sides { side.syncAfterTimeTravel() }
      return LiveVerdict(viewModel).figure
    }
  }

  /// Prints a figure for the width at which it is shown. The screen keeps it for other widths.
  func write(at console: Console, figure: @escaping (_ columns: Int) -> Figure) {
    let printer = console.printer
    printer.output.flush()
    let start = console.screen?.scrollback.mark
    printer.renderer.render(figure(printer.presentation.figureWidth), to: printer.target)
    guard let screen = console.screen, let start, screen.isOpen, screen.narration == nil else {
      return
    }
    printer.output.flush()
    screen.scrollback.keep(ScreenTranscript.kept(printer.presentation, figure), after: start)
  }
}
