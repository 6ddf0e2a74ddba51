import DataFormats
import EngineAPI
import EngineHost
import ImportExport
import Rendering
import Topologies
import Workbench

extension MetaCommand {
  /// `\import`: loads a file as a table, or as the current family's equivalent.
  static let importCommand = MetaCommand(
    name: "import", group: .data, syntax: "FILE [into NAME] [OPTION=VALUE …]",
    summary: "import a CSV, TSV, JSON, JSON Lines or Excel file as a table",
    useCase: "load a CSV file, a spreadsheet or other data of your own",
    details: [
      "The separator, encoding, header and column types are inferred from the whole file. "
        + "The output shows each inferred setting and the option that overrides it. If the "
        + "table exists and has matching columns, the rows are appended. Existing data is "
        + "never replaced. The file may be compressed with gzip, Zstandard or ZIP.",
      "In kv, each row becomes a hash. In cql, Loupe chooses a primary key for the new "
        + "table. In doc, search, stream and queue, JSON objects are stored as they are.",
      "An error or Ctrl-C rolls back the import. Where that is impossible, such as in a capped "
        + "collection on a MongoDB server, the error says which rows remain. `\\undo` reverts a "
        + "completed import.",
      "Options: "
        + ImportOptions.all.map { "\($0.name) (\($0.syntax))" }.joined(separator: ", ") + ".",
    ],
    examples: [
      .init("\\import stock.csv", "imports into the table stock"),
      .init(
        "\\import prices.txt into prices separator=; decimal=,",
        "sets the field and decimal separators"),
      .init(
        "\\import stock.csv into parts types=id=text,price=decimal", "sets the types of two columns"
      ),
      .init("\\import report.xlsx into report sheet=Sheet1", "imports one sheet of a workbook"),
    ], argument: .importedFile
  ) { arguments throws(EngineError) in
    let path = try arguments.required("FILE")
    let options = try ImportOptions(parsing: arguments.words.dropFirst())
    return Action(effect: .data(onServer: true), needs: .allEngines, inputs: [.file(path)]) {
      context throws(EngineError) in
      let hostedSession = try context.workbench.currentSession()
      let own = try hostedSession.session.importExport?.importStatement(
        file: path, into: options.target)
      if let statement = own {
        let unused = options.names.filter { $0 != "into" }
        let text = Array(statement.utf8)
        // On a cluster, the statement may be several transactions.
        let host = hostedSession.host
        if host.engine is ClusterEngine {
          host.recordingDisk?.record(
            unfinishedWork: "the import of \(path) did not finish, and may have left some rows")
        }
        defer { host.noteEndOfImport() }
        let outcome = try StatementFiles(context.files, context.workbench).execute(
          text.span, in: hostedSession)
        return context.result(outcome, notices: ImportOptions.warnings(unused: unused, file: path))
      }
      let run = ImportRun(context.workbench, hostedSession, path) {
        context.console?.hooks.refreshPanes()
      }
      let (report, reply): (ImportReport, Outcome?)
      do throws(EngineError) { (report, reply) = try run.run(options, context.files) } catch var
        error
      {
        if error.code == "memory", error.hint == nil {
          error.hint = "A row of \(path) may be too long. Raise the limit (--memory or ulimit -v)."
        }
        throw error
      }
      context.console?.script.importedTarget = report.target
      guard let reply, context.isReadByProgram else { return .view(name: "import", report) }
      let notices = report.assumptions.map {
        Notice($0.text, hint: $0.otherwise.isEmpty ? nil : "To override: \($0.otherwise)")
      }
      return context.result(reply, notices: notices)
    }
  }
}

extension CommandContext {
  fileprivate var isReadByProgram: Bool {
    console.map { [.json, .jsonl, .csv, .tsv].contains($0.printer.presentation.format) } ?? true
  }

  /// Reports notices along with a result that has no field for them.
  fileprivate func result(_ outcome: Outcome, notices: [Notice]) -> Outcome {
    console?.printer.warn(notices)
    guard console == nil, !notices.isEmpty else { return outcome }
    return .printed(
      notices.map { "\($0.severity.rawValue):  \($0.body)\n" }.joined(), then: outcome)
  }
}

/// Imports the rows of one file into a family.
private struct ImportRun {
  /// A smaller import is checked against the memory limit only as any statement is.
  private static let uncheckedSizeBytes = 256 << 10
  /// The copies of a batch that exist while an engine stores and logs it.
  private static let batchCopyCount = 8
  /// An engine's table of rows or keys grows by doubling, all at once.
  private static let rowReserveBytes = 32

