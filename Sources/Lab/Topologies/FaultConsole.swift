import EngineAPI
import Simulation

/// Commands that control a cluster: fault injection and advancing time.
public enum ClusterCommand {
  /// The session that runs cluster commands. They are journaled like any other statement, so they
  /// can be undone.
  public static let sessionName = "cluster"

  /// The longest duration that `\advance` takes.
  package static let advanceMax = 3600 * Ticks.second

  /// The session name without its node suffix: `main` for `@n2`, `B` for `B@n2`.
  package static func client(of session: String) -> String {
    let name = session.prefix { $0 != "@" }
    return name.isEmpty ? "main" : String(name)
  }

  /// Every command with its syntax.
  public static let all: [(name: String, syntax: String, summary: String)] =
    Fault.commands + [
      ("align", "", "make all Raft election timers expire at once to trigger a split vote"),
      ("join", "", "add a node and copy data to it"),
      ("leave", "NODE", "remove a node from the cluster permanently"),
      (
        "split", "NODE [at KEY]",
        "move half of a shard's rows to a new shard, without downtime"
      ),
      (
        "merge", "NODE NODE",
        "merge two shards into one, without downtime"
      ),
      ("step", "[COUNT]", "run and show the next COUNT cluster events (default 1)"),
      ("advance", "DURATION", "advance cluster time and show what happened"),
    ]
}

/// An engine that runs on several simulated nodes.
protocol ClusterEngine: Engine {
  var nodeCount: Int { get }
  /// The number of faults and writes so far.
  var changes: Int { get set }
  func apply(_ fault: Fault) throws(EngineError)
  /// Advances the simulation by `duration`.
  /// - Parameter countMax: the number of events after which to stop early.
  /// - Returns: the trace of the events.
  /// - Throws: `interrupted`, in which case the cluster is unchanged.
  func lines(after duration: Tick, countMax: Int) throws(EngineError) -> [Trace.Line]
  /// Adds a node to the cluster.
  /// - Returns: the new node's zero-based number.
  func join() throws(EngineError) -> Int
  /// Removes a node permanently.
  func leave(_ node: Int) throws(EngineError)
  var nodes: any ViewModel { get }
}

/// The session that runs cluster commands, such as `\stop` and `\advance`.
final class FaultConsole: Session {
  static let stepCountMax = 1000

  let name = ClusterCommand.sessionName
  private let engine: any ClusterEngine

  init(_ engine: any ClusterEngine) { self.engine = engine }

  func extent(of text: Span<UInt8>, isAtEnd: Bool) -> StatementExtent { .line(of: text, isAtEnd) }

  func execute(_ statement: Span<UInt8>, parameters: Parameters) throws(EngineError) -> Outcome {
    let text = statement.withUnsafeBufferPointer { String(decoding: $0, as: UTF8.self) }
    let bare = text.drop { $0 == "\\" }
    let words = bare.split(whereSeparator: \.isWhitespace)
    switch words.first {
    case "step": return try step(words.dropFirst())
    case "advance": return try advance(words.dropFirst())
    case "align": return try align(words.dropFirst())
    case "join": return try join(words.dropFirst())
    case "leave": return try leave(words.dropFirst())
    case "split": return try split(words.dropFirst())
    case "merge": return try merge(words.dropFirst())
    case ServedCluster.commandName[...]:
      try ServedCluster.run(words, on: engine)
      return .tag("", notices: [])
    case "stop" where words.count == 4 && words[2] == "when": return try armCommitTrap(words)
    default:
      let fault = try Fault(parsing: bare, nodeCount: engine.nodeCount)
      try engine.apply(fault)
      engine.changes += 1
      return .view(name: "nodes", engine.nodes)
    }
  }

  private func step(_ words: ArraySlice<Substring>) throws(EngineError) -> Outcome {
    guard let count = words.first.map({ Int($0) }) ?? 1, (1...Self.stepCountMax).contains(count),
      words.count < 2
    else { throw .cluster("usage: \\step [COUNT], up to \(Self.stepCountMax)") }
    let lines = try engine.lines(after: 60 * Ticks.second, countMax: count)
    engine.changes += 1
    return .tag(formatted(lines), notices: [])
  }

