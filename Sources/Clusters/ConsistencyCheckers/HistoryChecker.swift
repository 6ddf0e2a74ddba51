import Core

/// Checks histories of client operations against consistency models and isolation levels.
///
///     a line of JSON ─┬─► ObjectHistory ──────► Linearizability, SequentialOrder, Tally
///                     │     └─► RegisterVersions ─► CausalOrder, SessionGuarantees
///                     ├─► TransactionHistory ─► SerialOrder, SnapshotOrder, Anomalies
///                     └─► BankHistory, RegisterTransactions
///     Jepsen's EDN or JSON ─► JepsenHistory ─► the same record as such a line
///
/// A verdict is true, false, or null if the search exceeded its limit.
///
/// **Source:** J. M. Wing, C. Gong, "Testing and Verifying Concurrent Objects"; G. Lowe, "Testing
/// for Linearizability"; K. Kingsbury, P. Alvaro, "Elle: Inferring Isolation Anomalies from
/// Experimental Observations".
public enum HistoryChecker {
  /// Jepsen histories with up to this many transactions are checked by searching for an order.
  /// Larger ones use cycle detection.
  private static let searchedCountMax = 12
  /// Jepsen starts a new process after each timeout, and the search for a sequential order grows
  /// exponentially with their number.
  private static let jepsenConfigurationCountMax = 20_000

  /// One history, ready to be checked.
  public struct History {
    fileprivate var record: JSON
    fileprivate var isFromJepsen = false

    /// Reads a line in Loupe's own format.
    public init(line: [UInt8]) throws(EngineError) {
      do throws(JSON.SyntaxError) { record = try JSON(parsing: line) } catch {
        throw EngineError(
          "history", .usage, "invalid JSON: \(error.message) at byte \(error.offset)")
      }
    }

    /// Parses a whole file of Jepsen events, in EDN or JSON.
    /// - Returns: nil if the file is in Loupe's own format.
    public init?(jepsen bytes: [UInt8], id: String) throws(EngineError) {
      guard case .object(let members)? = try JepsenHistory(bytes)?.record() else { return nil }
      (record, isFromJepsen) = (.object(members + [.init("id", .string(id))]), true)
    }
  }

  /// Checks one history in Loupe's own format.
  /// - Parameter line: a line of input for `loupe histories`.
  /// - Returns: the history's ID, and a verdict for each property.
  public static func check(_ line: [UInt8]) throws(EngineError) -> [JSON.Member] {
    try check(try History(line: line))
  }

  /// - Returns: the history's id, its model if that was inferred, and a verdict for each property.
  public static func check(_ history: History) throws(EngineError) -> [JSON.Member] {
    let record = history.record
    var head = [JSON.Member("id", record["id"] ?? .null)]
    if history.isFromJepsen { head.append(.init("model", record["model"] ?? .null)) }
    if let entries = record["txns"] {
      if record["model"] == "rw-register" {
        return head + verdicts(on: try RegisterTransactions(entries))
      }
      let transactions = try TransactionHistory(entries)
      let isLong = history.isFromJepsen && transactions.transactions.count > searchedCountMax
      return head + verdicts(on: transactions, isSearched: !isLong)
    }
    if record["model"] == "bank" { return head + (try BankHistory(record)).verdicts }
    let countMax =
      history.isFromJepsen ? jepsenConfigurationCountMax : SequentialOrder.configurationCountMax
    return head + verdicts(on: try ObjectHistory(record), countMax: countMax)
  }

