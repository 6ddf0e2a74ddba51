import EngineAPI
import Experiments
import Simulation

/// What the checks of a workload have found.
package struct LoadFindings: Equatable, Sendable {
  /// What is known of the writes that a read has missed.
  enum Missed: Equatable {
    /// When the last of them was acknowledged.
    case newest(Tick)
    /// A sum shows only how many they are.
    case count(Int)
  }

  package var checkedReads = 0
  /// The reads that missed a write which had been acknowledged before they began.
  package var staleReads = 0
  /// The longest time between such an acknowledgment and the read.
  package var oldestStaleMilliseconds = 0.0
  /// The reads that returned an older value than an earlier read had.
  package var nonMonotonicReads = 0
  /// The writes that a read saw, although they were never acknowledged and are gone.
  package var dirtyReads = 0
  /// The reads of a bank whose balances did not add up.
  package var unbalancedReads = 0
  /// The acknowledged writes that the final read did not find; nil without one.
  package var missingWrites: Int?
  /// Those of them that are known only from a sum, so that another write may have replaced them.
  var missingFromSums = 0
  /// The acknowledged writes that the final read looked for.
  var checkedWrites = 0
  /// Whether no other write can be missing.
  var isMissingExact = true
  /// When the missing writes were acknowledged.
  var lossTimes: [Tick] = []
  /// The increments that took effect more than once.
  package var repeatedWrites = 0
  var checkedMessages = 0
  package var repeatedMessages = 0
  /// The messages that came after one that was sent only after their acknowledgment.
  package var reorderedMessages = 0
  /// Whether some keys or writes were left out, to bound the memory.
  package var isPartial = false
  var hasAbsentKeys = false
  var hasOverwrites = false
  var readsBeforeWriting = false
  /// Why some writes or reads have not been checked.
  var uncheckedReason: String?
  /// The first stale reads, for ``attribute(toLosses:)``.
  private var staleSamples: [StaleRead] = []
  /// The reads that missed only writes which a fault had destroyed. They are not counted as stale.
  package private(set) var readsOfLostWrites = 0
  package var staleWitness: String?
  package var orderWitness: String?
  package var missingWitness: String?
  var dirtyWitness: String?
  var repeatWitness: String?
  var skewWitness: String?
  var totalWitness: String?
  var unknownWitness: String?

  mutating func addStaleRead(
    at start: Tick, age: Tick, missed: Missed, _ witness: @autoclosure () -> String
  ) {
    staleReads += 1
    if staleReads <= StaleRead.sampleCountMax {
      staleSamples.append(
        StaleRead(start: start, age: age, missed: missed, witness: witness()))
    }
    noteOldest(age: age, witness())
  }

  private mutating func noteOldest(age: Tick, _ witness: @autoclosure () -> String) {
    guard staleWitness == nil || Ticks.inMilliseconds(age) > oldestStaleMilliseconds else { return }
    oldestStaleMilliseconds = Ticks.inMilliseconds(age)
    staleWitness = witness()
  }

  /// Separates the reads that missed a lost write from those that a lagging replica has served.
  /// - Parameter losses: the number of lost writes, by the interval of their acknowledgment.
  /// - Returns: when those reads began.
  mutating func attribute(toLosses losses: [Int: Int]) -> [Tick] {
    let intervals = Set(losses.keys).union(lossTimes.map(LoadStatistics.interval))
    guard !intervals.isEmpty || missingFromSums > 0, staleReads == staleSamples.count else {
      return []
    }
    // Nothing shows when one increment replaced another.
    let replacedCount = missingFromSums > losses.values.reduce(0, +) ? missingFromSums : 0
    var times: [Tick] = []
    staleSamples.removeAll { read in
      let now = LoadStatistics.interval(of: read.start)
      let isExplained =
        switch read.missed {
        case .count(let count):
          count <= max(replacedCount, losses.reduce(0) { $0 + ($1.key <= now ? $1.value : 0) })
        case .newest(let time): intervals.contains(LoadStatistics.interval(of: time))
        }
      if isExplained { times.append(read.start) }
      return isExplained
    }
    readsOfLostWrites += times.count
    staleReads = staleSamples.count
    (staleWitness, oldestStaleMilliseconds) = (nil, 0)
    for read in staleSamples { noteOldest(age: read.age, read.witness) }
    return times
  }

  mutating func addNonMonotonicRead(_ witness: @autoclosure () -> String) {
    nonMonotonicReads += 1
    orderWitness = orderWitness ?? witness()
  }

  mutating func add(_ count: FinalCount) {
    missingWrites = (missingWrites ?? 0) + count.missingCount
    if count.isOfSums { missingFromSums += count.missingCount }
    checkedWrites += count.checkedCount
    isMissingExact = isMissingExact && count.isExact
    missingWitness = missingWitness ?? count.witness
    lossTimes += count.times
  }

  /// The totals of two workloads that ran on different data.
  func merged(with other: LoadFindings) -> LoadFindings {
    var sum = oldestStaleMilliseconds < other.oldestStaleMilliseconds ? other : self
    let counts: [WritableKeyPath<LoadFindings, Int>] = [
      \.checkedReads, \.staleReads, \.nonMonotonicReads, \.dirtyReads, \.unbalancedReads,
      \.missingFromSums, \.checkedWrites, \.repeatedWrites, \.checkedMessages, \.repeatedMessages,
      \.reorderedMessages, \.readsOfLostWrites,
    ]
    for path in counts { sum[keyPath: path] = self[keyPath: path] + other[keyPath: path] }
    let flags: [WritableKeyPath<LoadFindings, Bool>] = [
      \.isPartial, \.hasAbsentKeys, \.hasOverwrites, \.readsBeforeWriting,
    ]
    for path in flags { sum[keyPath: path] = self[keyPath: path] || other[keyPath: path] }
    let texts: [WritableKeyPath<LoadFindings, String?>] = [
      \.uncheckedReason, \.orderWitness, \.missingWitness, \.dirtyWitness, \.repeatWitness,
      \.skewWitness, \.totalWitness, \.unknownWitness,
    ]
    for path in texts { sum[keyPath: path] = self[keyPath: path] ?? other[keyPath: path] }
    // Without a final read of both, the sum is known only to be above zero.
    let missing = [missingWrites, other.missingWrites].compactMap(\.self)
    let total = missing.reduce(0, +)
    sum.missingWrites = missing.count == 2 || total > 0 ? total : nil
    sum.isMissingExact = isMissingExact && other.isMissingExact && missing.count == 2
    return sum
  }
}