  private let workbench: Workbench
  private let hostedSession: HostedSession
  private let path: String
  private let didLoadBatch: () -> Void

  init(
    _ workbench: Workbench, _ hostedSession: HostedSession, _ path: String,
    didLoadBatch: @escaping () -> Void
  ) {
    self.didLoadBatch = didLoadBatch
    self.workbench = workbench
    self.hostedSession = hostedSession
    self.path = path
  }

  /// - Returns: the report and, for a JSON file of documents, the family's own reply. Programs
  ///   depend on getting that reply.
  func run(_ options: ImportOptions, _ files: any FileStore) throws(EngineError)
    -> (report: ImportReport, reply: Outcome?)
  {
    let (session, family) = (hostedSession.session.importExport, hostedSession.host.family)
    let keepsDocuments = family.shellSupport.importsDocuments
    let findsKey = session?.requiresKeys == true || keepsDocuments && options.key != nil
    let source = try files.source(path, workbench.budget)
    let file = try TableFile(
      source, options, findsKey: findsKey,
      keepsDocuments: keepsDocuments, keepsMessages: family.shellSupport.importsMessages,
      exportedColumns: family.shellSupport.exportedColumns)
    guard !file.shape.columns.isEmpty else {
      let note = InferredSetting("nothing is created, because the file names no columns")
      let report = ImportReport(
        file: path, target: file.shape.name, rowCount: 0, columns: [], assumptions: [note])
      return (report, nil)
    }
    guard let intake = try session?.bulkLoader(for: file.shape) else {
      throw .usage("\(family.name) does not support \\import")
    }
    let rows = try file.rows(as: intake.columns.map(\.type))
    let name = "\\import \(path)"
    workbench.steps.hold(as: name)
    defer { workbench.steps.release() }
    defer { hostedSession.host.noteEndOfImport() }
    let reply = try hostedSession.host.runStep(
      named: name, sizeBytes: file.sizeBytes,
      isRolledBack: (intake as? any DetailedLoader)?.remainder == nil
    ) { () throws(EngineError) in try load(rows, intake)
    }
    var assumptions = file.inferredSettings + rows.inferredSettings + intake.inferredSettings
    if options.key != nil, !findsKey {
      assumptions.append(InferredSetting("the option `key` has no effect in \(family.name)"))
    }
    let columns = file.shape.columns.first?.name == "" ? [] : intake.columns
    let report = ImportReport(
      file: path, target: intake.target,
      rowCount: (intake as? any DetailedLoader)?.storedCount ?? file.rowCount,
      columns: columns.map { .init(name: $0.name, type: $0.type.rawValue) },
      assumptions: assumptions)
    return (report, keepsDocuments && file.shape.holdsDocuments && source.isNamedJSON ? reply : nil)
  }

  /// - Returns: the result of the last closing statement.
  private func load(_ rows: TableRows, _ intake: any BulkLoader) throws(EngineError) -> Outcome? {
    // If this fails, there is nothing to roll back, and the target may belong to another client.
    let opening = intake.setupStatements
    try execute(Array(opening.prefix(1)))
    let hasTransaction = hostedSession.isInTransaction
    let detailed = intake as? any DetailedLoader
    let isAtomic = detailed?.isAtomic ?? hasTransaction
    var (rowCount, sizeBytes) = (0, 0)
    if !isAtomic { noteUnfinished(intake, rowCount: 0) }
    do throws(EngineError) {
      try execute(Array(opening.dropFirst()))
      while let batch = try rows.nextBatch() {
        rowCount += batch.rowCount
        sizeBytes += batch.sizeBytes + 8 * batch.rowCount * batch.columnCount
        do throws(EngineError) {
          if sizeBytes > Self.uncheckedSizeBytes {
            try hostedSession.host.requireRoomForImport(
              of: Self.batchCopyCount * batch.sizeBytes + Self.rowReserveBytes * rowCount
                + (detailed?.reserveBytes ?? 0) + (isAtomic ? replicationBytes(of: sizeBytes) : 0)
                + checkpointBytes(of: sizeBytes))
          }
          if !isAtomic { noteUnfinished(intake, rowCount: rowCount) }
          try execute(try intake.statements(adding: batch))
        } catch {
          throw withFileLineNumbers(error, rows.lines)
        }
        didLoadBatch()
      }
      return try execute(intake.finishStatements)
    } catch {
      // A position refers to a statement that the user has not seen.
      var error = error
      error.span = nil
      // The error may have rolled back the import's transaction already.
      throw hasTransaction && !hostedSession.isInTransaction
        ? error : rollBack(intake, after: error)
    }
  }

