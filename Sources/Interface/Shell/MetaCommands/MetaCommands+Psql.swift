import EngineAPI
import EngineHost
import Rendering
import Workbench

/// Commands for compatibility with psql.
extension MetaCommand {
  static let psqlCommands: [MetaCommand] =
    conditionCommands + sendingCommands + [
      MetaCommand(
        name: "encoding", group: .results, syntax: "[NAME]",
        psql: .words, summary: "show or set the client encoding for sql",
        examples: [.init("\\encoding LATIN1", "reads scripts that are encoded in Latin-1")]
      ) { arguments in
        let name = arguments["NAME"].map { $0.filter { $0 != "'" } }
        return Action(effect: name == nil ? .reads : .data(onServer: true), needs: .oneEngine) {
          context throws(EngineError) in
          let text = name.map { "SET client_encoding = '\($0)'" } ?? "SHOW client_encoding"
          let session = try context.workbench.currentSession()
          let outcome = try context.asOneStep { () throws(EngineError) in
            try context.workbench.execute(Array(text.utf8).span, in: session)
          }
          return name == nil ? outcome : nil
        }
      },
      MetaCommand(
        name: "ir", aliases: ["include_relative"], group: .scripts, syntax: "FILE",
        psql: .wordsIgnoringSemicolon,
        summary: "run a file whose path is relative to the current script"
      ) { arguments throws(EngineError) in
        let path = try arguments.required("FILE")
        return Action(effect: .script, needs: .allEngines, inputs: [.file(path)]) {
          context throws(EngineError) in
          let console = try context.requireConsole()
          return try ScriptFile(console.script.resolve(path), at: console).run(showsResults: false)
        }
      },
      MetaCommand(
        name: "o", aliases: ["out"], group: .results, syntax: "[FILE]",
        psql: .wordsIgnoringSemicolon,
        summary: "send results to FILE, or to standard output if FILE is omitted"
      ) { arguments throws(EngineError) in
        let path = arguments["FILE"]
        guard path?.hasPrefix("|") != true else { throw .notSupportedYet("\\o into a program") }
        return Action(effect: .script, needs: .noEngine) { context throws(EngineError) in
          let printer = try context.requireConsole().printer
          context.warn(ifOff: path, "`\\o` returns to the terminal")
          let next = try path.map(context.files.create)
          try exchange(&printer.redirection, with: next)?.finish()
          return nil
        }
      },
      MetaCommand(
        name: "qecho", group: .scripts, syntax: "[TEXT]",
        psql: .text, summary: "print text to the query output stream (see \\o)"
      ) { arguments in
        echo(arguments)
      },
      MetaCommand(
        name: "warn", group: .scripts, syntax: "[TEXT]", psql: .text,
        summary: "print text to standard error"
      ) { arguments in
        let text = arguments.echoedText
        return Action(effect: .display, needs: .noEngine) { context throws(EngineError) in
          let console = try context.requireConsole()
          console.printer.output.flush()
          console.printer.errorRenderer.dataOutput(console.printer.errors).write(text)
          console.printer.errors.flush()
          return nil
        }
      },
      MetaCommand(
        name: "pset", group: .results, syntax: "NAME [VALUE]",
        psql: .setting,
        summary: "set an output option, as in psql: null, format, expanded or tuples_only",
        details: [
          "Other psql table options, such as border, have no effect, and Loupe prints a notice."
        ],
        examples: [.init("\\pset null '(null)'", "displays NULL as (null)")]
      ) { arguments throws(EngineError) in
        try PrintSetting.action(arguments)
      },
      MetaCommand(
        name: "t", group: .results, syntax: "[on | off]",
        psql: .wordsIgnoringSemicolon,
        summary: "toggle printing only rows, without column names and row counts",
        details: ["It applies to the formats aligned, box, vertical, csv and tsv."]
      ) { arguments in
        PrintSetting.setTuplesOnly(arguments.flag)
      },
      MetaCommand(
        name: "sf", group: .catalog, syntax: "FUNCTION", psql: .own,
        summary: "show a function's definition"
      ) { arguments throws(EngineError) in
        let function = try arguments.required("FUNCTION")
        return Action(effect: .reads, needs: .allEngines) { context throws(EngineError) in
          let name = function.split(separator: "'").joined(separator: "''")
          let kind = name.contains("(") ? "regprocedure" : "regproc"
          let text = Array("SELECT pg_get_functiondef('\(name)'::\(kind)::oid)".utf8)
          let hostedSession = try context.workbench.currentSession()
          let outcome = try context.asOneStep { () throws(EngineError) in
            try context.workbench.execute(text.span, in: hostedSession)
          }
          guard case .rows(let source) = outcome,
            let batch = try source.nextBatch(), batch.rowCount > 0,
            let cell = batch.cell(row: 0, column: 0)
          else { throw .usage("there is no function '\(function)'") }
          return .message(String(decoding: cell, as: UTF8.self))
        }
      },
    ]

  /// The `\if` commands. ``ScriptRunner`` implements them by running or skipping lines.
  private static let conditionCommands: [MetaCommand] = [
    (Conditions.Keyword.if, "TEXT", "start a conditional block that runs only if TEXT is true"),
    (.elif, "TEXT", "start a branch that runs if TEXT is true and no earlier branch ran"),
    (.else, "", "start a branch that runs if no earlier branch ran"),
    (.endif, "", "end an \\if block"),
  ].map { keyword, syntax, summary in
    MetaCommand(
      name: keyword.rawValue, group: .scripts, syntax: syntax, psql: .words, role: .branch(keyword),
      summary: summary
    ) { _ in refusal("\\\(keyword) works only in scripts") }
  }