extension LoadFindings: CustomReflectable {
  package var customMirror: Mirror {
    let order = orderWitness ?? repeatWitness
    let members: KeyValuePairs<String, Any> = [
      "checkedReads": checkedReads, "staleReads": staleReads,
      "readsOfLostWrites": readsOfLostWrites,
      "oldestStaleMilliseconds": oldestStaleMilliseconds, "nonMonotonicReads": nonMonotonicReads,
      "dirtyReads": dirtyReads, "unbalancedReads": unbalancedReads,
      "missingWrites": missingWrites as Any, "repeatedWrites": repeatedWrites,
      "repeatedMessages": repeatedMessages, "reorderedMessages": reorderedMessages,
      "isPartial": isPartial, "staleWitness": staleWitness as Any,
      "orderWitness": order as Any,
      "missingWitness": missingWitness as Any,
    ]
    return Mirror(self, children: members, displayStyle: .struct)
  }
}

/// A read that missed an acknowledged write.
private struct StaleRead: Equatable, Sendable {
  static let sampleCountMax = 10_000

  let start: Tick
  /// The time since that write was acknowledged.
  let age: Tick
  let missed: LoadFindings.Missed
  let witness: String
}

/// A write that has its own value.
struct TrackedWrite: Sendable {
  let key: Int
  let start: Tick
  var acknowledgment: Tick?
  /// When a read first returned it.
  var firstRead: Tick?
}

/// The result of comparing acknowledged writes with the healed data.
package struct FinalCount: Sendable {
  package var checkedCount = 0
  package var missingCount = 0
  /// Whether no other write can be missing.
  package var isExact: Bool
  /// Whether the missing writes are known only from a sum.
  package var isOfSums = false
  package var witness: String?
  /// When the missing writes were acknowledged, if that is known.
  var times: [Tick] = []

  package init(isExact: Bool) { self.isExact = isExact }

  /// Counts a write that the data lacks: as lost if it was acknowledged, and as dirty if it was
  /// only read.
  mutating func add(
    _ write: TrackedWrite, of value: Int, but state: String, _ findings: inout LoadFindings
  ) {
    if let time = write.acknowledgment {
      missingCount += 1
      times.append(time)
      witness =
        witness
        ?? "the write of \(value) was acknowledged at \(Ticks.clockText(time)), but \(state)"
    } else if let time = write.firstRead {
      findings.dirtyReads += 1
      findings.dirtyWitness =
        findings.dirtyWitness
        ?? "a read returned the unacknowledged \(value) at \(Ticks.clockText(time)), but \(state)"
    }
  }
}

extension WorkloadRequest {
  var readText: String { "a read of key \(arguments.key) at \(Ticks.clockText(start))" }
}
