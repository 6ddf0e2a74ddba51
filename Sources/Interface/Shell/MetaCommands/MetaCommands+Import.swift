import EngineAPI
import EngineHost
import ImportExport
import Topologies
import Workbench

extension MetaCommand {
  /// `\import`: loads a file as a table, or as the current family's equivalent.
  static let importCommand = MetaCommand(
    name: "import", group: .data, syntax: "FILE [into NAME] [OPTION VALUE]…",
    summary: "import a CSV, TSV, JSON, JSON Lines or Excel file as a table",
    details: [
      "The separator, encoding, header and column types are inferred from the whole file. "
        + "The output shows each inferred setting and the option that overrides it. If the "
        + "table exists and has matching columns, the rows are appended. Existing data is "
        + "never replaced. The file may be compressed with gzip or Zstandard.",
      "In kv, each row becomes a hash. In cql, Loupe chooses a primary key for the new "
        + "table. An error or "
        + "Ctrl-C rolls back the import, except on a real MongoDB server, which keeps any "
        + "JSON or BSON documents imported before the error. `\\undo` reverts a completed "
        + "import.",
      "Options: "
        + ImportOptions.all.map { "\($0.name) (\($0.syntax))" }.joined(separator: ", ") + ".",
    ],
    examples: [
      .init("\\import stock.csv", "imports into the table stock"),
      .init(
        "\\import prices.txt into prices separator ; decimal ,",
        "sets the field and decimal separators"),
      .init(
        "\\import stock.csv into parts types id=text,price=decimal", "sets the types of two columns"
      ),
      .init("\\import report.xlsx into report sheet Sheet1", "imports one sheet of a workbook"),
    ], argument: .importedFile
  ) { (call) throws(EngineError) in
    guard let path = call.arguments.first else { throw call.wrongUsage() }
    let options = try ImportOptions(parsing: call.arguments.dropFirst())
    let conversation = try call.workbench.currentSession()
    let own = try conversation.session.importExport?.importStatement(
      file: path, into: options.target)
    if let statement = own {
      let text = Array(statement.utf8)
      return try call.workbench.execute(text.span, in: conversation, call.files)
    }
    let run = ImportRun(call.workbench, conversation, ReopenedFile(path, call.files))
    return .view(name: "import", try run.run(options))
  }
}

/// Moves the rows of one file into a family.
private struct ImportRun {
  private let workbench: Workbench
  private let conversation: HostedSession
  private let source: ReopenedFile

  init(_ workbench: Workbench, _ conversation: HostedSession, _ source: ReopenedFile) {
    self.workbench = workbench
    self.conversation = conversation
    self.source = source
  }

  func run(_ options: ImportOptions) throws(EngineError) -> ImportReport {
    let session = conversation.session.importExport
    let file = try TableFile(
      source.path, options, findsKey: session?.wantsKeys ?? false, budget: workbench.budget
    ) { () throws(EngineError) in try source.open() }
    guard let intake = try session?.bulkLoader(for: file.shape) else {
      throw .usage("\(conversation.host.family.name) does not support \\import")
    }
    let rows = try file.rows(as: intake.columns.map(\.type))
    let name = "\\import \(source.path)"
    workbench.steps.hold(as: name)
    defer { workbench.steps.release() }
    try conversation.host.runStep(named: name, sizeBytes: file.sizeBytes) {
      () throws(EngineError) in try move(rows, intake)
    }
    return ImportReport(
      file: source.path, target: intake.target, rowCount: file.rowCount,
      columns: intake.columns.map { .init(name: $0.name, type: $0.type.rawValue) },
      assumptions: file.assumptions + intake.assumptions)
  }

  private func move(_ rows: TableRows, _ intake: any BulkLoader) throws(EngineError) {
    do throws(EngineError) {
      try execute(intake.opening)
      while let batch = try rows.nextBatch() {
        let statements = try intake.statements(adding: batch)
        do throws(EngineError) { try execute(statements) } catch {
          throw placed(error, rows.lines)
        }
      }
      try execute(intake.closing)
    } catch {
      throw abandon(intake, after: error)
    }
  }

  /// Converts an error's line numbers from the batch that the family received to the file.
  private func placed(_ error: EngineError, _ lines: ClosedRange<Int>) -> EngineError {
    var error = error
    let place =
      "The rows are from lines \(lines.lowerBound) to \(lines.upperBound) of \(source.path)."
    error.detail = error.detail.map { "\($0)\($0.hasSuffix(".") ? "" : ".") \(place)" } ?? place
    // A line number in the context counts from the start of the batch, not of the file.
    let context = error.context?.split(separator: "\n").filter { !$0.hasPrefix("COPY ") } ?? []
    error.context = context.isEmpty ? nil : context.joined(separator: "\n")
    return error
  }

  /// Rolls back a partial import, also after Ctrl-C.
  private func abandon(_ intake: any BulkLoader, after error: EngineError) -> EngineError {
    let wasAsked = workbench.interrupt.isSet
    workbench.interrupt.clear()
    defer { if wasAsked { workbench.interrupt.set() } }
    do throws(EngineError) { try execute(intake.abandoning) } catch let second {
      var error = error
      error.detail = "The partial import could not be rolled back: \(second.message)"
      return error
    }
    return error
  }

  private func execute(_ statements: [RawStatement]) throws(EngineError) {
    for statement in statements {
      let outcome =
        switch statement {
        case .text(let text): try workbench.execute(text.span, in: conversation)
        case .words(let words): try workbench.execute(words: words, in: conversation)
        }
      if case .blocked(let holder) = outcome {
        workbench.cancelWait(of: conversation)
        if holder == nil, Topology.isReplicated(conversation.host.engine) {
          throw EngineError(
            "waiting", .conflict, "the import stopped waiting for other nodes",
            hint: "Its rows may be committed. Check them before you retry, and see \\nodes.")
        }
        throw EngineError(
          "waiting", .conflict, "the import is blocked by \(holder ?? "another session")",
          hint: "Retry the import after its transaction ends.")
      }
    }
  }
}

/// A file that can be read again from the start. Input from a pipe is buffered.
private final class ReopenedFile {
  let path: String
  private let files: any FileStore
  private var kept: [UInt8]?

  init(_ path: String, _ files: any FileStore) {
    self.path = path
    self.files = files
  }

  func open() throws(EngineError) -> any InputSource {
    if let kept { return MemoryInput(kept) }
    let source = try files.open(path)
    guard source.sizeBytes == nil || path == "-" else { return source }
    let bytes = try source.readAll()
    kept = bytes
    return MemoryInput(bytes)
  }
}

/// The result of `\import` and the settings that it inferred.
struct ImportReport: Snapshot {
  struct Column: Equatable {
    var name: String
    var type: String
  }

  var file: String
  var target: String
  var rowCount: Int
  var columns: [Column]
  var assumptions: [Assumption]

  func figure() -> Figure {
    let rows = counted(rowCount, "row")
    let names = columns.map { "\($0.name) \($0.type)" }.joined(separator: ", ")
    let table = FigureTable(
      [.init("inferred"), .init("to override")],
      rows: assumptions.map { .init([$0.text, $0.otherwise]) })
    return .stack(
      [.text("\(target): \(rows) from \(file)")]
        + HelpColumns.wrap(names, to: HelpColumns.width - 2).map { .text("  \($0)") }
        + (assumptions.isEmpty ? [] : [.table(table)]))
  }
}
