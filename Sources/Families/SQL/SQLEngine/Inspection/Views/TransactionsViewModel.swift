import EngineAPI

/// `\view sql.transactions`: the open transactions, their snapshots, and their serialization
/// conflicts.
struct TransactionsViewModel: ViewModel {
  static let rowsShownMax = 11

  struct Row: Equatable, Sendable {
    enum State: String, Sendable { case idle, waits, failed, prepared, active, unknown }

    /// A real server assigns an ID only at the first write. It reveals no other optional value.
    var id: TransactionID?
    var session: String
    var isolation: String?
    var state: State
    /// The snapshot: transaction IDs below `viewEnd` are visible, except those in `viewRunning`.
    var viewEnd: TransactionID?
    var viewRunning: [TransactionID]
    /// Whether a snapshot is held between statements, by the transaction or by a cursor.
    var keepsView: Bool
    var hasWritten: Bool
    var savepointCount: Int?
    var heldMilliseconds: Int64?
    /// For a serializable transaction, those that must precede and follow it in any serial order.
    var comesAfter: [TransactionID]
    var comesBefore: [TransactionID]
    var isReadOnly: Bool?
    /// True if the transaction can no longer be serialized and must abort.
    var isDoomed: Bool
    /// On a real server, the only part of the snapshot that is known.
    var xmin: TransactionID?

    var name: String { id.map { "T\($0)" } ?? "-" }
  }

  var rows: [Row]
  var nextID: TransactionID
  var waits: Waits
  /// The sessions whose transactions hold back VACUUM because they have written or locked a row.
  var writers: [String]
  var backends: [BackendSummary] = []

  init(_ engine: SQLEngine) {
    let database = engine.database
    let now = engine.environment.time.nowMicroseconds - DateTimeText.epochMicroseconds
    rows = engine.holders.compactMap { session in
      guard let transaction = session.transaction else { return nil }
      let tracked = transaction.serializable
      let view = transaction.snapshot ?? session.run?.snapshot
      return Row(
        id: transaction.id, session: session.name, isolation: transaction.isolation.rawValue,
        state: session.isHolder
          ? .prepared
          : transaction.isFailed ? .failed : session.run?.wait != nil ? .waits : .idle,
        viewEnd: view?.xmax,
        viewRunning: (view?.running ?? []).filter {
          database.transactions.topLevelID(of: $0) == $0
        },
        keepsView: transaction.snapshot != nil || !transaction.heldSnapshots.isEmpty,
        hasWritten: transaction.hasWritten, savepointCount: transaction.savepoints.count,
        heldMilliseconds: max(0, now - transaction.startMicroseconds) / 1000,
        comesAfter: tracked?.readers.map(\.id) ?? [], comesBefore: tracked?.writers.map(\.id) ?? [],
        isReadOnly: tracked?.isReadOnly ?? transaction.isReadOnly,
        isDoomed: tracked?.isDoomed ?? false)
    }
    nextID = database.transactions.nextID
    waits = Waits(engine)
    writers = engine.holders.filter { $0.writerHorizon != nil }.map(\.name)
  }

  func figure() -> Figure {
    let hasLevels = rows.contains { $0.isolation != nil }
    let shown = rows.prefix(Self.rowsShownMax).map { row in
      FigureTable.Row(
        [
          row.name, row.session,
          row.isolation ?? row.heldMilliseconds.map(LocksViewModel.time) ?? "",
          describe(for: row), Self.view(row), row.hasWritten ? "✓" : "·",
        ] + (hasLevels ? [Self.order(row)] : []),
        role: row.isDoomed || row.state == .failed
          ? .bad : row.state == .waits ? .warning : .plain)
    }
    let table = FigureTable(
      [
        .init("txn"), .init("by"), .init(hasLevels ? "isolation" : "open for"), .init("state"),
        .init("sees"), .init("wrote"),
      ] + (hasLevels ? [.init("rw")] : []), rows: Array(shown),
      omittedCount: rows.count - shown.count,
      omittedWhat: "transactions")
    let list: Figure = backends.isEmpty ? .table(table) : .stack([.table(table)] + backends.figures)
    return .panel(
      Figure.Panel(
        title: "transactions", subject: "sql", facts: ["next T\(nextID)", "\(rows.count) open"],
        body: rows.isEmpty ? .text("No transaction is open.") : list, claim: claim,
        participants: shown.indices.map { rows[$0].session }))
  }

