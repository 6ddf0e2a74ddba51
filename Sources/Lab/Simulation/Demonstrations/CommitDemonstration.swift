import EngineAPI

extension Demonstration {
  static let commitDemonstration = Demonstration(
    name: "2pc", summary: "one transaction on two nodes: all or nothing, and who waits for it"
  ) { CommitExperiment($0).report() }
}

/// Two nodes have a row each, and two more see transactions over both of them through.
private struct CommitExperiment {
  private static let participantCount = 2
  private static let latency = 5 * Ticks.millisecond
  private static let (first, second) = (2, 3)

  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  private func world(
    _ termination: CommitNode.TerminationProtocol,
    _ latency: Latency = .constant(CommitExperiment.latency),
    seed: UInt64? = nil
  ) -> World<CommitNode> {
    var world = World(
      (0..<4).map {
        CommitNode(id: $0, participantCount: Self.participantCount, termination: termination)
      },
      latency: latency, seed: seed ?? settings.seed)
    world.start()
    return world
  }

  // Alone.

  /// - Parameter refusing: the participant that says no, from 1; 0 for none.
  /// - Returns: messages, and records that had to be on a disk before anything was said.
  private func price(refusing: Int) -> (messageCount: Int, recordCount: Int) {
    var world = world(.blocking)
    _ = world.ask(Self.first, for: .write(key: 0, value: refusing))
    world.run(until: Ticks.second)
    return (world.messageCount, world.members.reduce(0) { $0 + $1.disk.records.count })
  }

  // A coordinator that goes.

  private struct Absence {
    static let duration = 2 * Ticks.second

    /// How long each participant's row was locked.
    var lockedFor: [Tick] = [0, 0]
    /// What the client of another transaction was told meanwhile.
    var otherAnswer: Answer?
  }

  /// The coordinator loses power when its decision has reached one participant and not the other,
  /// and is back after two seconds.
  private func absence(_ termination: CommitNode.TerminationProtocol) -> Absence {
    var world = world(termination)
    var absence = Absence()
    let transaction = world.ask(Self.first, for: .write(key: 0, value: 0))
    var (other, starts) = (-1, [Tick?](repeating: nil, count: Self.participantCount))
    var isDecided = false
    while let happening = world.next(until: 5 * Ticks.second) {
      switch happening {
      case .step(Self.first) where !isDecided:
        isDecided = world.members[Self.first].node.outcomes[transaction] != nil
        guard isDecided else { break }
        world.apply(.cut(from: Self.first, to: 1))
        world.wake(at: world.now + 2 * Self.latency, with: 0)
        world.wake(at: world.now + 2 * Self.latency + Absence.duration, with: 1)
      case .wake(0):
        world.stop(Self.first)
        other = world.ask(Self.second, for: .write(key: 0, value: 0))
      case .wake:
        world.apply(.heal)
        world.start(Self.first)
      default: break
      }
      for node in 0..<Self.participantCount {
        let isLocked = world.members[node].node.lockHolder?.transaction == transaction
        if isLocked, starts[node] == nil { starts[node] = world.now }
        if !isLocked, let start = starts[node], absence.lockedFor[node] == 0 {
          absence.lockedFor[node] = world.now - start
        }
      }
      for reply in world.takeReplies() where reply.request == other {
        absence.otherAnswer = reply.answer
      }
    }
    return absence
  }

  // Nodes that restart at any moment, and links that break.

  /// - Returns: in how many runs one node committed what another one aborted, and in how many a row
  ///   stayed locked.
  private func brokenCounts(_ termination: CommitNode.TerminationProtocol, runCount: Int) -> (
    halves: Int, stuck: Int
  ) {
    var random = settings.random(for: "restarts")
    var (halves, stuck) = (0, 0)
    for _ in 0..<runCount {
      var world = world(
        termination, .uniform(Ticks.millisecond, 30 * Ticks.millisecond), seed: random.next())
      for node in world.members.indices {
        world.members[node].disk.latency = .uniform(0, 3 * Ticks.millisecond)
      }
      for coordinator in [Self.first, Self.second] {
        let refusing = random.below(4) == 0 ? 1 + random.below(Self.participantCount) : 0
        _ = world.ask(coordinator, for: .write(key: 0, value: refusing))
      }
      // One node goes down and comes back, one link breaks and is mended.
      let node = random.below(world.nodeCount)
      let link = (random.below(world.nodeCount), random.below(world.nodeCount))
      let start = (1 + random.below(120)) * Ticks.millisecond
      for (number, delay) in [0, random.below(900), random.below(200), 1000].enumerated() {
        world.wake(at: start + delay * Ticks.millisecond, with: number)
      }
      while let happening = world.next(until: 5 * Ticks.second) {
        switch happening {
        case .wake(0): world.stop(node)
        case .wake(1): world.start(node)
        case .wake(2): if link.0 != link.1 { world.apply(.cut(from: link.0, to: link.1)) }
        case .wake: world.apply(.heal)
        case .step, .reply, .nothing: break
        }
      }
      if !CommitAgreement(world).holds { halves += 1 }
      if world.members.contains(where: { $0.node.lockHolder != nil }) { stuck += 1 }
    }
    return (halves, stuck)
  }

