import DataFormats
import EngineAPI
import EngineHost
import ImportExport
import Workbench

/// Loads a dump: runs it as a script, and takes its statements to summarize them.
///
/// A missing role is created, except on a real server. Any other statement that fails is skipped.
/// The load stops where going on would do harm: at a table that exists, whose rows would be added
/// again, at text in an undeclared encoding, and in a transaction that has failed.
final class DumpMode: Mode {
  let name = "import"
  private let dialect: any DatabaseDialect
  private var report: DatabaseReport
  private var createdRoles: [String] = []
  private var isIncomplete = false
  /// Whether the last statement has loaded rows.
  private var endsWithRows = false
  /// The counts at the last moment without an open transaction.
  private var committed = (tableCount: 0, rowCount: 0)

  init(path: String, dialect: any DatabaseDialect) {
    self.dialect = dialect
    report = DatabaseReport(file: path)
  }

  func load(_ source: SourceFile, as encoding: TextEncoding?, at console: Console)
    throws(EngineError) -> DatabaseReport
  {
    let (workbench, script, printer) = (console.workbench, console.script, console.printer)
    try script.checkDepth()
    let (input, hostedSession) = (TailInput(try source.script()), try workbench.currentSession())
    guard !hostedSession.isInTransaction else {
      throw .usage(
        "a dump cannot be loaded inside a transaction", hint: "COMMIT or ROLLBACK first.")
    }
    let restore = try dialect.saveSession(ImportSession(workbench, hostedSession).rows)
    let (address, variables, errorCount) = (
      workbench.currentAddress, script.variables, script.errorCount
    )
    let outerRun = exchange(&printer.quietRun, with: QuietRun(report.file, startNanoseconds: 0))
    console.modes.push(self)
    let ending = ScriptFile(report.file, at: console).play(
      DecodedInput(input, as: encoding ?? source.mark), isForgiving: true)
    console.modes.remove(self)
    printer.quietRun = outerRun
    script.variables = variables
    workbench.current.switchTo(family: address.family, session: address.session)
    report.hasStopped = ending.hasStopped
    if ending.isDump, !ending.hasStopped, !FormatDetector.endsPostgreSQLDump(input.tail) {
      report.notes.append("the file lacks the comment that ends a dump, so it may be cut off")
      isIncomplete = isIncomplete || endsWithRows && !input.endsStatement
    }
    if !createdRoles.isEmpty {
      report.notes.append("created the missing roles: \(createdRoles.joined(separator: ", "))")
    }
    if script.errorCount > errorCount, !ending.hasStopped {
      report.notes.append(
        "\(counted(script.errorCount - errorCount, "command")) failed, as shown above")
    }
    do throws(EngineError) { try finish(restore, in: workbench) } catch {
      report.notes.append("the session's settings could not be restored: \(error.message)")
    }
    if ending.hasStopped || isIncomplete {
      script.fileFailure.status = workbench.interrupt.isSet ? ending.status : .statementFailed
    }
    return report
  }

  private func finish(_ restore: DatabaseDialect.Restore, in workbench: Workbench)
    throws(EngineError)
  {
    let hostedSession = try workbench.currentSession()
    let session = ImportSession(workbench, hostedSession)
    try session.cleaningUp { () throws(EngineError) in
      if hostedSession.isInTransaction {
        try session.rows("ROLLBACK")
        (report.tableCount, report.rowCount) = committed
        report.notes.append("the dump's unfinished transaction was rolled back")
        isIncomplete = true
      }
      report.notes += try restore(session.rows)
    }
  }

