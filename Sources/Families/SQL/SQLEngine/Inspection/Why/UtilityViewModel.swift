import EngineAPI
import SQLSyntax

/// `\why` after a utility statement, which has no plan: describes the statement's effect.
struct UtilityViewModel: ViewModel {
  /// The effect of a utility statement.
  enum Effect: Equatable, Sendable {
    case begun(isolation: String, keepsView: Bool)
    case alreadyOpen
    case committed(isLogged: Bool, isDurable: Bool, keptCommitCount: Int)
    case rolledBack(hasWritten: Bool, wasCommit: Bool)
    /// COMMIT or ROLLBACK without a BEGIN.
    case noBlock
    case savepoint(String)
    case released(String)
    case set(name: String, value: String, usual: String)
    case truncated(ProofTable, isOpen: Bool)
    case defined(UtilityResult.Change, isOpen: Bool)
    case locked(ProofTable)
    /// The statement has no observable effect to describe.
    case other
  }

  /// A scan or rewrite of a table.
  struct Pass: Equatable, Sendable {
    var work: TablePass
    var pageCount: Int
  }

  var session: String
  var statement: String
  /// The transaction's label, such as `T7`; empty if there was no transaction.
  var transaction: String
  var effect: Effect
  var changes: [UtilityResult.Change]
  var changeCount: Int
  /// The locks that the transaction held on existing tables when the statement ended.
  var locks: [TableLock]
  var passes: [Pass]
  /// The foreign keys, triggers and functions that have read pages.
  var parts: [IndirectWork.Part]
  /// The statement text, if it can be rerun from the previous state.
  var repeatable: String?

  /// Returns nil if the last statement has a plan.
  init?(_ session: SQLSession) {
    guard let result = session.recorder.last.utilityResult else { return nil }
    self.session = session.name
    statement = Excerpt.line(of: session.recorder.last.text[...], lengthMax: 70)
    transaction = (result.before?.id ?? session.transaction?.id).map { "T\($0)" } ?? ""
    changes = result.changes
    changeCount = result.changeCount
    locks = session.recorder.tableEffects?.locks ?? []
    passes =
      session.recorder.tableEffects?.passes.map { Pass(work: $0.report, pageCount: $0.pageCount) }
      ?? []
    parts = session.recorder.indirectWork.parts.filter { $0.pageCount > 0 }
    repeatable = session.recorder.last.repeatableText(in: session.engine)
    effect = Self.effect(of: result, session)
  }

  private static func effect(of result: UtilityResult, _ session: SQLSession) -> Effect {
    let isOpen = session.transaction?.isExplicit == true
    // Other sessions know only the committed objects, under their committed names.
    let committed = session.database.catalog
    switch result.statement {
    case .transaction(let control): return effect(of: control, result.before, session)
    case .set(let statement):
      guard case .variable(let name, _) = statement.target,
        let usual = SettingNames.defaults[name.text.lowercased()],
        session.settingCommands.transactionMode(named: name.text.lowercased()) == nil,
        let value = session.setting(name.text.lowercased())
      else { return .other }
      return .set(name: name.text.lowercased(), value: value, usual: usual)
    case .truncate(let statement):
      guard let table = statement.tables.first,
        case .relation(let own)? = session.names.findRelation(table.name),
        let relation = committed.relation(own.id), !Catalog.isTemporary(relation.schema)
      else { return .other }
      return .truncated(ProofTable(relation, session.engine), isOpen: isOpen)
    case .lock(let statement):
      guard let table = statement.tables.first,
        case .relation(let own)? = session.names.findRelation(table.name),
        let relation = committed.relation(own.id)
      else { return .other }
      return .locked(ProofTable(relation, session.engine))
    default:
      guard let change = result.changes.first(where: { $0.isRelation && $0.kind != .changed })
      else { return .other }
      let name = committed.relation(change.id)?.name ?? committed.index(change.id)?.name
      if isOpen, change.kind == .dropped, name != change.name { return .other }
      return .defined(change, isOpen: isOpen)
    }
  }

