import EngineAPI
import EngineHost
import Rendering
import Shell
import Workbench

extension Program {
  /// Applies `--set STRICT=on` or `LOUPE_STRICT`, and logs the warnings that no prompt would show.
  func configureStrictMode(of workbench: Workbench, _ options: Arguments) {
    let mode = workbench.strictMode
    let log: (Notice) -> Void = { [errors] notice in
      Renderer(Presentation()).render(noticesOf: .tag("", notices: [notice]), to: errors)
      errors.flush()
    }
    let argument: String? = options.variables.last { $0.name == "STRICT" }?.value
    if let value = argument ?? TerminalState.variable("LOUPE_STRICT"), !value.isEmpty {
      let isOn = Variables.isOn(value)
      if isOn == nil { log(.warning("strict mode stays off, because '\(value)' is not a Boolean")) }
      mode.isOn = isOn == true
    }
    mode.logsAllSessions = options.command == .pipe
    if options.command == .pipe || options.command == .serve { mode.log = log }
  }
}
