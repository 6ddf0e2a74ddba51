import EngineAPI
import EngineHost
import QueueFamily
import Server
import ServerKit
import Testing
import Topologies

@testable import Workbench

/// The user, the virtual host and exclusive queues belong to a connection, not to its channels.
struct AMQPConnectionTests {
  private let harness = Harness([queueFamily])

  init() throws {
    try admin("rabbitmqctl add_vhost shop")
    try admin("rabbitmqctl add_user ann secret")
    try admin("rabbitmqctl set_permissions -p shop ann ^ann .* .*")
  }

  private func admin(_ line: String) throws {
    let family = try harness.workbench.families.requireIndex(named: "queue")
    let session = try harness.workbench.hostedSession(family: family, session: "main")
    _ = try harness.workbench.execute(Array(line.utf8).span, in: session)
  }

  private func frame(_ channel: UInt8, _ payload: [UInt8], type: UInt8 = 1) -> [UInt8] {
    [type, 0, channel, 0, 0, 0, UInt8(payload.count)] + payload + [0xCE]
  }

  private func text(_ text: String) -> [UInt8] { [UInt8(text.utf8.count)] + Array(text.utf8) }

  /// Sends `bytes` and describes the response frames: methods as `50.11`, closes as `channel 403`
  /// or `connection 320`, and bodies verbatim.
  private func send(_ bytes: [UInt8], from id: Int) -> [String] {
    var (names, rest) = ([String](), harness.send(bytes, from: id))
    while rest.count > 7 {
      let size = rest[3..<7].reduce(0) { $0 << 8 | Int($1) }
      let payload = Array(rest[7..<7 + size])
      if rest[0] == 3 { names.append(String(decoding: payload, as: UTF8.self)) }
      if rest[0] == 1 {
        let name = "\(payload[1]).\(payload[3])"
        let scope = ["10.50": "connection", "20.40": "channel"][name]
        names.append(scope.map { "\($0) \(Int(payload[4]) << 8 | Int(payload[5]))" } ?? name)
      }
      rest.removeFirst(size + 8)
    }
    return names
  }

  private func greet() -> Int {
    let id = harness.connect("queue")
    _ = send(Array("AMQP".utf8) + [0, 0, 9, 1], from: id)
    return id
  }

  /// Builds the `start-ok`, `tune-ok` and `open` frames.
  private func login(
    _ user: String, _ password: String, capability: String = "authentication_failure_close",
    heartbeatSeconds: UInt8 = 0
  ) -> [UInt8] {
    let table = { (fields: [UInt8]) -> [UInt8] in [0, 0, 0, UInt8(fields.count)] + fields }
    let capabilities: [UInt8] = table(text(capability) + [UInt8(ascii: "t"), 1])
    var start: [UInt8] = [0, 10, 0, 11]
    start += table(text("capabilities") + [UInt8(ascii: "F")] + capabilities) + text("PLAIN")
    start += [0, 0, 0] + text("\0\(user)\0\(password)") + text("en_US")
    let tune = frame(0, [0, 10, 0, 31, 0, 3, 0, 0, 0, 0, 0, heartbeatSeconds])
    return frame(0, start) + tune + frame(0, [0, 10, 0, 40] + text("shop") + [0, 0])
  }

  /// Connects as `ann` to the virtual host `shop` and opens channel 1.
  private func connect() -> Int {
    let id = greet()
    #expect(send(login("ann", "secret") + open(1), from: id) == ["10.30", "10.41", "20.11"])
    return id
  }

  private func open(_ channel: UInt8) -> [UInt8] { frame(channel, [0, 20, 0, 10, 0]) }

  private func close(_ channel: UInt8) -> [UInt8] { frame(channel, [0, 20, 0, 40]) }

  private let disconnect: [UInt8] = [1, 0, 0, 0, 0, 0, 4, 0, 10, 0, 50, 0xCE]

  private func declare(_ name: String, on channel: UInt8 = 1, isExclusive: Bool = false) -> [UInt8]
  {
    frame(channel, [0, 50, 0, 10, 0, 0] + text(name) + [isExclusive ? 4 : 0, 0, 0, 0, 0])
  }

  private func publish(_ body: String, to key: String, on channel: UInt8 = 1) -> [UInt8] {
    frame(channel, [0, 60, 0, 40, 0, 0] + text("") + text(key) + [0])
      + frame(channel, [0, 60, 0, 0, 0, 0, 0, 0, 0, 0, 0, UInt8(body.utf8.count), 0, 0], type: 2)
      + frame(channel, Array(body.utf8), type: 3)
  }

