import DataFormats
import EngineAPI
import EngineHost
import ImportExport
import Workbench

/// Imports all tables of a SQLite database, in one transaction.
///
///     for each table: survey ─► create ─► rows        then: keys, indexes, foreign keys
///
/// A key or index that cannot be added is skipped and listed. Other errors roll everything back.
struct DatabaseImport {
  private static let savepoint = "loupe_database"
  private static let dialectReason = "written in SQLite's dialect"

  let workbench: Workbench
  let hostedSession: HostedSession
  let dialect: any DatabaseDialect
  let tableRun: ImportRun
  let path: String

  private var session: ImportSession { ImportSession(workbench, hostedSession) }

  func run(_ source: SourceFile, _ options: ImportOptions) throws(EngineError) -> DatabaseReport {
    let database = try SQLiteDatabase(source)
    var files: [TableFile] = []
    for name in database.tables {
      files.append(try TableFile(database, table: name, options, findsKey: false))
    }
    defer { hostedSession.host.noteEndOfImport() }
    let isNested = hostedSession.isInTransaction
    let release = "RELEASE SAVEPOINT \(Self.savepoint)"
    return try hostedSession.host.runStep(
      named: "\\import \(path)", sizeBytes: files.reduce(0) { $0 + $1.sizeBytes },
      isRolledBack: true
    ) { () throws(EngineError) in
      try session.rows(isNested ? "SAVEPOINT \(Self.savepoint)" : "BEGIN")
      do throws(EngineError) {
        let report = try load(files, of: database)
        try session.rows(isNested ? release : "COMMIT")
        return report
      } catch var error {
        error.span = nil
        if dialect.isExistingTable(error) {
          error.hint = "Drop it, or import one table with `table=NAME into NAME`."
        }
        guard hostedSession.isInTransaction else { throw error }
        let statements = isNested ? ["ROLLBACK TO \(Self.savepoint)", release] : ["ROLLBACK"]
        try session.cleaningUp { () throws(EngineError) in
          for statement in statements { try session.rows(statement) }
        }
        throw error
      }
    }
  }

  private func load(_ files: [TableFile], of database: SQLiteDatabase) throws(EngineError)
    -> DatabaseReport
  {
    var report = DatabaseReport(file: path)
    var tables: [SourceTable] = []
    for (name, file) in zip(database.tables, files) {
      let schema = try SQLiteSchema(of: name, in: database, file)
      try session.rows(dialect.creation(of: schema.table))
      guard let loader = try hostedSession.session.importExport?.bulkLoader(for: file.shape) else {
        throw .usage("\(hostedSession.host.family.name) does not support \\import")
      }
      let rows = try file.rows(as: loader.columns.map(\.type))
      file.dropTextNotes { schema.table.columns[$0].isBinary }
      let spelled = dialect.spelling(of: file.shape.name)
      do throws(EngineError) { try tableRun.load(rows, loader) } catch {
        throw error.adding(detail: "The table is \(name).")
      }
      for (own, stored) in zip(file.shape.columns, loader.columns)
      where own.name.lowercased() != stored.name.lowercased() {
        report.notes.append("\(spelled): \(own.name) becomes \(stored.name)")
      }
      tables.append(schema.table)
      report.tables.append(.init(name: spelled, rowCount: file.rowCount))
      report.notes += (file.inferredSettings + rows.inferredSettings).map {
        "\(spelled): \($0.text)"
      }
      for item in schema.omitted { report.skip(item, because: Self.dialectReason, listsAll: true) }
    }
    for item in database.otherObjects {
      report.skip(item, because: Self.dialectReason, listsAll: true)
    }
    for definition in dialect.definitions(of: tables) { try add(definition, &report) }
    report.tableCount = tables.count
    report.rowCount = files.reduce(0) { $0 + $1.rowCount }
    return report
  }

  private func add(_ definition: TableDefinition, _ report: inout DatabaseReport)
    throws(EngineError)
  {
    guard let error = try failure(of: definition.statements) else { return }
    if let (statement, remark) = definition.weaker, try failure(of: [statement]) == nil {
      report.notes.append("\(remark): \(error.detail ?? error.message)")
    } else {
      report.skip(definition.subject, because: error.message, listsAll: true)
    }
  }

  /// Runs statements, all or none.
  /// - Returns: their error, if the import can go on.
  private func failure(of statements: [String]) throws(EngineError) -> EngineError? {
    do throws(EngineError) {
      try session.keepingTransaction { () throws(EngineError) in
        for statement in statements { try session.rows(statement) }
      }
      return nil
    } catch {
      guard error.isAboutStatement else { throw error }
      return error
    }
  }
}
