import Compression
import EngineAPI
import EngineHost
import ImportExport
import Workbench

extension MetaCommand {
  /// `\copy`: transfers data between a file and the current session.
  static let copyCommand = MetaCommand(
    name: "copy", group: .data,
    syntax: "TABLE [(COLUMNS)] | (QUERY) FROM | TO FILE [OPTIONS]",
    summary: "copy rows to or from a file, as in psql",
    details: [
      "Options after the file name are passed to COPY, for example `WITH (FORMAT csv, HEADER)`."
    ],
    examples: [
      .init("\\copy stock to stock.csv with (format csv, header)", "writes the table as CSV"),
      .init(
        "\\copy stock from stock.csv with (format csv, header)", "loads the CSV file into the table"
      ),
    ], argument: .transfer(["from", "to"])
  ) { (call) throws(EngineError) in
    let hostedSession = try call.workbench.currentSession()
    guard let transfer = try hostedSession.session.importExport?.fileTransfer(call.rest) else {
      throw .usage("'\\copy' needs a family with COPY, such as sql")
    }
    switch transfer.direction {
    case .intoSession:
      let statement = Array(transfer.statement.utf8)
      if hostedSession.session.importExport?.filesRead(by: statement.span).isEmpty == false {
        return try call.workbench.execute(statement.span, in: hostedSession, call.files)
      }
      var text = try call.files.contents(
        of: transfer.path, after: statement + [0x0A], call.workbench.budget)
      if text.last != 0x0A { text.append(0x0A) }
      return try hostedSession.host.runStep(named: "\\copy \(call.rest)", sizeBytes: text.count) {
        () throws(EngineError) in try call.workbench.execute(text.span, in: hostedSession)
      }
    case .intoFile:
      let text = Array(transfer.statement.utf8)
      let outcome = try call.workbench.execute(text.span, in: hostedSession)
      guard case .rows(let source) = outcome else { return outcome }
      let file = try call.files.replaceCompressing(transfer.path)
      let interrupt = call.workbench.interrupt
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
