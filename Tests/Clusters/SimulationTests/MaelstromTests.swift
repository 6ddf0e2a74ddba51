import ConsistencyCheckers
import EngineAPI
import TestKit
import Testing

@testable import Simulation

/// Tests servers that exchange the JSON lines that Maelstrom would route between them.
@Suite struct MaelstromTests {
  /// Routes messages between servers on a virtual clock.
  private struct MessageRouter {
    static let latency = 2 * Ticks.millisecond

    var now: Tick = 0
    var servers: [MaelstromServer]
    private var lines: [(time: Tick, text: String)] = []
    /// The replies sent to clients.
    private var replies: [(time: Tick, body: JSON)] = []
    private var messageCount = 0
    /// Partitioned nodes, which neither send nor receive messages.
    var partitionedNodes: Set<Int> = []

    init(_ workload: MaelstromWorkload, nodeCount: Int = 3) throws {
      servers = (0..<nodeCount).map { MaelstromServer(workload, seed: UInt64($0)) }
      let names = (0..<nodeCount).map { "\"n\($0 + 1)\"" }.joined(separator: ", ")
      for node in 0..<nodeCount {
        let body = "\"type\": \"init\", \"node_id\": \"n\(node + 1)\", \"node_ids\": [\(names)]"
        try submit(node, body)
      }
      try run(for: 2 * Ticks.second)
    }

    /// - Parameter body: the JSON fields, without braces or a message ID.
    /// - Returns: the message ID that the reply will refer to.
    @discardableResult
    mutating func submit(_ node: Int, _ body: String) throws -> Int {
      messageCount += 1
      let text =
        "{\"src\": \"c1\", \"dest\": \"n\(node + 1)\", "
        + "\"body\": {\(body), \"msg_id\": \(messageCount)}}"
      take(try servers[node].receive(Array(text.utf8), at: now), from: node)
      return messageCount
    }

    private mutating func take(_ output: [String], from node: Int) {
      for text in output where !partitionedNodes.contains(node) {
        lines.append((now + Self.latency, text))
      }
    }

    mutating func run(for duration: Tick) throws {
      let end = now + duration
      while now < end {
        let arrival = lines.first?.time ?? .max
        let deadline = servers.compactMap(\.nextDeadline).min() ?? .max
        let next = min(arrival, deadline)
        guard next <= end else { break }
        now = max(now, next)
        if arrival <= deadline { try deliver(lines.removeFirst().text) }
        for node in servers.indices where servers[node].nextDeadline ?? .max <= now {
          take(servers[node].wake(at: now), from: node)
        }
      }
      now = end
    }

    private mutating func deliver(_ text: String) throws {
      let message = try JSON(parsing: text)
      guard let name = message["dest"]?.stringValue, name.hasPrefix("n"),
        let node = Int(name.dropFirst())
      else {
        replies.append((now, message["body"] ?? .null))
        return
      }
      guard !partitionedNodes.contains(node - 1) else { return }
      take(try servers[node - 1].receive(Array(text.utf8), at: now), from: node - 1)
    }

    func reply(to number: Int) -> (time: Tick, body: JSON)? {
      replies.first { $0.body["in_reply_to"] == .int(number) }
    }
  }

