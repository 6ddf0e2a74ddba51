import EngineAPI
import POSIX

/// Shows long output in `$PAGER`, or in `less` if that is not set.
struct Pager {
  /// The default for `$LESS`: do not wrap long lines, keep colors, and exit if the text fits on one
  /// screen.
  private static let lessOptions = "SRFX"
  /// The shell's exit status for "command not found".
  private static let notFoundStatus: Int32 = 127

  func show(_ write: (any TextOutput) throws(EngineError) -> Void) throws(EngineError) {
    let named = TerminalState.variable("PAGER") ?? ""
    let command = named.isEmpty ? "less" : named
    setenv("LESS", Self.lessOptions, 0)
    guard let stream = popen(command, "w") else { throw .file(command, errno) }
    let output = DescriptorOutput(fileno(stream), name: command)
    var failure: EngineError?
    do throws(EngineError) {
      try write(output)
      try output.finish()
    } catch { failure = error }
    let status = pclose(stream)
    // Ctrl-C was meant for the pager.
    Signals.interrupt.clear()
    if status >> 8 == Self.notFoundStatus {
      throw EngineError(
        "usage", .usage, "the pager '\(command)' can't be found",
        hint: "Set $PAGER to another program.")
    }
    if let failure { throw failure }
  }
}
