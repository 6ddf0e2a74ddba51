import EngineAPI

/// Runs clients against a cluster while faults are injected.
///
///     schedule ─► faults ─┐
///     workload ─► clients ┴─► World ─► responses ─► ClientHistory ─► checkers
///
/// Client behavior has its own random stream, so two clusters receive the same requests as long as
/// they respond at the same times.
struct SimulationRun<Node: NodeLogic>: Sendable {
  private struct Client: Sendable {
    var process: Int
    /// The index of the operation that the client is waiting for.
    var operation: Int?
  }

  private(set) var world: World<Node>
  private(set) var history = ClientHistory()
  private let workload: Workload
  private(set) var steps: [Schedule.Step] = []
  private(set) var requests: [Schedule.Request] = []
  private var clients: [Client]
  private var processCount: Int
  /// The open operations, by request number.
  private var operations: [Int: Int] = [:]
  /// The request numbers of those that the schedule has sent.
  private var openRequests: Set<Int> = []
  private var operationCount = 0
  /// The last value written. Values increase, so each is unique.
  private var lastValue = 0
  /// The time after which clients send no new requests.
  var lastCall = Tick.max
  private var recorder: Recorder<Node>?
  /// The client of each recorded operation, by the operation's index.
  private var recordedClients: [Int: Int] = [:]

  /// - Parameter world: a world that has not been started.
  init(_ world: World<Node>, _ workload: Workload, _ steps: [Schedule.Step] = []) {
    (self.world, self.workload) = (world, workload)
    clients = (0..<workload.clientCount).map { Client(process: $0) }
    processCount = clients.count
    for step in steps { add(step) }
  }

  /// A run of a schedule's faults and requests.
  init(_ world: World<Node>, _ workload: Workload, following schedule: Schedule) {
    self.init(world, workload, schedule.steps)
    for request in schedule.requests { add(request) }
    lastCall = schedule.duration
  }

  mutating func add(_ step: Schedule.Step) {
    world.wake(at: step.time, with: 2 * clients.count + steps.count)
    steps.append(step)
  }

  mutating func add(_ request: Schedule.Request) {
    requests.append(request)
    world.wake(at: request.time, with: -requests.count)
  }

  /// Starts the nodes, and schedules the clients to start after `delay`.
  mutating func start(clientsAfter delay: Tick = 0) {
    world.start()
    for client in clients.indices {
      world.wake(
        at: world.now + delay + workload.pause.draw(&world.random.clients), with: client)
    }
  }

  /// Records the rest of the run for a playback.
  mutating func record(_ title: String, describe: @escaping @Sendable (Node) -> FigureText) {
    recorder = Recorder(title, &world, describe: describe)
  }

  /// Nil unless ``record(_:describe:)`` was called.
  var recording: Recording? {
    var recording = recorder?.recording
    recording?.operations = recordedClients.sorted { $0.key < $1.key }.map { index, client in
      let operation = history.operations[index]
      var recorded = Recording.Operation(
        client: "c\(client + 1)", request: operation.command.requestText, start: operation.callTime)
      if let response = operation.response, let end = operation.endTime {
        recorded.finish(with: response, at: end)
      } else if operation.callTime + workload.timeout <= world.now {
        (recorded.end, recorded.response) = (operation.callTime + workload.timeout, "timed out")
      }
      return recorded
    }
    return recording
  }

  /// Sends a node a no-op request that triggers its protocol. No client waits for the response.
  mutating func begin(at node: Int) {
    world.step(node) { node, effects in
      node.handle(ClientRequest(number: 0, command: .nothing), &effects)
    }
  }

  /// Runs the simulation until `end`.
  /// - Parameter inspect: checks a node after each of its steps, and returns a violation or nil.
  /// - Returns: the first violation; nil if there was none.
  mutating func run(
    until end: Tick, _ inspect: (World<Node>, _ node: Int) -> String? = { _, _ in nil }
  ) -> String? {
    while let happening = world.next(until: end) {
      switch happening {
      case .nothing: continue
      case .reply: break
      case .wake(let number):
        if let violation = wake(number, inspect) { return violation }
      case .step(let node):
        recorder?.observe(&world, node: node)
        if let violation = inspect(world, node) { return violation }
      }
      if !world.replies.isEmpty { takeReplies() }
    }
    return nil
  }

  /// Heals all faults, restarts all nodes, and runs on a low-latency network so that the cluster
  /// can converge.
  mutating func settle(
    for duration: Tick, _ inspect: (World<Node>, _ node: Int) -> String? = { _, _ in nil }
  ) -> String? {
    world.apply(.heal)
    world.network.set(.calm)
    for node in world.members.indices {
      world.apply(.start(node))
      if let violation = inspect(world, node) { return violation }
    }
    recorder?.observe(&world)
    return run(until: world.now + duration, inspect)
  }

