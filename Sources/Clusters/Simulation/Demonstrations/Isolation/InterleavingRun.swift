import ConsistencyCheckers
import EngineAPI

/// Runs an interleaving in sessions of an sql database, and records the history that they observe.
///
/// A blocked statement delays only its own session. A failed statement aborts its transaction,
/// whose remaining steps are skipped.
struct InterleavingRun {
  private struct Client {
    var session: any Session
    var isWaiting = false
    var remaining: ArraySlice<Interleaving.Step> = []
    var running: Interleaving.Step?
    var steps: [ListTransactions.Step] = []
    /// The element that the running statement is appending.
    var element = 0
    var start = 0
    var end: (step: Int, outcome: ListTransactions.Outcome)?

    var isReady: Bool { end == nil && !isWaiting && !remaining.isEmpty }
  }

  private static let rowCount = 4

  private let engine: any Engine
  private let level: String
  private var clients: [Client] = []
  private var elementCount = 0
  private var time = 0

  /// - Parameter level: the level's name in SQL, as written after `ISOLATION LEVEL`.
  init(_ family: Family, level: String, seed: UInt64) throws(EngineError) {
    engine = try family.open(
      Environment(
        time: VirtualClock(), disk: MemoryDisk(), interrupt: InterruptFlag(), seed: seed))
    self.level = level
    let session = try engine.openSession(named: "setup")
    for statement in [
      "CREATE TABLE lists (id integer PRIMARY KEY, elements text NOT NULL);",
      "INSERT INTO lists VALUES (1, ''), (2, '');",
    ] { _ = try session.execute(statement) }
  }

  /// - Returns: the name of the anomaly that the interleaving tests for, if it occurred; otherwise
  ///   nil.
  mutating func play(_ interleaving: Interleaving) throws(EngineError) -> String? {
    let steps = interleaving.steps
    for number in 0...(steps.map(\.session).max() ?? 0) { try begin("s\(number)") }
    for (client, step) in steps { clients[client].remaining.append(step) }
    var run = RaceRun(following: RaceSchedule(steps: steps.map(\.session)))
    while let client = run.choose(from: clients.indices.filter { clients[$0].isReady }) {
      try perform(clients[client].remaining.removeFirst(), client)
    }
    if let left = clients.firstIndex(where: { $0.end == nil }) {
      throw EngineError(
        "isolation", .conflict, "\(interleaving.name): session \(left + 1) still waits")
    }
    // A final reader observes the order in which the elements were appended.
    try begin("last")
    for step in [Interleaving.Step.readAll, .commit] { try perform(step, clients.count - 1) }
    let found = history(splitsReads: interleaving.criterion == .anyBetweenReads).anomalies
    guard let found else {
      throw EngineError("isolation", .limit, "\(interleaving.name): the search was given up")
    }
    switch interleaving.criterion {
    case .anomaly(let names): return found.first(where: names.contains)
    // Ignore real-time anomalies, because only session order is meaningful here.
    case .anyBetweenReads: return found.first { !$0.hasSuffix("-realtime") }
    }
  }

  private mutating func begin(_ name: String) throws(EngineError) {
    var client = Client(session: try engine.openSession(named: name))
    _ = try client.session.execute("BEGIN ISOLATION LEVEL \(level);")
    time += 1
    client.start = time
    clients.append(client)
  }

  // Running steps.

  private mutating func perform(_ step: Interleaving.Step, _ client: Int) throws(EngineError) {
    guard clients[client].end == nil else { return }
    clients[client].running = step
    let result: Result<Outcome, EngineError>
    do throws(EngineError) {
      result = .success(try clients[client].session.execute(statement(for: step, client)))
    } catch { result = .failure(error) }
    if case .success(.blocked) = result {
      clients[client].isWaiting = true
    } else {
      try finish(client, result)
    }
    try resumeUnblocked()
  }

  /// Resumes the sessions whose blocked statements have finished.
  private mutating func resumeUnblocked() throws(EngineError) {
    for case .finished(let wait) in engine.events.take() {
      guard let client = clients.firstIndex(where: { $0.session.name == wait.session }) else {
        continue
      }
      clients[client].isWaiting = false
      try finish(client, wait.result)
    }
  }

  private mutating func statement(for step: Interleaving.Step, _ client: Int) -> String {
    switch step {
    case .append(let row):
      elementCount += 1
      clients[client].element = elementCount
      return row <= 2
        ? "UPDATE lists SET elements = elements || ' \(elementCount)' WHERE id = \(row);"
        : "INSERT INTO lists VALUES (\(row), ' \(elementCount)');"
    case .read(let row): return "SELECT id, elements FROM lists WHERE id = \(row);"
    case .readAll: return "SELECT id, elements FROM lists WHERE elements <> '';"
    case .commit: return "COMMIT;"
    case .rollBack: return "ROLLBACK;"
    }
  }

  private mutating func finish(_ client: Int, _ result: Result<Outcome, EngineError>)
    throws(EngineError)
  {
    guard let step = clients[client].running else { return }
    time += 1
    let outcome: Outcome
    switch result {
    case .success(let value): outcome = value
    case .failure(let error):
      // A conflict aborts the transaction. Any other error indicates a bug.
      guard error.category == .conflict else { throw error }
      clients[client].end = (time, .aborted)
      if step != .commit { _ = try clients[client].session.execute("ROLLBACK;") }
      return
    }
    switch step {
    case .append(let row):
      clients[client].steps.append(.append(key: row, element: clients[client].element))
    case .read(let row):
      clients[client].steps.append(.read(key: row, try lists(in: outcome)[row] ?? []))
    case .readAll:
      // Record a row that is absent or does not match the predicate as an empty list.
      let lists = try lists(in: outcome)
      clients[client].steps += (1...Self.rowCount).map { .read(key: $0, lists[$0] ?? []) }
    case .commit: clients[client].end = (time, .committed)
    case .rollBack: clients[client].end = (time, .aborted)
    }
  }

  private func lists(in outcome: Outcome) throws(EngineError) -> [Int: [Int]] {
    guard case .rows(let rows) = outcome else { return [:] }
    var lists: [Int: [Int]] = [:]
    while let batch = try rows.nextBatch() {
      for row in 0..<batch.rowCount {
        let cells = (0..<2).map {
          String(decoding: batch.cell(row: row, column: $0) ?? [], as: UTF8.self)
        }
        lists[Int(cells[0]) ?? 0] = cells[1].split(separator: " ").compactMap { Int($0) }
      }
    }
    return lists
  }

  // Building the history.

  /// - Parameter splitsReads: treat each read of a read-only transaction as its own transaction, in
  ///   session order.
  private func history(splitsReads: Bool) -> ListTransactions {
    var history = ListTransactions()
    for (number, client) in clients.enumerated() {
      guard let end = client.end else { continue }
      let isReader = client.steps.allSatisfy { if case .read = $0 { true } else { false } }
      guard splitsReads, isReader else {
        history.append(
          client.steps, end.outcome, by: number, start: client.start, end: end.step)
        continue
      }
      for (index, step) in client.steps.enumerated() {
        history.append(
          [step], end.outcome, by: number, start: client.start * 100 + index,
          end: end.step * 100 + index)
      }
    }
    return history
  }
}
