import EngineAPI
import RemoteClient

/// Tracks which backend runs a connection's statements.
///
/// A pooler such as PgBouncer invents the process ID of BackendKeyData, and may choose another
/// backend for each transaction. So the client sends a *prelude*, a query of its own, in the same
/// write as a statement. The pooler keeps the backend until both have their results, and the
/// prelude costs no round trip.
///
///     Query(SELECT pg_backend_pid())  Query(UPDATE …) ─►
///     ◄─ 4711, ReadyForQuery                             the UPDATE may now wait for a lock
///
/// Invariants:
/// 1. Inside a transaction, a prelude takes no snapshot.
/// 2. Outside a scratch database, it leaves no setting on a backend that other clients share.
struct BackendRoute {
  /// Ends a transaction that Loupe has left open because its process was stopped.
  private static let idleLimit = "SET LOCAL idle_in_transaction_session_timeout = 3000"

  private let purpose: ConnectionSettings.Purpose
  private let announcedProcess: Int
  /// Nil until the server has named a backend.
  private(set) var isPooled: Bool?
  /// The backend of the last statement; nil while a pooler has not chosen one.
  private(set) var process: Int?
  private var isAsking = false
  private var isTransactionLimited = false

  init(_ purpose: ConnectionSettings.Purpose, announcedProcess: Int) {
    (self.purpose, self.announcedProcess, process) = (purpose, announcedProcess, announcedProcess)
  }

  /// The query to send before the next statement, if any.
  /// - Parameters:
  ///   - status: that of the last ReadyForQuery.
  ///   - settings: the statements that have changed the session's settings.
  ///   - mayShareLocks: whether the statement could wait for another session of this shell, or
  ///     make one wait later. It is evaluated only if it matters.
  mutating func prelude(status: UInt8, settings: [[[UInt8]]], mayShareLocks: () -> Bool) -> String?
  {
    guard status == UInt8(ascii: "I") else {
      guard purpose == .load, status == UInt8(ascii: "T"),
        !exchange(&isTransactionLimited, with: true)
      else { return nil }
      return Self.idleLimit
    }
    isTransactionLimited = false
    guard isPooled != false, purpose != .load, purpose != .view,
      purpose != .user || isPooled == true || mayShareLocks()
    else { return nil }
    (isAsking, process) = (true, nil)
    let question = "SELECT pg_catalog.pg_backend_pid()"
    guard isPooled == true, case .scratch = purpose else { return question }
    // A race must have its isolation level on whichever backend it gets.
    let own = ["RESET ALL", "SET client_encoding = 'UTF8'"] + settings.compactMap(\.first?.text)
    return (own + [question]).joined(separator: "\n;")
  }

  /// Takes the result of a prelude.
  mutating func receive(_ result: Result<Outcome, EngineError>) {
    guard exchange(&isAsking, with: false) else { return }
    guard case .success(.rows(let rows)) = result,
      let named = (try? rows.texts())?.first?.first.flatMap({ Int($0) })
    else {
      // A pooler's own console has no backends.
      if isPooled == nil { (isPooled, process) = (false, announcedProcess) }
      return
    }
    (isPooled, process) = (isPooled == true || named != announcedProcess, named)
  }
}
