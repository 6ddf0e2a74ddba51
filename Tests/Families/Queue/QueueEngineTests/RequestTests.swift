import EngineAPI
import EngineHost
import TestKit
import Testing

@testable import QueueEngine

/// Names and field tables reach the broker, its storage and its consumers as they were sent.
struct RequestTests {
  private static let names = [
    "q", "", "durable", "passive", "nowait", "mandatory", "x=1", "x-a=1", "name=n", "--flag", "a b",
    "'\"", "{", "a=[", "#", "\\x41", "routing_key=z", "arguments={}", "a\0\n\u{7}\u{2028}", "ü",
    ShortString.text(of: [0xFF, 0x41]), ShortString.text(of: Array("\u{10FE80}".utf8)),
  ]
  private static let values: [FieldValue] = [
    .void, .boolean(true), .integer(-5, .int8), .integer(200, .uint8), .integer(5, .int16),
    .integer(5, .uint16), .integer(5, .int32), .integer(4_000_000_000, .uint32),
    .integer(5, .int64), .integer(.min, .int64), .integer(5, .longLong), .float(0.1), .double(5),
    .double(.infinity), .decimal(digits: -150, scale: 2), .timestamp(.max), .text("é\"\0"),
    .longString([0xFF, 0]), .bytes([0x41]), .array([.integer(1, .int8)]), .table([]),
    .table([TableField("a", .void), TableField("a", .boolean(false))]),
  ]
  private static let table = values.enumerated().map {
    TableField("k\(99 - $0.offset)", $0.element)
  }

  private let harness: FamilyHarness

  init() throws { harness = try FamilyHarness(queueEngineFamily) }

  private func run(_ request: QueueRequest) throws -> Record? {
    let session = try harness.host.hostedSession(named: "main")
    guard case .records(let records) = try harness.host.execute(.request(request), in: session)
    else { return nil }
    return records.first
  }

  private func publish(_ headers: FieldTable, to exchange: String = "", key: String = "") throws {
    var request = QueueRequest(.publish, [.exchange: exchange, .routingKey: key])
    request.properties.headers = headers
    request.properties.fields.set("delivery_mode", .number(2))
    _ = try run(request)
  }

  private func bind(_ method: AMQPMethod = .queueBind, _ arguments: FieldTable) throws {
    var request = QueueRequest(method, [.queue: "q", .exchange: "amq.headers"])
    request.arguments = arguments
    _ = try run(request)
  }

  /// The headers of the next message; nil if the queue is empty.
  private func headers(from queue: String) throws -> FieldTable? {
    let record = try run(QueueRequest(.get, [.queue: queue]))
    return record?[field: "properties"].map { MessageProperties(recordValue: $0).headers }
  }

  @Test func `stored words and script lines give the same request`() throws {
    for method in AMQPMethod.allCases {
      for (index, name) in Self.names.enumerated() {
        var request = QueueRequest(method)
        let table = [TableField(name, Self.values[index % Self.values.count])]
        var fields: [AMQPMethod.Name] = []
        for field in method.layout.fields {
          switch field {
          case .name(let field): fields.append(field)
          case .flags(let all): request.flags = all.filter { $0 != .noWait && index % 2 == 0 }
          case .arguments: request.arguments = table
          case .deliveryTag: request.deliveryTag = .max
          case .reserved, .prefetch: break
          }
        }
        for field in fields { request[field] = name }
        if method == .publish {
          (request.body, request.properties.headers) = (ShortString.bytes(of: name), table)
        }
        #expect(try WordSplitter.split(Array(request.line.utf8)) == request.storedWords)
        let read = try QueueRequest(words: request.storedWords)
        let isSame =
          fields.allSatisfy { read[$0] == name } && read.flags == request.flags
          && read.arguments == request.arguments && read.properties == request.properties
          && read.body == request.body && read.deliveryTag == request.deliveryTag
        #expect(isSame, "\(request.line)")
      }
    }
  }

