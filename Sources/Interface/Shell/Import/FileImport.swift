import DataFormats
import EngineAPI
import EngineHost
import ImportExport
import Rendering
import Topologies
import Workbench

/// `\import`: decides how a file is loaded.
///
///     a format of the family's own ─► its statement
///     a dump ───────────────────────► DumpMode
///     a SQLite database, in sql ────► DatabaseImport
///     one table ────────────────────► ImportRun
struct FileImport {
  /// The options that apply to every table of a database.
  private static let databaseOptions = ["encoding", "null"]

  let path: String
  let options: ImportOptions
  let context: CommandContext

  private var workbench: Workbench { context.workbench }

  func run() throws(EngineError) -> Outcome {
    let session = try workbench.currentSession()
    do throws(EngineError) {
      let own = try session.session.importExport?.importStatement(file: path, into: options.target)
      if let own { return try run(own, in: session) }
      return try load(try context.files.source(path, workbench.budget), in: session)
    } catch var error {
      if error.code == "memory", error.hint == nil {
        error.hint = "A row of \(path) may be too long. Raise the limit (--memory or ulimit -v)."
      }
      throw error.suggesting(encodingOption: "encoding=NAME")
    }
  }

  private func run(_ statement: String, in session: HostedSession) throws(EngineError) -> Outcome {
    // On a cluster, the statement may be several transactions.
    if session.host.engine is ClusterEngine {
      session.host.recordingDisk?.record(
        unfinishedWork: "the import of \(path) did not finish, and may have left some rows")
    }
    defer { session.host.noteEndOfImport() }
    var files = StatementFiles(context.files, workbench)
    files.encoding = options.encoding
    let outcome = try files.execute(Array(statement.utf8).span, in: session)
    let unused = options.names.filter { $0 != "into" && $0 != "encoding" }
    return result(outcome, notices: ImportOptions.warnings(unused: unused, file: path))
  }

  private func load(_ source: SourceFile, in session: HostedSession) throws(EngineError) -> Outcome
  {
    let content = options.format == nil ? try FormatDetector.content(of: source) : .table
    if content == .dump { return .view(name: "import", try loadDump(source)) }
    let dialect = session.host.family.support((any DatabaseDialect).self)
    let run = ImportRun(workbench, session, path) { context.console?.hooks.refreshPanes() }
    if content == .database, let dialect, options.names.allSatisfy(Self.databaseOptions.contains) {
      let whole = DatabaseImport(
        workbench: workbench, hostedSession: session, dialect: dialect, tableRun: run, path: path)
      let report = try whole.run(source, options)
      context.console?.script.importedTarget = report.tables.first.map { "table \($0.name)" }
      return .view(name: "import", report)
    }
    let (report, reply) = try run.run(source, isDatabase: content == .database, options)
    context.console?.script.importedTarget = report.target
    let format = context.console?.printer.presentation.format ?? .json
    guard let reply, [.json, .jsonl, .csv, .tsv].contains(format) else {
      return .view(name: "import", report)
    }
    let notices = report.assumptions.map {
      Notice($0.text, hint: $0.otherwise.isEmpty ? nil : "To override: \($0.otherwise)")
    }
    return result(reply, notices: notices)
  }

  private func loadDump(_ source: SourceFile) throws(EngineError) -> DatabaseReport {
    let dialects = workbench.families.map { $0.support((any DatabaseDialect).self) }
    guard let index = dialects.firstIndex(where: { $0 != nil }), let dialect = dialects[index]
    else {
      throw .usage("\(path) is a SQL script, which no family of this build loads")
    }
    let (family, isCurrent) = (workbench.familyNames[index], index == workbench.current.familyIndex)
    // It must not reach a server that the user has not chosen for it.
    guard isCurrent || workbench.servers.connected.isEmpty else {
      throw .usage("\(path) is a SQL script", hint: "Load it with `\(family) \\import \(path)`.")
    }
    if let name = options.names.first(where: { $0 != "encoding" }) {
      throw .usage("the option `\(name)` does not apply to \(path), which is a SQL script")
    }
    guard let console = context.console else {
      throw .usage("a dump loads at the prompt and in scripts, but not in pipe mode")
    }
    if !isCurrent { workbench.current.switchTo(family: index) }
    var report = try DumpMode(path: path, dialect: dialect).load(
      source, as: options.encoding, at: console)
    if !isCurrent { report.notes.append("the current family is now \(family)") }
    console.script.importedTarget = ""
    return report
  }

  /// Reports notices along with a result that has no field for them.
  private func result(_ outcome: Outcome, notices: [Notice]) -> Outcome {
    context.console?.printer.warn(notices)
    guard context.console == nil, !notices.isEmpty else { return outcome }
    return .printed(
      notices.map { "\($0.severity.rawValue):  \($0.body)\n" }.joined(), then: outcome)
  }
}
