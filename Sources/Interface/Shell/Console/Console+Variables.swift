import EngineAPI
import EngineHost
import Rendering
import Workbench

/// `\set AUTOCOMMIT`, which psql keeps in the client and Loupe passes to the session.
struct AutocommitSetting {
  let isOn: Bool
  /// The session that has the setting for good; nil if it was made in a transaction.
  weak var session: HostedSession?

  init(isOn: Bool, ranIn hosted: HostedSession) {
    self.isOn = isOn
    session = hosted.session.restoreStatements == nil ? nil : hosted
  }

  var statement: String { "SET loupe.autocommit = \(isOn ? "on" : "off")" }

  /// Whether psql sends a statement without a BEGIN. **Source:** `command_no_begin` in `common.c`.
  static func needsNoBegin(_ text: String) -> Bool {
    let lines = text.lowercased().split(whereSeparator: \.isNewline).drop { $0.hasPrefix("--") }
    let words = lines.joined(separator: " ").split { !$0.isLetter && $0 != "_" }
    let start = words.prefix(4).joined(separator: " ") + " "
    return [
      "abort", "begin", "start", "commit", "end", "rollback", "prepare transaction", "vacuum",
      "discard all", "alter system", "create database", "drop database", "create tablespace",
      "drop tablespace", "reindex database", "reindex system",
    ].contains { start.hasPrefix($0 + " ") } || start.contains(" index concurrently ")
  }
}

/// Variables in statements and commands, and the variables that change how a script runs.
extension Console {
  func psqlDialect(of session: HostedSession) -> (any PsqlDialect)? {
    supports(of: session).dialect
  }

  /// Whether the current family's scripts are written for psql.
  var isInPsqlFamily: Bool { workbench.current.family?.shellSupport.psqlDialect != nil }

  /// - Returns: nil if the statement uses no variable.
  func substituting(_ statement: Span<UInt8>, in session: HostedSession) -> [UInt8]? {
    script.variables.substituting(statement, isPsql: psqlDialect(of: session) != nil) {
      session.variableSites(in: $0)
    }
  }

  /// Parses a backslash command and substitutes the variables in its arguments.
  func parse(command line: String) throws(EngineError) -> MetaCall {
    var call = try MetaCall(parsing: line, workbench: workbench, console: self, files: files)
    if let arguments = PsqlArguments(Array(line.utf8), isPsql: isInPsqlFamily, script.variables) {
      guard !arguments.hasBackquote else {
        throw .usage(
          "running a program with backquotes is not supported",
          hint: "Pass its output with --set NAME=VALUE, or put the text in single quotes.")
      }
      if arguments.hasOpenQuote { printer.warn(["unterminated quoted string"]) }
      (call.arguments, call.rest) = (arguments.words, arguments.spelling)
      return call
    }
    let (name, text) = (call.command.name, Array(call.rest.utf8))
    guard name != "!",
      let replaced = script.variables.substituting(text.span, sites: { sites(in: $0, of: name) })
    else { return call }
    call.rest = String(decoding: replaced, as: UTF8.self)
    call.arguments = MetaCall.words(of: call.rest)
    return call
  }

  /// The arguments of `\export` and `\copy` begin in the family's language.
  private func sites(in text: [UInt8], of command: String) -> [VariableSite] {
    if command == "load" { return loadSites(in: text) }
    let words = WordSyntax(.doubled)
    guard command == "export" || command == "copy", let session = try? workbench.currentSession()
    else { return words.sites(in: text[...]) }
    let lowercased = text.map(ASCII.lowercased)
    let file = text.indices.last { lowercased[$0...].starts(with: " to ".utf8) }
    let end = command == "export" ? file ?? text.count : text.count
    return session.variableSites(in: Array(text[..<end]))
      + words.sites(in: text[end...])
  }

  /// After its rate and options, `\load` has a statement, in which `:n` and `:key` are its own.
  private func loadSites(in text: [UInt8]) -> [VariableSite] {
    let first = text.split(whereSeparator: ASCII.isSpace).dropFirst().first { word in
      word.drop(while: ASCII.isWord).first != UInt8(ascii: "=")
    }
    let start = first?.startIndex ?? text.count
    var sites = WordSyntax(.doubled).sites(in: text[..<start])
    guard start < text.count, let session = try? workbench.currentSession() else { return sites }
    let statement = Array(text[start...])
    // After `\gset`, the load substitutes the variables for each request.
    let end = statement.firstRange(of: " \\gset".utf8).flatMap { range in
      TrailingCommand.start(
        in: statement[..<range.lowerBound] + " \\gset x".utf8, of: session, self)
    }
    for var site in session.variableSites(in: statement) {
      guard
        let found = script.variables.reference(in: statement.span, at: site.offset, isPsql: false),
        found.isQuoted || !["n", "key"].contains(found.name) && site.offset < end ?? .max
      else { continue }
      site.offset += start
      sites.append(site)
    }
    return sites
  }