  private func get(_ name: String, on channel: UInt8 = 1) -> [UInt8] {
    frame(channel, [0, 60, 0, 70, 0, 0] + text(name) + [0])
  }

  @Test func `the user and the virtual host outlast every channel`() {
    let id = connect()
    _ = send(declare("ann.q") + close(1), from: id)
    #expect(send(open(2) + publish("one", to: "ann.q", on: 2), from: id) == ["20.11"])
    #expect(send(declare("other", on: 2), from: id) == ["channel 403"])
    let closeOK = frame(2, [0, 20, 0, 41])
    #expect(send(closeOK + open(1) + declare("other"), from: id) == ["20.11", "channel 403"])
    #expect(send(get("ann.q"), from: connect()) == ["60.71", "one"])
  }

  @Test(arguments: [true, false])
  func `an exclusive queue lasts exactly as long as its connection`(isClosedCleanly: Bool) {
    let id = connect()
    _ = send(
      declare("ann.q", isExclusive: true) + publish("kept", to: "ann.q") + close(1), from: id)
    #expect(send(get("ann.q"), from: connect()) == ["channel 405"])
    #expect(send(open(2) + get("ann.q", on: 2), from: id) == ["20.11", "60.71", "kept"])
    if isClosedCleanly {
      #expect(send(disconnect, from: id) == ["10.51"])
    } else {
      harness.disconnect(id)
    }
    #expect(send(get("ann.q"), from: connect()) == ["channel 404"])
  }

  @Test func `a connection that drops does not deliver to its own consumers`() {
    let id = connect()
    _ = send(declare("ann.q") + publish("held", to: "ann.q") + get("ann.q") + open(2), from: id)
    let consume = frame(2, [0, 60, 0, 20, 0, 0] + text("ann.q") + text("c") + [2, 0, 0, 0, 0])
    #expect(send(consume, from: id) == ["60.21"])
    harness.disconnect(id)
    #expect(send(get("ann.q"), from: connect()) == ["60.71", "held"])
  }

  @Test(arguments: ["close_connection client1 maintenance", "delete_user ann", "delete_vhost shop"])
  func `a client is notified when the broker closes its connection`(command: String) throws {
    let id = connect()
    try admin("rabbitmqctl \(command)")
    #expect(send([], from: id) == ["connection 320"])
    #expect(harness.closedClients == [id])
  }

