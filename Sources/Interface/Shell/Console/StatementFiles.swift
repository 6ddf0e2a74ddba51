import Compression
import DataFormats
import EngineAPI
import EngineHost
import ImportExport
import Rendering
import Workbench

/// Runs statements that read or write files, which engines never open themselves.
struct StatementFiles {
  private let files: any FileStore
  private let workbench: Workbench
  /// That of the files that a statement reads, if the user has named it.
  var encoding: TextEncoding?

  init(_ files: any FileStore, _ workbench: Workbench) {
    self.files = files
    self.workbench = workbench
  }

  /// Runs a statement, attaching the files that it reads.
  func execute(
    _ statement: Span<UInt8>, in hostedSession: HostedSession, parameters: Parameters = .none
  ) throws(EngineError) -> Outcome {
    guard let names = hostedSession.session.importExport?.filesRead(by: statement), !names.isEmpty
    else { return try workbench.execute(statement, parameters: parameters, in: hostedSession) }
    let text = statement.withUnsafeBufferPointer { Array($0) }
    let attached = try read(names, for: hostedSession)
    // The files are copied into the statement, and out of it again.
    try workbench.budget.checkLimits(taking: attached.reduce(0) { $0 + 3 * $1.content.count })
    let whole = AttachedFiles.joined(text, attached)
    return try workbench.execute(whole.span, parameters: parameters, in: hostedSession)
  }

  /// Recognizes a COPY with a file, which runs in the client, as `\copy` does. The engine sees only
  /// the rows, so the undo journal does not depend on the file, and a network client cannot reach
  /// one.
  /// - Returns: nil if the statement should be sent as it is. A real server uses its own files.
  func copy(in statement: Span<UInt8>, of dialect: any PsqlDialect, _ session: HostedSession)
    -> FileTransfer?
  {
    guard let copy = dialect.fileCopy(statement), files.isUnrestricted,
      !workbench.servers.isAtServer(session)
    else { return nil }
    return copy
  }

  func execute(_ statement: Span<UInt8>, as copy: FileTransfer, in session: HostedSession)
    throws(EngineError) -> Outcome
  {
    let original = statement.withUnsafeBufferPointer { Array($0) }
    let name = String(decoding: original, as: UTF8.self).trimmed
    do throws(EngineError) {
      return try run(copy, named: name, in: session)
    } catch var error {
      if error.code == "file" {
        // The engine refuses the original statement, which aborts an open transaction.
        _ = try? workbench.execute(original.span, in: session)
      }
      // The position refers to the rewritten statement.
      error.span = nil
      throw error
    }
  }

  /// Unpacks and decodes files as `\import` does. A script among them may read further files.
  private func read(_ names: [String], for hostedSession: HostedSession)
    throws(EngineError) -> [AttachedFiles.File]
  {
    var open = names
    var found: [AttachedFiles.File] = []
    while let name = open.popLast() {
      if found.contains(where: { $0.name == name }) { continue }
      let source = try files.source(name, workbench.budget)
      if source.fileExtension == "bson" {
        found.append((name, try source.contents()))
        continue
      }
      let content = try source.text(as: encoding)
      try workbench.budget.checkLimits()
      found.append((name, content))
      open += hostedSession.session.importExport?.filesRead(by: content.span) ?? []
    }
    return found
  }

  /// Copies rows between a file and a session.
  /// - Parameter step: the text that the user typed.
  func run(
    _ transfer: FileTransfer, named step: String, in hostedSession: HostedSession
  ) throws(EngineError) -> Outcome {
    let statement = Array(transfer.statement.utf8)
    switch transfer.direction {
    case .intoSession:
      if hostedSession.session.importExport?.filesRead(by: statement.span).isEmpty == false {
        return try execute(statement.span, in: hostedSession)
      }
      var text = try files.contents(of: transfer.path, after: statement + [0x0A], workbench.budget)
      let start = statement.count + 1
      if TextEncoding.byteOrderMark(in: text[start...]) != nil {
        text = try DecodedInput(MemoryInput(Array(text[start...]))).readAll(
          after: statement + [0x0A])
      }
      if text.last != 0x0A { text.append(0x0A) }
      return try hostedSession.host.runStep(named: step, sizeBytes: text.count) {
        () throws(EngineError) in try workbench.execute(text.span, in: hostedSession)
      }
    case .intoFile:
      // The file is opened first, because the query may delete the rows that it returns.
      let file = try files.replaceCompressing(transfer.path)
      let outcome = try workbench.execute(statement.span, in: hostedSession)
      if case .blocked = outcome {
        workbench.engines.cancelWait(of: hostedSession)
        throw .usage(
          "the copy was canceled, because it cannot wait while it writes a file",
          hint: "End the transaction that blocks it, and try again.")
      }
      guard case .rows(let source) = outcome else { return outcome }
      let name = Codec.uncompressedName(transfer.path).lowercased()
      let words = transfer.statement.lowercased().split { !$0.isLetter }
      let isCSV = name.hasSuffix(".csv") || name.hasSuffix(".tsv") || words.contains("csv")
      var formulas = FormulaCheck()
      while !file.isClosed, !workbench.interrupt.isSet, let batch = try source.nextBatch() {
        for row in 0..<batch.rowCount where !workbench.interrupt.isSet {
          let line = batch.cell(row: row, column: 0) ?? []
          if isCSV { formulas.add(line: line) }
          file.write(line + [0x0A])
        }
      }
      if workbench.interrupt.isSet { throw .interrupted() }
      try file.finish()
      return .tag(source.tag ?? "", notices: formulas.notices)
    }
  }
}
