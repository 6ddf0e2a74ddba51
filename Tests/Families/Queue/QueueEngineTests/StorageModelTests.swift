import EngineAPI
import EngineHost
import TestKit
import Testing

@testable import QueueEngine

/// Compares message lists, pages, the journal and checkpoints together with arrays of messages.
///
/// The queue is lazy, so a few large bodies are enough to make it write pages.
@Suite struct StorageModelTests {
  fileprivate enum Operation {
    case publish(sizes: [Int], priority: Int, isPersistent: Bool)
    /// Fetches messages, and either acknowledges them immediately or leaves them unacknowledged.
    case get(count: Int, isHeld: Bool)
    case settle(position: Int, isRequeued: Bool)
    case purge, recreate, checkpoint, image, restart, crash, undo
  }

  private static func operation(_ random: inout SeededRandom) -> Operation {
    switch random.below(20) {
    case 0...7:
      // An image encodes transient messages as text, which is slow for large ones.
      let isPersistent = random.below(5) > 0
      let choices = [0, 1, 200, 5000] + (isPersistent ? [400_000, 700_000, 1_100_000] : [])
      let sizes = (0...random.below(5)).map { _ in Gen.oneOf(&random, choices) }
      return .publish(sizes: sizes, priority: random.below(5) / 4, isPersistent: isPersistent)
    case 8...10: return .get(count: 1 + random.below(6), isHeld: random.below(3) > 0)
    case 11, 12: return .settle(position: random.below(8), isRequeued: random.below(2) == 0)
    case 13: return Gen.oneOf(&random, [.purge, .recreate, .image])
    default:
      return Gen.oneOf(&random, [.checkpoint, .checkpoint, .image, .restart, .crash, .undo, .undo])
    }
  }

  @Test func `a queue matches its model through paging, reopening and undo`() {
    var pagedStepCount = 0
    forAll(
      seeds: 2, generate: { random in (0..<45).map { _ in Self.operation(&random) } },
      holds: { operations in
        let run = try ModelRun()
        for operation in operations {
          try run.apply(operation)
          if let violation = try run.violation() { return "after \(operation): \(violation)" }
          if try run.broker.wal.pages.livePageCount > 0 { pagedStepCount += 1 }
        }
        return nil
      })
    #expect(pagedStepCount > Effort.size(short: 0, long: 100))
  }

  @Test func `a checkpoint keeps unacknowledged messages ahead of the paged ones`() throws {
    let run = try ModelRun()
    let large = Operation.publish(
      sizes: [800_000, 800_000, 800_000], priority: 0, isPersistent: true)
    for operation in [
      large, large, large, large, .get(count: 5, isHeld: true), .checkpoint, .crash,
    ] {
      try run.apply(operation)
      #expect(try run.violation() == nil)
    }
  }

  @Test func `a quorum queue keeps paged messages that are not marked persistent`() throws {
    let harness = try FamilyHarness(queueEngineFamily)
    _ = harness.run("queue.declare q durable x-queue-type=quorum")
    let queue = try #require(
      (harness.host.engine as? QueueEngine)?.broker.metadata.hosts["/"]?.queues["q"])
    // Quorum queues are never lazy; this makes one page as early as a lazy queue does.
    queue.settings.isLazy = true
    let body = [UInt8](repeating: 0x61, count: 1 << 20)
    let session = try harness.host.hostedSession(named: "main")
    for _ in 0..<3 {
      _ = try harness.host.execute(.words([Array("publish".utf8), [0x71], body]), in: session)
    }
    #expect(!queue.levels[0].pages.isEmpty)
    for line in ["\\checkpoint", "\\restart"] { _ = harness.run(line) }
    #expect(harness.run("rabbitmqctl list_queues -s") == "q\t3")
  }
}

/// A broker with one queue, and the model of that queue.
private final class ModelRun {
  private struct Item: Equatable {
    var id: Int
    var sizeBytes: Int
    var priority: Int
    var isPersistent: Bool
  }

  private struct State {
    /// Ready messages, in delivery order.
    var ready: [Item] = [] {
      didSet { ready.sort { ($1.priority, $0.id) < ($0.priority, $1.id) } }
    }
    var held: [(tag: Int, item: Item)] = []
    var lastTag = 0
  }

  private static let declaration = "queue.declare q durable x-queue-mode=lazy x-max-priority=1"

  private let host: EngineHost
  private var state = State()
  /// The state before each step that `\undo` can revert.
  private var history: [State] = []
  private var lastID = 0

  init() throws {
    host = try FamilyHarness(queueEngineFamily).host
    try run("journal.sync always")
    try run(Self.declaration)
    history = []
  }

