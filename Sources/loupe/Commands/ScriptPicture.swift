import EngineAPI
import Rendering
import Shell

/// `--svg`: draws a run's statements, results and panes as a picture instead of printing them.
struct ScriptPicture {
  private let screen: Screen
  private let animation: ScriptAnimation?
  private let path: String
  private let streams: [DescriptorOutput]

  init(
    _ console: Console, path: String, size: Arguments.PictureSize, isAnimated: Bool,
    output: DescriptorOutput,
    errors: DescriptorOutput
  ) {
    let screen = Screen.forPicture(of: console, rows: size.rows, columns: size.columns)
    (self.screen, self.path, streams) = (screen, path, [output, errors])
    animation = isAnimated ? ScriptAnimation(screen) : nil
    output.redirect = { screen.scrollback.write(TerminalText.escaped($0, keepsColors: true)) }
    // Errors appear in the picture, but also go to standard error to explain the exit status.
    let standardError = DescriptorOutput(2)
    errors.redirect = { bytes in
      let escaped = TerminalText.escaped(bytes, keepsColors: true)
      screen.scrollback.write(escaped)
      standardError.write(TerminalText.uncolored(escaped))
      standardError.flush()
    }
  }

  /// Writes the file.
  /// - Returns: the run's exit status, or a failure status if the file could not be written.
  func finish(_ status: ExitStatus) -> ExitStatus {
    defer { streams.forEach { $0.redirect = nil } }
    do throws(EngineError) {
      if let animation { try animation.save(to: path) } else { try screen.savePicture(to: path) }
    } catch {
      screen.console.report(error, in: "", at: nil)
      return .cannotOpen
    }
    return status
  }
}
