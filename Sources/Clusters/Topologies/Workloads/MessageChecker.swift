import EngineAPI
import Simulation

/// Finds lost, repeated and reordered messages. Every message has its own value.
///
/// **Source:** the total-queue checker of Jepsen.
struct MessageChecker: WorkloadChecker {
  /// Whether a read consumes its message, and all messages have one order.
  private let isQueue: Bool
  private let listedCountMax: Int
  /// By value.
  private var writes: [Int: TrackedWrite] = [:]
  /// When the newest of the received messages was sent, and since when each was the newest.
  private var newest: [(sent: Tick, received: Tick)] = []

  init(_ workload: Workload) {
    isQueue = workload.model == .queue
    listedCountMax = workload.listedCountMax
  }

  var keys: [Int] { [1] }

  mutating func beginWrite(_ request: WorkloadRequest, _ findings: inout LoadFindings) {
    if writes.count >= 2 * WorkloadHistory.writeCountMax {
      let limit = writes.keys.sorted()[writes.count - WorkloadHistory.writeCountMax]
      writes = writes.filter { $0.key >= limit }
      newest = newest.suffix(WorkloadHistory.writeCountMax)
      findings.isPartial = true
    }
    let value = request.arguments.value
    writes[value] =
      writes[value] ?? TrackedWrite(key: isQueue ? 0 : request.arguments.key, start: request.start)
  }

  mutating func acknowledge(_ request: WorkloadRequest, at time: Tick) {
    writes[request.arguments.value]?.acknowledgment = time
  }

  mutating func judge(_ read: WorkloadRequest, at time: Tick, _ findings: inout LoadFindings) {
    findings.checkedReads += 1
    for value in read.numbers.values where isQueue {
      guard let write = writes[value] else { continue }
      writes[value]?.firstRead = write.firstRead ?? time
      let known = newest.last { $0.received < read.start }?.sent ?? .min
      Self.note(value, write, isRepeated: write.firstRead != nil, after: known, &findings)
      if write.start > newest.last?.sent ?? .min { newest.append((write.start, time)) }
    }
  }

  func finalRead(by readers: [(Int) -> ReadNumbers?], _ findings: inout LoadFindings) -> FinalCount?
  {
    guard let values = readers.first?(1)?.values, values.count < listedCountMax else { return nil }
    var seen = Set(writes.filter { $0.value.firstRead != nil }.keys)
    var newest: [Int: Tick] = [:]
    for value in values {
      guard let write = writes[value] else { continue }
      let isRepeated = !seen.insert(value).inserted
      Self.note(value, write, isRepeated: isRepeated, after: newest[write.key] ?? .min, &findings)
      newest[write.key] = max(newest[write.key] ?? .min, write.start)
    }
    var count = FinalCount(isExact: true)
    for (value, write) in writes.sorted(by: { $0.key < $1.key }) where write.acknowledgment != nil {
      count.checkedCount += 1
      if !seen.contains(value) {
        count.add(write, of: value, but: "no consumer can get it", &findings)
      }
    }
    return count
  }

  /// - Parameter newest: when the newest message before it was sent.
  private static func note(
    _ value: Int, _ write: TrackedWrite, isRepeated: Bool, after newest: Tick,
    _ findings: inout LoadFindings
  ) {
    findings.checkedMessages += 1
    if isRepeated {
      findings.repeatedMessages += 1
      findings.repeatWitness = findings.repeatWitness ?? "message \(value) came again"
    } else if let time = write.acknowledgment, time < newest {
      findings.reorderedMessages += 1
      findings.orderWitness =
        findings.orderWitness
        ?? "message \(value), acknowledged at \(Ticks.clockText(time)), came after one that was "
        + "sent at \(Ticks.clockText(newest))"
    }
  }
}
