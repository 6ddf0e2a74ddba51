import EngineAPI
import RemoteClient

/// Asks the server, on a connection of its own, whether another session of this shell blocks a
/// statement.
struct LockObserver {
  enum Finding {
    /// The statement is running, or waits for a client that the user does not control. In a
    /// deadlock, the server ends the wait by itself.
    case notBlocked
    case blocked(by: String)
    /// The server has no connection to spare for the question, as when a pool is exhausted.
    case unknown
  }

  private static let timeoutMilliseconds = 2000

  private var client: PostgreSQLClient?

  mutating func find(
    blockerOf process: Int, among siblings: [SiblingSession], _ dialer: Dialer,
    at endpoint: ServerAddress.ServerEndpoint
  ) -> Finding {
    // A session without a transaction can hold only advisory locks.
    let query = """
      WITH RECURSIVE blockers (pid) AS (SELECT unnest(pg_blocking_pids(\(process)))
        UNION SELECT unnest(pg_blocking_pids(pid)) FROM blockers)
      SELECT pid, pid IN (SELECT pid FROM pg_locks WHERE locktype = 'advisory' AND granted)
      FROM blockers
      """
    if client == nil {
      _ = try? dialer.dial(endpoint) { (wire) throws(EngineError) in
        wire.waitLimitMilliseconds = Self.timeoutMilliseconds
        client = try PostgreSQLClient(dialer, over: wire)
      }
      client?.wire.waitLimitMilliseconds = Self.timeoutMilliseconds
    }
    guard case .rows(let rows)? = try? client?.run(query), let blockers = try? rows.texts() else {
      close()
      return .unknown
    }
    guard !blockers.contains(where: { $0.first == "\(process)" }) else { return .notBlocked }
    for blocker in blockers {
      let named = siblings.filter { $0.process.map(String.init) == blocker.first }
      if let sibling = named.first(where: \.isActive) ?? (blocker.last == "t" ? named.first : nil) {
        return .blocked(by: sibling.name)
      }
    }
    return .notBlocked
  }

  mutating func close() { client.take()?.close() }
}
