import EngineAPI
import EngineHost
import Rendering
import Workbench

extension Console {
  /// Opens the screen for a command that is best seen there, unless a script or a lesson runs it.
  func offerScreen() {
    guard screen?.lessonPanes == nil else { return }
    if script.runDepth == 0 || screen?.isPicture == true { screen?.open() }
  }

  /// Prints a figure that is not a statement's result, for the width at which it is shown.
  func write(figure: @escaping (_ columns: Int) -> Figure) {
    printer.output.flush()
    let start = screen?.scrollback.mark
    printer.renderer.render(figure(printer.presentation.figureWidth), to: printer.target)
    guard let screen, let start, screen.isOpen, screen.lessonLines == nil else { return }
    printer.output.flush()
    screen.scrollback.keep(ScreenTranscript.kept(printer.presentation, figure), after: start)
  }

  /// `--panes`: opens the screen, or watches the default views where there is none.
  public func showDefaultPanes() {
    if let screen { screen.open() } else { watch = Watch(defaults: .family, runDepth: 1) }
  }

  /// The session that a statement is for, if its line has named one with a prefix.
  func label(of session: HostedSession) -> String? {
    guard let comparison else {
      return session.label == workbench.current.label ? nil : session.label
    }
    return comparison.route.map {
      workbench.familyNames[$0.family] + HostedSession.suffix(of: $0.session)
    }
  }
}
