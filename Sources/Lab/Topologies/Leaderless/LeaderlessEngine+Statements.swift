import EngineAPI
import Simulation

extension LeaderlessEngine {
  /// How long a node waits for others, in simulated time.
  private static let patience = 5 * Ticks.second

  // Sessions.

  /// A client's session at an engine.
  func place(of name: String, in replica: Replica) throws(EngineError) -> Place {
    if let session = replica.sessions[name] { return Place(session: session, replica: replica) }
    let session = try replica.engine.openSession(named: name)
    do throws(EngineError) {
      for statement in settings(of: name) { _ = try session.execute(statement) }
    } catch {
      // A node may not know yet what was chosen.
      session.close()
      throw error
    }
    replica.sessions[name] = session
    return Place(session: session, replica: replica)
  }

  func settings(of name: String) -> [String] {
    preambles[name] ?? preambles[ClusterCommand.client(of: name)] ?? []
  }

  /// What a client sets holds wherever it asks next.
  private func beginAnew(nodeSessionsOf client: String) {
    for name in preambles.keys.sorted()
    where name != client && ClusterCommand.client(of: name) == client { forget(name) }
  }

  func forget(_ name: String) {
    for replica in replicas { replica?.sessions.removeValue(forKey: name)?.close() }
    preambles[name] = nil
  }

  // Statements.

  /// Runs a statement at a node. What it does to a copy tells whether it writes.
  func execute(
    _ sent: ClientStatement, at node: Int, as name: String, _ use: (Place) -> Void
  ) throws(EngineError) -> Outcome {
    let statement = try support.analyze(sent, settings(of: name), topology)
    world.trace.forgetLines()
    talk = MessageTrace(start: world.now)
    defer { talk.lines = lines }
    guard world.members[node].state == .running else { throw ReplicationErrors.down(node) }
    let outcome =
      if let decided = statement.decided {
        try execute(conditional: statement, decided, at: node, as: name, use)
      } else {
        try executeFreely(statement, at: node, as: name, use)
      }
    return statement.isTraced ? traced(outcome) : outcome
  }

  private func executeFreely(
    _ statement: LeaderlessStatement, at node: Int, as name: String, _ use: (Place) -> Void
  ) throws(EngineError) -> Outcome {
    let (before, seed) = (settings(of: name), nextSeed())
    var replica = try replica(of: node)
    let milliseconds = replica.clock.nowMilliseconds
    var (outcome, isWrite) = try run(statement, as: name, in: replica, seed, use)
    // A word to the session itself is nobody else's.
    if case .tag = outcome, !isWrite {
      if ClusterCommand.client(of: name) == name { beginAnew(nodeSessionsOf: name) }
      return outcome
    }
    if !isWrite || outcome.tellsOfState {
      do throws(EngineError) {
        if statement.isSerialRead { try finishBallot(at: node) }
        let numbers = try ask(.read(key: 0), at: node, level(of: statement, isRead: true))
        if numbers != replica.done.sorted() {
          // What it has done since then is not to be seen by anybody else.
          if isWrite { replicas[node] = nil }
          replica = try self.replica(of: node, having: numbers)
          (outcome, isWrite) = try run(statement, as: name, in: replica, seed, use)
        }
      } catch {
        if isWrite { replicas[node] = nil }
        throw error
      }
    }
    guard isWrite else { return outcome }
    let write = Write(
      statement: statement.statement, isRandom: statement.isRandom, preamble: before,
      milliseconds: milliseconds, seed: seed, node: node)
    try tell(write, doneBy: replica, level(of: statement, isRead: false))
    return outcome.noting(statement.notices)
  }

  /// Tells the other nodes of a write that its own node has done.
  func tell(_ write: Write, doneBy replica: Replica, _ level: ConsistencyLevel) throws(EngineError)
  {
    let number = append(write)
    replica.done.append(number)
    changes += 1
    try keepAll()
    _ = try ask(.step(number), at: write.node, level)
  }

