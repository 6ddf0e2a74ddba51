import EngineAPI

/// Adapts a simulation node to the protocol of Maelstrom, a workbench for testing distributed
/// systems. Clients and other nodes send one JSON object per line.
///
///     {"src": "c1", "dest": "n1", "body": {"type": "read", "msg_id": 7, "key": 0}}
///     {"src": "n1", "dest": "c1", "body": {"type": "read_ok", "in_reply_to": 7, "value": 3}}
///
/// The server reads no clock and does no I/O, so the same code runs in `loupe maelstrom` and in
/// tests.
///
/// **Source:** Maelstrom's documentation of its protocol and its workloads.
public struct MaelstromServer {
  /// A client's request.
  struct PendingRequest {
    var client: String
    var number: JSON
    var body: JSON
  }

  let workload: MaelstromWorkload
  private let seed: UInt64
  private var names: [String] = []
  private var id = 0
  /// The node that stores the data: a ring node or a Raft node, or neither for a stateless
  /// workload.
  private var ring: HostedNode<RingNode>?
  private var raft: HostedNode<RaftNode>?
  private var store: LogStore
  private var requestCount = 0
  /// The requests that await a response, by request number.
  private var pendingRequests: [Int: PendingRequest] = [:]
  private var output: [String] = []

  /// Creates a server for a workload.
  /// - Parameter seed: must differ between the nodes of a cluster.
  public init(_ workload: MaelstromWorkload, seed: UInt64) {
    (self.workload, self.seed) = (workload, seed)
    store = LogStore(workload)
  }

  /// The time at which ``wake(at:)`` must next be called; nil if no timer is set.
  public var nextDeadline: Int? { ring?.nextDeadline ?? raft?.nextDeadline }

  /// Fires the timers that have expired.
  /// - Parameter now: the time in nanoseconds on a monotonic clock.
  /// - Returns: the lines to write to standard output.
  public mutating func wake(at now: Int) -> [String] {
    for result in ring?.wake(at: now) ?? [] { finish(result) }
    for result in raft?.wake(at: now) ?? [] { finish(result) }
    return takeOutput()
  }

  /// Handles one line of input.
  /// - Throws: `usage` if the line is not a valid message.
  /// - Returns: the lines to write to standard output.
  public mutating func receive(_ line: [UInt8], at now: Int) throws(EngineError) -> [String] {
    let message: JSON
    do throws(JSON.SyntaxError) { message = try JSON(parsing: line) } catch {
      throw .cluster("invalid JSON: \(error.message) at byte \(error.offset)")
    }
    guard let sender = message["src"]?.stringValue, let body = message["body"],
      let type = body["type"]?.stringValue
    else { throw .cluster("a message must have src, dest and a body with a type") }
    if type == "init" {
      try begin(body, from: sender, now)
    } else if let node = names.firstIndex(of: sender) {
      receive(body, from: node, now)
    } else if names.isEmpty {
      sendError(
        PendingRequest(client: sender, number: body["msg_id"] ?? .null, body: body), .notInitialized
      )
    } else {
      handle(PendingRequest(client: sender, number: body["msg_id"] ?? .null, body: body), now)
    }
    return takeOutput()
  }

  private mutating func takeOutput() -> [String] {
    defer { output.removeAll(keepingCapacity: true) }
    return output
  }

  // Initialization.

  private mutating func begin(_ body: JSON, from client: String, _ now: Int)
    throws(EngineError)
  {
    guard let name = body["node_id"]?.stringValue, case .array(let all)? = body["node_ids"] else {
      throw .cluster("init must have node_id and node_ids")
    }
    names = all.compactMap(\.stringValue)
    guard let index = names.firstIndex(of: name), names.count <= NodeSet.nodeCountMax else {
      throw .cluster(
        "\(name) is not one of the \(counted(names.count, "node")), or there are too many "
          + "nodes")
    }
    id = index
    let count = names.count
    switch workload.backend {
    case .stateless: break
    case .ring(let merging):
      var options = RingOptions()
      (options.merging, options.replicaCount) = (merging, count)
      (options.readCount, options.writeCount) = (1, 1)
      // Anti-entropy repairs all missed writes. There is only one key, so no Merkle tree is needed.
      (options.usesHintedHandoff, options.usesReadRepair, options.treeDepth) = (false, false, 0)
      options.antiEntropyInterval = 100 * Ticks.millisecond
      ring = HostedNode(
        RingNode(id: id, nodeCount: count, options: options), seed: seed, now: now)
    case .raft:
      var options = RaftOptions()
      // The server applies entries itself, so the Raft node must not compact them into a snapshot.
      (options.announcesCommits, options.entryCountPerSnapshot) = (true, .max)
      raft = HostedNode(
        RaftNode(id: id, voters: NodeSet(count: count), options: options), seed: seed, now: now)
    }
    respond(
      PendingRequest(client: client, number: body["msg_id"] ?? .null, body: body),
      ["type": "init_ok"])
  }

  // Client requests.

  private mutating func handle(_ clientRequest: PendingRequest, _ now: Int) {
    let type = clientRequest.body["type"]?.stringValue ?? ""
    switch (workload, type) {
    case (.echo, "echo"):
      respond(clientRequest, ["type": "echo_ok", "echo": clientRequest.body["echo"] ?? .null])
    case (.uniqueIDs, "generate"):
      requestCount += 1
      respond(
        clientRequest, ["type": "generate_ok", "id": .string("\(names[id])-\(requestCount)")])
    case (.broadcast, "topology"): respond(clientRequest, ["type": "topology_ok"])
    default:
      switch workload.backend {
      case .stateless: sendError(clientRequest, .unknownType(type))
      case .ring: merge(clientRequest, type, now)
      case .raft: log(clientRequest, type, now)
      }
    }
  }

