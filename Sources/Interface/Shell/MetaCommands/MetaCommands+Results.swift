import EngineAPI
import Rendering
import Workbench

extension MetaCommand {
  static let resultCommands: [MetaCommand] = [
    MetaCommand(
      name: "format", group: .results, inLesson: .inspection, syntax: "[FORMAT]",
      summary: "show or set the output format",
      useCase: "print results as JSON, CSV, Markdown or a table",
      details: [
        "FORMAT is one of \(OutputFormat.allCases.map(\.rawValue).joined(separator: ", "))."
      ],
      examples: [.init("\\format json", "prints subsequent results as JSON")]
    ) { arguments throws(EngineError) in
      let format = try arguments["FORMAT"].map(OutputFormat.named)
      return Action(effect: .settings, needs: .noEngine) { context throws(EngineError) in
        let printer = try context.requireConsole().printer
        guard let format else { return .message(printer.presentation.format.rawValue) }
        printer.presentation.format = format
        return nil
      }
    },
    MetaCommand(
      name: "x", group: .results, inLesson: .inspection, syntax: "[on | off | auto]",
      psql: .wordsIgnoringSemicolon,
      summary: "toggle expanded output (one line per column) for wide rows",
      useCase: "read rows vertically when a table is too wide for the screen",
      explainsUseCase: true,
      details: ["`auto` expands only the tables that are too wide for the window."]
    ) { arguments in
      let (flag, isAutomatic) = (arguments.flag, arguments.has("auto"))
      return Action(effect: .settings, needs: .noEngine) { context throws(EngineError) in
        let printer = try context.requireConsole().printer
        guard let isOn = PrintSetting.setExpanded(flag, isAutomatic: isAutomatic, of: printer)
        else {
          return .message("Expanded display is used automatically.")
        }
        return .message(
          isOn ? "one line per column" : "format \(printer.presentation.format.rawValue)")
      }
    },
    lastCommand,
    MetaCommand(
      name: "timing", group: .results, inLesson: .inspection, syntax: "[on | off]",
      psql: .words, summary: "toggle the display of each statement's execution time",
      useCase: "measure how long a query takes"
    ) { arguments in
      let flag = arguments.flag
      return Action(effect: .settings, needs: .noEngine) { context throws(EngineError) in
        let printer = try context.requireConsole().printer
        printer.showsTiming = flag ?? !printer.showsTiming
        return .message("timing is \(printer.showsTiming ? "on" : "off")")
      }
    },
  ]
}

extension OutputFormat {
  /// - Throws: `usage` for an unknown format, suggesting the closest match.
  public static func named(_ name: String) throws(EngineError) -> OutputFormat {
    if let format = OutputFormat(rawValue: name) { return format }
    let known = allCases.map(\.rawValue)
    throw .usage(
      "there is no format '\(name)'",
      hint: NearestName.hint(name, among: known) ?? "Available: \(known.joined(separator: ", "))")
  }
}