  /// Sets or deletes a variable, and applies it if it is a setting.
  func set(variable name: String, to text: String?) throws(EngineError) {
    guard ["AUTOCOMMIT", "ON_ERROR_STOP", "ON_ERROR_ROLLBACK"].contains(name) else {
      return script.variables[name] = text
    }
    let value = text == "" ? "on" : text ?? "off"
    let isOn = Conditions.boolean(of: value)
    guard isOn != nil || name == "ON_ERROR_ROLLBACK" && value.lowercased() == "interactive" else {
      throw .usage("unrecognized value \"\(value)\" for \"\(name)\": Boolean expected")
    }
    if name == "AUTOCOMMIT" {
      let session = try workbench.currentSession()
      let setting = AutocommitSetting(isOn: isOn == true, ranIn: session)
      let statement = Array(setting.statement.utf8)
      _ = try workbench.execute(statement.span, in: session)
      script.autocommits[session.label] = setting
    }
    script.variables[name] = value
  }

  /// Repeats `\set AUTOCOMMIT` if a restart, an undo or a rollback may have reverted it. A real
  /// server ignores the setting, and gets a BEGIN.
  func applyAutocommit(in session: HostedSession, before statement: String) {
    guard !session.isWaiting,
      let setting = script.autocommits[session.label]
    else { return }
    if setting.session !== session, runSilently(setting.statement, in: session) {
      script.autocommits[session.label] = AutocommitSetting(isOn: setting.isOn, ranIn: session)
    }
    guard !setting.isOn, !workbench.engines.openHosts.contains(where: { $0 === session.host }),
      !session.isInTransaction,
      !AutocommitSetting.needsNoBegin(statement)
    else { return }
    _ = runSilently("BEGIN", in: session)
  }

  // ON_ERROR_ROLLBACK. **Source:** PostgreSQL 15, `SendQuery` in psql's `common.c`.

  private static let savepoint = "SAVEPOINT pg_psql_temporary_savepoint"
  /// After these commands the savepoint is gone, or releasing it would also release the user's.
  private static let savepointTags = [
    "COMMIT", "ROLLBACK", "SAVEPOINT", "RELEASE", "PREPARE TRANSACTION",
  ]

  /// Sets a savepoint if a failure of the next statement should not abort its transaction.
  /// - Returns: the undo step before the savepoint; nil if none was attempted.
  func setSavepoint(in session: HostedSession) -> UInt64? {
    guard let mode = script.variables["ON_ERROR_ROLLBACK"], psqlDialect(of: session) != nil,
      Conditions.boolean(of: mode) ?? (printer.presentation.hasPrompt && script.runDepth == 0),
      let family = try? workbench.families.requireIndex(named: session.host.family.name)
    else { return nil }
    // A cluster's transaction is on a node. Outside a transaction, SAVEPOINT fails harmlessly.
    let isInTransaction = session.session.transactionStatus.state == .open
    guard isInTransaction || workbench.engines.isReplicated(family) else { return nil }
    let step = workbench.steps.last
    if runSilently(Self.savepoint, in: session) { script.guardedSessions.insert(session.label) }
    return step
  }

  /// Makes a statement and its savepoint one step for `\undo`.
  func endGuardedStep(named name: String, after step: UInt64, in session: HostedSession) {
    guard !session.isWaiting else { return }
    endSavepoint(in: session)
    workbench.steps.endScript(named: name, after: step)
  }

  /// Releases the savepoint of the statement that has just ended, rolling back to it on failure.
  func endSavepoint(in session: HostedSession) {
    guard script.guardedSessions.remove(session.label) != nil, session.isOpen else { return }
    let status = script.variables.status
    guard !Self.savepointTags.contains(status.tag ?? "") else { return }
    let wasInterrupted = workbench.interrupt.isSet
    if wasInterrupted { workbench.interrupt.clear() }
    defer { if wasInterrupted { workbench.interrupt.set() } }
    if status.hasFailed == true { _ = runSilently("ROLLBACK TO \(Self.savepoint)", in: session) }
    _ = runSilently("RELEASE \(Self.savepoint)", in: session)
  }

  func runSilently(_ statement: String, in session: HostedSession) -> Bool {
    let text = Array(statement.utf8)
    return (try? workbench.execute(text.span, in: session)) != nil
  }
}