  var broker: Broker { get throws { try #require(host.engine as? QueueEngine).broker } }

  /// Runs a command that changes something. The model is updated afterward.
  private func run(_ line: String, body: [UInt8]? = nil) throws {
    history.append(state)
    let words = line.split(separator: " ").map { Array($0.utf8) } + (body.map { [$0] } ?? [])
    _ = try host.execute(.words(words), in: host.hostedSession(named: "main"))
  }

  func apply(_ operation: StorageModelTests.Operation) throws {
    switch operation {
    case .publish(let sizes, let priority, let isPersistent):
      for size in sizes {
        lastID += 1
        try run(
          "basic.publish routing_key=q message_id=\(lastID) priority=\(priority) "
            + "persistent=\(isPersistent)", body: Self.body(lastID, size))
        state.ready.append(
          Item(id: lastID, sizeBytes: size, priority: priority, isPersistent: isPersistent))
      }
    case .get(let count, let isHeld):
      for _ in 0..<min(count, state.ready.count) {
        try run("basic.get q no_ack=\(!isHeld)")
        let item = state.ready.removeFirst()
        state.lastTag += 1
        if isHeld { state.held.append((state.lastTag, item)) }
      }
    case .settle(let position, let isRequeued):
      guard !state.held.isEmpty else { return }
      let index = position % state.held.count
      try run("\(isRequeued ? "basic.nack" : "basic.ack") \(state.held[index].tag)")
      let item = state.held.remove(at: index).item
      if isRequeued { state.ready.append(item) }
    case .purge:
      if !state.ready.isEmpty { try run("queue.purge q") }
      state.ready = []
    case .recreate:
      try run("queue.delete q")
      try run(Self.declaration)
      (state.ready, state.held, history) = ([], [], [])
    case .checkpoint: _ = try host.perform(.checkpoint)
    case .image: host.takeImage()
    case .restart, .crash:
      if case .crash = operation { try host.crash() } else { try host.restart() }
      let kept = (state.ready + state.held.map(\.item)).filter(\.isPersistent)
      (state, history) = (State(), [])
      state.ready = kept
    case .undo:
      guard !history.isEmpty,
        let position = host.journal.undoPosition(stepCount: 1, skipsIdle: true)
      else {
        return
      }
      try host.rewind(to: position)
      state = history.removeLast()
    }
  }

  private static func body(_ id: Int, _ sizeBytes: Int) -> [UInt8] {
    [UInt8](repeating: UInt8(0x61 + id % 26), count: sizeBytes)
  }

  /// Returns the first violated invariant. Reads pages without changing the lists.
  func violation() throws -> String? {
    let broker = try broker
    let queue = try #require(broker.metadata.hosts["/"]?.queues["q"])
    var found: [QueuedMessage] = []
    for list in queue.levels.reversed() {
      var entries: [QueuedMessage] = []
      for part in list.parts {
        switch part {
        case .memory(let some): entries += some
        case .page(let page):
          let some = try broker.wal.pages.read(page)
          if some.count != page.count || Self.size(some) != page.bodySizeBytes { return "\(page)" }
          entries += some
        }
      }
      if list.count != entries.count || list.sizeBytes != Self.size(entries) { return "totals" }
      if list.sizeBytesInMemory != Self.size(list.inMemory.front + list.inMemory.back) {
        return "the size in memory"
      }
      let sequences = entries.map(\.sequence) + [queue.nextSequence]
      if zip(sequences, sequences.dropFirst()).contains(where: >=) { return "order: \(sequences)" }
      found += entries
    }
    let ids = found.map { Int($0.message.properties.fields[field: "message_id"]?.string ?? "") }
    if ids != state.ready.map(\.id) { return "\(ids), not \(state.ready.map(\.id))" }
    for (entry, item) in zip(found, state.ready) {
      let expected = Self.body(item.id, item.sizeBytes)
      if String(decoding: entry.message.body, as: UTF8.self)
        != String(decoding: expected, as: UTF8.self)
      {
        return "the body of \(item.id)"
      }
    }
    if queue.unackedCount != state.held.count { return "\(queue.unackedCount) unacknowledged" }
    let pageCount = queue.levels.reduce(0) { $0 + $1.pages.count }
    if broker.wal.pages.livePageCount != pageCount { return "pages have leaked" }
    let transient = (state.ready + state.held.map(\.item)).filter { !$0.isPersistent }
    let transientSize = transient.reduce(0) { $0 + $1.sizeBytes + 128 }
    return broker.memory.transientSizeBytes == transientSize
      ? nil : "the size of transient messages"
  }

  private static func size(_ entries: [QueuedMessage]) -> Int {
    entries.reduce(0) { $0 + $1.sizeBytes }
  }
}
