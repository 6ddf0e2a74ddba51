import DataFormats
import EngineAPI
import EngineHost
import ImportExport
import Topologies
import Workbench

/// Imports the rows of one file into a family.
struct ImportRun {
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
  private var session: ImportSession { ImportSession(workbench, hostedSession) }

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
  func run(_ source: SourceFile, isDatabase: Bool, _ options: ImportOptions) throws(EngineError)
    -> (report: ImportReport, reply: Outcome?)
  {
    let (support, family) = (hostedSession.session.importExport, hostedSession.host.family)
    let keepsDocuments = family.shellSupport.importsDocuments
    let findsKey = support?.requiresKeys == true || keepsDocuments && options.key != nil
    let file: TableFile
    if isDatabase {
      let database = try SQLiteDatabase(source)
      file = try TableFile(
        database, table: try database.table(named: options.table), options, findsKey: findsKey)
    } else {
      file = try TableFile(
        source, options, findsKey: findsKey,
        keepsDocuments: keepsDocuments, keepsMessages: family.shellSupport.importsMessages,
        exportedColumns: family.shellSupport.exportedColumns)
    }
    guard !file.shape.columns.isEmpty else {
      let note = InferredSetting("nothing is created, because the file names no columns")
      let report = ImportReport(
        file: path, target: file.shape.name, rowCount: 0, columns: [], assumptions: [note])
      return (report, nil)
    }
    guard let intake = try support?.bulkLoader(for: file.shape) else {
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
  @discardableResult
  func load(_ rows: TableRows, _ intake: any BulkLoader) throws(EngineError) -> Outcome? {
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
          throw withFileLineNumbers(error, rows.origin)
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
  private func withFileLineNumbers(_ error: EngineError, _ origin: String) -> EngineError {
    var error = error.adding(
      detail: "The rows are from \(origin) of \(path).")
    // A line number in the context counts from the start of the batch, not of the file.
    let context = error.context?.split(separator: "\n").filter { !$0.hasPrefix("COPY ") } ?? []
    error.context = context.isEmpty ? nil : context.joined(separator: "\n")
    return error
  }

  /// Rolls back a partial import, also after Ctrl-C.
  private func rollBack(_ intake: any BulkLoader, after error: EngineError) -> EngineError {
    do throws(EngineError) {
      try session.cleaningUp { () throws(EngineError) in _ = try execute(intake.rollbackStatements)
      }
    } catch let second {
      return error.adding(detail: "The import could not be rolled back: \(second.message)")
    }
    return (intake as? any DetailedLoader)?.remainder.map { error.adding(detail: $0) } ?? error
  }

  @discardableResult
  private func execute(_ statements: [RawStatement]) throws(EngineError) -> Outcome? {
    var last: Outcome?
    for statement in statements { last = try session.execute(statement) }
    return last
  }
}

extension EngineError {
  func adding(detail sentence: String) -> EngineError {
    var error = self
    error.detail = detail.map { "\($0)\($0.hasSuffix(".") ? "" : ".") \(sentence)" } ?? sentence
    return error
  }
}