  func run(
    _ statement: LeaderlessStatement, as name: String, in replica: Replica, _ seed: UInt64,
    _ use: (Place) -> Void
  ) throws(EngineError) -> (Outcome, isWrite: Bool) {
    let place = try place(of: name, in: replica)
    use(place)
    _ = replica.disk.takeOperations()
    if statement.isRandom { replica.engine.reseed(seed) }
    let outcome: Outcome
    do throws(EngineError) { outcome = try statement.statement.run(in: place.session) } catch {
      // What a script did before it broke off is on no other node.
      try replica.engine.settle()
      if replica.disk.hasChanged, let node = replicas.firstIndex(where: { $0 === replica }) {
        replicas[node] = nil
      }
      throw error
    }
    try replica.engine.settle()
    preambles[name] = place.session.preamble ?? preambles[name]
    let isWrite = replica.disk.hasChanged
    _ = replica.disk.takeOperations()
    return (outcome, isWrite)
  }

  // What was said.

  /// What the nodes have told each other, in words for a store whose only value is a set of writes.
  private var lines: [Trace.Line] {
    world.trace.lines.map { line in
      var line = line
      if line.words.hasPrefix("what is k0?") {
        line.words = "which writes do you know?" + line.words.dropFirst(11)
      } else if line.words.hasPrefix("store k0 = ") {
        line.words = "know these " + line.words.dropFirst(11)
      } else if line.words.hasPrefix("you missed k0 = ") {
        line.words = "you missed some of these " + line.words.dropFirst(16)
      }
      return line
    }
  }

  /// Whoever traces is told which nodes had a part in it.
  private func traced(_ outcome: Outcome) -> Outcome {
    let start = talk.start
    let notices = lines.prefix(Self.tracedLineCountMax).map { line in
      "Tracing: +\(Ticks.text(line.time - start)) \(line.place): \(line.words)"
    }
    switch outcome {
    case .tag(let text, let known): return .tag(text, notices: known + notices)
    case .rows(let rows): return .rows(TracedRows(rows, Array(notices)))
    default: return outcome
    }
  }

  private static let tracedLineCountMax = 20

  // Other nodes.

  /// The statement's own consistency level, or else the topology's.
  func level(of statement: LeaderlessStatement, isRead: Bool) -> ConsistencyLevel {
    statement.consistency ?? .count(topology.neededCount(for: support, isRead: isRead))
  }

  /// Has a node ask the others.
  /// - Returns: the writes that they know of, together, without the base.
  func ask(_ command: Command, at node: Int, _ level: ConsistencyLevel) throws(EngineError)
    -> [Int]
  {
    // Which have answered decides, and not only how many.
    if case .count(let needed) = level {
      world.members[node].node.quorumOverride = needed
    } else {
      world.members[node].node.quorumOverride = nodeCount
    }
    let request = world.ask(node, for: command)
    let end = world.now + Self.patience
    var answer: Answer?
    var answered = NodeSet()
    while answer == nil, world.next(until: end) != nil {
      if let pending = world.members[node].node.pending[request] {
        answered = pending.responded
        if level.isMet(by: answered, at: node, in: topology) {
          answer = command.isRead ? pending.cell?.answer ?? .value(nil) : .done
        }
      }
      guard !world.replies.isEmpty else { continue }
      answer = world.takeReplies().first { $0.request == request }?.answer ?? answer
    }
    switch answer {
    case .siblings(let numbers)?: return Array(numbers.dropFirst(baseCount))
    case .done?, .value?: return []
    case .unreachable?:
      throw replication.errors.unanswered(
        isRead: command.isRead, answered.count,
        of: level.neededCount(at: node, in: topology))
    default: throw ReplicationErrors.down(node)
    }
  }
}

extension Outcome {
  /// It says what was there before, as that of `DEL` and `INCR` does, so whoever answers has to
  /// know that.
  fileprivate var tellsOfState: Bool {
    guard case .reply(let reply) = self else { return false }
    if case .status = reply { return false }
    return true
  }
}

/// Rows with what the nodes told each other for them.
private final class TracedRows: RowSource {
  private let rows: any RowSource
  private let lines: [String]

  init(_ rows: any RowSource, _ lines: [String]) { (self.rows, self.lines) = (rows, lines) }

  var columns: [Column] { rows.columns }
  var tag: String? { rows.tag }
  var notices: [String] { rows.notices + lines }
  var isStreaming: Bool { rows.isStreaming }
  var drawing: Figure? { rows.drawing }

  func nextBatch() throws(EngineError) -> RowBatch? { try rows.nextBatch() }
}