  /// A growing log starts a checkpoint, which writes the rows again and cannot stop midway.
  private func checkpointBytes(of sizeBytes: Int) -> Int {
    workbench.store.isInMemory ? sizeBytes : 0
  }

  /// The memory that a cluster's nodes need to ship, log and apply a transaction when it ends.
  private func replicationBytes(of sizeBytes: Int) -> Int {
    6 * sizeBytes * ((hostedSession.host.engine as? ClusterEngine)?.cluster.nodes.count ?? 0)
  }

  /// Leaves a message for the next opening of the data folder, in case the process is killed.
  private func noteUnfinished(_ intake: any BulkLoader, rowCount: Int) {
    hostedSession.host.recordingDisk?.record(
      unfinishedWork: "the import of \(path) did not finish, and has left "
        + "\(rowCount == 0 ? "no rows" : "up to " + counted(rowCount, "row")) in \(intake.target)")
  }

  /// Converts an error's line numbers from the batch that the family received to the file.
  private func withFileLineNumbers(_ error: EngineError, _ lines: ClosedRange<Int>) -> EngineError {
    var error = error.adding(
      detail: "The rows are from lines \(lines.lowerBound) to \(lines.upperBound) of \(path).")
    // A line number in the context counts from the start of the batch, not of the file.
    let context = error.context?.split(separator: "\n").filter { !$0.hasPrefix("COPY ") } ?? []
    error.context = context.isEmpty ? nil : context.joined(separator: "\n")
    return error
  }

  /// Rolls back a partial import, also after Ctrl-C.
  private func rollBack(_ intake: any BulkLoader, after error: EngineError) -> EngineError {
    let wasAsked = workbench.interrupt.isSet
    workbench.interrupt.clear()
    defer { if wasAsked { workbench.interrupt.set() } }
    do throws(EngineError) {
      try hostedSession.host.rollingBack { () throws(EngineError) in
        try execute(intake.rollbackStatements)
      }
    } catch let second {
      return error.adding(detail: "The import could not be rolled back: \(second.message)")
    }
    return (intake as? any DetailedLoader)?.remainder.map { error.adding(detail: $0) } ?? error
  }

  @discardableResult
  private func execute(_ statements: [RawStatement]) throws(EngineError) -> Outcome? {
    var last: Outcome?
    for statement in statements {
      let outcome =
        switch statement {
        case .text(let text): try workbench.execute(text.span, in: hostedSession)
        case .words(let words): try workbench.execute(.words(words), in: hostedSession)
        }
      if case .response(let response) = outcome, response.status >= 400 {
        let cause = (try? JSON(parsing: response.body))?["error"]
        throw EngineError(
          cause?["type"]?.stringValue ?? "import", .usage,
          cause?["reason"]?.stringValue ?? "the request failed with status \(response.status)")
      }
      last = outcome
      if case .blocked(let holder) = outcome {
        workbench.engines.cancelWait(of: hostedSession)
        if holder == nil, Topology.isReplicated(hostedSession.host.engine) {
          throw EngineError(
            "waiting", .conflict, "the import stopped waiting for other nodes",
            hint: "Its rows may be committed. Check them before you retry, and see \\nodes.")
        }
        throw EngineError(
          "waiting", .conflict, "the import is blocked by \(holder ?? "another session")",
          hint: "Retry the import after its transaction ends.")
      }
    }
    return last
  }
}

extension EngineError {
  fileprivate func adding(detail sentence: String) -> EngineError {
    var error = self
    error.detail = detail.map { "\($0)\($0.hasSuffix(".") ? "" : ".") \(sentence)" } ?? sentence
    return error
  }
}

/// The result of `\import` and the settings that it inferred.
struct ImportReport: ViewModel {
  struct Column: Equatable {
    var name: String
    var type: String
  }

  var file: String
  var target: String
  var rowCount: Int
  /// The imported columns; empty if whole documents were imported.
  var columns: [Column]
  var assumptions: [InferredSetting]

  func figure() -> Figure {
    let rows = counted(rowCount, columns.isEmpty && rowCount > 0 ? "document" : "row")
    let names = columns.map { "\($0.name) \($0.type)" }.joined(separator: ", ")
    let lines = columns.isEmpty ? [] : HelpColumns.wrap(names, to: HelpColumns.width - 2)
    let table = FigureTable(
      [.init("inferred"), .init("to override")],
      rows: assumptions.map { .init([$0.text, $0.otherwise]) })
    return .stack(
      [.text("\(target): \(rows) from \(file)")]
        + lines.map { .text("  \($0)") }
        + (assumptions.isEmpty ? [] : [.table(table)]))
  }
}
