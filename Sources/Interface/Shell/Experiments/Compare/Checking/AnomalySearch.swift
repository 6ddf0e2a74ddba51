import Experiments
import EngineAPI

/// Explains why a history has no serial order, by experiments on the reference.
///
/// A result that no experiment explains is not an anomaly: a cluster legitimately differs from a
/// single node in its status commands, for example.
///
/// **Source:** H. Berenson et al., "A Critique of ANSI SQL Isolation Levels", for the names.
struct AnomalySearch {
  /// A violation and its witness.
  struct Anomaly {
    var name: String
    var explanation: String
    /// The transactions that exhibit the anomaly.
    var witness: [RecordedTransaction]
    /// The step whose result is impossible.
    var step: Int
    var isAboutIsolation = true
    /// The ``RecordedOperation/time`` of each impossible result.
    var times: [Int] = []

    /// The write that a read has missed.
    var missedWrite: RecordedTransaction? { isAboutIsolation ? nil : witness.first }
  }

  private static let pairCountMax = 8
  private static let writeCountMax = 24

  let transactions: [RecordedTransaction]
  let deadEnd: OrderSearch.DeadEnd
  let context: SerialRun.Context

  func run() throws(EngineError) -> Anomaly? {
    let committed = transactions.filter { $0.status == .committed && $0.last.kind == .statement }
    let pairs = committed.reversed().lazy.flatMap { later in
      committed.reversed().lazy
        .filter { $0.end < later.end && $0.overlaps(later) && ($0.isExplicit || later.isExplicit) }
        .map { ($0, later) }
    }
    for (earlier, later) in pairs.prefix(Self.pairCountMax) {
      if let anomaly = try anomaly(between: earlier, and: later) { return anomaly }
    }
    if let anomaly = try missedWrite() { return anomaly }
    let concurrent = committed.filter { $0.overlaps(deadEnd.transaction) }
    guard concurrent.count > 1, concurrent.contains(where: \.isExplicit),
      context.matched.contains(deadEnd.operation.time)
    else { return nil }
    return Anomaly(
      name: Experiments.Anomaly.serialization,
      explanation: "no serial order of these transactions gives all of their results",
      witness: concurrent, step: deadEnd.operation.step)
  }

  /// Runs two concurrent transactions in both orders.
  private func anomaly(between earlier: RecordedTransaction, and later: RecordedTransaction)
    throws(EngineError) -> Anomaly?
  {
    let prefix = deadEnd.prefix.filter { $0.end < max(earlier.start, later.start) }
    let forward = try SerialRun(context, after: prefix)
    let (earlierFirst, laterSecond) = (try forward.run(earlier), try forward.run(later))
    guard let missed = laterSecond.first, earlierFirst.isEmpty else { return nil }
    let backward = try SerialRun(context, after: prefix)
    let (laterFirst, earlierSecond) = (try backward.run(later), try backward.run(earlier))
    let (one, other) = (earlier.last.client, later.last.client)
    func anomaly(_ name: String, _ explanation: String) -> Anomaly {
      Anomaly(name: name, explanation: explanation, witness: [earlier, later], step: missed.step)
    }
    if let seen = laterFirst.first {
      guard !laterSecond.contains(where: { old in laterFirst.contains { $0.time == old.time } })
      else { return nil }
      return anomaly(
        Self.name(ofReads: missed, seen),
        "\(other) saw the data before \(one)'s commit at step \(missed.step), and after it at "
          + "step \(seen.step)")
    }
    let (open, second) = later.isExplicit ? (later, earlier) : (earlier, later)
    if try SerialRun(context, after: prefix).reference.hasWriteConflict(open, second) {
      return anomaly(
        Experiments.Anomaly.lostUpdate,
        "\(other) read at step \(missed.step), then overwrote a change by \(one) that it had not "
          + "seen")
    }
    guard let read = earlierSecond.first else { return nil }
    return anomaly(
      "write skew",
      "\(one) (step \(read.step)) and \(other) (step \(missed.step)) each read data that the other "
        + "then changed. They wrote different rows, so both committed")
  }

  static func name(ofReads first: RecordedOperation, _ second: RecordedOperation) -> String {
    guard first.line == second.line else { return "read skew" }
    if case .multiset(let old)? = first.completion?.value,
      case .multiset(let new)? = second.completion?.value, old.count != new.count
    {
      return "phantom read"
    }
    return "non-repeatable read"
  }

  /// Looks for earlier writes without which the result would be correct.
  private func missedWrite() throws(EngineError) -> Anomaly? {
    let (prefix, reader) = (deadEnd.prefix, deadEnd.transaction)
    let isWrite = try SerialRun(context, after: prefix).writes
    let writes = prefix.indices.filter {
      isWrite[$0] && prefix[$0].last.kind == .statement && prefix[$0].end < reader.start
        && prefix[$0].last.completion?.disposition != .refused(.data)
    }.suffix(Self.writeCountMax).reversed().map { $0 }
    // A replica that lags lacks the newest writes, and a failover loses a run of older ones.
    let ranges = writes.indices.flatMap { first in (first..<writes.count).map { first...$0 } }
    let likely = ranges.filter { $0.count == 1 } + ranges.filter { $0.count > 1 }
    for range in likely {
      let kept = prefix.indices.filter { !writes[range].contains($0) }.map { prefix[$0] }
      let different = try SerialRun(context, after: kept).run(reader)
      guard !different.contains(where: { $0.time <= deadEnd.operation.time }) else { continue }
      return anomaly(missing: writes[range.upperBound])
    }
    // A write can be visible in part, as when it has created an index that is not refreshed yet.
    guard let newest = writes.first, try isRightWithoutRefresh() else { return nil }
    return anomaly(missing: newest)
  }

  private func isRightWithoutRefresh() throws(EngineError) -> Bool {
    guard context.origin.isIdeal else { return false }
    var origin = context.origin
    origin.isIdeal = false
    let plain = SerialRun.Context(origin: origin)
    plain.resetLimits()
    let run = try SerialRun(plain, after: deadEnd.prefix)
    guard run.reference.delaysWrites(in: deadEnd.operation.family) else { return false }
    return try run.run(deadEnd.transaction).isEmpty
  }

  private func anomaly(missing index: Int) -> Anomaly {
    let (write, read) = (deadEnd.prefix[index], deadEnd.operation)
    let later = deadEnd.prefix[(index + 1)...]
    let isAcknowledged = write.status == .committed
    // The search orders an indeterminate write just before the first read that needs it.
    let observer = isAcknowledged ? nil : later.first { $0.status == .committed }
    let reason =
      observer.map { "the write of step \(write.last.step), which step \($0.last.step) had seen" }
      ?? "the write that was \(isAcknowledged ? "acknowledged" : "sent") at step \(write.last.step)"
    return Anomaly(
      name: observer == nil ? Experiments.Anomaly.staleRead : Experiments.Anomaly.nonMonotonicRead,
      explanation: "step \(read.step) returned \(read.summary), which misses \(reason)",
      witness: [write] + (observer.map { [$0] } ?? []) + [deadEnd.transaction], step: read.step,
      isAboutIsolation: false)
  }
}

extension RecordedOperation {
  /// The session as the user names it: `A`, or `n2` for `kv@n2`.
  var client: String { session.hasPrefix("@") ? String(session.dropFirst()) : session }
}
