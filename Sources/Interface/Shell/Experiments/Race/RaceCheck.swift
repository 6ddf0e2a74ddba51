import Experiments
import EngineAPI
import EngineHost
import Topologies
import Workbench

/// Decides whether one order of a race is serializable: whether running the clients one after
/// another, in some order, gives the same results and the same final data.
///
/// A client's statements count as one unit, with or without a transaction around them. The database
/// may prevent an anomaly by refusing a client's write, which is not a violation.
struct RaceCheck {
  enum Verdict {
    case serializable
    /// Serializable, apart from a client that got an error or whose conditional write did nothing.
    case refused(String)
    case anomaly(name: String, explanation: String, graph: SerializationGraph? = nil)
  }

  private let origin: Console
  private let clients: [String]
  private let play: RacePlay
  private let context: SerialRun.Context
  private let transactions: [RecordedTransaction]

  /// - Parameter origin: the state before the race.
  init(_ play: RacePlay, clients: [String], origin: Console) throws(EngineError) {
    self.origin = origin
    self.clients = clients
    self.play = play
    context = SerialRun.Context(origin: try ReferenceEngine.Origin(origin))
    // A client that has found nothing may have written before, so its earlier results count.
    let empty = play.operations.filter { play.emptyTimes.contains($0.time) }
    let failed = play.stopped.subtracting(empty.map(\.session))
    context.exempt = play.emptyTimes.union(
      play.operations.filter { failed.contains($0.session) }.map(\.time))
    context.hasTimeLimit = false
    transactions = RecordedTransaction.all(in: play.operations)
  }

  /// - Parameter serialResults: patterns of the ``RacePlay/results`` of the serial orders.
  func verdict(given serialResults: [RecordedValue]) throws(EngineError) -> Verdict {
    if let stuck = play.operations.first(where: \.hasTimedOut) {
      return .anomaly(
        name: "endless wait",
        explanation:
          "step \(stuck.step) was still blocked after \(ExperimentClient.timeoutSeconds) seconds")
    }
    if serialResults.contains(where: { $0.matches(play.results) }) {
      return refusal.map(Verdict.refused) ?? .serializable
    }
    // The transactions that have taken effect may still be serializable by themselves.
    var mismatches: [[RecordedOperation]] = []
    for order in orders {
      mismatches.append(try self.mismatches(in: order))
      guard mismatches.last?.isEmpty == true else { continue }
      let reason = refusal ?? (play.emptyTimes.isEmpty ? nil : "a \\gset that found nothing")
      return reason.map(Verdict.refused) ?? .serializable
    }
    for (order, wrong) in zip(orders, mismatches) where try areRefusals(wrong, in: order) {
      return refusedWrite
    }
    if try isSerializableWithoutUnmatchedWrites() { return refusedWrite }
    let graph = SerializationGraph(
      clients, Array(zip(Array(clients.indices).permutations, mismatches))
    ) {
      clients.firstIndex(of: $0.session)
    }
    if clients.allSatisfy({ client in transactions.count { $0.last.session == client } <= 1 }) {
      let check = HistoryCheck(origin: context.origin, isSharded: false)
      check.update(transactions.filter { clients.contains($0.last.session) })
      if let found = check.anomaly, found.isAboutIsolation {
        return .anomaly(name: found.name, explanation: found.explanation, graph: graph)
      }
    }
    let reasons = zip(orders, mismatches).prefix(2).map { order, wrong in
      "in the order \(order.joined(separator: ", ")), step \(wrong[0].step) would differ"
    }
    return .anomaly(
      name: try name(of: mismatches.map { $0[0] }),
      explanation: "no serial order gives these results: " + reasons.joined(separator: "; "),
      graph: graph)
  }

  /// - Parameter candidates: for each serial order, the indexes in ``RacePlay/results`` that
  ///   lack one of its generated values.
  /// - Returns: nil unless those are the reads of clients that then failed to write.
  func refusal(withStaleResults candidates: [[Int]]) throws(EngineError) -> Verdict? {
    let operations = play.operationsBySession
    for indexes in candidates where !indexes.isEmpty {
      for order in orders where try areRefusals(indexes.map { operations[$0] }, in: order) {
        return refusedWrite
      }
    }
    return nil
  }

  private var orders: [[String]] {
    Array(clients.indices).permutations.map { $0.map { clients[$0] } }
  }

  private var refusedWrite: Verdict { .refused(refusal ?? "a write that changed nothing") }

  private var refusal: String? {
    if let failure = play.operations.compactMap(\.completion?.failure).first {
      // A numeric code does not say what happened, as a name such as WriteConflict does.
      let isNumeric = failure.code.utf8.first.map(ASCII.isDigit) == true
      return "error \(failure.code)"
        + (isNumeric && failure.category == .conflict ? " (\(failure.message))" : "")
    }
    return transactions.contains(where: \.hasFailedCondition) ? "an aborted transaction" : nil
  }

  /// A client's transactions that have taken effect.
  private func unit(of client: String) -> [RecordedTransaction] {
    transactions.filter {
      // An overlap can cause an error that no serial order has, such as a duplicate key.
      let hasLost =
        !$0.isExplicit && $0.last.completion?.wasThrown == true && $0.last.overlapsOthers
      return $0.last.session == client && $0.status != .indeterminate && !$0.hasFailedCondition
        && !hasLost
    }
  }

  private func mismatches(in order: [String]) throws(EngineError) -> [RecordedOperation] {
    let run = try SerialRun(context, variantCount: 2)
    var wrong: [RecordedOperation] = []
    for transaction in (order + [Workbench.mainSession]).flatMap(unit) {
      wrong += try run.run(transaction)
    }
    return wrong
  }