  private func describe(for row: Row) -> String {
    guard row.state == .waits, let wait = waits.all.first(where: { $0.session == row.session })
    else { return row.state.rawValue }
    return "waits for " + wait.blockers.joined(separator: ", ")
  }

  private static func view(_ row: Row) -> String {
    guard let end = row.viewEnd else { return row.xmin.map { "xmin \($0)" } ?? "newest" }
    let others = row.viewRunning.filter { $0 != row.id }
    let hidden = others.isEmpty ? "" : " but " + others.map { "T\($0)" }.joined(separator: " ")
    return "< T\(end)\(hidden)"
  }

  private static func order(_ row: Row) -> String {
    let parts =
      row.comesAfter.map { "T\($0) → \(row.name)" } + row.comesBefore.map { "\(row.name) → T\($0)" }
    return (parts + (row.isDoomed ? ["must fail"] : [])).joined(separator: ", ")
  }

  var claim: Claim? {
    if let wait = waits.claim() { return wait }
    let live = rows.filter { $0.state == .idle }
    if let doomed = live.first(where: \.isDoomed) {
      return Claim(
        "\(doomed.name) cannot be serialized, so its COMMIT will fail (40001)",
        shownBy: [.run("COMMIT", in: doomed.session, due: "error 40001")])
    }
    if let (pivot, last) = pivot(in: live) {
      return Claim(
        "if \(last.name) commits before \(pivot.name), \(pivot.name) will get a serialization "
          + "failure (40001)",
        shownBy: [
          .run("COMMIT", in: last.session, due: "COMMIT"),
          .run("COMMIT", in: pivot.session, due: "error 40001"),
        ])
    }
    if let failed = rows.first(where: { $0.state == .failed }) {
      return Claim(
        "\(failed.id == nil ? "a transaction" : failed.name) is aborted: session "
          + "\(failed.session) cannot run statements until it rolls back",
        shownBy: [
          .run("SELECT 1", in: failed.session, due: "error 25P02"),
          .run("ROLLBACK", in: failed.session, due: "ROLLBACK"),
          .run("SELECT 1", in: failed.session, due: "1"),
        ])
    }
    return vacuumClaim
  }

  /// Finds the pivot of an SSI dangerous structure: a transaction that must abort if `last` commits
  /// first.
  private func pivot(in live: [Row]) -> (pivot: Row, last: Row)? {
    for pivot in live where !pivot.comesAfter.isEmpty {
      for last in live where pivot.comesBefore.contains(last.id ?? 0) && last.id != pivot.id {
        let isCycle = pivot.comesAfter.contains { id in
          id == last.id || live.contains { $0.id == id && $0.isReadOnly != true && !$0.isDoomed }
        }
        if isCycle { return (pivot, last) }
      }
    }
    return nil
  }

  /// States which sessions would keep VACUUM from removing rows deleted from now on.
  private var vacuumClaim: Claim {
    let blocking = rows.filter { $0.keepsView || writers.contains($0.session) }
    let holders = blocking.map(\.session)
    let removable = { (count: Int) in
      Experiment.Step.inspect(
        "removableCount", of: "sql.pages", ["vacuum_proof"], due: count)
    }
    let steps: [Experiment.Step] = [
      .run("CREATE TABLE vacuum_proof AS SELECT 1 AS n"),
      .run("DELETE FROM vacuum_proof", due: "DELETE 1"),
    ]
    guard !holders.isEmpty else {
      return Claim(
        "no transaction holds a snapshot, so VACUUM can remove a row as soon as its "
          + "deletion commits",
        shownBy: steps + [removable(1)])
    }
    let held = blocking.allSatisfy(\.keepsView) ? "an older snapshot" : "an older transaction open"
    // Closing a session does not end a prepared transaction.
    let release =
      blocking.contains { $0.state == .prepared }
      ? [] : holders.map(Experiment.Step.close) + [removable(1)]
    return Claim(
      "VACUUM cannot remove rows that are deleted from now on, because "
        + "\(Self.list(holders)) still \(holders.count == 1 ? "holds" : "hold") \(held)",
      shownBy: steps + [removable(0)] + release)
  }

  private static func list(_ names: [String]) -> String {
    guard let last = names.last, names.count > 1 else { return names.first ?? "" }
    return names.dropLast().joined(separator: ", ") + " and " + last
  }
}
