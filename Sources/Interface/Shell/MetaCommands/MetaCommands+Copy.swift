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
    syntax: "TABLE [(COLUMNS)] | (QUERY) FROM | TO FILE [OPTIONS]", readsItsText: true,
    summary: "copy rows to or from a file, as in psql",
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
  ) { (call) throws(EngineError) in
    let hostedSession = try call.workbench.currentSession()
    var transfer = try standardInputCopy(call, in: hostedSession)
    if transfer == nil {
      transfer = try hostedSession.session.importExport?.fileTransfer(call.rest)
    }
    guard let transfer else {
      throw .usage("'\\copy' needs a family with COPY, such as sql")
    }
    let (console, name) = (call.console, "\\copy \(call.rest)")
    console?.applyAutocommit(in: hostedSession, before: "COPY")
    let stepBefore = console?.setSavepoint(in: hostedSession)
    defer {
      if let stepBefore {
        console?.endGuardedStep(named: name, after: stepBefore, in: hostedSession)
      }
    }
    do throws(EngineError) {
      let outcome = try call.workbench.run(transfer, named: name, in: hostedSession, call.files)
      console?.script.variables.status.note(outcome)
      return outcome
    } catch {
      console?.script.variables.status.note(error)
      throw error
    }
  }

  private static func standardInputCopy(_ call: MetaCall, in session: HostedSession)
    throws(EngineError) -> FileTransfer?
  {
    guard let console = call.console,
      let copy = console.psqlDialect(of: session)?.streamCopy(call.rest),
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

extension Workbench {
  /// Copies rows between a file and a session.
  /// - Parameter step: the text that the user typed.
  func run(
    _ transfer: FileTransfer, named step: String, in hostedSession: HostedSession,
    _ files: any FileStore
  ) throws(EngineError) -> Outcome {
    let statement = Array(transfer.statement.utf8)
    switch transfer.direction {
    case .intoSession:
      if hostedSession.session.importExport?.filesRead(by: statement.span).isEmpty == false {
        return try execute(statement.span, in: hostedSession, files)
      }
      var text = try files.contents(of: transfer.path, after: statement + [0x0A], budget)
      if text.last != 0x0A { text.append(0x0A) }
      return try hostedSession.host.runStep(named: step, sizeBytes: text.count) {
        () throws(EngineError) in try execute(text.span, in: hostedSession)
      }
    case .intoFile:
      // The file is opened first, because the query may delete the rows that it returns.
      let file = try files.replaceCompressing(transfer.path)
      let outcome = try execute(statement.span, in: hostedSession)
      if case .blocked = outcome {
        engines.cancelWait(of: hostedSession)
        throw .usage(
          "the copy was canceled, because it cannot wait while it writes a file",
          hint: "End the transaction that blocks it, and try again.")
      }
      guard case .rows(let source) = outcome else { return outcome }
      let name = Codec.uncompressedName(transfer.path).lowercased()
      let words = transfer.statement.lowercased().split { !$0.isLetter }
      let isCSV = name.hasSuffix(".csv") || name.hasSuffix(".tsv") || words.contains("csv")
      var formulas = FormulaCheck()
      while !file.isClosed, !interrupt.isSet, let batch = try source.nextBatch() {
        for row in 0..<batch.rowCount where !interrupt.isSet {
          let line = batch.cell(row: row, column: 0) ?? []
          if isCSV { formulas.add(line: line) }
          file.write(line + [0x0A])
        }
      }
      if interrupt.isSet { throw .interrupted() }
      try file.finish()
      return .tag(source.tag ?? "", notices: formulas.notices)
    }
  }
}
