import Compression
import EngineAPI
import EngineHost
import ImportExport
import Rendering
import Workbench

extension MetaCommand {
  /// `\copy`: transfers data between a file and the current session.
  static let copyCommand = MetaCommand(
    name: "copy", group: .data,
    syntax: "TABLE [(COLUMNS)] | (QUERY) FROM | TO FILE [OPTIONS]", text: .statement,
    psql: .own, role: .inlineCopy, summary: "copy rows to or from a file, as in psql",
    details: [
      "Options after the file name are passed to COPY, for example `WITH (FORMAT csv, HEADER)`.",
      "In sql, FILE can be `stdout`, or `stdin` for the lines of the script up to `\\.`. "
        + "`pstdin` is Loupe's standard input.",
    ],
    examples: [
      .init("\\copy stock to stock.csv with (format csv, header)", "writes the table as CSV"),
      .init(
        "\\copy stock from stock.csv with (format csv, header)", "loads the CSV file into the table"
      ),
    ], argument: .transfer(["from", "to"])
  ) { arguments in
    let words = arguments.words.map { $0.filter { $0 != "'" } }
    let (text, writesFile) = (arguments.text, words.contains { $0.lowercased() == "to" })
    return Action(
      effect: writesFile ? .files : .data(onServer: true), needs: .allEngines,
      inputs: writesFile ? [] : words.map { .file($0) }, compared: .init(isInFamilyLanguage: true)
    ) { context throws(EngineError) in
      try copy(text, context)
    }
  }

  private static func copy(_ text: String, _ context: CommandContext) throws(EngineError) -> Outcome
  {
    let session = try context.workbench.currentSession()
    var transfer = try standardInputCopy(text, context, in: session)
    if transfer == nil { transfer = try session.session.importExport?.fileTransfer(text) }
    guard let transfer else { throw .usage("'\\copy' needs a family with COPY, such as sql") }
    let (script, name) = (context.console?.script, "\\copy \(text)")
    let stepBefore = context.console.flatMap {
      $0.script.transactions.begin("COPY", in: session, at: $0)
    }
    defer {
      if let stepBefore, let console = context.console {
        script?.transactions.end(name, after: stepBefore, in: session, at: console)
      }
    }
    do throws(EngineError) {
      let outcome = try StatementFiles(context.files, context.workbench).run(
        transfer, named: name, in: session)
      script?.variables.status.note(outcome)
      return outcome
    } catch {
      script?.variables.status.note(error)
      throw error
    }
  }

  private static func standardInputCopy(
    _ text: String, _ context: CommandContext, in session: HostedSession
  )
    throws(EngineError) -> FileTransfer?
  {
    guard let console = context.console,
      let copy = console.psqlDialect(of: session)?.streamCopy(text),
      copy.direction == .intoSession
    else { return nil }
    guard !console.printer.presentation.hasPrompt else {
      throw .usage(
        "\\copy cannot read rows from the prompt",
        hint: "Type COPY … FROM STDIN; and then the rows.")
    }
    return FileTransfer(.intoSession, path: "-", statement: copy.statement)
  }
}
