import EngineAPI
import Workbench

/// The errors that only the shell reports.
extension EngineError {
  static func unknownSession(_ name: String, known: [String]) -> EngineError {
    EngineError(
      "reference", .reference, "there is no session '\(name)'",
      hint: NearestName.hint(name, among: known) ?? "\\sessions lists them")
  }

  static func unknownCommand(_ name: String, known: [String]) -> EngineError {
    EngineError(
      "usage", .syntax, "there is no command '\\\(name)'",
      hint: NearestName.hint(name, among: known, prefix: "\\")
        ?? "`\\help \(name)` searches the help.")
  }

  static func notSupportedYet(_ what: String) -> EngineError {
    EngineError("unsupported", .unsupported, "\(what) is not supported yet")
  }

  static func severalResults() -> EngineError {
    .usage(
      "a comparison has several results, so none can be stored or written to a file",
      hint: "\\compare off ends the comparison.")
  }

  static func incompleteStatement() -> EngineError {
    EngineError("syntax", .syntax, "the text ends in the middle of a statement")
  }

  static func stillWaiting(_ label: String) -> EngineError {
    EngineError(
      "waiting", .conflict, "\(label) is still waiting, and only another session can unblock it",
      hint:
        "Type in another session with \\session NAME, move time with \\advance, "
        + "or cancel the wait with Ctrl-C."
    )
  }
}