  private static func effect(
    of control: TransactionStatement, _ before: UtilityResult.Block?, _ session: SQLSession
  ) -> Effect {
    let log = session.database.log
    switch control {
    case .begin:
      guard before == nil, let now = session.transaction else { return .alreadyOpen }
      // The first query of a deferrable transaction may block, so make no claim about it.
      if now.isDeferrable { return .other }
      return .begun(
        isolation: now.isolation.rawValue, keepsView: now.isolation.usesTransactionSnapshot)
    case .commit, .rollback:
      guard let before else { return .noBlock }
      guard case .commit = control, !before.isFailed else {
        let isCommit = if case .commit = control { true } else { false }
        return .rolledBack(hasWritten: before.hasWritten, wasCommit: isCommit)
      }
      return .committed(
        isLogged: before.isLogged, isDurable: log.lostCommitCount == 0,
        keptCommitCount: log.commitCount - log.lostCommitCount)
    case .savepoint(let name), .rollbackTo(let name): return .savepoint(name.text)
    case .release(let name):
      let isShadowed = session.transaction?.savepoints.contains { $0.name == name.text } == true
      return isShadowed ? .other : .released(name.text)
    case .prepare, .commitPrepared, .rollbackPrepared: return .other
    }
  }

  func figure() -> Figure {
    var lines = statement.isEmpty ? [] : [statement]
    lines += changes.map { "● \($0.kind.rawValue) \($0.name)" }
    if changeCount > changes.count {
      lines.append("… \(counted(changeCount - changes.count, "more change"))")
    }
    let isDefinition = ["CREATE", "ALTER", "DROP"].contains { statement.uppercased().hasPrefix($0) }
    if isDefinition, changeCount == 0, passes.isEmpty {
      lines.append("● the catalog did not change")
    }
    lines += locks.map { "● \($0.mode) lock on \($0.table), which blocks \($0.blocked.rawValue)" }
    lines += passes.map { "● \($0.work.clause): \(counted($0.pageCount, "page"))" }
    lines += parts.map { "● \($0.label) read \(counted($0.pageCount, "page"))" }
    if lines.isEmpty { lines = ["The statement has no query plan."] }
    return .panel(
      Figure.Panel(
        title: "why", subject: "sql/\(session)", facts: transaction.isEmpty ? [] : [transaction],
        body: .stack(lines.map { .text($0) }), claim: claim))
  }

  var claim: Claim? {
    let blocked = passes.filter { !$0.work.locks.isEmpty }.max { $0.pageCount < $1.pageCount }?.work
    if let blocked, let lock = blocked.obstructingLock {
      return Claim(
        "the statement \(blocked.clause) while it blocks \(lock.blocked.rawValue) of "
          + "\(lock.table), for a time that grows with the table", .observation)
    }
    if let effectClaim { return effectClaim }
    guard let lock = locks.first(where: \.isBlocking) else {
      return passes.first.map {
        Claim("the statement \($0.work.clause) without blocking reads or writes", .observation)
      }
    }
    return Claim(
      "the statement changed only the catalog, but \(lock.blocked.rawValue) of \(lock.table) "
        + "wait for its lock until the transaction ends", .observation)
  }

  private var effectClaim: Claim? {
    switch effect {
    case .begun(let isolation, let keepsView): beginClaim(isolation, keepsView)
    case .alreadyOpen:
      Claim(
        "\(transaction) was already open; BEGIN does not nest, so one COMMIT ends it",
        shownBy: [
          .run("ROLLBACK", in: session), .run("SAVEPOINT s", in: session, due: "error 25P01"),
        ])
    case .committed(let isLogged, let isDurable, let keptCommitCount):
      commitClaim(isLogged, isDurable, keptCommitCount)
    case .rolledBack(_, wasCommit: true):
      Claim("\(transaction) had failed, so COMMIT rolled it back", rerun(due: "ROLLBACK"))
    case .rolledBack(let hasWritten, _):
      Claim(
        hasWritten
          ? "\(transaction)'s changes were rolled back; VACUUM will remove any dead row "
            + "versions later"
          : "\(transaction) had written nothing, so there was nothing to roll back",
        .rule(source: "PostgreSQL 15, 13.1 and 25.1.2: a rollback leaves dead row versions"))
    case .noBlock:
      Claim(
        "no transaction was open; without BEGIN, each statement commits automatically",
        .rule(source: "PostgreSQL 15, 3.4 Transactions"))
    case .savepoint(let name): savepointClaim(Deparser.quoted(name))
    case .released(let name):
      Claim(
        "savepoint \(name) was released: \(transaction) keeps the changes made since then, "
          + "but can no longer roll back to it",
        shownBy: [
          .run("ROLLBACK TO \(Deparser.quoted(name))", in: session),
          Experiment.Step(
            .why(session: session, value: "code"),
            due: SQLState.invalidSavepointSpecification.rawValue),
        ])
    case .set(let name, let value, let usual):
      Claim(
        "\(name) is \(value.isEmpty ? "empty" : value) in session \(session); a new session "
          + "starts with \(usual.isEmpty ? "an empty value" : usual)",
        shownBy: [
          .run("SHOW \(name)", in: session, due: value), .run("SHOW \(name)", due: usual),
        ])
    case .truncated(let table, let isOpen): truncateClaim(table, isOpen)
    case .defined(let change, let isOpen): definitionClaim(change, isOpen)
    case .locked(let table): table.claim
    case .other: nil
    }
  }