  @Test func `nothing runs without a login`() throws {
    try admin("rabbitmqctl add_user bob")
    try admin("rabbitmqctl set_permissions -p shop bob .* .* .*")
    #expect(send(open(1) + declare("q"), from: greet()) == ["connection 503"])
    #expect(
      send(frame(0, [0, 10, 0, 40] + text("/") + [0, 0]), from: greet()) == ["connection 503"])
    #expect(send(login("ann", "wrong") + open(1), from: greet()) == ["connection 403"])
    #expect(send(login("bob", "") + open(1), from: greet()) == ["connection 403"])
    #expect(send(login("guest", "guest") + open(1), from: greet()) == ["10.30", "connection 530"])
    let old = greet()
    #expect(send(login("ann", "wrong", capability: "other") + open(1), from: old) == [])
    #expect(harness.closedClients.contains(old))
  }

  @Test(arguments: ["raft", "replicas", "cluster"])
  func `a cluster rejects a wrong password before it tunes`(topology: String) throws {
    let family = try harness.workbench.families.requireIndex(named: "queue")
    try harness.workbench.replicate(family, on: Topology(parsing: [topology]))
    #expect(send(login("ann", "wrong"), from: greet()) == ["connection 403"])
    #expect(send(login("ann", "secret"), from: greet()).first == "10.30")
  }

  @Test(arguments: [true, false])
  func `a client keeps its messages only while it sends heartbeats`(isSending: Bool) {
    let id = greet()
    _ = send(login("ann", "secret", heartbeatSeconds: 2) + open(1) + declare("ann.q"), from: id)
    #expect(send(publish("job", to: "ann.q") + get("ann.q"), from: id) == ["60.71", "job"])
    for second in 1...5 {
      harness.wait(milliseconds: 1000)
      _ = isSending ? harness.send(frame(0, [], type: 8), from: id) : harness.take(id)
      #expect(harness.closedClients.contains(id) == (!isSending && second == 5))
    }
    #expect(send(get("ann.q"), from: connect()) == (isSending ? ["60.72"] : ["60.71", "job"]))
  }

  @Test func `a busy server does not count its own delay as missed heartbeats`() {
    let id = greet()
    _ = send(login("ann", "secret", heartbeatSeconds: 2), from: id)
    for _ in 0..<2 {
      harness.wait(milliseconds: 60_000)
      #expect(harness.take(id) == frame(0, [], type: 8))
    }
    #expect(harness.closedClients.isEmpty)
  }

  /// The codes are those of RabbitMQ 3.10.8.
  @Test func `an unexpected frame gets an error instead of being ignored`() {
    let start = frame(1, [0, 60, 0, 40, 0, 0, 0, 0, 0])
    let cases: [([UInt8], String)] = [
      (declare("ann.q", on: 2), "connection 504"), (declare("ann.q", on: 0), "connection 504"),
      (open(1), "connection 504"), (open(2) + open(3) + open(4), "connection 530"),
      (start + declare("ann.q"), "connection 505"), (frame(1, [1], type: 3), "connection 505"),
      (start + frame(1, [1], type: 3), "connection 505"),
      (frame(1, [0, 20, 0, 20, 0]), "connection 540"), (frame(1, [0, 20, 0, 20, 1]), "20.21"),
      (frame(1, [0, 60, 0, 11]), "connection 503"), (frame(1, [0, 30, 0, 10, 0, 0]), "30.11"),
    ]
    for (bytes, last) in cases { #expect(send(bytes, from: connect()).last == last) }
  }

  @Test func `an image keeps a connection that has no channel`() throws {
    let id = connect()
    _ = send(
      declare("ann.q", isExclusive: true) + publish("kept", to: "ann.q") + close(1), from: id)
    try harness.workbench.engines.host(harness.workbench.families.requireIndex(named: "queue"))
      .takeImage()
    try admin("queue.declare undone")
    _ = try harness.workbench.time.undo(in: nil)
    #expect(send(open(1) + get("ann.q"), from: id) == ["20.11", "60.71", "kept"])
    try admin("rabbitmqctl close_connection client1")
    #expect(send([], from: id) == ["connection 320"])
  }

  @Test func `undoing a login does not turn the client into guest`() throws {
    let id = greet()
    _ = send(login("ann", "secret"), from: id)
    _ = try harness.workbench.time.undo(in: nil)
    #expect(send(open(1) + declare("q"), from: id) == ["20.11", "connection 320"])
  }

  @Test func `undoing confirm mode closes the channel instead of leaving it waiting`() throws {
    let id = connect()
    #expect(send(frame(1, [0, 85, 0, 10, 0]), from: id) == ["85.11"])
    _ = try harness.workbench.time.undo(in: nil)
    #expect(send(publish("one", to: "ann.q"), from: id) == ["channel 406"])
  }

  @Test func `confirms are numbered from the first publish in confirm mode`() {
    let id = connect()
    _ = send(publish("one", to: "ann.q") + frame(1, [0, 85, 0, 10, 0]), from: id)
    let firstAck = frame(1, [0, 60, 0, 80, 0, 0, 0, 0, 0, 0, 0, 1, 0])
    #expect(harness.send(publish("two", to: "ann.q"), from: id) == firstAck)
  }

  @Test(arguments: ["queue.declare q durable arguments=", "rabbitmqctl set_policy p q "])
  func `a definition that recovery could not parse is refused`(command: String) {
    let depth = JSON.depthMax - 1
    let value = String(repeating: "[", count: depth) + String(repeating: "]", count: depth)
    let error = #expect(throws: EngineError.self) {
      try admin("\(command)'{\"ha-params\":\(value)}'")
    }
    #expect(error?.message.contains("nested too deeply") == true)
  }

  @Test func `the list of clients does not show a password`() {
    _ = connect()
    let shown = harness.workbench.hub.clients.map(\.lastStatementText)
    #expect(shown == ["connection.open shop ann"])
  }

  @Test func `undo does not restore a disconnected client`() throws {
    let id = connect()
    _ = send(declare("ann.q", isExclusive: true) + publish("one", to: "ann.q"), from: id)
    harness.disconnect(id)
    _ = try harness.workbench.time.undo(in: nil)
    #expect(send(declare("ann.q", isExclusive: true), from: connect()) == ["50.11"])
  }
}