  private func align(_ words: ArraySlice<Substring>) throws(EngineError) -> Outcome {
    guard words.isEmpty else { throw .cluster("usage: \\align") }
    guard let cluster = engine as? LogShippingCluster else {
      throw .cluster(
        "this topology has no election timers", hint: "`\\topology FAMILY raft` elects a leader.")
    }
    let nodes = cluster.world.alignElectionTimers()
    guard let timer = nodes.first.flatMap(cluster.world.electionTimer) else {
      throw .cluster("no follower is running")
    }
    engine.changes += 1
    let names = nodes.map(World<RaftNode>.name).joined(separator: " ")
    return .tag(
      "election timeout in \(Ticks.text(timer.remaining)) on \(names)"
        + (cluster.world.leader == nil ? "" : ", unless a heartbeat arrives first"), notices: [])
  }

  private func join(_ words: ArraySlice<Substring>) throws(EngineError) -> Outcome {
    guard words.isEmpty else { throw .cluster("usage: \\join") }
    // Count the change first, because even a failed join alters the cluster.
    engine.changes += 1
    _ = try engine.join()
    return .view(name: "nodes", engine.nodes)
  }

  private func leave(_ words: ArraySlice<Substring>) throws(EngineError) -> Outcome {
    guard words.count == 1, let name = words.first else { throw .cluster("usage: \\leave NODE") }
    let node = try Fault.node(name, nodeCount: engine.nodeCount)
    engine.changes += 1
    try engine.leave(node)
    return .view(name: "nodes", engine.nodes)
  }

  private func sharded() throws(EngineError) -> ShardedCluster {
    guard let cluster = engine as? ShardedCluster else {
      throw .cluster(
        "this command needs a sharded topology",
        hint: "`\\topology FAMILY sharded` distributes rows across shards.")
    }
    return cluster
  }

  private func split(_ words: ArraySlice<Substring>) throws(EngineError) -> Outcome {
    let words = Array(words)
    guard words.count == 1 || words.count == 3 && words[1] == "at" else {
      throw .cluster("usage: \\split NODE [at KEY]")
    }
    let cluster = try sharded()
    let node = try Fault.node(words[0], nodeCount: engine.nodeCount)
    try cluster.beginSplit(of: node, at: words.count == 3 ? String(words[2]) : nil)
    return .view(name: "splits", SplitsViewModel(cluster))
  }

  private func merge(_ words: ArraySlice<Substring>) throws(EngineError) -> Outcome {
    guard words.count == 2, let heir = words.first, let source = words.last else {
      throw .cluster("usage: \\merge NODE NODE, which moves the second shard's rows to the first")
    }
    let cluster = try sharded()
    try cluster.beginMerge(
      of: try Fault.node(source, nodeCount: engine.nodeCount),
      into: try Fault.node(heir, nodeCount: engine.nodeCount))
    return .view(name: "splits", SplitsViewModel(cluster))
  }

  /// Arms a crash during two-phase commit, as in `stop n1 when decided`.
  private func armCommitTrap(_ words: [Substring]) throws(EngineError) -> Outcome {
    let phases = CommitTrap.Phase.allCases.map(\.rawValue)
    guard let phase = CommitTrap.Phase(rawValue: String(words[3])) else {
      throw .cluster("usage: \\stop NODE when \(phases.joined(separator: " | "))")
    }
    let cluster = try sharded()
    let node = try Fault.node(words[1], nodeCount: engine.nodeCount)
    cluster.set(CommitTrap(node: node, phase: phase))
    engine.changes += 1
    return .tag(
      "n\(node + 1) will crash when the next transaction that it coordinates is \(phase)",
      notices: [])
  }

  private func advance(_ words: ArraySlice<Substring>) throws(EngineError) -> Outcome {
    guard words.count == 1, let duration = words.first.flatMap({ Ticks.parse($0) }),
      duration <= ClusterCommand.advanceMax
    else { throw .cluster("usage: \\advance DURATION, such as 200ms or 10s, up to an hour") }
    let remarks = try engine.lines(after: duration, countMax: .max).filter { line in
      if case .remark = line.kind { true } else { false }
    }
    engine.changes += 1
    return .tag(formatted(remarks.suffix(20)), notices: [])
  }

  private func formatted(_ lines: some Collection<Trace.Line>) -> String {
    lines.isEmpty
      ? ClusterTime.noEventsMessage
      : lines.map { "\(Ticks.text($0.time))  \($0.location)  \($0.words)" }.joined(separator: "\n")
  }
}