  /// The transactions that change data when the clients run in this order.
  private func writes(in order: [String]) throws(EngineError) -> [RecordedTransaction] {
    let (engine, budget) = (try context.makeEngine(variant: 0), origin.workbench.budget)
    let lacksDigest = origin.workbench.engines.openHosts.contains {
      ($0.engine as? ClusterEngine)?.bypassesWriteDigest == true
    }
    var writes: [RecordedTransaction] = []
    for transaction in order.flatMap(unit) {
      let (digest, changeCount) = (budget.writeDigest, engine.changeCount)
      _ = try engine.run(transaction)
      if budget.writeDigest != digest || lacksDigest && engine.changeCount != changeCount {
        writes.append(transaction)
      }
    }
    return writes
  }

  private func writers(in order: [String]) throws(EngineError) -> [String] {
    let sessions = Set(try writes(in: order).map(\.last.session))
    return order.filter(sessions.contains)
  }

  /// A failed attempt to take a lock would succeed on the reference. So would a script's optimistic
  /// write, whose variables are computed again. The other clients must then explain the final data.
  private func isSerializableWithoutUnmatchedWrites() throws(EngineError) -> Bool {
    var winners: [Int] = []
    for (index, client) in clients.enumerated() where try !hasUnmatchedWrite(client) {
      winners.append(index)
    }
    guard winners.count < clients.count, !unit(of: Workbench.mainSession).isEmpty else {
      return false
    }
    for order in winners.permutations where try mismatches(in: order.map { clients[$0] }).isEmpty {
      return true
    }
    return false
  }

  /// Whether a client's last statement has matched nothing, although it writes if it runs alone.
  private func hasUnmatchedWrite(_ client: String) throws(EngineError) -> Bool {
    if let first = play.operations.first(where: { $0.session == client }),
      play.emptyTimes.contains(first.time)
    {
      return try !writers(in: [client]).isEmpty
    }
    guard let last = unit(of: client).last?.last, let value = last.completion?.value else {
      return false
    }
    let (fields, scalars) = (
      origin.workbench.families[last.family].raceSupport.matchCountFields, value.scalars
    )
    let isUnmatched =
      value == .scalar(nil) || value == .scalar("0")
      || zip(scalars, scalars.dropFirst()).contains { fields.contains($0) && $1 == "0" }
    guard !fields.isEmpty, isUnmatched, try !writers(in: [client]).isEmpty else { return false }
    return try mismatches(in: [client]).contains { $0.time == last.time }
  }

  /// Whether the only wrong results are the stale reads of clients that then failed to write, as in
  /// optimistic locking.
  private func areRefusals(_ wrong: [RecordedOperation], in order: [String]) throws(EngineError)
    -> Bool
  {
    let losers = Set(wrong.map(\.session))
    // A script may have written because of its stale read, although it does not on the reference.
    guard losers.isSubset(of: clients), losers.isDisjoint(with: play.writers),
      losers.isDisjoint(with: try writers(in: order))
    else {
      return false
    }
    for client in losers.sorted() {
      let own = unit(of: client)
      let last = own.last.flatMap { $0.operations.dropLast($0.isExplicit ? 1 : 0).last }
      guard !wrong.contains(where: { $0.time == last?.time }) else { return false }
      guard try wasRefused(client, staleReads: wrong) else { return false }
    }
    return true
  }

  /// Whether a client that has changed nothing got an error, or had a condition that did not match.
  /// Storing an equal value is still a write, even if the database skips it.
  private func wasRefused(_ client: String, staleReads: [RecordedOperation]) throws(EngineError)
    -> Bool
  {
    let wasAborted = unit(of: client).count < transactions.count { $0.last.session == client }
    let intended = try writes(in: [client]).flatMap(\.operations)
    guard let first = intended.first else { return wasAborted }
    func support(_ operation: RecordedOperation) -> RaceSupport {
      origin.workbench.families[operation.family].raceSupport
    }
    if intended.allSatisfy({ support($0).isRedundantWrite == nil }) { return true }
    // The client must be able to tell its results from those of a write that takes effect.
    let signs = try mismatches(in: [client]).filter { operation in
      operation.session == client && operation.time >= first.time
        && !staleReads.contains { $0.time == operation.time }
    }
    let isRedundant = signs.contains { operation in
      guard let completion = operation.completion, completion.failure == nil else { return false }
      return support(operation).isRedundantWrite?(operation.text, completion.value) == true
    }
    return !isRedundant && (wasAborted || !signs.isEmpty)
  }

  /// Names an anomaly between statements that no transaction groups.
  /// - Parameter firsts: the first wrong result in each serial order.
  private func name(of firsts: [RecordedOperation]) throws(EngineError) -> String {
    var writing: [String] = []
    for client in clients { writing += try writers(in: [client]) }
    let readers = Set(firsts.map(\.session))
    if readers.count == 1, readers.isSubset(of: clients), readers.isDisjoint(with: writing),
      let other = firsts.first(where: { $0.time != firsts[0].time })
    {
      return AnomalySearch.name(ofReads: firsts[0], other)
    }
    // An update is lost if every result, and the final data, is the same without its client.
    guard !unit(of: Workbench.mainSession).isEmpty else { return "serialization anomaly" }
    for client in writing where writing.count > 1 {
      let others = clients.indices.filter { clients[$0] != client }
      for order in others.permutations where try mismatches(in: order.map { clients[$0] }).isEmpty {
        return "lost update"
      }
    }
    return "serialization anomaly"
  }
}
