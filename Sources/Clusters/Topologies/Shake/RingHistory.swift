import ConsistencyCheckers
import EngineAPI
import Experiments
import Simulation

/// The requests of one run and their results, and the checkers' verdicts on them.
struct RingHistory {
  struct Entry {
    /// The request's effect; nil for a read without a result, and for a write that certainly did
    /// not happen.
    var action: RegisterHistory.Action?
    let key: Int
    let coordinator: Int
    /// A read after the cluster was healed and repaired.
    let isFinal: Bool
    /// The call's position among all calls and responses, and its time.
    let call: (order: Int, time: Tick)
    /// The response's position and time; nil if the outcome is unknown.
    var end: (order: Int, time: Tick)?
  }

  private(set) var entries: [Entry] = []
  private var order = 0

  /// - Parameter action: the effect that the request may have had if no response arrives.
  /// - Returns: the entry's index.
  mutating func begin(
    _ action: RegisterHistory.Action?, on key: Int, at coordinator: Int, isFinal: Bool, _ now: Tick
  ) -> Int {
    order += 1
    entries.append(
      Entry(
        action: action, key: key, coordinator: coordinator, isFinal: isFinal, call: (order, now)))
    return entries.count - 1
  }

  mutating func end(_ index: Int, as action: RegisterHistory.Action?, _ now: Tick) {
    order += 1
    (entries[index].action, entries[index].end) = (action, (order, now))
  }

  /// The registers of some entries, and the entry of each of their operations.
  private func registers(where isIncluded: (Entry) -> Bool) -> (RegisterHistory, [Entry]) {
    var (history, kept) = (RegisterHistory(), [Entry]())
    for entry in entries where isIncluded(entry) {
      guard let action = entry.action else { continue }
      // Requests of one client can overlap, so each counts as a client of its own.
      history.append(
        action, by: kept.count, on: entry.key, call: entry.call.order, end: entry.end?.order)
      kept.append(entry)
    }
    return (history, kept)
  }

  /// A witness for each guarantee that the history violates.
  var violations: [Guarantee: Witness] {
    var found: [Guarantee: Witness] = [:]
    let (lasting, ends) = registers { !$0.isConditional && ($0.isFinal || !$0.isRead) }
    found[.durability] = lasting.staleRead.map {
      Witness(
        "\(ends[$0.missed].acknowledgment), but after repair the key has \(ends[$0.read].value)",
        at: ends[$0.missed].end?.time, ends[$0.read].end?.time)
    }
    let (plain, all) = registers { !$0.isConditional && !$0.isFinal }
    found[.staleness] = plain.staleRead.map {
      Witness(
        "\(all[$0.missed].acknowledgment), but \(all[$0.read].result)",
        at: all[$0.missed].end?.time, all[$0.read].end?.time)
    }
    found[.monotonicity] = plain.backwardRead.map {
      Witness(
        "for key \(all[$0.read].key), \(all[$0.earlier].result), but \(all[$0.read].result), "
          + "which is the earlier state", at: all[$0.earlier].end?.time, all[$0.read].end?.time)
    }
    let (whole, every) = registers { _ in true }
    found[.validity] = whole.unwrittenRead.map {
      Witness(
        "for key \(every[$0].key), \(every[$0].result), which no accepted write contained",
        at: every[$0].end?.time)
    }
    found[.linearizability] = linearizabilityViolation
    return found
  }

  /// The operations for a recording.
  var operations: [Recording.Operation] {
    entries.map { entry in
      let (request, response): (String, String) =
        switch entry.action {
        case .write(let value): ("write k\(entry.key)=\(value)", "ok")
        case .read(let found): ("read k\(entry.key)", found.map { "\($0)" } ?? "no value")
        case .compareAndSet(let from, let to, let hasSwapped):
          ("CAS k\(entry.key) \(from)→\(to)", hasSwapped == true ? "applied" : "not applied")
        case nil: ("request for k\(entry.key)", "failed")
        }
      let hasSucceeded = entry.action != nil && entry.end != nil
      return Recording.Operation(
        client: "via n\(entry.coordinator + 1)", request: request, start: entry.call.time,
        end: entry.end?.time ?? entry.call.time,
        response: hasSucceeded || entry.end != nil ? response : "will fail or time out",
        hasSucceeded: hasSucceeded)
    }
  }

  private var linearizabilityViolation: Witness? {
    let (history, kept) = registers { $0.isConditional }
    switch history.isLinearizable {
    case true?: return nil
    case nil: return "the checker reached its search limit without finding a valid order"
    case false?:
      return history.staleRead.map {
        Witness(
          "\(kept[$0.missed].acknowledgment), but \(kept[$0.read].result)",
          at: kept[$0.missed].end?.time, kept[$0.read].end?.time)
      } ?? "no order of the \(kept.count) conditional operations explains their results"
    }
  }
}

extension RingHistory.Entry {
  fileprivate var isConditional: Bool { key == ClusterSchedule.conditionalKey }
  fileprivate var isRead: Bool { if case .read = action { true } else { false } }

  fileprivate var value: String {
    switch action {
    case .read(let value?), .write(let value), .compareAndSet(_, let value, _): "value \(value)"
    case .read(nil), nil: "no value"
    }
  }

  fileprivate var acknowledgment: String {
    "n\(coordinator + 1) acknowledged \(value) for key \(key) at \(Self.text(end?.time ?? 0))"
  }

  fileprivate var result: String {
    "a read through n\(coordinator + 1) at \(Self.text(call.time)) returned \(value)"
  }

  private static func text(_ time: Tick) -> String {
    Math.format(Ticks.inMilliseconds(time), decimals: 1) + " ms"
  }
}