  private mutating func merge(_ clientRequest: PendingRequest, _ type: String, _ now: Int) {
    guard let command = command(for: clientRequest, type) else { return }
    let request = ClientRequest(number: register(clientRequest), command: command)
    if let result = ring?.step(at: now, { $0.handle(request, &$1) }) { finish(result) }
  }

  private mutating func log(_ clientRequest: PendingRequest, _ type: String, _ now: Int) {
    guard store.supports(type) else { return sendError(clientRequest, .unknownType(type)) }
    let number = register(clientRequest)
    let statement: JSON = [.int(number), clientRequest.body]
    let request = ClientRequest(number: number, command: .statement(statement.serialized()))
    if let result = raft?.step(at: now, { $0.handle(request, &$1) }) { finish(result) }
  }

  /// Registers a pending request under a number that is unique across the cluster.
  private mutating func register(_ clientRequest: PendingRequest) -> Int {
    requestCount += 1
    let request = requestCount * names.count + id
    pendingRequests[request] = clientRequest
    return request
  }

  /// Translates a request into a command for the ring; nil if an error was sent to the client
  /// instead.
  private mutating func command(for clientRequest: PendingRequest, _ type: String) -> Command? {
    let name: String
    switch (workload, type) {
    case (_, "read"): return .read(key: 0)
    case (.broadcast, "broadcast"): name = "message"
    case (.growingSet, "add"): name = "element"
    case (.growingCounter, "add"), (.counter, "add"): name = "delta"
    default:
      sendError(clientRequest, .unknownType(type))
      return nil
    }
    guard case .number(let digits)? = clientRequest.body[name], let number = Int(digits) else {
      sendError(clientRequest, .malformed("\(name) must be an integer"))
      return nil
    }
    return .add(key: 0, value: number)
  }

  private mutating func respond(_ clientRequest: PendingRequest, _ body: JSON) {
    guard case .object(let members) = body else { return }
    send(.object(members + [.init("in_reply_to", clientRequest.number)]), to: clientRequest.client)
  }

  private mutating func sendError(_ clientRequest: PendingRequest, _ refusal: MaelstromError) {
    respond(clientRequest, refusal.body)
  }

  private mutating func send(_ body: JSON, to receiver: String) {
    let name = names.isEmpty ? "" : names[id]
    let message: JSON = ["src": .string(name), "dest": .string(receiver), "body": body]
    output.append(message.serialized())
  }

  // Messages from other nodes.

  private mutating func receive(_ body: JSON, from sender: Int, _ now: Int) {
    guard let json = body["message"] else { return }
    if let message = RingMessage(json: json),
      let result = ring?.step(at: now, { $0.receive(message, from: sender, &$1) })
    {
      finish(result)
    } else if let message = RaftMessage(json: json),
      let result = raft?.step(at: now, { $0.receive(message, from: sender, &$1) })
    {
      finish(result)
    }
  }

  private mutating func finish(_ result: HostedNode<RingNode>.Result) {
    for (receiver, message) in result.messages {
      send(["type": "ring", "message": message.json], to: names[receiver])
    }
    for reply in result.replies {
      guard let clientRequest = pendingRequests.removeValue(forKey: reply.request) else { continue }
      let type = clientRequest.body["type"]?.stringValue ?? ""
      switch reply.result {
      case .done: respond(clientRequest, ["type": .string("\(type)_ok")])
      case .value(let sum):
        // The result of a read if nothing has been written yet.
        let nothing: JSON = workload.backend == .ring(.set) ? [] : 0
        respondToRead(clientRequest, sum.map { .int($0) } ?? nothing)
      case .siblings(let elements): respondToRead(clientRequest, .array(elements.map { .int($0) }))
      case .refused(let reason): sendError(clientRequest, .unavailable(reason))
      case .unreachable, .swapped: break
      }
    }
  }

  private mutating func respondToRead(_ clientRequest: PendingRequest, _ value: JSON) {
    let name = workload == .broadcast ? "messages" : "value"
    respond(clientRequest, .object([.init("type", "read_ok"), .init(name, value)]))
  }

  private mutating func finish(_ result: HostedNode<RaftNode>.Result) {
    for (receiver, message) in result.messages {
      guard let json = message.json else { continue }
      send(["type": "raft", "message": json], to: names[receiver])
    }
    for reply in result.replies {
      guard case .refused(let reason) = reply.result,
        let clientRequest = pendingRequests.removeValue(forKey: reply.request)
      else { continue }
      sendError(clientRequest, .unavailable(reason))
    }
    // Every node applies the committed entries, and the node that received a request responds to
    // it.
    while let node = raft?.node, store.appliedIndex < node.lastApplied {
      let command = node.log[store.appliedIndex + 1]?.command ?? .nothing
      guard let (request, body) = store.apply(command),
        let clientRequest = pendingRequests.removeValue(forKey: request)
      else { continue }
      respond(clientRequest, body)
    }
  }
}

/// An error response, with Maelstrom's error code. All of these are definite: the request had no
/// effect.
enum MaelstromError {
  case unknownType(String)
  case malformed(String)
  case unavailable(String)
  case notInitialized
  case noSuchKey(JSON)
  case preconditionFailed(JSON)

  var body: JSON {
    let (code, text): (Int, String) =
      switch self {
      case .unknownType(let type): (10, "this workload does not support '\(type)'")
      case .unavailable(let reason): (11, reason)
      case .notInitialized: (11, "the node has not received init yet")
      case .malformed(let reason): (12, reason)
      case .noSuchKey(let key): (20, "there is no key \(key.serialized())")
      case .preconditionFailed(let value): (22, "the current value is \(value.serialized())")
      }
    return ["type": "error", "code": .int(code), "text": .string(text)]
  }
}
