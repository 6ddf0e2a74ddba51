import EngineAPI

extension EngineError {
  /// A valid CQL statement that does not apply to a single process without user accounts.
  static func unsupportedStatement(_ what: String, at span: SourceSpan) -> EngineError {
    EngineError(
      "InvalidRequestException", .unsupported, "\(what) is not supported here", at: span)
  }

  static func unsupportedCommand(_ command: ShellCommand) -> EngineError {
    let (name, hint): (String, String) =
      switch command {
      case .expand: ("EXPAND", "\\format vertical shows one column per line")
      case .help: ("HELP", "\\help lists all statements")
      case .exit: ("EXIT", "\\quit exits the shell")
      case .show(let what): ("SHOW \(what)", "SHOW VERSION and SHOW HOST work")
      case .unsupported(let what): (what, "\\run, \\copy and \\record replace it")
      default: ("this command", "\\help lists the commands")
      }
    return EngineError(
      "unsupported", .unsupported, "\(name) is a cqlsh command that Loupe's shell handles",
      hint: hint)
  }
}
