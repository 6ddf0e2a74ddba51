import EngineAPI

/// Plays a ``ReactiveSchedule`` against a built-in protocol, and records when and where each step
/// happens. The result is a ``Schedule``, which can be saved, edited and replayed.
///
/// A schedule file cannot name single messages or saves. Steps that do are left out, and noise
/// applies to all links.
struct ScheduleResolver<Node: NodeLogic> {
  /// Steps are rounded up to this, which is well below a message's latency.
  private static var resolution: Tick { 100 * Ticks.microsecond }
  /// The linearizability check takes time exponential in the number of open requests.
  private static var openRequestCountMax: Int { 8 }

  private var run: SimulationRun<Node>
  private var roles: [Int]
  private var noise = ReactiveSchedule.Noise.off
  /// Recognizes the activities that depend on the protocol, after each step of a node.
  private let classify: (Node) -> ReactiveSchedule.Activity

  init(_ run: SimulationRun<Node>, classify: @escaping (Node) -> ReactiveSchedule.Activity) {
    (self.run, self.classify, roles) = (run, classify, Array(run.world.members.indices))
  }

  private var nextTime: Tick { (run.world.now / Self.resolution + 1) * Self.resolution }

  consuming func resolve(_ steps: [ReactiveSchedule.Step], into schedule: inout Schedule) {
    for step in steps { perform(step) }
    (schedule.steps, schedule.requests) = (run.steps, run.requests)
    schedule.duration = (run.world.now / Ticks.millisecond + 1) * Ticks.millisecond
  }

  private mutating func perform(_ step: ReactiveSchedule.Step) {
    let roles = roles
    func node(_ role: Int) -> Int { roles[role % roles.count] }
    if let links = step.links(roles: roles) {
      // Healing also ends the noise.
      return inject([.heal] + (links == .heal ? [] : [links]) + (noise == .off ? [] : noiseFaults))
    }
    switch step {
    case .wait(let activity, let milliseconds):
      advance(to: run.world.now + milliseconds * Ticks.millisecond, until: activity)
    case .request(let role, let isWrite, _):
      guard run.history.operations.count(where: { $0.end == nil }) < Self.openRequestCountMax
      else { return }
      run.add(Schedule.Request(time: nextTime, node: node(role), isWrite: isWrite))
      advance(to: nextTime)
    case .crash(let role): inject([.stop(node(role))])
    case .restart(let role): inject([.stop(node(role)), .start(node(role))])
    case .pause(let role): inject([.pause(node(role))])
    case .recover:
      inject(roles.filter { run.world.members[$0].state != .running }.map(Fault.start))
    case .noise(let new) where new != noise:
      noise = new
      inject(noiseFaults)
    default: break
    }
  }

  private var noiseFaults: [Fault] {
    [.lose(percent: Double(noise.lost)), .duplicate(percent: Double(noise.duplicated))]
  }

  private mutating func inject(_ faults: [Fault]) {
    for fault in faults { run.add(Schedule.Step(nextTime, fault)) }
    advance(to: nextTime)
  }

  private mutating func advance(to end: Tick, until awaited: ReactiveSchedule.Activity = []) {
    var cause: Int?
    _ = run.run(until: end) { [classify] world, node in
      var activity = classify(world.members[node].node)
      if !world.effects.messages.isEmpty { activity.insert([.send, .response]) }
      if !world.effects.records.isEmpty { activity.insert(.save) }
      if !world.effects.replies.isEmpty { activity.insert(.reply) }
      guard !activity.isDisjoint(with: awaited) else { return nil }
      cause = node
      return "the awaited activity"
    }
    if let cause { roles = [cause] + roles.filter { $0 != cause } }
  }
}

extension Schedule {
  /// The schedule of `\shake PROTOCOL` for a seed. Of every five, four come from the labs'
  /// generator, and one has busy clients and faults at random times.
  static func generated(_ subject: SimulationSubject, seed: UInt64, duration: Tick) -> Schedule {
    guard seed % 5 > 0 else { return random(subject, seed: seed, duration: duration) }
    let isRing = subject.replication == .quorum
    let plan = ScheduleGenerator.schedule(seed: seed - seed / 5, for: isRing ? .quorums : .log)
    var schedule = Schedule(
      subject, seed: seed, nodeCount: plan.nodeCount, clientCount: 0, duration: 0)
    if isRing {
      ScheduleResolver(RingSimulation.start(schedule)) { _ in [] }
        .resolve(plan.steps, into: &schedule)
      return schedule
    }
    var roles = [RaftNode.Role](repeating: .follower, count: plan.nodeCount)
    var lastApplied = 0
    ScheduleResolver(RaftSimulation.start(schedule)) { node in
      defer { (roles[node.id], lastApplied) = (node.role, max(lastApplied, node.lastApplied)) }
      if node.role != roles[node.id], node.isLeader { return [.newRound, .nextPhase] }
      if node.role != roles[node.id], node.role == .candidate { return .newRound }
      return node.lastApplied > lastApplied ? .apply : []
    }.resolve(plan.steps, into: &schedule)
    return schedule
  }
}
