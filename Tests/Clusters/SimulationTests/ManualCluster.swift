import EngineAPI

@testable import Simulation

/// A cluster that a test steps manually. Every message is held until the test delivers it.
struct ManualCluster<Node: NodeLogic> {
  struct Envelope {
    var sender: Int
    var receiver: Int
    var message: Node.Message
  }

  private(set) var nodes: [Node]
  private var disks: [[Node.Record]]
  /// Messages that each node has produced but not yet sent.
  private var outboxes: [[Envelope]]
  /// Messages that are sent but not yet delivered.
  private(set) var inFlight: [Envelope] = []
  private(set) var delivered: [Envelope] = []
  private var clocks: [Tick]
  private var deadlines: [[Int: Tick]]
  var isPartitioned: (Int, Int) -> Bool = { _, _ in false }
  private var requestCount = 0
  private(set) var replies: [Effects<Node.Message, Node.Record>.Reply] = []
  /// The node that received each request, by request number.
  private(set) var requestNodes: [Int: Int] = [:]
  /// The records that nodes have written, in write order.
  private var written: [(node: Int, record: Node.Record)] = []
  /// Describes how a step changed a node, in the test's own notation.
  var describe: (_ before: Node, _ after: Node) -> [String] = { _, _ in [] }
  private var descriptions: [String] = []
  /// Checks a node and the records that it wrote after each step. Returns any violation.
  private var inspect: (Node, [Node.Record]) -> String?
  private(set) var violation: String?

  init(
    _ nodes: [Node], disks: [[Node.Record]], inspect: @escaping (Node, [Node.Record]) -> String?
  ) {
    let nodeCount = nodes.count
    (self.nodes, self.disks, self.inspect) = (nodes, disks, inspect)
    outboxes = [[Envelope]](repeating: [], count: nodeCount)
    clocks = [Tick](repeating: 0, count: nodeCount)
    deadlines = [[Int: Tick]](repeating: [:], count: nodeCount)
    for node in nodes.indices { start(node) }
  }

  mutating func start(_ node: Int) {
    let records = disks[node]
    deadlines[node] = [:]
    act(node) { $0.start(from: records, &$1) }
  }

  /// Adds and starts a node.
  mutating func add(_ node: Node, records: [Node.Record] = []) {
    nodes.append(node)
    disks.append(records)
    outboxes.append([])
    clocks.append(0)
    deadlines.append([:])
    start(nodes.count - 1)
  }

  mutating func act(
    _ node: Int, _ work: (inout Node, inout Effects<Node.Message, Node.Record>) -> Void
  ) {
    var effects = Effects<Node.Message, Node.Record>()
    effects.now = clocks[node]
    let before = nodes[node]
    work(&nodes[node], &effects)
    descriptions += describe(before, nodes[node])
    disks[node] = effects.replacesLog ? effects.records : disks[node] + effects.records
    written += effects.records.map { (node, $0) }
    for change in effects.timers {
      deadlines[node][change.timer] = change.delay.map { clocks[node] + $0 }
    }
    outboxes[node] += effects.messages.map {
      Envelope(sender: node, receiver: $0.receiver, message: $0.message)
    }
    replies += effects.replies
    violation = violation ?? inspect(nodes[node], effects.records)
  }

  /// Advances a node's clock and fires its due timers.
  mutating func tick(_ node: Int, by duration: Tick) {
    clocks[node] += duration
    for timer in deadlines[node].keys.sorted() {
      guard let deadline = deadlines[node][timer], deadline <= clocks[node] else { continue }
      deadlines[node][timer] = nil
      act(node) { $0.wake(timer, &$1) }
    }
  }

  @discardableResult
  mutating func submit(_ node: Int, _ command: Command) -> Int {
    requestCount += 1
    requestNodes[requestCount] = node
    let request = ClientRequest(number: requestCount, command: command)
    act(node) { $0.handle(request, &$1) }
    return requestCount
  }

  /// Moves a node's outbox to the network.
  /// - Returns: whether the outbox had any messages.
  @discardableResult
  mutating func send(from node: Int) -> Bool {
    defer { outboxes[node] = [] }
    inFlight += outboxes[node].filter { !isPartitioned($0.sender, $0.receiver) }
    return !outboxes[node].isEmpty
  }

  /// Delivers the in-flight messages addressed to a node.
  /// - Returns: whether there were any.
  @discardableResult
  mutating func deliver(to node: Int, where isWanted: (Envelope) -> Bool = { _ in true }) -> Bool {
    func isAddressed(_ letter: Envelope) -> Bool { letter.receiver == node && isWanted(letter) }
    let expected = inFlight.filter(isAddressed)
    inFlight.removeAll(where: isAddressed)
    for letter in expected {
      delivered.append(letter)
      act(node) { $0.receive(letter.message, from: letter.sender, &$1) }
    }
    return !expected.isEmpty
  }

  mutating func drop(to nodes: [Int]) { inFlight.removeAll { nodes.contains($0.receiver) } }

  /// Sends and delivers messages until none are left.
  mutating func stabilize(_ some: [Int]? = nil) {
    let some = some ?? Array(nodes.indices)
    for _ in 0..<1000 {
      var isDone = true
      for node in some where send(from: node) { isDone = false }
      for node in some where deliver(to: node) { isDone = false }
      if isDone { return }
    }
  }

  mutating func takeDescriptions() -> [String] {
    defer { descriptions = [] }
    return descriptions
  }

  mutating func takeReplies() -> [Effects<Node.Message, Node.Record>.Reply] {
    defer { replies = [] }
    return replies
  }

  mutating func takeWritten() -> [(node: Int, record: Node.Record)] {
    defer { written = [] }
    return written
  }

  mutating func takeDelivered() -> [Envelope] {
    defer { delivered = [] }
    return delivered
  }
}

typealias ManualRaftCluster = ManualCluster<RaftNode>

extension ManualCluster where Node == RaftNode {
  /// Creates a Raft cluster whose five safety properties are checked after every step.
  init(nodeCount: Int, _ options: RaftOptions, records: [RaftRecord] = []) {
    self.init(options, disks: [[RaftRecord]](repeating: records, count: nodeCount))
  }

  init(_ options: RaftOptions, disks: [[RaftRecord]]) {
    let voters = NodeSet(count: disks.count)
    // Allow for nodes that are added later.
    var invariants = RaftInvariants(nodeCount: NodeSet.nodeCountMax)
    self.init(
      disks.indices.map { RaftNode(id: $0, voters: voters, options: options) }, disks: disks
    ) { invariants.check($0, life: 1, $1) }
  }
}
