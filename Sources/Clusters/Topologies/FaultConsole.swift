import EngineAPI
import Simulation

/// The session that runs cluster commands, such as `\stop` and `\advance`.
final class FaultConsole: Session {
  let name = ClusterCommand.sessionName
  let engine: ClusterEngine
  var cluster: Cluster { engine.cluster }

  init(_ engine: ClusterEngine) { self.engine = engine }

  func extent(of text: Span<UInt8>, isAtEnd: Bool) -> StatementExtent { .line(of: text, isAtEnd) }

  func execute(_ statement: Span<UInt8>, parameters: Parameters) throws(EngineError) -> Outcome {
    let text = statement.withUnsafeBufferPointer { String(decoding: $0, as: UTF8.self) }
    return try run(try ClusterCommand(line: text))
  }

  func execute(words: [[UInt8]]) throws(EngineError) -> Outcome {
    var words = words.map { String(decoding: $0, as: UTF8.self) }
    if words.first?.first == "\\" { words[0].removeFirst() }
    return try run(try ClusterCommand(parsing: words))
  }

  func execute(request: any Request) throws(EngineError) -> Outcome {
    guard let command = request as? ClusterCommand else {
      return try execute(words: request.storedWords)
    }
    return try run(command)
  }

  func run(_ command: ClusterCommand) throws(EngineError) -> Outcome {
    switch command {
    case .inject(let fault): return try inject(fault)
    case .partitionClients(let fault): return try partitionClients(fault)
    case .stop(let name, let mode): return try stop(name, mode)
    case .stopDuringCommit(let name, let phase):
      return try each(of: name) { (node) throws(EngineError) in
        try runInModel(.stopDuringCommit(node.name, phase))
      }
    case .disk(let name, let fault):
      return try each(of: name) { (node) throws(EngineError) in try apply(fault, to: node) }
    case .loseMessage(let from, let to): return try loseMessages(from: from, to: to)
    case .align(let names): return try align(names)
    case .join: return try change(engine.model.join)
    case .leave(let name): return try leave(try cluster.node(named: name).id)
    case .split, .lead, .merge: return try runInModel(command)
    case .step(let count):
      let lines = try lines(after: 60 * Ticks.second, countMax: count ?? 1)
      return .tag(formatted(lines), notices: [])
    case .advance(let duration): return try advance(by: duration.value)
    case .settle(let limit): return try settle(within: limit?.value ?? ClusterCommand.settleLimit)
    case .run(let duration, let stopsAtEvent, let isPreview, let holdsClocks):
      let (changes, heldClocks) = (cluster.changes, cluster.network.holdsClocks)
      cluster.network.holdsClocks = heldClocks || holdsClocks
      defer {
        cluster.network.holdsClocks = heldClocks
        if isPreview { cluster.changes = changes }
      }
      return try advance(by: duration, stopsAtEvent: stopsAtEvent)
    case .setClocks(let elapsed):
      cluster.network.elapsed = elapsed
      try engine.capabilities.storage?.save()
    case .unplug(let name):
      cluster.network.unplugged.insert(try cluster.node(named: name).id)
      cluster.changes += 1
    case .failOver(let name):
      let node = try cluster.node(named: name).id
      _ = try traced { () throws(EngineError) in try cluster.failOver(from: node) }
    case .serve(let mode, let addresses):
      cluster.network.addresses = addresses
      cluster.network.followsClock = mode == .real
      cluster.network.holdsClocks = mode != .virtual
    }
    return .tag("", notices: [])
  }

  /// Runs a command that only some topologies have.
  private func runInModel(_ command: ClusterCommand) throws(EngineError) -> Outcome {
    if let outcome = try engine.capabilities.commands?.run(command) { return outcome }
    if case .lead = command {
      throw .cluster(
        "this command needs the spanner topology",
        hint: "`\\topology FAMILY spanner` divides tables into replicated ranges.")
    }
    throw .cluster(
      "this command needs a sharded topology",
      hint: "`\\topology FAMILY sharded` distributes rows across shards.")
  }

