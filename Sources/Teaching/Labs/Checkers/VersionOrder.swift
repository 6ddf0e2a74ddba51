import EngineAPI

/// Checks that the history of a register is linearizable, given that every written value is new.
///
/// A general checker takes time exponential in the number of open operations, of which a long
/// schedule has dozens. Here each result names its write, so a write and its reads form a *version*
/// that must be contiguous in any linearization. Successful compare-and-sets join versions into a
/// *chain*, which is contiguous too.
///
///     write(1) read→1 cas(1, 2) read→2     write(3) read→3
///     └─ version 1 ─┘ └─ version 2 ──┘     └─ version 3 ─┘
///     └───────────── chain ──────────┘     └─── chain ───┘
///
/// The history is linearizable if real time contradicts the order within no chain, and no two
/// chains each have an operation that precedes one of the other.
///
/// A `cas` that returned false names no version. It is reported only if the other operations force
/// the register to hold its expected value throughout, so a violation that needs several of them
/// can be missed.
///
/// **Source:** P. Gibbons, E. Korach, "Testing Shared Memories", 1997.
/// - Complexity: O(n²).
struct VersionOrder {
  private struct Access {
    /// The position in the history.
    var index: Int
    var call: Int
    /// `Int.max` if the outcome is unknown.
    var end: Int
    /// The value that it has read, or that a `cas` expects.
    var old: Int?
    var new: Int?
  }

  /// A set of operations, represented by the first to end and the last to begin.
  private struct Zone {
    var first: Access
    var last: Access

    init(_ access: Access) { (first, last) = (access, access) }

    mutating func add(_ access: Access) {
      if access.end < first.end { first = access }
      if access.call > last.call { last = access }
    }

    func mustPrecede(_ other: Zone) -> Bool { first.end < other.last.call }
  }

  private static let initial = Access(index: -1, call: -2, end: -1, new: .min)

  private var writes: [Access] = [initial]
  private var reads: [Int: [Access]] = [:]
  private var mismatches: [Access] = []
  /// The operations that have observed a value, as reads or as compare-and-sets that took effect.
  private var observers: [Access] = []
  private var successors: [Int: Access] = [:]

  /// - Parameter history: operations that have not failed, in the order of their calls.
  /// - Returns: those that show the earliest violation, the last to complete at the end.
  static func violation(in history: [LabOperation]) -> [LabOperation]? {
    guard Self(history, until: .max).conflict() != nil else { return nil }
    let ends = history.compactMap { $0.end?.order }.sorted()
    let count = ends.partitionPoint { Self(history, until: $0).conflict() == nil }
    let cited = Self(history, until: count < ends.count ? ends[count] : .max).conflict() ?? []
    var seen: Set = [initial.index]
    func order(_ access: Access) -> Int { access.end == .max ? access.call : access.end }
    return cited.filter { seen.insert($0.index).inserted }.sorted { order($0) < order($1) }
      .map { history[$0.index] }
  }

  /// The history as it was at `time`.
  private init(_ history: [LabOperation], until time: Int) {
    var observed: Set<Int> = []
    var swaps: [Access] = []
    for (index, operation) in history.enumerated() where operation.call.order <= time {
      let end = operation.end.flatMap { $0.order <= time ? $0.order : nil }
      var access = Access(index: index, call: operation.call.order, end: end ?? .max)
      guard operation.request.name != "read" else {
        guard end != nil else { continue }
        let value = operation.result?.integer ?? .min
        access.old = value
        reads[value, default: []].append(access)
        observers.append(access)
        observed.insert(value)
        continue
      }
      (access.old, access.new) = (operation.request["from"].integer, operation.request.newValue)
      if access.old != nil, end != nil, operation.result == false {
        mismatches.append(access)
      } else {
        writes.append(access)
        if access.old != nil { swaps.append(access) }
      }
    }
    // A `cas` expects an earlier operation's value, so one pass finds all that took effect.
    for swap in swaps.reversed() {
      guard let old = swap.old, let new = swap.new, swap.end < .max || observed.contains(new)
      else { continue }
      observers.append(swap)
      observed.insert(old)
      successors[old] = swap
    }
  }

  private func conflict() -> [Access]? {
    let written = Set(writes.map(\.new))
    for observer in observers {
      guard let old = observer.old, written.contains(old) else { return [observer] }
      if observer.new != nil, let rival = successors[old], rival.index != observer.index {
        return [rival, observer]
      }
    }
    var chains: [(zone: Zone, steps: [[Access]])] = []
    for head in writes where head.old == nil {
      var (zone, steps, next) = (Zone(head), [[Access]](), Optional(head))
      while let write = next, let value = write.new {
        for step in [[write], reads[value] ?? []] {
          if let early = step.first(where: { $0.end < zone.last.call }) {
            return [early, zone.last]
          }
          for access in step { zone.add(access) }
          steps.append(step)
        }
        next = successors[value]
      }
      for (other, _) in chains where other.mustPrecede(zone) && zone.mustPrecede(other) {
        return [other.first, other.last, zone.first, zone.last]
      }
      chains.append((zone, steps))
    }
    return mismatches.lazy.compactMap { conflict(of: $0, chains) }.first
  }

  /// Looks for proof that the expected value was written before the `cas`, and outlasted it.
  private func conflict(of mismatch: Access, _ chains: [(zone: Zone, steps: [[Access]])])
    -> [Access]?
  {
    for (number, chain) in chains.enumerated() {
      guard let start = chain.steps.firstIndex(where: { $0.first?.new == mismatch.old }),
        let before = chain.steps[start...].joined().first(where: { $0.end < mismatch.call })
      else { continue }
      if let after = chain.steps.prefix(start + 3).joined().first(where: { $0.call > mismatch.end })
      {
        return [before, mismatch, after]
      }
      let mayBeReplaced =
        writes.contains { $0.old == mismatch.old && $0.call < mismatch.end }
        || chains.indices.contains {
          $0 != number && chains[$0].steps[0][0].call < mismatch.end
            && !chains[$0].zone.mustPrecede(chain.zone)
        }
      return mayBeReplaced ? nil : [before, mismatch]
    }
    return nil
  }
}
