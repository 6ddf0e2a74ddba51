import EngineAPI

/// The local session supplies highlighting and hints, and the server supplies names and listings.
extension ServerSession: PromptSupport {
  var promptMark: String {
    guard let driver else { return "(lost)" }
    let database = engine.hasSwitchedLogin ? dialer.address.path : ""
    return (database.isEmpty ? "" : "[\(database)]")
      + (localSession.promptSupport?.promptMark ?? "") + driver.promptMark
  }

  func completions(in text: String, at offset: Int) -> CompletionList {
    // A catalog query would run inside the open transaction, and would abort it on failure.
    let isFree = driver.map { !$0.isInTransaction } ?? false
    let session = (isFree && !expectsEvents ? try? freshMirror() : mirror)?.session ?? localSession
    return session.promptSupport?.completions(in: text, at: offset)
      ?? CompletionList(replaced: offset..<offset, candidates: [])
  }

  func hint(after text: String) -> String? { localSession.promptSupport?.hint(after: text) }

  func tokens(in text: String) -> [Token] { localSession.promptSupport?.tokens(in: text) ?? [] }

  func facts(of submission: Submission) -> StatementFacts? { localSession.facts(of: submission) }

  func listing(_ name: String, pattern: String?, isLong: Bool) throws(EngineError) -> Outcome? {
    guard name != "dump" else {
      let lines = try withConnection { (driver) throws(EngineError) in try driver.dump() }
      let columns = [Column("dump", type: "text", kind: .line)]
      return lines.map { .rows(RowList(columns: columns, batch: $0)) }
    }
    return try relay.listing(name, pattern: pattern, isLong: isLong, querying: queryCatalog)
  }

  private func queryCatalog(_ statement: String) throws(EngineError) -> Outcome {
    let outcome = try execute(statement)
    guard case .blocked(let holder) = outcome else { return outcome }
    cancelWait()
    throw EngineError(
      "usage", .conflict,
      "the catalog query would wait for " + (holder.map { "session \($0)" } ?? "another session"),
      hint: "Run the command in that session, or end its transaction.")
  }

  func freshMirror() throws(EngineError) -> CatalogMirror {
    if let mirror, !mirror.isStale { return mirror }
    // The user has not typed the catalog queries, so their warnings are dropped.
    let notices = dialer.notices
    defer { dialer.notices = notices }
    let made = try CatalogMirror(of: self)
    mirror = made
    return made
  }
}

/// Files are transferred to and from the server as statements. Operations that would access the
/// local engine's data instead are rejected.
extension ServerSession: ImportExportSupport {
  private var importing: (any ImportExportSupport)? {
    engine.system.importsFiles ? localSession.importExport : nil
  }

  func fileTransfer(_ text: String) throws(EngineError) -> FileTransfer? {
    try importing?.fileTransfer(text)
  }

  func bulkLoader(for table: TableShape) throws(EngineError) -> (any BulkLoader)? {
    guard let importing else {
      throw .builtInOnly(
        "\\import into this family",
        hint: "The server could not roll back an import that fails partway.")
    }
    guard engine.system.importNeedsCatalog else { return try importing.bulkLoader(for: table) }
    let session = try freshMirror().session
    mirror?.isStale = true
    if driver?.isInTransaction == true { _ = try session.execute("BEGIN") }
    return try session.importExport?.bulkLoader(for: table)
  }

  func importStatement(file: String, into name: String?) throws(EngineError) -> String? {
    try importing?.importStatement(file: file, into: name)
  }

  func exportSource(_ text: String) throws(EngineError) -> ExportedRows? {
    guard case .statement(let query)? = try? localSession.importExport?.exportSource(text) else {
      throw .builtInOnly(
        "\\export from this family", hint: "`\\o FILE` writes results to a file.")
    }
    return .statement(query)
  }

  func exportStatement(_ text: String, file: String) throws(EngineError) -> String? {
    try localSession.importExport?.exportStatement(text, file: file)
  }

  func filesRead(by statement: Span<UInt8>) -> [String] {
    engine.system.readsFilesOnServer
      ? [] : localSession.importExport?.filesRead(by: statement) ?? []
  }

  func workbenchCommand(for statement: Span<UInt8>) -> String? {
    localSession.importExport?.workbenchCommand(for: statement)
  }
}