  /// Requests for each workload, each with its expected reply apart from the message IDs.
  static let exchanges: [(MaelstromWorkload, [(node: Int, body: String, response: String)])] = [
    (
      .echo,
      [
        (0, #""type": "echo", "echo": [1, "a"]"#, #"{"type":"echo_ok","echo":[1,"a"]}"#),
        (
          0, #""type": "read""#,
          #"{"type":"error","code":10,"text":"this workload does not support 'read'"}"#
        ),
      ]
    ),
    (
      .uniqueIDs,
      [
        (0, #""type": "generate""#, #"{"type":"generate_ok","id":"n1-1"}"#),
        (1, #""type": "generate""#, #"{"type":"generate_ok","id":"n2-1"}"#),
        (0, #""type": "generate""#, #"{"type":"generate_ok","id":"n1-2"}"#),
      ]
    ),
    (
      .broadcast,
      [
        (0, #""type": "topology", "topology": {}"#, #"{"type":"topology_ok"}"#),
        (2, #""type": "read""#, #"{"type":"read_ok","messages":[]}"#),
        (0, #""type": "broadcast", "message": 7"#, #"{"type":"broadcast_ok"}"#),
        (1, #""type": "broadcast", "message": 3"#, #"{"type":"broadcast_ok"}"#),
        (2, #""type": "read""#, #"{"type":"read_ok","messages":[3,7]}"#),
      ]
    ),
    (
      .growingSet,
      [
        (0, #""type": "add", "element": 5"#, #"{"type":"add_ok"}"#),
        (1, #""type": "read""#, #"{"type":"read_ok","value":[5]}"#),
      ]
    ),
    (
      .counter,
      [
        (0, #""type": "read""#, #"{"type":"read_ok","value":0}"#),
        (0, #""type": "add", "delta": 5"#, #"{"type":"add_ok"}"#),
        (1, #""type": "add", "delta": -2"#, #"{"type":"add_ok"}"#),
        (2, #""type": "read""#, #"{"type":"read_ok","value":3}"#),
        (
          2, #""type": "add", "delta": "x""#,
          #"{"type":"error","code":12,"text":"delta must be an integer"}"#
        ),
      ]
    ),
    (
      .linearizableStore,
      [
        (
          0, #""type": "read", "key": 1"#, #"{"type":"error","code":20,"text":"there is no key 1"}"#
        ),
        (1, #""type": "write", "key": 1, "value": 4"#, #"{"type":"write_ok"}"#),
        (2, #""type": "read", "key": 1"#, #"{"type":"read_ok","value":4}"#),
        (0, #""type": "cas", "key": 1, "from": 4, "to": 5"#, #"{"type":"cas_ok"}"#),
        (
          1, #""type": "cas", "key": 1, "from": 4, "to": 6"#,
          #"{"type":"error","code":22,"text":"the current value is 5"}"#
        ),
      ]
    ),
    (
      .listTransactions,
      [
        (
          0, #""type": "txn", "txn": [["append", 1, 2], ["r", 1, null]]"#,
          #"{"type":"txn_ok","txn":[["append",1,2],["r",1,[2]]]}"#
        ),
        (
          2, #""type": "txn", "txn": [["r", 1, null], ["r", 9, null]]"#,
          #"{"type":"txn_ok","txn":[["r",1,[2]],["r",9,null]]}"#
        ),
        (
          1, #""type": "txn", "txn": [["append", 1, 3], ["w", 1, 3]]"#,
          #"{"type":"error","code":10,"text":"this workload does not support 'w'"}"#
        ),
        (
          1, #""type": "txn", "txn": [["r", 1, null]]"#, #"{"type":"txn_ok","txn":[["r",1,[2]]]}"#
        ),
      ]
    ),
    (
      .registerTransactions,
      [
        (
          0, #""type": "txn", "txn": [["w", 1, 2], ["r", 1, null]]"#,
          #"{"type":"txn_ok","txn":[["w",1,2],["r",1,2]]}"#
        )
      ]
    ),
    (
      .log,
      [
        (0, #""type": "send", "key": "k", "msg": 9"#, #"{"type":"send_ok","offset":0}"#),
        (1, #""type": "send", "key": "k", "msg": 8"#, #"{"type":"send_ok","offset":1}"#),
        (
          2, #""type": "poll", "offsets": {"k": 1, "l": 0}"#,
          #"{"type":"poll_ok","msgs":{"k":[[1,8]],"l":[]}}"#
        ),
        (0, #""type": "commit_offsets", "offsets": {"k": 1}"#, #"{"type":"commit_offsets_ok"}"#),
        (
          1, #""type": "list_committed_offsets", "keys": ["k", "l"]"#,
          #"{"type":"list_committed_offsets_ok","offsets":{"k":1}}"#
        ),
      ]
    ),
  ]

  @Test func `clients get the replies that Maelstrom expects`() throws {
    for (workload, steps) in Self.exchanges {
      var router = try MessageRouter(workload)
      for (node, body, expected) in steps {
        let number = try router.submit(node, body)
        try router.run(for: Ticks.second)
        guard case .object(let members)? = router.reply(to: number)?.body else {
          Issue.record("\(workload): no answer to \(body)")
          continue
        }
        let found = JSON.object(members.filter { $0.name != "in_reply_to" }).serialized()
        if found != expected { Issue.record("\(workload): \(body): \(found), not \(expected)") }
      }
    }
  }

  @Test func `a store stays linearizable under partitions`() throws {
    var (router, random) = (
      try MessageRouter(.linearizableStore, nodeCount: 5), SeededRandom(seed: 1)
    )
    var asked: [(number: Int, value: Int?, call: Tick)] = []
    let count = Effort.size(short: 100, long: 300)
    for value in 1...count {
      if value % 40 == 0 { router.partitionedNodes = [random.below(5), random.below(5)] }
      if value % 40 == 20 { router.partitionedNodes = [] }
      let isRead = random.chance(1, in: 2)
      let body =
        isRead
        ? #""type": "read", "key": 0"# : #""type": "write", "key": 0, "value": \#(value)"#
      asked.append((try router.submit(random.below(5), body), isRead ? nil : value, router.now))
      try router.run(for: random.below(20) * Ticks.millisecond)
    }
    router.partitionedNodes = []
    try router.run(for: 3 * Ticks.second)
    var (history, replyCount) = (RegisterHistory(), 0)
    for (client, question) in asked.enumerated() {
      let reply = router.reply(to: question.number)
      if reply != nil { replyCount += 1 }
      if let value = question.value {
        if reply?.body["type"] == "error" { continue }
        history.append(
          .write(value), by: client, on: 0, call: question.call, end: reply?.time)
      } else if let reply, let found = reply.body["value"]?.intValue {
        history.append(
          .read(found: found), by: client, on: 0, call: question.call, end: reply.time)
      }
    }
    if replyCount < count / 2 { Issue.record("only \(replyCount) answers came") }
    if history.isLinearizable != true { Issue.record("it is not linearizable") }
  }

  @Test func `messages round-trip through their text form`() {
    let messages: [RaftMessage] = [
      .init(
        term: 3,
        content: .requestVote(lastLogIndex: 1, lastLogTerm: 2, isPreVote: true, isTransfer: false)),
      .init(term: 3, content: .requestVoteResponse(isGranted: true, isPreVote: false)),
      .init(
        term: 4,
        content: .appendEntries(
          prevLogIndex: 5, prevLogTerm: 3,
          entries: [
            Entry(term: 4, command: .nothing),
            Entry(term: 4, command: .statement("[1]"), request: 7),
          ], commit: 5)),
      .init(term: 4, content: .appendAccepted(index: 9)),
      .init(term: 4, content: .appendRejected(index: 9, hintIndex: 4, hintTerm: 2)),
      .init(term: 4, content: .heartbeat(commit: 9, round: 3)),
      .init(term: 4, content: .heartbeatResponse(round: 3)),
      .init(term: 4, content: .forward(ClientRequest(number: 8, command: .statement("[2]")))),
      .init(term: 4, content: .forwardResponse(8, .refused("there is no leader"))),
    ]
    for message in messages {
      let back = message.json.flatMap(RaftMessage.init(json:))
      if back != message { Issue.record("\(message)") }
    }
    for (level, index) in [(-1, 0), (65, 0), (1, 2), (1, -1)] {
      let message = RingMessage.merkleHashes(MerkleRange(level: level, index: index), [1])
      if RingMessage(json: message.json) != nil { Issue.record("outside the tree: \(message)") }
    }
    let cells: [Cell] = [.set([1, 2]), .counter(added: [1, 2], taken: [0])]
    for cell in cells {
      let messages: [RingMessage] = [
        .put(number: 1, key: 2, cell, hintedFor: nil), .getResponse(number: 1, cell),
        .getResponse(number: 1, nil), .hintedHandoff(hint: 1, key: 2, cell),
        .merkleHashes(.root, [.max, 3]),
        .syncRange(.root, [.init(key: 1, cell: cell)], wantsResponse: true),
        .putResponse(number: 4),
        .get(number: 4, key: 1), .hintedHandoffResponse(hint: 3),
      ]
      for message in messages where RingMessage(json: message.json) != message {
        Issue.record("\(message)")
      }
    }
  }
}
