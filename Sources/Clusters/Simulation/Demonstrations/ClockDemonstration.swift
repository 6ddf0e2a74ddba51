import EngineAPI

private let skew = Demonstration.Parameter.duration(
  "skew", milliseconds: 7, in: 0...500, "largest error of a clock, in either direction")
private let latency = Demonstration.Parameter.duration(
  "latency", milliseconds: 3, in: 1...100, "one-way network latency")

extension Demonstration {
  static let clockDemonstration = Demonstration(
    name: "clocks", summary: "ordering events: wall clocks, hybrid clocks and a timestamp oracle",
    source: .model, parameters: [skew, latency]
  ) { ClockExperiment($0).report() }
}

/// Nodes with skewed clocks timestamp the sending and the receipt of each message.
private struct ClockExperiment {
  private static let nodeCount = 5
  private static let loggedCount = 20

  private struct Outcome {
    var messageCount = 0
    /// The number of messages whose receive timestamp precedes their send timestamp, per clock
    /// type.
    var wallCount = 0
    var hybridCount = 0
    /// Reversed pairs of events that are linked outside the system, as by a phone call.
    var phoneCount = 0
    /// The most that a hybrid logical clock ran ahead of true time.
    var leadMax: Tick = 0
    var log = StepLog(
      "timestamps of the first messages",
      headings: ["message", "sent", "received (wall)", "received (hybrid)"])
  }

  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  private func play(count: Int) -> Outcome {
    var random = settings.random(for: "clocks")
    var outcome = Outcome()
    // Redraw the clock offsets periodically, to sample many combinations of skew.
    while outcome.messageCount < count {
      var clocks = (0..<Self.nodeCount).map { _ in NodeClock() }
      for node in clocks.indices {
        clocks[node].jump(by: random.below(2 * settings[skew] + 1) - settings[skew])
      }
      var stamps = [HybridClock](repeating: HybridClock(), count: Self.nodeCount)
      var now = Ticks.second
      for _ in 0..<20 {
        now += random.below(10 * Ticks.millisecond)
        let from = random.below(Self.nodeCount)
        let to = (from + 1 + random.below(Self.nodeCount - 1)) % Self.nodeCount
        let sent = clocks[from].reading(at: now)
        stamps[from].tick(at: sent)
        let (letter, arrival) = (stamps[from], now + settings[latency])
        // A user at another node learns of the event by phone, at the time that the message
        // arrives.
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
        if outcome.messageCount < Self.loggedCount {
          Self.log(
            (from, to), sent: sent, received: clocks[to].reading(at: arrival), hybrid: stamps[to],
            in: &outcome.log)
        }
        outcome.messageCount += 1
      }
    }
    return outcome
  }

  private static func log(
    _ route: (from: Int, to: Int), sent: Tick, received: Tick, hybrid: HybridClock,
    in log: inout StepLog
  ) {
    func text(_ time: Tick) -> String {
      Math.format(Ticks.inMilliseconds(time), decimals: 1) + " ms"
    }
    let name = "n\(route.from + 1) → n\(route.to + 1)"
    let isReversed = received < sent
    log.add(
      "\(name): by the wall clocks, it arrives \(isReversed ? "before" : "after") it was sent",
      [
        "\(name)", "\(text(sent))",
        isReversed ? "\(text(received) + " ✗", .bad)" : "\(text(received))",
        "\(text(hybrid.time), .good)",
      ], isFault: isReversed)
  }

  /// The time that a node needs to get a timestamp from an oracle.
  private func oracleLatency() -> Tick {
    var world = World(
      (0..<2).map { CounterNode(id: $0) }, latency: .constant(settings[latency]),
      seed: settings.seed)
    world.start()
    _ = world.submit(1, for: .read(key: 0))
    while world.replies.isEmpty, world.next(until: Ticks.second) != nil {}
    return world.now
  }

  func report() -> DemonstrationReport {
    let outcome = play(count: settings.count(400_000, quick: 40_000))
    let count = Double(outcome.messageCount)
    let wall = Double(outcome.wallCount) / count
    // The difference of two uniform errors has a triangular distribution.
    let ratio = min(2, Double(settings[latency]) / Double(max(1, settings[skew])))
    let shares = [("wall clocks", wall), ("hybrid clocks", Double(outcome.hybridCount) / count)]
    let bars = shares.map { Bar($0, fraction: $1, text: $1.percent, role: $1 == 0 ? .good : .bad) }
    let oracle = Ticks.text(oracleLatency())
    return DemonstrationReport(
      "Clocks are off by up to \(Ticks.text(settings[skew])), and a message takes "
        + "\(Ticks.text(settings[latency])). The bars show the messages whose timestamps say that "
        + "they arrived before they were sent.",
      figures: [.bars(bars)],
      verdicts: [
        Verdict(
          "wall clocks: share reversed", wall, expected: (2 - ratio) * (2 - ratio) / 8,
          within: settings.isQuick ? 0.02 : 0.006, decimals: 3),
        Verdict("hybrid clocks: messages reversed", outcome.hybridCount, expected: 0),
        Verdict(
          "hybrid clocks: lead over true time", Ticks.text(outcome.leadMax),
          rule: "≤ \(Ticks.text(settings[skew]))", isAsExpected: outcome.leadMax <= settings[skew]),
        Verdict(
          "hybrid clocks: external consistency", holds: outcome.phoneCount == 0, expected: false
        ).only(if: ratio < 1.5),
      ],
      conclusion: "wall clocks reversed \(wall.percent) of the messages; hybrid logical clocks "
        + "order events linked by messages, but not those linked outside the system; a timestamp "
        + "oracle orders all events, at \(oracle) per timestamp",
      frames: outcome.log.frames
    ).adding(
      .text("A timestamp from an oracle takes \(oracle), one round trip."), from: .simulation)
  }
}

/// A timestamp oracle: the first node issues increasing numbers to the others.
private struct CounterNode: NodeLogic {
  enum Message: Equatable, Sendable { case ask(Int), stamp(Int, Int) }
  typealias Changes = Effects<Message, Never>

  let id: Int
  private var count = 0

  init(id: Int) { self.id = id }

  mutating func start(from records: [Never], _ effects: inout Changes) {}
  mutating func wake(_ timer: Int, _ effects: inout Changes) {}
  mutating func handle(_ request: ClientRequest, _ effects: inout Changes) {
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

  static func summary(for message: Message) -> String {
    switch message {
    case .ask: "timestamp request"
    case .stamp(_, let stamp): "timestamp \(stamp)"
    }
  }
}