  @Test(arguments: [["\\restart"], ["\\checkpoint", "\\crash"], ["purge q", "\\undo"]])
  func `headers and arguments keep their types`(steps: [String]) throws {
    var declare = QueueRequest(.queueDeclare, [.queue: "q"], flags: [.durable])
    declare.arguments = [TableField("x-max-length", .integer(9, .int8))]
    _ = try run(declare)
    try bind(.queueBind, Self.table)
    try publish(Self.table, to: "amq.headers")
    for step in steps { _ = harness.run(step) }
    #expect(try headers(from: "q") == Self.table)
    try publish(Self.table, to: "amq.headers")
    #expect(try headers(from: "q") == Self.table)
    try bind(.queueUnbind, Self.table.reversed())
    try publish(Self.table, to: "amq.headers")
    #expect(try headers(from: "q") == nil)
    #expect(harness.run("queue.declare q durable").contains("of type 'byte'"))
    #expect(!harness.run("rabbitmqctl export_definitions").contains("typed"))
  }

  /// The expected results come from RabbitMQ 3.10.
  @Test func `a headers exchange compares values, not wire types`() {
    let cases: [(FieldValue, FieldValue, Bool)] = [
      (.integer(5, .int8), .integer(5, .uint32), true), (.timestamp(5), .float(5), true),
      (.bytes([0xFF]), .longString([0xFF]), true),
      (.longString([0xFF]), .longString([0xFE]), false),
      (.float(0.1), .double(0.1), false), (.decimal(digits: 5, scale: 0), .number(5), false),
      (.text("é"), .text("e\u{301}"), false), (.array([]), .table([]), true),
      (.array([.integer(5, .int8)]), .array([.number(5)]), false), (.void, .bytes([]), true),
    ]
    for (bound, sent, isMatch) in cases {
      let match = HeaderMatch([TableField("k", bound)])
      #expect(match.matches([TableField("k", sent)]) == isMatch, "\(bound), \(sent)")
    }
  }

  @Test func `a binding that was stored as JSON can be removed with the client's types`() throws {
    _ = harness.run("queue.declare q")
    _ = harness.run(#"queue.bind q amq.headers arguments={"k": 5}"#)
    try bind(.queueUnbind, [TableField("k", .integer(5, .int64))])
    #expect(!harness.run("bindings").contains("amq.headers"))
  }

  @Test func `a dead letter has RabbitMQ's header types and order`() throws {
    _ = harness.run("queue.declare dead")
    _ = harness.run("queue.declare q x-max-length=0 x-dead-letter-exchange=amq.fanout")
    _ = harness.run("queue.bind dead amq.fanout")
    try publish([TableField("z", .bytes([0xFF])), TableField("a", .float(1))], key: "q")
    let headers = try #require(try headers(from: "dead"))
    let first = ["exchange", "queue", "reason"].map { "x-first-death-" + $0 }
    #expect(headers.map(\.name) == ["a", "x-death"] + first + ["z"])
    let deaths: [FieldValue] =
      if case .array(let all)? = headers[field: "x-death"] { all } else { [] }
    #expect(
      deaths.first?.table?.map { "\($0.name) \($0.value.typeName)" } == [
        "count long", "reason longstr", "queue longstr", "time timestamp", "exchange longstr",
        "routing-keys array",
      ])
  }

  @Test func `a summary names the targets of a request and no password`() {
    let requests = [
      QueueRequest(.connectionOpen, [.vhost: "v", .user: "u", .password: "secret"]),
      QueueRequest(.queueBind, [.queue: "q", .exchange: "e", .routingKey: "k"]),
      QueueRequest(.consume, [.queue: "q", .consumerTag: "c"]),
      QueueRequest(.publish, [.routingKey: "k"]),
    ]
    #expect(requests.map(\.summary.targets) == [["v", "u"], ["q", "e", "k"], ["q"], ["k"]])
  }

  @Test(arguments: [
    #"queue.declare "" name=durable durable"#, "rabbitmqadmin declare queue name=durable",
  ])
  func `a queue can be named like an option`(line: String) {
    _ = harness.run(line)
    #expect(harness.run("publish durable x") == "to durable")
  }
}
