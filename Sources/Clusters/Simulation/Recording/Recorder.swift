import EngineAPI

/// Runs a world and keeps a ``Recording`` of it. Recording does not affect the run.
///
///     var recorder = Recorder("Raft", &world) { "term \($0.currentTerm)" }
///     recorder.ask(0, for: .write(key: 0, value: 1), in: &world)
///     recorder.apply(.stop(0), to: &world)
///     recorder.run(&world, until: Ticks.second)
///     let frames = recorder.recording.frames()
package struct Recorder<Node: NodeLogic>: Sendable {
  package var recording: Recording
  private let describe: @Sendable (Node) -> FigureText
  /// The index of each open operation, by the number of its request.
  private var requests: [Int: Int] = [:]

  /// Starts recording at the world's current time.
  /// - Parameter describe: summarizes a node's state. Each change of the summary can become a
  ///   frame.
  package init(
    _ title: String, _ world: inout World<Node>,
    describe: @escaping @Sendable (Node) -> FigureText
  ) {
    (recording, self.describe) = (Recording(title), describe)
    world.trace.isEnabled = true
    observe(&world)
  }

  /// Records the events since the last call.
  /// - Parameter node: the only node that can have changed; nil for any.
  package mutating func observe(_ world: inout World<Node>, node: Int? = nil) {
    recording.record(world.trace.lines)
    world.trace.clearLines()
    for index in node.map({ $0..<$0 + 1 }) ?? world.members.indices {
      let status: FigureCluster.State =
        switch world.members[index].state {
        case .running: .running
        case .paused: .paused
        case .stopped: .stopped
        }
      let unreachable = world.members.indices.filter { world.network.isCut(from: index, to: $0) }
      let text = describe(world.members[index].node)
      recording.record(
        .init(status, unreachable: unreachable, text: text), of: index, at: world.now)
    }
  }

  /// Injects a fault.
  package mutating func apply(_ fault: Fault, to world: inout World<Node>) {
    world.apply(fault)
    observe(&world)
  }

  /// Sends a client's request to a node.
  /// - Parameter label: the request's label in the frames; nil for the command's text.
  package mutating func ask(
    _ node: Int, for command: Command, label: String? = nil, client: String = "client",
    in world: inout World<Node>
  ) {
    requests[world.submit(node, for: command)] = recording.operations.count
    recording.operations.append(
      .init(client: client, request: label ?? command.requestText, start: world.now))
  }

  /// Runs the world and takes its replies.
  /// - Parameter isDone: ends the run early. It is called after each event.
  package mutating func run(
    _ world: inout World<Node>, until end: Tick, or isDone: (World<Node>) -> Bool = { _ in false }
  ) {
    while let result = world.next(until: end) {
      if case .step(let node) = result { observe(&world, node: node) }
      for reply in world.takeReplies() {
        guard let index = requests.removeValue(forKey: reply.request) else { continue }
        recording.operations[index].finish(with: reply.result, at: world.now)
      }
      if isDone(world) { break }
    }
    observe(&world)
  }

  /// Runs the world until every request has its response.
  package mutating func awaitResponses(in world: inout World<Node>, until end: Tick) {
    while !requests.isEmpty, world.now < end { run(&world, until: end) { _ in true } }
  }
}

extension Recording.Operation {
  mutating func finish(with reply: CommandResult, at time: Tick) {
    end = time
    (response, hasSucceeded) =
      switch reply {
      case .done: ("ok", true)
      case .value(let value): (value.map { "\($0)" } ?? "no value", true)
      case .siblings(let values): ("siblings \(values)", true)
      case .swapped(let hasSwapped): (hasSwapped ? "applied" : "not applied", true)
      case .refused(let reason): ("rejected: \(reason)", false)
      case .unreachable(let count, let needed): ("only \(count) of \(needed) responded", false)
      }
  }
}

extension Command {
  /// The command as frames show it, such as `write k1=5`.
  var requestText: String {
    switch self {
    case .read(let key): "read k\(key)"
    case .write(let key, let value): "write k\(key)=\(value)"
    case .add(let key, let value): "add \(value) to k\(key)"
    case .compareAndSet(let key, let from, let to): "CAS k\(key) \(from)→\(to)"
    case .statement(let text): text
    case .change, .endChange: "membership change"
    case .nothing, .step, .payload: "request"
    }
  }
}