  /// Handles a timer. Its number selects a request of the schedule, a client's next request, a
  /// client's timeout, or a fault.
  private mutating func wake(_ number: Int, _ inspect: (World<Node>, Int) -> String?) -> String? {
    if number < 0 {
      send(requests[-number - 1])
    } else if number < clients.count {
      sendRequest(number)
    } else if number < 2 * clients.count {
      timeOut(number - clients.count)
    } else {
      let fault = steps[number - 2 * clients.count].fault
      world.apply(fault)
      recorder?.observe(&world)
      if case .start(let node) = fault { return inspect(world, node) }
    }
    return nil
  }

  private mutating func sendRequest(_ client: Int) {
    guard clients[client].operation == nil, operationCount < workload.operationCountMax,
      world.now <= lastCall
    else { return }
    operationCount += 1
    let command = randomCommand()
    let node = targetNode(of: client, for: command)
    let operation = history.begin(command, by: clients[client].process, at: node, world.now)
    clients[client].operation = operation
    if recorder != nil { recordedClients[operation] = client }
    operations[world.submit(node, for: command)] = client
    world.wake(at: world.now + workload.timeout, with: clients.count + client)
  }

  /// The request has a client of its own, which never times out.
  private mutating func send(_ request: Schedule.Request) {
    if request.isWrite { lastValue += 1 }
    let command: Command = request.isWrite ? .write(key: 0, value: lastValue) : .read(key: 0)
    let operation = history.begin(command, by: processCount, at: request.node, world.now)
    if recorder != nil { recordedClients[operation] = processCount }
    processCount += 1
    openRequests.insert(world.submit(request.node, for: command))
  }

  private mutating func randomCommand() -> Command {
    if workload.changeShare > 0, world.random.clients.unit() < workload.changeShare {
      return .change(randomChange())
    }
    let key = world.random.clients.below(workload.keyCount)
    let kind = world.random.clients.unit()
    let old = world.random.clients.below(max(1, lastValue))
    if kind < workload.writeShare {
      lastValue += 1
      return .write(key: key, value: lastValue)
    }
    if kind < workload.writeShare + workload.swapShare {
      lastValue += 1
      return .compareAndSet(key: key, from: old, to: lastValue)
    }
    return .read(key: key)
  }

  /// Generates a random membership change of up to three nodes.
  private mutating func randomChange() -> MembershipChange {
    var change = MembershipChange()
    for _ in 0..<1 + world.random.clients.below(3) {
      let node = world.random.clients.below(world.nodeCount)
      guard !change.includes(node) else { continue }
      switch world.random.clients.below(5) {
      case 0, 1: change.removed.insert(node)
      case 2: change.learners.insert(node)
      default: change.voters.insert(node)
      }
    }
    return change
  }

  private mutating func targetNode(of client: Int, for command: Command) -> Int {
    let drawn = world.random.clients.below(world.nodeCount)
    return switch workload.routing {
    case .sticky: client % world.nodeCount
    case .node(let node): node
    case .front(let nodes): nodes.lowerBound + client % nodes.count
    case .writesAt(let node):
      !command.isRead ? node : drawn == node ? (node + 1) % world.nodeCount : drawn
    }
  }

  /// Abandons a client's operation if it has timed out. The timer may belong to an operation that
  /// has already completed.
  private mutating func timeOut(_ client: Int) {
    guard let operation = clients[client].operation,
      world.now - history.operations[operation].callTime >= workload.timeout
    else { return }
    clients[client] = Client(process: processCount)
    processCount += 1
    world.wake(at: world.now, with: client)
  }

  private mutating func takeReplies() {
    for reply in world.takeReplies() {
      if openRequests.remove(reply.request) != nil {
        history.end(reply.request - 1, with: reply.result, world.now)
      }
      guard let client = operations.removeValue(forKey: reply.request),
        let operation = clients[client].operation,
        history.operations[operation].response == nil, isCurrent(reply.request, of: operation)
      else { continue }
      history.end(operation, with: reply.result, world.now)
      clients[client].operation = nil
      world.wake(
        at: world.now + workload.pause.draw(&world.random.clients), with: client)
    }
  }

  /// Whether a response belongs to the client's current operation. Request numbers are operation
  /// indexes plus one.
  private func isCurrent(_ request: Int, of operation: Int) -> Bool { request == operation + 1 }
}
