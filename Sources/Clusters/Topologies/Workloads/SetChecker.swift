import EngineAPI
import Simulation

/// Finds the lost, stale, dirty and unknown elements of sets. Every element is added once.
///
/// **Source:** the set-full checker of Jepsen.
struct SetChecker: WorkloadChecker {
  /// The elements from before the load.
  private var initial: Set<Int>
  private let listedCountMax: Int
  private var lastValue: Int
  /// By value.
  private var writes: [Int: TrackedWrite] = [:]
  /// By key: the acknowledged elements, the earliest first.
  private var acknowledged: [Int: [(value: Int, time: Tick)]] = [:]

  init(_ workload: Workload, initial: [Int: [Int]]) {
    listedCountMax = workload.listedCountMax
    self.initial = Set(initial.values.joined())
    lastValue = self.initial.max() ?? 0
  }

  mutating func adopt(_ values: [Int: [Int]]) {
    initial.formUnion(values.values.joined().filter { writes[$0] == nil })
  }

  var keys: [Int] { Set(writes.values.map(\.key)).sorted() }

  mutating func beginWrite(_ request: WorkloadRequest, _ findings: inout LoadFindings) {
    lastValue = request.arguments.value
    guard writes.count < WorkloadHistory.writeCountMax else { return findings.isPartial = true }
    writes[lastValue] = TrackedWrite(key: request.arguments.key, start: request.start)
  }

  mutating func acknowledge(_ request: WorkloadRequest, at time: Tick) {
    let value = request.arguments.value
    guard writes[value] != nil else { return }
    writes[value]?.acknowledgment = time
    acknowledged[request.arguments.key, default: []].append((value, time))
  }

  mutating func judge(_ read: WorkloadRequest, at time: Tick, _ findings: inout LoadFindings) {
    guard read.numbers.values.count < listedCountMax else { return findings.isPartial = true }
    let key = read.arguments.key
    let found = elements(read.numbers.values, of: key, in: read.readText, &findings)
    for value in found where writes[value]?.firstRead == nil { writes[value]?.firstRead = time }
    findings.checkedReads += 1
    let missed = acknowledged[key]?.filter { $0.time < read.start && !found.contains($0.value) }
    guard let oldest = missed?.first, let newest = missed?.last else { return }
    findings.addStaleRead(
      at: read.start, age: read.start - oldest.time, missed: .newest(newest.time),
      "\(read.readText) missed \(newest.value), which had been acknowledged at "
        + Ticks.clockText(newest.time))
  }

  func finalRead(by readers: [(Int) -> ReadNumbers?], _ findings: inout LoadFindings) -> FinalCount?
  {
    var found: Set<Int> = []
    for key in keys {
      for read in readers {
        guard let values = read(key)?.values, values.count < listedCountMax else { return nil }
        found.formUnion(elements(values, of: key, in: "the final read of key \(key)", &findings))
      }
    }
    var count = FinalCount(isExact: true)
    for (value, write) in writes.sorted(by: { $0.key < $1.key }) {
      if write.acknowledgment != nil { count.checkedCount += 1 }
      if !found.contains(value) {
        count.add(write, of: value, but: "set \(write.key) lacks it", &findings)
      }
    }
    return count
  }

  /// Notes the elements that no client has added to this set, or that it has twice.
  private func elements(
    _ values: [Int], of key: Int, in read: @autoclosure () -> String,
    _ findings: inout LoadFindings
  ) -> Set<Int> {
    var found: Set<Int> = []
    for value in values where !initial.contains(value) {
      let isRepeated = !found.insert(value).inserted
      guard isRepeated || value > lastValue || writes[value]?.key ?? key != key else { continue }
      findings.unknownWitness =
        findings.unknownWitness
        ?? "\(read()) returned \(value)\(isRepeated ? " twice" : ", which no client added")"
    }
    return found
  }
}
