import EngineAPI
import Experiments
import Simulation

/// Checks the reads of registers as they arrive, and remembers the writes for a final read.
///
///     write 41 ├──┤   write 45 ├──┤   read ├── 41 ──┤      stale: 45 had replaced 41
///
/// Every write has its own value, so a read names the write that it saw.
///
/// **Source:** Gibbons and Korach, "Testing Shared Memories", SIAM J. Comput. 26(4), 1997.
struct RegisterChecker: WorkloadChecker {
  private let allowsAbsentKeys: Bool
  /// By value.
  private var writes: [Int: TrackedWrite] = [:]
  private var writtenKeys: Set<Int> = []
  /// The order that acknowledgments prove, and the order that reads prove as well.
  private var (acknowledged, observed) = (VersionOrder(), VersionOrder())
  /// By key: the latest write that a read has returned, with its start and the end of that read.
  private var newestRead: [Int: (value: Int, start: Tick, time: Tick)] = [:]

  init(allowsAbsentKeys: Bool) { self.allowsAbsentKeys = allowsAbsentKeys }

  var keys: [Int] { writtenKeys.sorted() }

  mutating func beginWrite(_ request: WorkloadRequest, _ findings: inout LoadFindings) {
    let key = request.arguments.key
    guard writtenKeys.count < WorkloadHistory.keyCountMax || writtenKeys.contains(key) else {
      return findings.isPartial = true
    }
    if !writtenKeys.insert(key).inserted { findings.hasOverwrites = true }
    if writes.count >= 2 * WorkloadHistory.writeCountMax {
      forgetOlderHalf()
      findings.isPartial = true
    }
    writes[request.arguments.value] = TrackedWrite(key: key, start: request.start)
  }

  mutating func acknowledge(_ request: WorkloadRequest, at time: Tick) {
    let value = request.arguments.value
    guard let write = writes[value] else { return }
    writes[value]?.acknowledgment = time
    acknowledged.confirm(value, of: write.key, from: write.start, to: time)
    observed.confirm(value, of: write.key, from: write.start, to: time)
  }

  /// The versions that a read returned. A value that this load did not write is the initial one.
  private func versions(_ values: [Int], of key: Int) -> [Int] {
    let own = values.filter { writes[$0]?.key == key }
    return own.isEmpty ? [VersionOrder.initial(of: key)] : own
  }

  /// A read of concurrent versions, as Dynamo returns them, is as fresh as the newest one.
  mutating func judge(_ read: WorkloadRequest, at time: Tick, _ findings: inout LoadFindings) {
    guard read.numbers.isFound || !allowsAbsentKeys else { return }
    let (key, values) = (read.arguments.key, read.numbers.values)
    let versions = versions(values, of: key)
    func missed(in order: VersionOrder) -> VersionOrder.Replacement? {
      let all = versions.compactMap { order.replacement(of: $0, before: read.start) }
      return all.count == versions.count ? all.max { $0.time < $1.time } : nil
    }
    func witness(_ reason: String) -> String {
      "\(read.readText) returned \(values.first.map { "\($0)" } ?? "nothing"), although \(reason)"
    }
    findings.checkedReads += 1
    if let newer = missed(in: acknowledged) {
      let reason =
        "the write of \(newer.value) had been acknowledged at \(Ticks.clockText(newer.time))"
      findings.addStaleRead(
        at: read.start, age: read.start - newer.time, missed: .newest(newer.time), witness(reason))
      guard let seen = newestRead[key], seen.time < read.start,
        versions.allSatisfy({ writes[$0].map { $0.acknowledgment ?? .max } ?? .min < seen.start })
      else { return }
      findings.addNonMonotonicRead(witness("an earlier read had returned the newer \(seen.value)"))
    } else if let newer = missed(in: observed) {
      findings.addNonMonotonicRead(witness("an earlier read had returned the newer \(newer.value)"))
    } else if versions.count == 1, versions[0] > 0 {
      observed.confirm(versions[0], of: key, from: read.start, to: time)
      if let start = writes[versions[0]]?.start, start > newestRead[key]?.start ?? .min {
        newestRead[key] = (versions[0], start, time)
      }
      let first = writes[versions[0]]?.firstRead
      writes[versions[0]]?.firstRead = first ?? time
    }
  }

  func finalRead(by readers: [(Int) -> ReadNumbers?], _ findings: inout LoadFindings) -> FinalCount?
  {
    let visible = writes.filter { $0.value.acknowledgment != nil || $0.value.firstRead != nil }
    let byKey = Dictionary(grouping: visible.sorted { $0.key < $1.key }, by: \.value.key)
    var count = FinalCount(isExact: !findings.hasOverwrites)
    for (key, own) in byKey.sorted(by: { $0.key < $1.key }) {
      var (rest, found) = (own, ReadNumbers())
      for read in readers where !rest.isEmpty {
        guard let numbers = read(key) else { return nil }
        if numbers.isFound { found = numbers }
        // A write that was never acknowledged may have taken effect at any later time.
        let stored = versions(numbers.values, of: key).map { version in
          writes[version].map { $0.acknowledgment ?? .max } ?? .min
        }
        rest.removeAll { $0.value.start <= stored.max() ?? .min }
      }
      guard found.isFound || !allowsAbsentKeys else {
        findings.hasAbsentKeys = true
        continue
      }
      count.checkedCount += own.count { $0.value.acknowledgment != nil }
      let state =
        found.values.first.map { "key \(key) still has the older \($0)" }
        ?? "key \(key) has no value"
      for (value, write) in rest { count.add(write, of: value, but: state, &findings) }
    }
    return count
  }

  /// The newest version of each key stays, because later reads should return it.
  private mutating func forgetOlderHalf() {
    let limit = writes.keys.sorted()[writes.count - WorkloadHistory.writeCountMax]
    let current = acknowledged.currentValues.union(observed.currentValues)
    writes = writes.filter { $0.key >= limit || current.contains($0.key) }
    acknowledged.forget { [writes] in writes[$0] == nil }
    observed.forget { [writes] in writes[$0] == nil }
  }
}

/// Which versions of each key are known to have been replaced, and since when.
private struct VersionOrder: Sendable {
  typealias Replacement = (value: Int, time: Tick)

  /// By key: the versions that nothing is known to follow, with the time by which each was stored.
  private var current: [Int: [(value: Int, time: Tick)]] = [:]
  private var replacements: [Int: Replacement] = [:]

  /// Stands for whatever a key held before the load.
  static func initial(of key: Int) -> Int { -key }

  var currentValues: Set<Int> { Set(current.values.joined().map(\.value)) }

  func replacement(of value: Int, before time: Tick) -> Replacement? {
    replacements[value].flatMap { $0.time < time ? $0 : nil }
  }

  /// Records that a key had this value at some instant between two times.
  mutating func confirm(_ value: Int, of key: Int, from start: Tick, to end: Tick) {
    guard replacements[value] == nil else { return }
    var versions = current[key] ?? [(Self.initial(of: key), .min)]
    let time = versions.first { $0.value == value }?.time ?? end
    for old in versions where old.value != value && old.time < start {
      replacements[old.value] = (value, time)
    }
    versions.removeAll { $0.value == value || $0.time < start }
    current[key] = versions + [(value, time)]
  }

  mutating func forget(where isOld: (Int) -> Bool) {
    replacements = replacements.filter { $0.key < 0 || !isOld($0.key) }
  }
}
