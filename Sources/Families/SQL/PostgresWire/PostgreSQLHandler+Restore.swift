import EngineAPI
import SQLEngine
import Server
import Workbench

/// Keeps an idle connection usable when a test restores a baseline, which discards all sessions.
///
/// The connection logs in again with its next message, so until then it cannot block a
/// `DROP DATABASE`. It gets back its settings and its driver's prepared statements.
extension PostgreSQLHandler {
  private static let otherStateQuery = """
    SELECT 1 FROM pg_catalog.pg_listening_channels()
    UNION ALL SELECT 1 WHERE pg_catalog.pg_my_temp_schema() <> 0
    UNION ALL SELECT 1 FROM pg_catalog.pg_locks
      WHERE locktype = 'advisory' AND pid = pg_catalog.pg_backend_pid()
    """

  /// - Returns: nil if the connection must be closed, because a new session would differ.
  func prepareForRestore() -> (() -> Void)? {
    guard suspendedSettings == nil else { return {} }
    guard let session, let preparer, activity == nil, !isSkippingUntilSync,
      preparer.transactionState == .none
    else { return nil }
    do throws(EngineError) {
      guard try countRows(of: Self.otherStateQuery, in: session) == 0 else { return nil }
    } catch { return nil }
    // The engine derives these two kinds from the others.
    let settings = preparer.explicitSettings.filter {
      loginSettings[$0.key] != $0.value && !$0.key.hasPrefix("loupe.") && $0.key != "is_superuser"
    }
    let prepared = statements.filter {
      $0.key.isEmpty || $0.value.isEmpty || preparer.preparedStatement(named: $0.key) != nil
    }
    return { [self] in
      (self.session, lastExecutor, suspendedSettings, statements) = (nil, nil, settings, prepared)
    }
  }

  func reopenSession(with settings: [String: String]) throws(EngineError) {
    guard let loginRequest else { return }
    let opened = try connection.client.session()
    _ = try opened.runUnlisted(.request(loginRequest))
    session = opened
    loginSettings = preparer?.explicitSettings ?? [:]
    connection.cancellations.replace(opened.interrupt, forKey: cancelKey)
    // The roles come last, because they may lack the privilege for another setting.
    let roles = ["session_authorization", "role"]
    for name in settings.keys.sorted().filter({ !roles.contains($0) }) + roles {
      guard let value = settings[name] else { continue }
      let arguments = [name, value].map {
        "E'" + $0.replacing("\\", with: "\\\\").replacing("'", with: "''") + "', "
      }
      _ = try countRows(of: "SELECT pg_catalog.set_config(\(arguments.joined())false)", in: opened)
    }
    for (name, statement) in statements.sorted(by: { $0.key < $1.key })
    where !name.isEmpty && !statement.isEmpty {
      let request = DriverRequest.prepare(name: name, text: statement.text, types: statement.types)
      do throws(EngineError) {
        _ = try opened.runUnlisted(.request(request))
        statements[name]?.session = ObjectIdentifier(opened.session)
      } catch {
        // Its table may be gone. Its next use prepares it again, and reports any error.
        statements[name]?.session = nil
      }
    }
  }

  private func countRows(of query: String, in session: ClientSession) throws(EngineError) -> Int {
    preparer?.resultFormats = ResultFormats()
    let outcome = try Array(query.utf8).withUnsafeBufferPointer { (bytes) throws(EngineError) in
      try session.runUnlisted(.text(bytes, .none))
    }
    var count = 0
    while case .rows(let rows) = outcome, let batch = try session.next(of: rows) {
      count += batch.rowCount
    }
    return count
  }
}
