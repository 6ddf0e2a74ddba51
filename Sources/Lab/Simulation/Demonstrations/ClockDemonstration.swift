import EngineAPI

extension Demonstration {
  static let clockDemonstration = Demonstration(
    name: "clocks", summary: "what came first? wall clocks, hybrid clocks, and one who gives stamps"
  ) { ClockExperiment($0).report() }
}

/// Nodes that send each other messages, with clocks that are wrong: what is stamped later, the
/// sending or the receiving?
private struct ClockExperiment {
  private static let nodeCount = 5
  /// How far a clock is off at most.
  private static let error = 7 * Ticks.millisecond
  private static let latency = 3 * Ticks.millisecond

  private struct Outcome {
    var messageCount = 0
    /// Received before they were sent, by their stamps.
    var wallCount = 0
    var hybridCount = 0
    /// Events that a telephone call joins, and no message.
    var phoneCount = 0
    /// How far a hybrid clock was ahead of the true time.
    var leadMax: Tick = 0
  }

  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  private func play(count: Int) -> Outcome {
    var random = settings.random(for: "clocks")
    var outcome = Outcome()
    // Clocks are set anew now and then, so that each pair of errors comes up.
    while outcome.messageCount < count {
      var clocks = (0..<Self.nodeCount).map { _ in NodeClock() }
      for node in clocks.indices {
        clocks[node].jump(by: random.below(2 * Self.error + 1) - Self.error)
      }
      var stamps = [HybridClock](repeating: HybridClock(), count: Self.nodeCount)
      var now = Ticks.second
      for _ in 0..<20 {
        now += random.below(10 * Ticks.millisecond)
        let from = random.below(Self.nodeCount)
        let to = (from + 1 + random.below(Self.nodeCount - 1)) % Self.nodeCount
        let sent = clocks[from].reading(at: now)
        stamps[from].tick(at: sent)
        let (letter, arrival) = (stamps[from], now + Self.latency)
        // Somebody at another node hears of it by telephone, as soon as the message would come.
        let phone = (to + 1) % Self.nodeCount
        if phone != from {
          var other = stamps[phone]
          other.tick(at: clocks[phone].reading(at: arrival))
          if other < letter { outcome.phoneCount += 1 }
        }
        if clocks[to].reading(at: arrival) < sent { outcome.wallCount += 1 }
        stamps[to].receive(letter, at: clocks[to].reading(at: arrival))
        if stamps[to] < letter { outcome.hybridCount += 1 }
        outcome.leadMax = max(outcome.leadMax, stamps[to].time - arrival)
        outcome.messageCount += 1
      }
    }
    return outcome
  }

  /// Each stamp is asked of one node, which counts.
  /// - Returns: what a stamp takes, and how many were given twice or in the wrong order.
  private func oracle() -> (time: Tick, wrongCount: Int) {
    var world = World(
      (0..<3).map { CounterNode(id: $0) }, latency: .constant(Self.latency), seed: settings.seed)
    world.start()
    var (last, wrongCount, waited) = (-1, 0, 0)
    let count = 100
    for number in 0..<count {
      let start = world.now
      _ = world.ask(1 + number % 2, for: .read(key: 0))
      while world.replies.isEmpty, world.next(until: start + Ticks.second) != nil {}
      waited += world.now - start
      if case .value(let stamp?)? = world.takeReplies().first?.answer {
        if stamp <= last { wrongCount += 1 }
        last = stamp
      } else {
        wrongCount += 1
      }
    }
    return (waited / count, wrongCount)
  }

  func report() -> DemonstrationReport {
    let outcome = play(count: settings.count(400_000, quick: 40_000))
    let count = Double(outcome.messageCount)
    let (wall, phone) = (Double(outcome.wallCount) / count, Double(outcome.phoneCount) / count)
    let oracle = oracle()
    let part = Double(Self.latency) / Double(Self.error)
    let bars = [("wall clocks", wall), ("hybrid clocks", Double(outcome.hybridCount) / count)]
    return DemonstrationReport(
      "Clocks are up to \(Ticks.text(Self.error)) off, and a message takes "
        + "\(Ticks.text(Self.latency)). By their stamps so many came before they were sent:",
      figures: [.bars(bars.map { Bar($0, fraction: $1, text: $1.percent) })],
      verdicts: [
        Verdict(
          "wall clocks: effects before their causes", wall, expected: (2 - part) * (2 - part) / 8,
          within: settings.isQuick ? 0.02 : 0.006, decimals: 3),
        Verdict("hybrid clocks: the same", outcome.hybridCount, expected: 0),
        Verdict(
          "a hybrid clock is ahead by, ms", Ticks.inMilliseconds(outcome.leadMax),
          expected: Ticks.inMilliseconds(Self.error), within: 0.5, decimals: 1),
        Verdict("hybrid clocks order what a telephone joins", holds: phone == 0, expected: false),
        Verdict("stamps of one node that counts: wrong", oracle.wrongCount, expected: 0),
        Verdict(
          "each of those takes, ms", Ticks.inMilliseconds(oracle.time),
          expected: 2 * Ticks.inMilliseconds(Self.latency), within: 0.01),
      ],
      conclusion:
        "\(wall.percent) of the messages came before they were sent; hybrid clocks put right "
        + "what messages join, and a node that counts puts right everything, for a round trip each")
  }
}

/// The first node gives out numbers, and the others ask it for their clients: a timestamp oracle.
private struct CounterNode: NodeLogic {
  enum Message: Equatable, Sendable { case ask(Int), stamp(Int, Int) }
  typealias Changes = Effects<Message, Never>

  let id: Int
  private var count = 0

  init(id: Int) { self.id = id }

  mutating func start(from records: [Never], _ effects: inout Changes) {}
  mutating func wake(_ timer: Int, _ effects: inout Changes) {}
  mutating func take(_ request: ClientRequest, _ effects: inout Changes) {
    effects.send(.ask(request.number), to: 0)
  }

  mutating func receive(_ message: Message, from sender: Int, _ effects: inout Changes) {
    switch message {
    case .ask(let request):
      count += 1
      effects.send(.stamp(request, count), to: sender)
    case .stamp(let request, let stamp): effects.reply(.value(stamp), to: request)
    }
  }

  static func words(for message: Message) -> String {
    switch message {
    case .ask: "what is the time?"
    case .stamp(_, let stamp): "it is \(stamp)"
    }
  }
}
