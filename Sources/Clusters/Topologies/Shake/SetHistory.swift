import EngineAPI
import Simulation

/// The requests of a ``SetWorkload`` and their results, and the checkers for them.
///
/// A write that failed or got no response may or may not have taken effect.
struct SetHistory {
  struct Entry {
    /// The number that the request adds; nil for a read.
    let added: Int?
    /// The node that received the request; nil if the client chose the node itself.
    let node: Int?
    /// The call's position among all calls and responses, and its time.
    let call: (order: Int, time: Tick)
    /// The response's position and time; nil unless the request succeeded.
    var end: (order: Int, time: Tick)?
    var values: [Int] = []
    var failure: String?
  }

  private(set) var entries: [Entry] = []
  private var order = 0

  /// - Returns: the entry's index.
  mutating func begin(adding value: Int?, at node: Int?, _ now: Tick) -> Int {
    order += 1
    entries.append(Entry(added: value, node: node, call: (order, now)))
    return entries.count - 1
  }

  mutating func end(_ index: Int, values: [Int], _ now: Tick) {
    order += 1
    (entries[index].values, entries[index].end) = (values, (order, now))
  }

  mutating func fail(_ index: Int, _ error: EngineError) { entries[index].failure = error.message }

  /// The error message of the last unsuccessful request.
  var lastFailure: String { entries.last { $0.end == nil }?.failure ?? "no response" }

  var totals: ShakeTotals {
    var totals = ShakeTotals()
    totals.acknowledgedCount = entries.count { $0.added != nil && $0.end != nil }
    totals.failedCount = entries.count { $0.failure != nil }
    totals.unansweredCount = entries.count { $0.end == nil && $0.failure == nil }
    return totals
  }

  // MARK: - Checkers

  /// The first write that was acknowledged before a read began, and that the read does not show.
  private func write(missedBy read: Entry) -> Entry? {
    let found = Set(read.values)
    return entries.first { write in
      guard let value = write.added, let end = write.end else { return false }
      return end.order < read.call.order && !found.contains(value)
    }
  }

  /// A witness for a write that the final read misses.
  func loss(by finalRead: Int) -> Witness? {
    write(missedBy: entries[finalRead]).map {
      Witness(
        "\($0.acknowledgment), but it is gone after healing", at: $0.end?.time,
        entries[finalRead].end?.time)
    }
  }

  var staleRead: Witness? {
    for read in entries where read.added == nil && read.end != nil {
      guard let write = write(missedBy: read) else { continue }
      return Witness(
        "\(write.acknowledgment), but a read\(read.route) at "
          + "\(Ticks.text(read.call.time)) missed it", at: write.end?.time, read.end?.time)
    }
    return nil
  }

  var unexpectedValue: Witness? {
    let added = Set(entries.compactMap(\.added))
    for read in entries {
      var seen: Set<Int> = []
      for value in read.values where !added.contains(value) || !seen.insert(value).inserted {
        return Witness(
          "a read\(read.route) at \(Ticks.text(read.call.time)) returned value \(value)"
            + (added.contains(value) ? " twice" : ", which no client wrote"), at: read.end?.time)
      }
    }
    return nil
  }

  /// The operations for a recording.
  var operations: [Recording.Operation] {
    entries.map { entry in
      let success = entry.added == nil ? counted(entry.values.count, "value") : "ok"
      return Recording.Operation(
        client: entry.node.map { "via n\($0 + 1)" } ?? "routed",
        request: entry.added.map { "add \($0)" } ?? "read", start: entry.call.time,
        end: entry.end?.time ?? entry.call.time,
        response: entry.end == nil ? "will fail or time out" : success,
        hasSucceeded: entry.end != nil)
    }
  }
}

extension SetHistory.Entry {
  fileprivate var route: String { node.map { " through n\($0 + 1)" } ?? "" }

  fileprivate var acknowledgment: String {
    "the write of value \(added ?? 0)\(route) was acknowledged at \(Ticks.text(end?.time ?? 0))"
  }
}
