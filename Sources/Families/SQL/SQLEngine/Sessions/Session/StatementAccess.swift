import EngineAPI
import SQLSyntax

/// The resources that a statement will use, which determine whether it can run while another
/// statement is paused.
enum StatementAccess {
  /// The statement accesses no rows: it ends a transaction, changes a setting, or fails.
  case ending
  /// - Parameter mayBeLong: it reads a user table, or has a table function or a recursion.
  case reading(mayBeLong: Bool)
  case writing
  case exclusive

  /// Volatile functions that change no data and take no lock.
  static let harmlessFunctions: Set = [
    "clock_timestamp", "current_query", "gen_random_uuid", "pg_blocking_pids", "pg_cancel_backend",
    "pg_sleep", "pg_sleep_for", "pg_sleep_until", "pg_terminate_backend", "random", "timeofday",
  ]

  init(_ request: DriverRequest?, in session: SQLSession) {
    if case .end(commits: true)? = request, session.transaction?.isExplicit == false {
      self.init(committing: session)
    } else {
      self = .ending
    }
  }

  private init(committing session: SQLSession) {
    guard let transaction = session.transaction, !transaction.isFailed else {
      self = .ending
      return
    }
    self = transaction.hasWorkAtCommit || session.hasCommitActions ? .writing : .ending
  }

  init(_ text: [UInt8], in session: SQLSession) {
    if session.activity.isTerminated {
      self = .ending
    } else if session.run == nil, session.settings.hasStandardStrings,
      session.settings.clientEncoding == nil, (try? ClientEncoding.requireUTF8(text.span)) != nil
    {
      self = Self.classify(text, in: session)
    } else {
      self = .exclusive
    }
  }

  init(unblocking session: SQLSession) {
    guard let run = session.run, run.isUnblocked else {
      self = .ending
      return
    }
    if session.transaction?.serializable != nil || !run.definitions.isEmpty {
      self = .exclusive
    } else if let plan = run.readingPlan {
      self = .reading(mayBeLong: plan.locks.contains { $0.relation >= Catalog.firstUserID })
    } else {
      self =
        switch run.statement {
        case .query, .insert, .update, .delete, .merge, .execute, .doBlock, .call,
          .transaction(.commit):
          .writing
        default: .exclusive
        }
    }
  }

  private static func classify(_ text: [UInt8], in session: SQLSession) -> Self {
    session.stack = StackMeter(sizeBytes: session.engine.environment.stackSizeBytes)
    do throws(EngineError) {
      guard let parsed = try SQLText.parse(text.span, for: session) else { return .ending }
      return try classify(parsed.statement, types: [], in: session)
    } catch {
      // The statement will fail in the same way, unless typed parameters or COPY data were missing.
      let isComplete = !text.contains(UInt8(ascii: "$")) && CopyExtent.split(text.span) == nil
      return isComplete && text.first != UInt8(ascii: "\\") ? .ending : .exclusive
    }
  }

  private static func classify(_ statement: Statement, types: [SQLType?], in session: SQLSession)
    throws(EngineError) -> Self
  {
    switch statement {
    case .set, .reset, .show, .prepare, .deallocate, .transaction(.begin), .transaction(.savepoint),
      .transaction(.release), .transaction(.rollback), .transaction(.rollbackTo), .listen,
      .unlisten, .notify, .closeCursor:
      return .ending
    case .transaction(.commit): return Self(committing: session)
    case _ where session.transaction?.serializable != nil: return .exclusive
    case .execute(let execute) where execute.arguments.isEmpty:
      guard let entry = session.prepared[execute.name.text] else { return .ending }
      return try classify(entry.statement, types: entry.types, in: session)
    case .query(let query) where query.intoClause != nil: return .exclusive
    case .update(let update) where CatalogUpdate(update) != nil: return .exclusive
    case .doBlock, .call: return .writing
    case .query, .insert, .update, .delete, .merge:
      let binder = Binder(session: session, parameterTypes: types)
      binder.inputs.infersParameters = true
      let plan = try binder.bindStatement(statement).plan
      guard statement.isQuery, plan.onlyReads(orCalls: harmlessFunctions) else { return .writing }
      let readsTable = binder.lookup.locks.contains { $0.relation >= Catalog.firstUserID }
      return .reading(mayBeLong: readsTable || plan.generatesRows)
    default: return .exclusive
    }
  }
}

extension LogicalPlan {
  fileprivate var generatesRows: Bool {
    switch self {
    case .functions, .projectSet: true
    case .with(let tables, _) where tables.contains { $0.recursion != nil }: true
    default: inputs.contains(where: \.generatesRows)
    }
  }
}