  private func beginClaim(_ isolation: String, _ keepsView: Bool) -> Claim {
    let count = { (due: String) in
      Experiment.Step.run("SELECT count(*) FROM public.begin_proof", in: session, due: due)
    }
    return Claim(
      "\(transaction) uses \(isolation) isolation: "
        + (keepsView
          ? "all its statements see the snapshot taken by its first query"
          : "each statement takes a new snapshot of the committed data"),
      shownBy: [
        .run("CREATE TABLE public.begin_proof AS SELECT 1 AS n"), count("1"),
        .run("INSERT INTO public.begin_proof VALUES (2)", due: "INSERT 0 1"),
        count(keepsView ? "1" : "2"),
      ])
  }

  private func commitClaim(_ isLogged: Bool, _ isDurable: Bool, _ keptCommitCount: Int) -> Claim {
    guard isLogged else {
      return Claim(
        "\(transaction) made no logged changes, so the WAL has no COMMIT record for it",
        .rule(source: "PostgreSQL 15, src/backend/access/transam/xact.c, RecordTransactionCommit"))
    }
    return Claim(
      isDurable
        ? "\(transaction) is durable and would survive a power failure"
        : "some commits have not been fsynced yet, so a power failure now could lose "
          + "\(transaction)",
      afterPowerCut: [.inspect("committedCount", of: "sql.recovery", due: keptCommitCount)])
  }

  private func savepointClaim(_ name: String) -> Claim {
    Claim(
      "after an error, ROLLBACK TO \(name) undoes only the changes made since this savepoint",
      shownBy: [
        .run("SELECT 1 / 0", in: session), .run("ROLLBACK TO \(name)", in: session),
        .run("SELECT 1", in: session, due: "1"),
      ])
  }

  private func truncateClaim(_ table: ProofTable, _ isOpen: Bool) -> Claim {
    let count = "SELECT count(*) FROM \(table.name)"
    if isOpen {
      return Claim(
        "other sessions cannot read \(table.shortName) until \(transaction) ends",
        shownBy: [.run(count, due: "waits")])
    }
    let words = "TRUNCATE replaced the storage of \(table.shortName) without scanning its rows"
    guard repeatable != nil else { return Claim(words, .observation) }
    return Claim(words, shownBy: [.run(count, due: "0")])
  }

  private func definitionClaim(_ change: UtilityResult.Change, _ isOpen: Bool) -> Claim {
    let isThere = (change.kind == .created) != isOpen
    let words =
      switch (change.kind, isOpen) {
      case (.created, false): "\(change.name) is now visible to every session"
      case (.created, true): "\(change.name) is visible only to \(transaction) until it commits"
      case (_, false): "\(change.name) no longer exists in any session"
      case (_, true): "\(change.name) still exists for other sessions until \(transaction) commits"
      }
    let query = "SELECT count(*) FROM pg_class WHERE oid = \(change.id)"
    guard repeatable != nil || isOpen else { return Claim(words, .observation) }
    return Claim(words, shownBy: [.run(query, due: isThere ? "1" : "0")])
  }

  private func rerun(due: String) -> Claim.Basis {
    guard let repeatable else { return .observation }
    return .experiment(
      Experiment(start: .beforeLast, steps: [.run(repeatable, in: session, due: due)]))
  }
}
