import EngineAPI
import TestKit
import Testing

@testable import QueueEngine

/// Checks RabbitMQ's delivery guarantees across broker crashes.
@Suite struct GuaranteeTests {
  @Test func `messages are delivered in order and as often as guaranteed`() throws {
    var totals = Run.Totals()
    forAll(seeds: 20) { random in
      let run = try Run(isStrict: random.chance(1, in: 2), seed: random.next())
      return try run.violation(&random, &totals)
    }
    #expect(totals.crashCount > 0 && totals.redeliveredCount > 0)
    print("queue: \(totals)")
  }

  @Test func `a quorum queue limits a consumer without a prefetch count`() throws {
    let engine = try QueueEngine(
      Environment(time: VirtualClock(), disk: MemoryDisk(), interrupt: InterruptFlag(), seed: 1))
    let session = engine.openSession(named: "main")
    _ = try session.execute("queue.declare q durable x-queue-type=quorum")
    for _ in 0..<2002 { _ = try session.execute("publish q m") }
    let queue = try #require(engine.broker.queues.all.first)
    _ = try session.execute("consume q")
    #expect(queue.readyCount == 2)
    _ = try session.execute("ack")
    #expect(queue.readyCount == 1)
  }
}

/// A broker that crashes at random, a publisher that waits for confirms, and two consumers: one
/// acknowledges manually after processing, and the other uses automatic acknowledgment.
private final class Run {
  struct Totals: CustomStringConvertible {
    var confirmedCount = 0, deliveredCount = 0, redeliveredCount = 0, crashCount = 0

    var description: String {
      "\(confirmedCount) confirmed, \(deliveredCount) delivered, \(redeliveredCount) of them again, "
        + "\(crashCount) power cuts"
    }
  }

  private let disk = MemoryDisk()
  private let clock = VirtualClock()
  private let isStrict: Bool
  private let seed: UInt64
  private var engine: QueueEngine
  private var sessions: [String: any Session] = [:]
  private var lastNumber = 0
  /// Confirmed message numbers, by queue.
  private var confirmed: [String: Set<Int>] = ["work": [], "auto": []]
  /// The delivery count of each message, by queue.
  private var seen: [String: [Int: Int]] = ["work": [:], "auto": [:]]
  private var held: [(tag: Int64, number: Int)] = []
  /// The number of the latest first-time delivery, by queue.
  private var newest = ["work": 0, "auto": 0]
  /// Messages whose acknowledgment is durable.
  private var settled: Set<Int> = []
  private var firstViolation: String?

  /// - Parameter isStrict: whether every change is synced to disk before it returns.
  init(isStrict: Bool, seed: UInt64) throws {
    self.isStrict = isStrict
    self.seed = seed
    engine = try Self.open(disk, clock, seed)
    if isStrict { try execute("main", "journal.sync always") }
    for queue in ["work", "auto"] { try execute("main", "queue.declare \(queue) durable") }
  }

  private static func open(_ disk: MemoryDisk, _ clock: VirtualClock, _ seed: UInt64) throws
    -> QueueEngine
  {
    try QueueEngine(Environment(time: clock, disk: disk, interrupt: InterruptFlag(), seed: seed))
  }

  @discardableResult
  private func execute(_ name: String, _ line: String) throws -> Outcome {
    let session = sessions[name] ?? engine.openSession(named: name)
    sessions[name] = session
    try engine.advance()
    return try session.execute(line)
  }

  func violation(_ random: inout SeededRandom, _ totals: inout Totals) throws -> String? {
    try connect(&random)
    for _ in 0..<80 where firstViolation == nil {
      switch random.below(20) {
      case 0...8: try publish(random.chance(1, in: 3) ? "auto" : "work", &totals)
      case 9...15: try settle(&random)
      case 16: clock.advance(byMilliseconds: Int64(random.below(300)))
      case 17: _ = try engine.perform(.checkpoint)
      case 18:
        try disk.crash()
        totals.crashCount += 1
        try reopen(&random)
      default:
        sessions.removeValue(forKey: "worker")?.close()
        held = []
        try connect(&random)
      }
      read(&totals)
    }
    // Finally, process all outstanding deliveries.
    while firstViolation == nil, !held.isEmpty {
      try settle(&random)
      read(&totals)
    }
    return firstViolation ?? missing()
  }

  private func missing() -> String? {
    for (queue, numbers) in confirmed {
      let lost = numbers.filter { seen[queue]?[$0] == nil }
      if !lost.isEmpty { return "confirmed and lost in \(queue): \(lost.sorted())" }
    }
    return nil
  }

  private func reopen(_ random: inout SeededRandom) throws {
    sessions = [:]
    held = []
    engine = try Self.open(disk, clock, seed)
    try connect(&random)
  }

  private func connect(_ random: inout SeededRandom) throws {
    try execute("publisher", "confirm.select")
    guard sessions["worker"] == nil else { return }
    try execute("worker", "basic.qos prefetch_count=\(1 + random.below(4))")
    try execute("worker", "basic.consume work consumer_tag=work")
    try execute("worker", "basic.consume auto consumer_tag=auto no_ack")
  }

  private func publish(_ queue: String, _ totals: inout Totals) throws {
    lastNumber += 1
    let outcome = try execute("publisher", "publish \(queue) \(lastNumber) persistent")
    guard case .records(let records) = outcome, records.first?.fields.first?.value == .text("ack")
    else {
      firstViolation = "no confirm for \(lastNumber)"
      return
    }
    confirmed[queue]?.insert(lastNumber)
    totals.confirmedCount += 1
  }

  private func settle(_ random: inout SeededRandom) throws {
    guard !held.isEmpty else { return }
    let (tag, number) = held.remove(at: random.below(held.count))
    if random.chance(1, in: 5) {
      try execute("worker", "basic.nack \(tag)")
    } else {
      try execute("worker", "basic.ack \(tag)")
      if isStrict { settled.insert(number) }
    }
  }

  /// Consumes and checks the broker's deliveries.
  private func read(_ totals: inout Totals) {
    for case .pushed(.record(let record), _) in engine.events.take() {
      guard case .text(let queue)? = record[field: "deliver"],
        let number = Int(record.text("body")),
        case .int64(let tag)? = record[field: "delivery_tag"]
      else { continue }
      totals.deliveredCount += 1
      let isAgain = record[field: "redelivered"] == .boolean(true)
      let count = seen[queue]?[number] ?? 0
      seen[queue]?[number] = count + 1
      if queue == "work" { held.append((tag, number)) }
      if isAgain {
        totals.redeliveredCount += 1
      } else if number < newest[queue] ?? 0, isStrict {
        firstViolation = "\(number) came for the first time behind \(newest[queue] ?? 0)"
      }
      newest[queue] = max(newest[queue] ?? 0, isAgain ? 0 : number)
      guard isStrict, count > 0 else { continue }
      if queue == "auto" { firstViolation = "\(number) came twice, and at most once was promised" }
      if !isAgain { firstViolation = "\(number) came again and is not marked as redelivered" }
      if settled.contains(number) { firstViolation = "\(number) was acknowledged and came again" }
    }
  }
}