  /// The number of operations whose known result can contradict a model. Without one, such as in
  /// a history of only writes, every property holds trivially.
  public static func observationCount(in history: History) throws(EngineError) -> Int {
    let record = history.record
    if let entries = record["txns"]?.elements {
      return entries.count { entry in
        entry["type"] == "ok"
          && entry["ops"]?.elements?.contains { $0.elements?.first == "r" } == true
      }
    }
    if record["model"] == "bank" {
      return (record["ops"]?.elements ?? []).count { entry in
        guard let parts = entry.elements, parts.count == 7, parts[1] == "read" else { return false }
        switch parts[4] {
        case .object, .array: return true
        default: return false
        }
      }
    }
    return try ObjectHistory(record).operations.count { operation in
      switch operation.action {
      case .write, .append, .add, .enqueue: false
      case .read, .compareAndSet, .dequeue, .acquire, .release: operation.result != nil
      }
    }
  }

  /// The operations that demonstrate a violation; nil if none was found.
  public static func witness(in history: History) throws(EngineError) -> Witness? {
    try Witness(of: history.record)
  }

  private static func verdicts(on history: RegisterTransactions) -> [JSON.Member] {
    let isStrict = history.isSerializable(inRealTime: true)
    let isSerializable = isStrict == true ? true : history.isSerializable(inRealTime: false)
    return [
      .init("serializable", json(isSerializable)), .init("strict_serializable", json(isStrict)),
    ]
  }

  private static func verdicts(on history: ObjectHistory, countMax: Int) -> [JSON.Member] {
    let isLinearizable = Linearizability.check(history)
    // Linearizability implies sequential consistency.
    let isSequential =
      isLinearizable == true ? true : SequentialOrder.check(history, countMax: countMax)
    let order = [
      JSON.Member("linearizable", json(isLinearizable)), .init("sequential", json(isSequential)),
    ]
    guard let versions = RegisterVersions(history) else {
      return order + Tally.verdicts(on: history)
    }
    let sessions = SessionGuarantees(versions)
    return order + [
      .init("causal", .bool(CausalOrder.holds(in: versions))),
      .init("read_your_writes", .bool(sessions.hasReadYourWrites)),
      .init("monotonic_reads", .bool(sessions.hasMonotonicReads)),
      .init("monotonic_writes", .bool(sessions.hasMonotonicWrites)),
      .init("writes_follow_reads", .bool(sessions.hasWritesFollowReads)),
    ]
  }

  private static func verdicts(on history: TransactionHistory, isSearched: Bool) -> [JSON.Member] {
    let anomalies = Anomalies.all(in: history)
    let hasUnwrittenRead = !isSearched && Anomalies.hasUnwrittenRead(history)
    func verdict(_ level: IsolationLevel, _ search: @autoclosure () -> Bool?) -> JSON {
      if isSearched { return json(search()) }
      if hasUnwrittenRead { return false }
      // Cycle detection ignores real-time edges if it finds a cycle without them.
      if level == .strongSnapshotIsolation, anomalies?.allSatisfy({ $0.kind == .item }) == true,
        anomalies?.contains(where: { $0.order != .realTime }) == true
      {
        return .null
      }
      return json(anomalies.map { !$0.flatMap(\.violatedLevels).contains(where: level.implies) })
    }
    return [
      .init("serializable", verdict(.serializable, SerialOrder.check(history, inRealTime: false))),
      .init(
        "strict_serializable",
        verdict(.strictSerializable, SerialOrder.check(history, inRealTime: true))),
      .init(
        "snapshot_isolation",
        verdict(.snapshotIsolation, SnapshotOrder.check(history, inRealTime: false))),
      .init(
        "strong_snapshot_isolation",
        verdict(.strongSnapshotIsolation, SnapshotOrder.check(history, inRealTime: true))),
      .init("G1a", .bool(Anomalies.hasAbortedRead(history))),
      .init("G1b", .bool(Anomalies.hasIntermediateRead(history))),
      .init("anomalies", anomalies.map { .array($0.sorted().map { .string($0.name) }) } ?? .null),
      .init(
        "breaks",
        anomalies.map { .array(IsolationLevel.violated(by: $0).map { .string($0.rawValue) }) }
          ?? .null),
    ]
  }

  private static func json(_ verdict: Bool?) -> JSON { verdict.map { .bool($0) } ?? .null }
}