  // Without locks.

  /// A flight, a hotel and a car, of which there is none left.
  /// - Returns: messages, for how long others saw bookings that were taken back, and how many stay.
  private func saga() -> (messageCount: Int, visibleFor: Tick, leftCount: Int) {
    var world = World(
      (0...3).map { SagaNode(id: $0, serviceCount: 3, isSoldOut: $0 == 3) },
      latency: .constant(Self.latency), seed: settings.seed)
    world.start()
    _ = world.ask(0, for: .write(key: 0, value: 1))
    var (first, last): (Tick?, Tick) = (nil, 0)
    while world.next(until: Ticks.second) != nil {
      guard world.members.contains(where: \.node.isBooked) else {
        if first != nil, last == 0 { last = world.now }
        continue
      }
      first = first ?? world.now
    }
    return (
      world.messageCount, last - (first ?? last), world.members.count(where: \.node.isBooked)
    )
  }

  // All of it.

  func report() -> DemonstrationReport {
    let (commit, abort) = (price(refusing: 0), price(refusing: 2))
    let (waiting, asking) = (absence(.blocking), absence(.cooperative))
    let count = settings.count(2000, quick: 300)
    let right = brokenCounts(.cooperative, runCount: count)
    let alone = brokenCounts(.heuristicAbort, runCount: count)
    let saga = saga()
    let modelSize = settings.isQuick ? 3 : 5
    let model = CommitModel(participantCount: modelSize).explore()
    let rows = [("waits for the coordinator", waiting), ("asks the other one", asking)].map {
      FigureTable.Row([$0] + $1.lockedFor.map { Ticks.text($0) })
    }
    let absence = Double(Absence.duration) / Double(Ticks.second)
    let blocked = Double(waiting.lockedFor[1]) / Double(Ticks.second)
    return DemonstrationReport(
      "Two nodes have a row each, and a third one sees a transaction over both through. It loses "
        + "power when only the first of them has heard that it is committed.",
      figures: [
        .table(
          FigureTable(
            [
              .init("who has said yes and hears nothing"),
              .init("n1 locked for", alignsRight: true), .init("n2 locked for", alignsRight: true),
            ], rows: rows))
      ],
      verdicts: [
        Verdict("messages of a commit, 4n", commit.messageCount, expected: 8),
        Verdict("records that it has to wait for, 2n + 1", commit.recordCount, expected: 5),
        Verdict("messages if one says no", abort.messageCount, expected: 6),
        Verdict(
          "the row is locked until the coordinator is back", blocked, expected: absence,
          within: 0.25, unit: " s"),
        Verdict(
          "another transaction on that row gets through", holds: waiting.otherAnswer == .done,
          expected: false),
        Verdict("all or nothing, \(count) runs with restarts", holds: right.halves == 0),
        Verdict("no row stays locked", holds: right.stuck == 0),
        Verdict(
          "all or nothing, if whoever hears nothing aborts", holds: alone.halves == 0,
          expected: false),
        Verdict(
          "states that \(modelSize) participants can come to", model.stateCount,
          expected: modelSize == 3 ? 288 : 8832),
        Verdict("all or nothing in each of them", holds: model.isAtomic),
        Verdict("a saga instead, of 3 steps and 2 back: messages", saga.messageCount, expected: 10),
        Verdict(
          "nobody sees what it takes back", holds: saga.visibleFor == 0 && saga.leftCount == 0,
          expected: false),
      ],
      conclusion: "who has said yes has to wait: its row was locked for "
        + "\(Ticks.text(waiting.lockedFor[1])), and for \(Ticks.text(asking.lockedFor[1])) where "
        + "it could ask the other one; a saga locks nothing, and others saw its bookings for "
        + "\(Ticks.text(saga.visibleFor)) before they were taken back")
  }
}
