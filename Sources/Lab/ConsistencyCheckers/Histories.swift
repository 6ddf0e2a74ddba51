import Core

/// Judges what clients saw of a system: whether it can have kept what it promised.
///
///     a line of JSON ─┬─► ObjectHistory ──────► Linearizability, SequentialOrder, Tally
///                     │     └─► RegisterVersions ─► CausalOrder, SessionGuarantees
///                     ├─► TransactionHistory ─► SerialOrder, SnapshotOrder, Anomalies
///                     └─► BankHistory
///
/// A verdict is true, false, or null where the search was given up.
///
/// **Source:** J. M. Wing, C. Gong, "Testing and Verifying Concurrent Objects"; G. Lowe, "Testing
/// for Linearizability"; K. Kingsbury, P. Alvaro, "Elle: Inferring Isolation Anomalies from
/// Experimental Observations".
public enum Histories {
  /// - Parameter line: a history, as `loupe histories` reads it.
  /// - Returns: its id, and a verdict for each promise.
  public static func judge(_ line: [UInt8]) throws(EngineError) -> [JSON.Member] {
    let record: JSON
    do throws(JSON.SyntaxError) { record = try JSON(parsing: line) } catch {
      throw EngineError("history", .usage, "no JSON: \(error.message) at byte \(error.offset)")
    }
    let id = JSON.Member("id", record["id"] ?? .null)
    if let transactions = record["txns"] {
      return [id] + verdicts(on: try TransactionHistory(transactions))
    }
    if record["model"] == "bank" { return [id] + (try BankHistory(record)).verdicts }
    return [id] + verdicts(on: try ObjectHistory(record))
  }

  private static func verdicts(on history: ObjectHistory) -> [JSON.Member] {
    let isLinearizable = Linearizability.judge(history)
    // Whoever keeps the order of time keeps that of each client.
    let isSequential = isLinearizable == true ? true : SequentialOrder.judge(history)
    let order = [
      JSON.Member("linearizable", json(isLinearizable)), .init("sequential", json(isSequential)),
    ]
    guard let versions = RegisterVersions(history) else {
      return order + Tally.verdicts(on: history)
    }
    let sessions = SessionGuarantees(versions)
    return order + [
      .init("causal", .bool(CausalOrder.isKept(in: versions))),
      .init("read_your_writes", .bool(sessions.hasOwnWrites)),
      .init("monotonic_reads", .bool(sessions.hasMonotonicReads)),
      .init("monotonic_writes", .bool(sessions.hasMonotonicWrites)),
      .init("writes_follow_reads", .bool(sessions.hasWritesBehindReads)),
    ]
  }

  private static func verdicts(on history: TransactionHistory) -> [JSON.Member] {
    let anomalies = Anomalies.all(in: history)
    return [
      .init("serializable", json(SerialOrder.judge(history, inRealTime: false))),
      .init("strict_serializable", json(SerialOrder.judge(history, inRealTime: true))),
      .init("snapshot_isolation", json(SnapshotOrder.judge(history, inRealTime: false))),
      .init("strong_snapshot_isolation", json(SnapshotOrder.judge(history, inRealTime: true))),
      .init("G1a", .bool(Anomalies.hasAbortedRead(history))),
      .init("G1b", .bool(Anomalies.hasIntermediateRead(history))),
      .init("anomalies", anomalies.map { .array($0.sorted().map { .string($0.name) }) } ?? .null),
      .init(
        "breaks",
        anomalies.map { .array(IsolationLevel.broken(by: $0).map { .string($0.rawValue) }) }
          ?? .null),
    ]
  }

  private static func json(_ verdict: Bool?) -> JSON { verdict.map { .bool($0) } ?? .null }
}