  /// The commands that follow a statement. ``Sending`` runs them.
  private static let sendingCommands: [MetaCommand] = [
    (
      "g", Sending.Use.show, "[FILE]",
      "run the preceding statement, optionally writing the result to FILE"
    ),
    ("gx", .expand, "[FILE]", "run the preceding statement with expanded output"),
    (
      "gset", .setVariables, "[PREFIX]",
      "store the preceding statement's row or document in variables, or its single value in PREFIX"
    ),
    (
      "gexec", .execute, "",
      "run the preceding query, then execute each value in its result as a statement"
    ),
    ("gdesc", .describe, "", "show the preceding query's column names and types"),
  ].map { name, use, syntax, summary in
    MetaCommand(
      name: name, group: .results, syntax: syntax, psql: .words, role: .sending(use),
      summary: summary
    ) { _ in refusal("\\\(name) must follow a statement, in place of its semicolon") }
  }

  /// The action of a command that the script's reader has not taken.
  private static func refusal(_ message: String) -> Action {
    Action(effect: .script, needs: .noEngine) { _ throws(EngineError) in throw .usage(message) }
  }

  static func echo(_ arguments: CommandArguments) -> Action {
    let text = arguments.echoedText
    return Action(effect: .display, needs: .noEngine) { context throws(EngineError) in
      let printer = try context.requireConsole().printer
      printer.renderer.dataOutput(printer.target).write(text)
      return nil
    }
  }
}

extension CommandArguments {
  /// The output of `\echo` and its variants. An unquoted `-n` omits the line break.
  fileprivate var echoedText: String {
    let isOpen = words.first == "-n" && text.hasPrefix("-n")
    return words.dropFirst(isOpen ? 1 : 0).joined(separator: " ") + (isOpen ? "" : "\n")
  }
}

/// Implements `\pset`.
enum PrintSetting {
  private static let withoutEffect = [
    "border", "columns", "csv_fieldsep", "fieldsep", "fieldsep_zero", "footer", "linestyle",
    "numericlocale", "pager", "pager_min_lines", "recordsep", "recordsep_zero", "tableattr",
    "title",
    "unicode_border_linestyle", "unicode_column_linestyle",
    "unicode_header_linestyle",
  ]

  /// - Parameter flag: nil toggles it.
  static func setTuplesOnly(_ flag: Bool?) -> Action {
    setting { printer in
      let isOn = flag ?? !printer.presentation.showsOnlyRows
      printer.presentation.showsOnlyRows = isOn
      return flag == nil ? "Tuples only is \(isOn ? "on" : "off")." : nil
    }
  }

  /// - Returns: whether rows are now expanded; nil if that depends on their width.
  static func setExpanded(_ flag: Bool?, isAutomatic: Bool, of printer: ResultPrinter) -> Bool? {
    let wasOn = printer.presentation.format == .vertical
    let isOn = !isAutomatic && flag ?? !(wasOn || printer.presentation.expandsWideTables)
    let plain: OutputFormat = printer.presentation.isTerminal ? .box : .tsv
    if isOn != wasOn { printer.presentation.format = isOn ? .vertical : plain }
    printer.presentation.expandsWideTables = isAutomatic
    return isAutomatic ? nil : isOn
  }

  /// - Parameter change: returns the message to show.
  private static func setting(_ change: @escaping (ResultPrinter) -> String?) -> Action {
    Action(effect: .settings, needs: .noEngine) { context throws(EngineError) in
      change(try context.requireConsole().printer).map(Outcome.message)
    }
  }

  static func action(_ arguments: CommandArguments) throws(EngineError) -> Action {
    let value = arguments["VALUE"]
    func flag() throws(EngineError) -> Bool? {
      guard let value else { return nil }
      guard let isOn = Conditions.boolean(of: value) else { throw arguments.usageError() }
      return isOn
    }
    switch try arguments.required("NAME") {
    case "null":
      return setting { printer in
        if let value { printer.presentation.nullText = value }
        return "Null display is \"\(printer.presentation.nullText)\"."
      }
    case "format":
      let names = ["unaligned": "tsv", "wrapped": "aligned", "asciidoc": "markdown"]
      let format = try value.map { names[$0] ?? $0 }.map(OutputFormat.named)
      return setting { printer in
        if let format { printer.presentation.format = format }
        return "Output format is \(printer.presentation.format.rawValue)."
      }
    case "expanded", "x":
      let isAutomatic = value?.lowercased() == "auto"
      let flag = isAutomatic ? nil : try flag()
      return setting { printer in
        let isOn = setExpanded(flag, isAutomatic: isAutomatic, of: printer)
        return "Expanded display is \(isOn.map { $0 ? "on" : "off" } ?? "used automatically")."
      }
    case "tuples_only", "t": return setTuplesOnly(try flag())
    case let name where withoutEffect.contains(name):
      return setting { _ in
        "'\(name)' has no effect in Loupe; use \\format to choose the output format"
      }
    case let name:
      throw .usage(
        "there is no setting '\(name)'",
        hint: NearestName.hint(
          name, among: withoutEffect + ["null", "format", "expanded", "tuples_only"]))
    }
  }
}