  func receive(_ statement: Span<UInt8>, _ origin: StatementOrigin, at console: Console) -> Receipt
  {
    let (session, kind) = (origin.session, dialect.kind(of: statement))
    defer { if !session.isInTransaction { committed = (report.tableCount, report.rowCount) } }
    do throws(EngineError) {
      let tag = try run(statement, kind, origin, at: console)
      if kind == .createsTable { report.tableCount += 1 }
      if kind == .loadsRows || kind == .createsTable {
        report.rowCount += Int(tag.split(separator: " ").last ?? "") ?? 0
      }
      endsWithRows = kind == .loadsRows
      return .taken(.ok)
    } catch var error {
      let isTaken = kind == .createsTable && dialect.isExistingTable(error)
      if isTaken { error.hint = "Load the dump into an empty database, so that no row is doubled." }
      if dialect.isInvalidText(error) { error.hint = TextEncoding.advice(option: "encoding=NAME") }
      guard error.isAboutStatement, !isTaken, !dialect.isInvalidText(error),
        session.session.transactionStatus.state != .failed
      else {
        let status = console.report(error, of: statement, in: session, at: origin.location)
        return .taken(status.allowsContinuing ? .cannotOpen : status)
      }
      // The result is the same as if the object had been there.
      if kind == .drops, dialect.isMissingObject(error) { return .taken(.ok) }
      let isData = kind == .loadsRows || kind == .createsTable
      if isData || kind != .annotates && error.category != .unsupported { isIncomplete = true }
      let text = statement.withUnsafeBufferPointer { Array($0.prefix(4096)) }
      report.skip(Self.excerpt(of: text, at: origin.location), because: error.message)
      return .taken(.ok)
    }
  }

  /// Runs a statement, and again after creating each role that it lacks.
  /// - Returns: its command tag.
  private func run(
    _ statement: Span<UInt8>, _ kind: DumpStatement, _ origin: StatementOrigin, at console: Console
  ) throws(EngineError) -> String {
    let session = ImportSession(console.workbench, origin.session)
    while true {
      do throws(EngineError) {
        if [.loadsRows, .setsEncoding, .controlsTransaction].contains(kind) {
          return try execute(statement, origin, at: console)
        }
        return try session.keepingTransaction { () throws(EngineError) in
          try execute(statement, origin, at: console)
        }
      } catch {
        guard case .unknownRole(let role)? = error.reason, !createdRoles.contains(role),
          !console.workbench.servers.isAtServer(origin.session),
          (try? session.rows(dialect.creation(ofRole: role))) != nil
        else { throw error }
        createdRoles.append(role)
      }
    }
  }

  private func execute(_ statement: Span<UInt8>, _ origin: StatementOrigin, at console: Console)
    throws(EngineError) -> String
  {
    let (session, files) = (origin.session, StatementFiles(console.files, console.workbench))
    let copy = console.psqlDialect(of: session).flatMap {
      files.copy(in: statement, of: $0, session)
    }
    let outcome =
      if let copy { try files.execute(statement, as: copy, in: session) } else {
        try files.execute(statement, in: session)
      }
    switch try ImportSession(console.workbench, session).checked(outcome) {
    case .tag(let tag, _): return tag
    case .rows(let rows):
      while try rows.nextBatch() != nil {}
      return rows.tag ?? ""
    default: return ""
    }
  }

  /// The start of a statement, after the comments that pg_dump puts before it.
  private static func excerpt(of text: [UInt8], at location: ScriptLocation?) -> String {
    let lines = text.split(separator: 0x0A, omittingEmptySubsequences: false)
    let code = lines.drop { $0.allSatisfy(ASCII.isSpace) || $0.starts(with: "--".utf8) }
    let line = (location?.line ?? 1) + lines.count - code.count
    return "line \(line): \(Excerpt.line(of: code.first ?? [], lengthMax: 64))"
  }
}

/// A source that keeps its last bytes.
private final class TailInput: InputSource {
  private static let sizeBytesKept = 1024

  private let source: any InputSource
  /// Without zero bytes, so that ASCII reads the same in UTF-16.
  private(set) var tail: [UInt8] = []

  init(_ source: any InputSource) { self.source = source }

  var sizeBytes: Int? { source.sizeBytes }
  var failure: EngineError? { source.failure }
  /// Whether it ends in a semicolon, or in the `\.` after the rows of a COPY.
  var endsStatement: Bool { tail.last { !ASCII.isSpace($0) }.map(";.".utf8.contains) ?? true }

  func waitForInput(milliseconds: Int?) -> Bool { source.waitForInput(milliseconds: milliseconds) }

  func read(into buffer: UnsafeMutableRawBufferPointer) -> Int {
    let count = source.read(into: buffer)
    let added = buffer[..<count].suffix(Self.sizeBytesKept).filter { $0 != 0 }
    tail = (tail + added).suffix(Self.sizeBytesKept)
    return count
  }
}