  private func leave(_ node: Int) throws(EngineError) -> Outcome {
    guard engine.model.memberNodes.count > 1 else {
      throw .cluster("the last node cannot leave the cluster")
    }
    return try change { () throws(EngineError) in
      let wasRunning = cluster.isRunning(node)
      try engine.model.leave(node)
      if !wasRunning { cluster.ledger.noteUntracked("writes that only a removed node held") }
    }
  }

  /// Changes the cluster, and gives the resulting messages a few milliseconds to arrive.
  func change(_ work: () throws(EngineError) -> Void) throws(EngineError) -> Outcome {
    // Even a failed join alters the cluster.
    cluster.changes += 1
    do {
      let activity = Activity()
      cluster.network.activity = activity
      defer {
        cluster.network.activity = nil
        cluster.wait(atMost: cluster.pacing.afterCommand) { activity.inFlightCount == 0 }
      }
      try cluster.uninterrupted(work)
    }
    return .view(name: "nodes", engine.model.nodesView)
  }

  /// Runs the cluster, and returns the nodes' remarks.
  /// - Parameter countMax: also lists messages, and stops after this many lines.
  private func lines(after duration: Tick, countMax: Int? = nil, stopsAtEvent: Bool = false)
    throws(EngineError) -> [Trace.Line]
  {
    let network = cluster.network
    let (start, eventCount) = (network.now, network.history.eventCount)
    return try traced(listsMessages: countMax != nil) {
      cluster.run(until: start + duration) {
        network.trace.lines.count >= countMax ?? .max || cluster.load?.failure != nil
          || stopsAtEvent && network.history.eventCount != eventCount
      }
      if stopsAtEvent { cluster.run(until: start + Ticks.wholeMicroseconds(network.now - start)) }
    }
  }

  /// Runs work that moves time, and returns its trace.
  func traced(listsMessages: Bool = false, _ work: () throws(EngineError) -> Void)
    throws(EngineError) -> [Trace.Line]
  {
    if cluster.environment.interrupt.isSet { throw .interrupted() }
    cluster.load?.failure = nil
    let (network, skipped) = (cluster.network, cluster.network.skipped)
    network.trace.isEnabled = true
    network.tracesMessages = listsMessages
    defer { network.trace = Trace() }
    cluster.changes += 1
    try cluster.uninterrupted { () throws(EngineError) in
      try work()
      if network.skipped > skipped {
        try engine.capabilities.faults.didSkip(network.skipped - skipped)
      }
    }
    try engine.advance()
    try engine.capabilities.storage?.save()
    if let error = cluster.load?.failure.take() { throw error }
    return network.trace.lines
  }

  private func settle(within limit: Tick) throws(EngineError) -> Outcome {
    let start = cluster.network.now
    var isSettled = false
    let lines = try traced { isSettled = cluster.advance(atMost: limit) { engine.model.isSettled } }
    guard isSettled else {
      throw EngineError(
        "timeout", .conflict, "the cluster did not settle within \(Ticks.exactText(limit))",
        hint: engine.model.nodesView.claim?.words)
    }
    let spent = cluster.network.now - start
    let verdict = spent == 0 ? "the cluster is settled" : "settled after \(Ticks.text(spent))"
    return .tag((lines.isEmpty ? "" : formatted(lines.suffix(20)) + "\n") + verdict, notices: [])
  }

  private func advance(by duration: Tick, stopsAtEvent: Bool = false) throws(EngineError) -> Outcome
  {
    let lines = try lines(after: duration, stopsAtEvent: stopsAtEvent)
    return .tag(formatted(lines.suffix(20)), notices: [])
  }

  func formatted(_ lines: some Collection<Trace.Line>) -> String {
    lines.isEmpty
      ? ClusterTime.noEventsMessage
      : lines.map { "\(Ticks.text($0.time))  \($0.location)  \($0.words)" }.joined(separator: "\n")
  }
}
