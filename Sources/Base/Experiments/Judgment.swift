import EngineAPI

/// An instrument's conclusion about one ``Guarantee``.
///
///     operations ─► checker ─► Check ─► conclude() ─► Judgment ─► text, JSON
///
/// Invariants:
/// 1. A pass holds ``Evidence``, which only a ``Check`` that has examined something can make.
/// 2. Every mark that an instrument prints comes from ``mark``.
package enum Judgment: Equatable, Sendable {
  case holds(Evidence)
  /// One anomaly of each kind, the most serious first.
  case violated(Anomaly, others: [Anomaly])
  case unchecked(reason: String)

  package var anomalies: [Anomaly] {
    if case .violated(let first, let others) = self { [first] + others } else { [] }
  }

  package var evidence: Evidence? { if case .holds(let evidence) = self { evidence } else { nil } }
  package var reason: String? { if case .unchecked(let reason) = self { reason } else { nil } }
  package var isViolated: Bool { !anomalies.isEmpty }

  package var mark: FigureText {
    switch self {
    case .holds: FigureText("✓", .good)
    case .violated: FigureText("✗", .bad)
    case .unchecked: FigureText("?", .warning)
    }
  }

  /// Such as `✓ none, in 312 writes`, `✗ 3 lost writes` or `? not checked: no read succeeded`.
  /// - Parameter pass: what a pass says: `none`, `no anomaly`, or `yes`, whose opposite is `no`.
  package func text(pass: String) -> FigureText {
    let words: FigureText =
      switch self {
      case .holds(let evidence): FigureText("\(pass), in \(evidence.extent)", .good)
      case .violated:
        FigureText(
          (pass == "yes" ? "no: " : "") + anomalies.map(\.summary).joined(separator: ", "), .bad)
      case .unchecked(let reason): FigureText("not checked: \(reason)", .warning)
      }
    return "\(mark) \(words)"
  }

  /// The judgment of two parts of one history. A pass needs both, and counts both.
  package func combined(with other: Judgment) -> Judgment {
    if isViolated || other.isViolated {
      var check = Check(.serialOrder, of: "operation")
      for anomaly in anomalies + other.anomalies { check.report(anomaly) }
      return check.conclude()
    }
    guard let first = evidence else { return self }
    guard let second = other.evidence else { return other }
    var check = Check(first.method, of: first.noun == second.noun ? first.noun : "operation")
    check.examine(first.checkedCount + second.checkedCount)
    for part in first.skipped + second.skipped { check.skip(part) }
    return check.conclude()
  }
}

extension Judgment: CustomReflectable {
  package var customMirror: Mirror {
    let members: KeyValuePairs<String, Any> = [
      "verdict": isViolated ? "violated" : evidence == nil ? "unchecked" : "holds",
      "method": evidence?.method.rawValue as Any, "checkedCount": evidence?.checkedCount as Any,
      "skipped": evidence?.skipped ?? [], "anomalies": anomalies, "reason": reason as Any,
    ]
    return Mirror(self, children: members, displayStyle: .struct)
  }
}

/// Why a guarantee is known to hold.
package struct Evidence: Equatable, Sendable {
  package enum Method: String, Sendable {
    /// One node gives the same results in some serial order.
    case serialOrder = "serial order"
    /// Every write has its own value, so a read names the write that it saw.
    case uniqueValues = "unique values"
    /// The healed data was compared with the acknowledgments.
    case finalRead = "final read"
    /// The positions of acknowledged writes in the logs were followed through every fault.
    case ledger
    /// Each order of the statements was run.
    case allOrders = "all orders"
    /// Seeded schedules of faults or of interleavings were run.
    case schedules
    /// Each statement was run on a copy, and its locks and work were recorded.
    case rehearsal
  }

  package let method: Method
  /// What was counted, in the singular.
  package let noun: String
  package let checkedCount: Int
  /// Noun phrases for the parts of the history that the check left out.
  package let skipped: [String]

  fileprivate init(_ check: Check) {
    assert(check.checkedCount > 0, "1: a pass has examined something")
    method = check.method
    noun = check.noun
    checkedCount = check.checkedCount
    skipped = check.skipped
  }

  /// Such as `312 writes`.
  package var extent: String {
    counted(checkedCount, noun) + (skipped.isEmpty ? "" : ", except \(skipped.inProse)")
  }
}

/// The violations of one kind.
package struct Anomaly: Equatable, Sendable {
  /// The standard term, in the singular: `lost write`, `stale read` or `write skew`.
  package var name: String
  /// Nil if the checker does not count this kind.
  package var count: Int?
  /// False if there may be more than ``count``.
  package var isCountExact: Bool
  /// One instance, as a clause.
  package var witness: String

  package init(_ name: String, count: Int? = nil, isCountExact: Bool = true, witness: String) {
    assert(count ?? 1 > 0, "an anomaly has happened")
    self.name = name
    self.count = count
    self.isCountExact = isCountExact
    self.witness = witness
  }

  /// Such as `3 lost writes`, `2+ lost writes` or `write skew`.
  package var summary: String {
    guard let count else { return name }
    return isCountExact ? counted(count, name) : "\(count)+ \(name)s"
  }

  package static let lostWrite = "lost write"
  package static let lostUpdate = "lost update"
  package static let staleRead = "stale read"
  package static let dirtyRead = "dirty read"
  package static let nonMonotonicRead = "non-monotonic read"
  package static let missingMessage = "missing message"
  package static let serialization = "serialization anomaly"
  package static let deadlock = "deadlock"
}

/// Collects what a checker has examined and found. It is the only source of ``Evidence``.
package struct Check: Equatable, Sendable {
  fileprivate let method: Evidence.Method
  fileprivate let noun: String
  package private(set) var checkedCount = 0
  fileprivate var skipped: [String] = []
  private var anomalies: [Anomaly] = []
  private var obstacles: [String] = []

  /// - Parameter noun: what the checker examines, in the singular.
  package init(_ method: Evidence.Method, of noun: String) {
    self.method = method
    self.noun = noun
  }

  /// Counts operations that the checker has compared with what they must be.
  package mutating func examine(_ count: Int = 1) { checkedCount += count }

  /// Adds a violation. Those of one kind are summed, and keep the first witness.
  package mutating func report(_ anomaly: Anomaly) {
    guard let index = anomalies.firstIndex(where: { $0.name == anomaly.name }) else {
      return anomalies.append(anomaly)
    }
    let old = anomalies[index]
    guard old.count != nil || anomaly.count != nil else { return }
    anomalies[index].count = (old.count ?? 1) + (anomaly.count ?? 1)
    anomalies[index].isCountExact = old.isCountExact && anomaly.isCountExact
  }

  /// Notes a part that was left out, and that a pass names.
  package mutating func skip(_ part: String) { if !skipped.contains(part) { skipped.append(part) } }

  /// Rules out a pass, because a violation could be hidden.
  package mutating func withhold(because reason: String) {
    if !obstacles.contains(reason) { obstacles.append(reason) }
  }

  /// - Parameter reason: why nothing was examined, if that is so.
  package func conclude(ifEmpty reason: String? = nil) -> Judgment {
    if let first = anomalies.first { return .violated(first, others: Array(anomalies.dropFirst())) }
    guard obstacles.isEmpty else { return .unchecked(reason: obstacles.joined(separator: "; ")) }
    guard checkedCount > 0 else { return .unchecked(reason: reason ?? "no \(noun) has succeeded") }
    return .holds(Evidence(self))
  }
}
