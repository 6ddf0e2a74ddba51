import EngineAPI
import TestKit
import Testing

@testable import StreamEngine

/// Checks Kafka's delivery guarantees across crashes.
@Suite struct GuaranteeTests {
  /// A delivery guarantee, which determines when the consumer commits.
  private enum DeliveryGuarantee: CaseIterable {
    case atMostOnce, atLeastOnce, exactlyOnce
  }

  @Test func `each delivery guarantee holds across crashes at any point`() {
    forAll(seeds: 8) { random in
      for guarantee in DeliveryGuarantee.allCases {
        if let violation = try Self.violation(of: guarantee, &random) {
          return "\(guarantee): \(violation)"
        }
      }
      return nil
    }
  }

  /// Produces numbered records, processes them in another session, and crashes at random.
  private static func violation(of guarantee: DeliveryGuarantee, _ random: inout SeededRandom)
    throws
    -> String?
  {
    let client = try Client()
    try client.run("topic create in partitions=2 segment.bytes=400")
    try client.run("topic create out")
    var sent: [[String]] = [[], []]
    var handled: [String] = []
    var number = 0
    for _ in 0..<20 + random.below(30) {
      switch random.below(8) {
      case 0...3:
        let partition = random.below(2)
        try client.run("produce in partition=\(partition) r\(number)")
        sent[partition].append("r\(number)")
        number += 1
      case 4...6: try handle(guarantee, client, &random, &handled)
      default: try client.crash(&random)
      }
    }
    // Process the remaining records without crashes, after the transactions of dead producers time
    // out.
    try client.advance(900_000)
    for _ in 0..<number { try handle(guarantee, client, nil, &handled) }
    guard try client.values(of: "in") == sent else { return "records are missing or out of order" }
    let all = sent.flatMap { $0 }.sorted()
    if guarantee == .exactlyOnce {
      handled = try client.values(of: "out", isCommittedOnly: true).flatMap { $0 }
    }
    let once = Set(handled)
    switch guarantee {
    case .atMostOnce: return once.count == handled.count ? nil : "handled twice: \(handled)"
    case .atLeastOnce: return once.sorted() == all ? nil : "not handled: \(handled) of \(all)"
    case .exactlyOnce: return handled.sorted() == all ? nil : "\(handled) of \(all)"
    }
  }

  /// Processes some records, and may crash between any two steps.
  private static func handle(
    _ guarantee: DeliveryGuarantee, _ client: Client, _ random: UnsafeMutablePointer<SeededRandom>?,
    _ handled: inout [String]
  ) throws {
    func mayCrash() throws -> Bool {
      guard let random, random.pointee.chance(1, in: 6) else { return false }
      try client.crash(&random.pointee)
      return true
    }
    let records = try client.run("poll in group=g reset=earliest max=3", as: "worker")
    if try mayCrash() { return }
    switch guarantee {
    case .atMostOnce:
      try client.run("commit", as: "worker")
      if try mayCrash() { return }
      handled += records.map { $0.text("value") }
    case .atLeastOnce:
      handled += records.map { $0.text("value") }
      if try mayCrash() { return }
      try client.run("commit", as: "worker")
    case .exactlyOnce:
      try client.run("transaction init worker", as: "worker")
      try client.run("begin", as: "worker")
      for record in records {
        try client.run("produce out \(record.text("value"))", as: "worker")
        if try mayCrash() { return }
      }
      try client.run("transaction send-offsets", as: "worker")
      if try mayCrash() { return }
      try client.run("commit", as: "worker")
    }
  }

  @Test func `compaction keeps the last value of every key`() {
    forAll(seeds: 15) { random in
      let client = try Client()
      try client.run(
        "topic create t cleanup.policy=compact segment.bytes=300 delete.retention.ms=500")
      var model: [String: String] = [:]
      for number in 0..<30 + random.below(60) {
        let key = "k\(random.below(8))"
        switch random.below(14) {
        case 0: try client.run("log roll t/0")
        case 1: try client.run("log compact t/0")
        case 2: try client.crash(&random)
        case 3: try client.advance(300)
        case 4:
          try client.run("produce t key=\(key)")
          model[key] = nil
        default:
          try client.run("produce t key=\(key) v\(number)")
          model[key] = "v\(number)"
        }
      }
      try client.run("log compact t/0")
      var found: [String: String] = [:]
      let log = try client.engine.broker.topic("t").partitions[0]
      for message in try log.fetch(from: log.startOffset, isCommittedOnly: false).messages {
        let key = String(decoding: message.key ?? [], as: UTF8.self)
        found[key] = message.value.map { String(decoding: $0, as: UTF8.self) }
      }
      return found == model ? nil : "\(found) instead of \(model)"
    }
  }

  @Test func `a partition has one owner in every generation`() {
    forAll(seeds: 20) { random in
      let client = try Client()
      try client.run("broker group.min.session.timeout.ms=100")
      try client.run("topic create a partitions=3")
      try client.run("topic create b partitions=2")
      let assignor = Gen.oneOf(&random, Assignor.allCases).rawValue
      let settings = "group=g session.timeout.ms=100 partition.assignment.strategy=\(assignor)"
      for _ in 0..<30 {
        let session = "s\(random.below(5))"
        switch random.below(8) {
        case 0...2: try client.run("subscribe a b \(settings)", as: session)
        case 3: try client.run("subscribe a \(settings)", as: session)
        case 4: client.close(session)
        case 5: _ = try? client.run("consumer kill", as: session)
        case 6: _ = try? client.run("poll", as: session)
        default: try client.advance(120)
        }
        if let ownershipViolation = Self.ownershipViolation(in: client.engine) {
          return ownershipViolation
        }
      }
      try client.advance(200)
      return Self.ownershipViolation(in: client.engine)
    }
  }

  private static func ownershipViolation(in engine: StreamEngine) -> String? {
    guard let group = engine.broker.groups["g"] else { return nil }
    let owned = group.members.flatMap(\.owned)
    guard Set(owned).count == owned.count else { return "two own a partition: \(group.members)" }
    guard group.state == .stable else { return nil }
    let wanted = Set(group.members.flatMap(\.topics)).flatMap { topic in
      (engine.broker.topics[topic]?.partitions ?? []).map(\.name)
    }
    return Set(owned) == Set(wanted) ? nil : "nobody owns some: \(owned) of \(wanted)"
  }
}
