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

  func judge(_ result: inout TrialResult) {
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
    let readKeys = Set(ends.filter(\.isRead).map(\.key))
    let writeCount = ends.count { !$0.isRead && $0.end != nil && readKeys.contains($0.key) }
    result.judge(.durability, examined: writeCount, found[.durability])
    for guarantee in [Guarantee.staleness, .monotonicity] {
      result.judge(guarantee, examined: all.count(where: \.isRead), found[guarantee])
    }
    result.judge(.validity, examined: every.count(where: \.isRead), found[.validity])
    judgeConditionals(&result)
  }

  private func judgeConditionals(_ result: inout TrialResult) {
    let (history, kept) = registers { $0.isConditional }
    guard let isLinearizable = history.isLinearizable else {
      return result.judgments[.linearizability] = TrialResult.undecided
    }
    var witness: Witness?
    if !isLinearizable {
      witness =
        history.staleRead.map {
          Witness(
            "\(kept[$0.missed].acknowledgment), but \(kept[$0.read].result)",
            at: kept[$0.missed].end?.time, kept[$0.read].end?.time)
        } ?? "no order of the \(kept.count) conditional operations explains their results"
    }
    // The first one only creates the register.
    result.judge(.linearizability, examined: kept.dropFirst().count { $0.end != nil }, witness)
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
